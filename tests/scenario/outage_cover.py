"""Checks table `outage` against the history of each node, in seeded random scenarios.

Usage: outage_cover.py PROGRAM SEED...

A stretch without service that begins during a failure must be covered by the node's outages. The
stretches come from two sources that the measurement of outages does not use: the seconds in which
a constant-rate flow lost its packets (node_loss), and the seconds in which a sending node had no
working agent (node_service). Conversely, a constant-rate flow must lose packets during its outages.
"""

import collections
import itertools
import math
import pathlib
import random
import sqlite3
import subprocess
import sys
from collections.abc import Iterable, Iterator

DURATION_S = 130
RATE_PPS = 4
# A loss of service that lasts under 5 s may be an ordinary handover, and times here are rounded.
TOLERANCE_S = 6
KINDS = ["crash", "hang", "isolate", "leave"]
PROBE = f"""model = cbr\nnode-rate = {RATE_PPS * 2 * 800} bit/s\npacket-size = 100 B
    direction = both\nprobe = on"""

Seconds = set[int]


def traffic(draw: random.Random, seed: int) -> str:
    if seed % 3 == 0:
        return f"""[traffic]\nmodel = downloads\nsize = 20 kB\nload = 30 %
            direction = {draw.choice(["up", "down"])}"""
    if seed % 3 == 1:
        return f"[traffic]\n{PROBE}"
    return f"[traffic]\nmodel = poisson\nload = 30 %\nstep = 1 s\n[traffic probe]\n{PROBE}"


def scenario(seed: int) -> tuple[str, str]:
    """The text of a scenario, and its policy. Queues are short, so that a packet is lost or
    delivered in about the second in which it is sent."""
    draw = random.Random(seed)
    policy = draw.choice(["static-dhaad", "fair", "assign:least-sessions", "hybrid:safe"])
    policy += draw.choice(["", "", "+haha", "+active-standby"])
    has_home = draw.random() < 0.3
    at = draw.randint(25, 40)
    text = f"""[scenario]\nduration = {DURATION_S} s\nwarm-up = 15 s\nseed = {seed}
        [home-agents]\ncount = 3\ncapacity = 300 kbit/s\nsignalling-priority = on
        queue-limit = 20 packets
        {"max-bindings = 5" if draw.random() < 0.4 and "standby" not in policy else ""}
        [mobile-nodes]\ncount = 12\nlifetime = {draw.choice([32, 60, 400])} s
        session-length = {draw.choice([0, 0, 90])} s
        failure-detection = {draw.choice([0, 0, 5])} s
        [access]\nrouters = 4\n{"home-cell = 0" if has_home else ""}
        [mobility]\nmodel = exponential-sojourn
        mean-sojourn = {20 if has_home else draw.choice([40, 4000])} s
        {traffic(draw, seed)}
        [failure f]\nagent = ha{draw.randrange(2)}\nkind = {KINDS[seed % 4]}
        at = {at} s\nuntil = {at + draw.randint(35 if KINDS[seed % 4] == "leave" else 10, 70)} s
        [record]\nnode-history = on\n"""
    return "\n".join(line.strip() for line in text.splitlines()), policy


def seconds(began_ns: int, ended_ns: int | None) -> Seconds:
    """The seconds that a period touches. A period without an end lasts until the run ends."""
    end = DURATION_S if ended_ns is None else math.ceil(ended_ns / 1e9)
    return set(range(int(began_ns / 1e9), end))


def stretches(times: Iterable[int]) -> Iterator[Seconds]:
    """Splits seconds into consecutive runs."""
    for _, run in itertools.groupby(enumerate(sorted(times)), lambda pair: pair[1] - pair[0]):
        yield {second for _, second in run}


