"""The networks, policies and redundancy systems that a seed can draw."""
import random
from dataclasses import dataclass, replace

BASELINE, ORACLE = "static-dhaad", "oracle"
POLICIES = [BASELINE, "fair", "near", "hybrid", "forwarding-rate", "threshold", "acceptable-number",
            "dynamic-preference", "redirect", "two-choices"]
PROFILES = ["literal", "safe", "tuned"]
RULES = ["round-robin", "random", "weighted", "least-sessions", "least-load", "better-of-two",
         "nearest", "nearest-with-room"]
SYSTEMS = ["haha", "haha:links", "active-standby", "active-standby:2"]
# scenario_file.py has the keys of each feature.
FEATURES = ["classes", "sessions", "crowd", "sites", "route-optimisation", "authentication",
            "mobility", "join", "drain", "setup-time", "signalling-priority"]
LIMITS = ["capacity", "per-packet", "capacity-packets"]
TRAFFIC = ["cbr", "poisson", "downloads", "calls"]
MOBILITY = ["random-waypoint", "exponential-sojourn"]

FEATURE_PROBABILITY = 0.3
CROWD = 0.5     # relative to the other nodes
DRAINED = 1     # the index of the agent that drains


@dataclass(frozen=True)
class Network:
    """A seed draws the members without a default. The laws set the others."""

    seed: int
    speeds: tuple       # relative, by agent
    limit: str          # the key that sets an agent's speed
    traffic: str
    direction: str
    mobility: str
    features: frozenset
    nodes: int = 48     # without the crowd
    load: float = 0.6   # without the crowd
    capacity_pps: int = 240     # of all agents together
    warm_up_s: int = 40

    def has(self, feature):
        return feature in self.features

    def plus(self, *features):
        return replace(self, features=self.features.union(features))

    def minus(self, *features):
        return replace(self, features=self.features.difference(features))

    @property
    def shares(self):
        return [speed / sum(self.speeds) for speed in self.speeds]

    @property
    def share_in_service(self):
        """The share of the capacity that remains after a drain."""
        return 1 - self.shares[DRAINED] * self.has("drain")

    @property
    def growth(self):
        """The factor by which a crowd multiplies the nodes."""
        return 1 + CROWD * self.has("crowd")

    @property
    def offered_pps(self):
        return self.load * self.capacity_pps


def generator(seed, purpose):
    """Each purpose has its own stream, so that a new choice leaves the other draws unchanged."""
    return random.Random(f"{seed} {purpose}")


def draw_network(seed):
    features = {f for f in FEATURES if generator(seed, f).random() < FEATURE_PROBABILITY}
    # scenarios.md, Session arrivals and departures: "Nodes in classes always stay."
    if "sessions" in features:
        features.discard("classes")
    traffic = generator(seed, "traffic").choice(TRAFFIC)
    # The program refuses calls in one direction, and a section of downloads in both
    # (scenarios.md, Traffic).
    directions = {"calls": ["both"], "downloads": ["down", "down", "up"],
                  }.get(traffic, ["down", "down", "up", "both"])
    rng = generator(seed, "agents")
    speeds = rng.choices(rng.choice([[1], [1, 2, 3]]), k=rng.randint(3, 4))
    return Network(seed=seed, speeds=tuple(speeds), limit=rng.choice(LIMITS), traffic=traffic,
                   direction=generator(seed, "direction").choice(directions),
                   mobility=generator(seed, "mobility model").choice(MOBILITY),
                   features=frozenset(features))


def all_policies():
    return ([f"{name}:{profile}" for name in POLICIES for profile in PROFILES]
            + [f"assign:{rule}" for rule in RULES])


def draw_policies(net, purpose, count=3):
    """Returns distinct policies other than the baseline."""
    policies = [p for p in all_policies() if p != f"{BASELINE}:safe"]
    # Keys authentication and switch-message: the program refuses authentication together with
    # handover = register, the default of the profile literal.
    if net.has("authentication"):
        policies = [p for p in policies if not p.endswith(":literal")]
    return sorted(policies, key=lambda p: generator(net.seed, f"{purpose} {p}").random())[:count]


def draw_system(net):
    # scenarios.md, Sites: active-standby does not support sites.
    systems = [s for s in SYSTEMS if not (net.has("sites") and s.startswith("active-standby"))]
    return generator(net.seed, "system").choice(systems)
