"""Six laws that need no knowledge of the code.

A law adapts the drawn network, runs it, and yields a text for each violation. With `control` it
breaks its own premise, and should then find a violation (a negative control).

Apart from noise and rounding, a law may exempt only what a warning or the manual states. The
comment at each exemption names the warning, the page of docs/, or the key or metric of its
reference.
"""
import math
from dataclasses import replace

from draws import BASELINE, DRAINED, ORACLE, draw_policies, draw_system, generator
from scenario_file import CALL_S, DURATION_S, OBJECT_PACKETS, SESSION_S

SIGMAS = 5      # the standard deviations of noise that are tolerated


def idle(net):
    return replace(net, capacity_pps=4800, load=0.03)


def loss_noise(net, lost):
    """By how many packets another run may exceed this loss by chance. Losses come in bursts."""
    burst = OBJECT_PACKETS if net.traffic == "downloads" else 2
    return SIGMAS * math.sqrt(burst * (lost + burst))


def strands_nodes(run):
    """Warning nodes-give-up: under the profile literal, reassigned nodes lose their service."""
    return ":literal" in run.policy and "nodes-give-up" in run.notes


def legacy(sim, net, control):
    """Under any policy, legacy agents place nodes and lose packets as under static DHAAD."""
    # Late nodes and preferences give a policy something to interfere with.
    net = net.plus(generator(net.seed, "legacy").choice(["crowd", "crowd", "preference"]))
    if not control:
        net = net.plus("legacy")
    # policies.md: the oracle "also reassigns unmodified nodes, and uses legacy agents". Neither
    # this law nor the next one draws it.
    static, *runs = sim.run(net, BASELINE, *draw_policies(net, "legacy"))
    for run in runs:
        if run.counts != static.counts or run.lost != static.lost:
            yield (f"{run.policy} has nodes {run.counts} and loses {run.lost}; "
                   f"static DHAAD has {static.counts} and loses {static.lost}")


def plain(sim, net, control):
    """No unmodified node is reassigned or redirected."""
    net = replace(net if control else net.plus("unmodified"), warm_up_s=0)
    for run in sim.run(net, *draw_policies(net, "plain"), draw_system(net)):
        reassigned, redirected = run.metrics["moves"], run.metrics["redirections"]
        if reassigned != 0 or redirected != 0:
            yield f"{run.policy} reassigns {reassigned} nodes and redirects {redirected}"


def reassignment_loss(net, run):
    """The most packets that the reassignments of a run explain."""
    # draft-algorithm.md, Switch procedures: with handover = yield "no packet is lost". Otherwise a
    # node has no service for "about one second", which may hit a download or a call.
    if ":tuned" in run.policy or run.policy.startswith(("fair:", "near:")):
        return 0
    if net.traffic == "downloads":
        return run.metrics["moves"] * OBJECT_PACKETS
    peak_pps = net.offered_pps / net.nodes * (2 if net.traffic == "calls" else 1)
    return run.metrics["moves"] * 1.5 * peak_pps


def calm(sim, net, control):
    """An idle network loses no more than under static DHAAD, except by reassignments."""
    # loss-causes.md: "A warm-up excludes the losses at start-up."
    net = replace(idle(net), warm_up_s=15)
    system = draw_system(net)
    # Key start of [mobile-nodes]: nodes that wait for the first VRRP election can lose packets.
    if system.startswith("active-standby"):
        net = net.plus("late-start")
    policies = [*draw_policies(net, "calm"), f"{ORACLE}:tuned", system]
    policies[0] += generator(net.seed, "calm").choice(["", "+haha"])
    static, = sim.run(net, BASELINE)
    for run in sim.run(net.plus("link-loss") if control else net, *policies):
        baseline = static
        # Warning early-packets: the law must hold once its advice is followed.
        if "early-packets" in run.notes:
            baseline, run = sim.run(net.plus("setup-time"), BASELINE, run.policy)
        most = baseline.lost + loss_noise(net, baseline.lost) + reassignment_loss(net, run)
        if run.lost > most and not strands_nodes(run):
            yield (f"{run.policy} loses {run.lost} with {run.metrics['moves'] or 0} reassignments; "
                   f"static DHAAD loses {baseline.lost}")


def bypasses_agents(net):
    """scenarios.md, Route optimisation: a node optimises its route only if it receives packets."""
    return net.has("route-optimisation") and (net.direction != "up" or net.traffic == "downloads")