class History:
    """What one run has recorded about its nodes."""

    def __init__(self, path: str) -> None:
        self.db = sqlite3.connect(path)
        self.failure = self.periods("SELECT began_ns, ended_ns FROM failure")

    def periods(self, query: str, *values: object) -> Seconds:
        return set().union(*(seconds(*row) for row in self.db.execute(query, values)))

    def nodes(self) -> list[tuple[int, str]]:
        """The nodes, except sessions that were rejected on arrival, which is blocking."""
        return self.db.execute("""SELECT node_id, name FROM node WHERE kind = 'mobile-node'
            AND 'refused' IS NOT (SELECT kind FROM event WHERE mn_id = node_id
                AND kind IN ('refused', 'registered') ORDER BY t_ns LIMIT 1)""").fetchall()

    def outages(self, node: int, direction: str = "%") -> Seconds:
        return self.periods("SELECT began_ns, ended_ns FROM outage WHERE mn_id = ?"
                            " AND direction LIKE ?", node, direction)

    def present(self, node: int) -> Seconds:
        return self.periods("SELECT began_ns, ended_ns FROM node_path WHERE mn_id = ?", node)

    def losing(self, node: int, direction: str) -> Seconds:
        """The seconds in which the probes lost most packets. Fluid traffic loses batches too."""
        lost: collections.Counter[int] = collections.Counter()
        for t_ns, packets in self.db.execute("""SELECT t_ns, packets FROM node_loss WHERE mn_id = ?
                AND direction = ? AND cause <> 'queue-full'""", (node, direction)):
            lost[t_ns // 10**9] += packets
        return {t for t, packets in lost.items() if packets >= RATE_PPS - 1} & self.present(node)

    def unserved(self, node: int) -> Seconds:
        """The seconds in which the node was away from home and had no working agent."""
        served = self.periods("""SELECT began_ns, ended_ns FROM node_path JOIN node n
            USING (node_id) WHERE mn_id = ? AND name = 'ar' || (SELECT value FROM run_param
            WHERE key = 'access.home-cell')""", node)
        for agent, began_ns, ended_ns in self.db.execute(
                "SELECT node_id, began_ns, ended_ns FROM node_service WHERE mn_id = ?", (node,)):
            served |= seconds(began_ns, ended_ns) - self.periods("""SELECT began_ns, ended_ns
                FROM failure WHERE node_id = ? AND kind IN ('hang', 'isolate')""", agent)
        return self.present(node) - served

    def downloading(self, node: int) -> Seconds:
        return self.periods("SELECT began_ns, ended_ns FROM download WHERE mn_id = ?", node)

    def uncovered(self, dark: Seconds, covered: Seconds) -> Iterator[str]:
        for stretch in stretches(dark):
            if min(stretch) in self.failure and len(stretch - covered) > TOLERANCE_S:
                yield (f"from {min(stretch)} s to {max(stretch) + 1} s, "
                       f"of which {len(stretch - covered)} s are in no outage")


def faults_of_node(history: History, node: int, has_probes: bool) -> Iterator[str]:
    unserved = history.unserved(node)
    if not has_probes:
        for fault in history.uncovered(unserved & history.downloading(node), history.outages(node)):
            yield f"downloads without an agent {fault}"
        return
    for direction in ("up", "down"):
        losing, outages = history.losing(node, direction), history.outages(node, direction)
        for fault in history.uncovered(losing, outages):
            yield f"loses its packets ({direction}) {fault}"
        for fault in history.uncovered(unserved, outages):
            yield f"has no agent ({direction}) {fault}"
        for stretch in stretches(outages - losing):
            if len(stretch) > TOLERANCE_S:
                yield f"has an outage ({direction}) without loss from {min(stretch)} s"


def faults_of_case(program: str, seed: int) -> list[str]:
    text, policy = scenario(seed)
    name = f"case-{seed}"
    pathlib.Path(f"{name}.ini").write_text(text + "\n")
    pathlib.Path(f"{name}.db").unlink(missing_ok=True)
    done = subprocess.run([program, "run", f"{name}.ini", "-p", policy, "-o", f"{name}.db", "-q"],
                          capture_output=True, text=True, check=False)
    assert done.returncode == 0, (seed, done.stderr)
    history = History(f"{name}.db")
    return [f"seed {seed}, {policy}: {node_name} {fault}" for node, node_name in history.nodes()
            for fault in faults_of_node(history, node, "probe" in text)]


def main() -> None:
    faults = [fault for seed in sys.argv[2:] for fault in faults_of_case(sys.argv[1], int(seed))]
    sys.exit("\n".join(faults) if faults else 0)


if __name__ == "__main__":
    main()