def requested_load(net, run):
    # Warning crowd-without-traffic: such a crowd only registers.
    growth = 1 if "crowd-without-traffic" in run.notes else net.growth
    tunnelled = 0.5 if bypasses_agents(net) else 1
    # Metric mean_load: only agents in service count.
    return net.load * growth * tunnelled / net.share_in_service


def load_tolerance(net):
    """The lowest and highest ratio of the measured load to the requested one."""
    measured_s = DURATION_S - net.warm_up_s
    packets = net.offered_pps * measured_s
    samples = {"downloads": packets / OBJECT_PACKETS,
               "calls": net.nodes * measured_s / CALL_S}.get(net.traffic, packets)
    # The nodes that optimise their routes are a random half.
    noise = SIGMAS * math.sqrt(1 / samples + bypasses_agents(net) / net.nodes)
    # scenarios.md, Avoiding a biased start: a registration takes about 1.2 s, so a session does not
    # have traffic for exactly as long as an agent counts it.
    noise += net.has("sessions") * 1.2 / SESSION_S
    # scenarios.md, Elastic traffic: "the actual load is below `load`", which in turn omits the
    # bytes of acknowledgements and requests.
    elastic = 0.05 * (net.traffic == "downloads")
    return 1 - noise - elastic, 1 + noise + elastic


def load(sim, net, control):
    """The measured load is the one that the scenario requests and the program prints."""
    net = replace(net, nodes=200, capacity_pps=2400, load=0.15)
    run, = sim.run(replace(net, load=1.5 * net.load) if control else net,
                   *draw_policies(net, "load", count=1))
    requested, measured = requested_load(net, run), run.metrics["mean_load"]
    if net.has("sessions"):     # This removes the noise of their number.
        measured *= net.nodes * net.growth / run.mean_nodes
    lowest, highest = load_tolerance(net)
    if not lowest <= measured / requested <= highest and not strands_nodes(run):
        yield f"{run.policy} measures {measured:.3f} instead of {requested:.3f}"
    # The program prints the extremes of a load that changes, in whole percent.
    printed, rounding = run.printed_loads, 0.0051
    if not (printed and min(printed) - rounding <= requested <= max(printed) + rounding):
        yield f"the program prints {printed} instead of {requested:.3f}"


def promised_shares(net, rule, run):
    # Warning overstated-capacity: the rules use the advertised capacities, which are equal here.
    overstated = net.limit == "per-packet" and "overstated-capacity" in run.notes
    weights = [1 if rule == "round-robin" or overstated else speed for speed in net.speeds]
    if net.has("drain"):
        weights[DRAINED] = 0
    return [weight / sum(weights) for weight in weights]


def even(sim, net, control):
    """The rules that count give each agent the nodes that their names promise."""
    # policies.md: assign has "no reassignment", so it cannot make up for departures or a join.
    net = net.minus("sessions", "join")
    # policies.md: a congested chooser "chooses again for each retransmission", so its queue must be
    # short.
    net = replace(idle(net), nodes=generator(net.seed, "even").choice([60, 300]))
    total = net.nodes * net.growth
    # PROTOCOL.md, Placement: an agent that drains places its nodes itself, which rounds again.
    rounding = 1 + net.has("drain")
    for rule in ["round-robin", "least-sessions", "weighted"]:
        run, = sim.run(net, "assign:random" if control else f"assign:{rule}")
        shares = promised_shares(net, rule, run)
        # policies.md: weighted chooses "a random agent", so its counts are binomial.
        tolerances = [SIGMAS * math.sqrt(total * p * (1 - p)) if rule == "weighted" else rounding
                      for p in shares]
        promised = [round(total * p, 1) for p in shares]
        if any(abs(count - promise) > tolerance
               for count, promise, tolerance in zip(run.counts, promised, tolerances, strict=True)):
            yield f"{run.policy} has nodes {run.counts} instead of {promised}"


def reference(sim, net, control):
    """At a load of 80 %, the oracle loses no more than fair."""
    # policies.md: the oracle is no reference with route optimisation.
    net = net.minus("route-optimisation")
    # scenarios.md: "Elastic senders fill any queue, so loss and peak queue reveal little."
    if net.traffic == "downloads":
        net = replace(net, traffic="poisson")
    net = replace(net, load=0.8 * net.share_in_service / net.growth)
    fair, run = sim.run(net, "fair", BASELINE if control else ORACLE)
    if run.lost > fair.lost + loss_noise(net, fair.lost):
        yield f"{run.policy} loses {run.lost}; fair loses {fair.lost}"


LAWS = {law.__name__: law for law in [legacy, plain, calm, load, even, reference]}
