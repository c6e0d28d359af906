"""Checks table node_service and the agents' node counts against a packet capture, in seeded random
scenarios with failures. The capture tells which agent tunnelled each node's packets.

Usage: service.py PROGRAM SEED...
"""

import collections
import ipaddress
import itertools
import pathlib
import random
import shutil
import sqlite3
import struct
import subprocess
import sys
from collections.abc import Iterator

DURATION_S = 90
# Records and capture may differ for this long, as during a failover.
GRACE_S = 3
# The slowest agent needs this long for a full queue.
BACKLOG_S = 7
PACKET_BLOCK = 6
# By next header: the inner destination of IPv6 in IPv6, and the source of UDP from a node.
HOME_ADDRESS = {41: slice(64, 80), 17: slice(8, 24)}
SYSTEMS = ["active-standby", "haha", "none", "active-standby", "haha-links"]
TROUBLES = ["isolate", "overload", "hang", "crash", "leave", "mute", "two"]


def system_of(seed: int) -> str:
    return SYSTEMS[seed % len(SYSTEMS)]


def trouble_of(seed: int) -> str:
    return TROUBLES[seed % len(TROUBLES)]


def is_literal(seed: int) -> bool:
    """Under the profile `literal`, nodes go back and forth between agents that keep bindings."""
    return system_of(seed) == "none" and seed % 3 == 0


def system_section(system: str, agents: int, draw: random.Random) -> str:
    if system == "haha-links":
        return "[system]\nkind = haha\nplacement = links\n"
    text = f"[system]\nkind = {system}\n"
    if system == "active-standby":
        text += f"groups = {draw.randint(1, agents)}\npreempt = {draw.choice(['on', 'off'])}\n"
    return text


def failure_section(trouble: str, agent: int, draw: random.Random) -> str:
    at = draw.randint(15, 35)
    text = (f"[failure of-ha{agent}]\nagent = ha{agent}\nat = {at} s\n"
            f"kind = {'hang' if trouble == 'mute' else trouble}\n")
    if draw.random() < 0.85:
        text += f"until = {at + draw.randint(14, 35)} s\n"
    return text + ("hang-control = off\n" if trouble == "mute" else "")


def scenario(seed: int) -> str:
    """Any 35 consecutive seeds cover each system with each trouble."""
    draw = random.Random(seed)
    system, trouble = system_of(seed), trouble_of(seed)
    agents = draw.randint(2, 4)
    policy = draw.choice(["static-dhaad", "fair", "hybrid"])
    if is_literal(seed):
        policy = "hybrid\nprofile = literal"
    # With a link for each agent, any agent tunnels to a node, but only its primary from it.
    direction = "up" if system == "haha-links" or draw.random() < 0.2 else "down"
    text = (f"[scenario]\nduration = {DURATION_S} s\nwarm-up = 5 s\nseed = {seed}\n"
            f"[mobile-nodes]\ncount = {draw.randint(6, 10)}\nstart-window = 3 s\n"
            f"lifetime = {draw.choice([20, 40, 600])} s\n"
            f"[mobility]\nmodel = {draw.choice(['static', 'random-waypoint'])}\n"
            f"[traffic]\nmodel = cbr\ndirection = {direction}\npacket-size = 200 B\n"
            "node-rate = 4 kbit/s\n"
            f"[record]\nnode-history = on\nsample = 1 s\n[policy]\nname = {policy}\n"
            "drain-time = 10 s\n"
            f"[home-agents]\ncount = {agents}\nqueue-limit = 10 packets\n"
            + system_section(system, agents, draw))
    if is_literal(seed):
        text += "[home-link]\ndad = off\n"
    if trouble == "overload":
        # The full queue drops the agent's heartbeats, so that others take over beside it.
        return text + f"[home-agent ha0]\ncapacity = {draw.randint(3, 8)} kbit/s\n"
    kinds = [trouble] if trouble != "two" else [
        "isolate", draw.choice(["isolate", "crash", "mute", "leave"])]
    for kind, agent in zip(kinds, draw.sample(range(agents), len(kinds))):
        text += failure_section(kind, agent, draw)
    return text


def tunnelled(capture: bytes) -> Iterator[tuple[str, int, bytes]]:
    """The agent, second and home address of each packet that entered or left an agent's tunnel."""
    at = 0
    while at < len(capture):
        kind, length = struct.unpack_from("=II", capture, at)
        if kind == PACKET_BLOCK:
            high, low, size = struct.unpack_from("=III", capture, at + 12)
            packet, comment = capture[at + 28:at + 108], at + 28 + (size + 3) // 4 * 4 + 4
            if capture.startswith(b"ha", comment) and packet[6] in HOME_ADDRESS:
                yield (capture[comment:comment + 3].decode(), (high << 32 | low) // 10**9,
                       packet[HOME_ADDRESS[packet[6]]])
        at += length


class Run:
    """What a run recorded, and what its capture shows."""

    def __init__(self, program: str, seed: int) -> None:
        shutil.rmtree("capture", ignore_errors=True)
        pathlib.Path("service.db").unlink(missing_ok=True)
        pathlib.Path("service.ini").write_text(scenario(seed))
        done = subprocess.run([program, "run", "service.ini", "-q", "-o", "service.db", "--pcap",
                               "capture"], capture_output=True, text=True, check=False)
        assert done.returncode == 0, (seed, done.stderr)
        self.db = sqlite3.connect("service.db")
        self.nodes = {ipaddress.IPv6Address(address).packed: name for name, address in
                      self.db.execute("select name, address from node where kind = 'mobile-node'")}
        self.seen = collections.defaultdict(set)
        capture = next(pathlib.Path("capture").iterdir()).read_bytes()
        for agent, second, home in tunnelled(capture):
            if home in self.nodes:
                self.seen[self.nodes[home], second].add(agent)
        assert len(self.seen) > 10 * len(self.nodes), f"seed {seed}: hardly any packets"
        self.services = self.db.execute(
            "select m.name, a.name, began_ns / 1e9, ifnull(ended_ns / 1e9, 9e9) from node_service s"
            " join node a using (node_id) join node m on m.node_id = mn_id").fetchall()
        self.failures = self.db.execute(
            "select a.name, began_ns / 1e9, ifnull(ended_ns / 1e9, 9e9) from failure f"
            " join node a using (node_id) where f.kind in ('hang', 'isolate')").fetchall()
        self.overflows = set(self.db.execute(
            "select name, t_ns / 1000000000 from queue_drop join node using (node_id)"))
        self.rejections = set(self.db.execute(
            "select m.name, a.name, t_ns / 1000000000 from node_loss join node a using (node_id)"
            " join node m on m.node_id = mn_id"
            " where cause = 'bad-tunnel-source'"))
        self.unsent = set(self.db.execute(
            "select name, t_ns / 1000000000 from node_loss join node using (node_id)"
            " where direction = 'up' and cause = 'unregistered'"))
        self.unknown = self.db.execute(
            "select name, began_ns / 1e9, ended_ns / 1e9 from unknown_service"
            " join node on node_id = mn_id").fetchall()
        # After a single crash, partition or drain on a shared link, only a node that has missed
        # its Home Agent Switch may be in doubt.
        self.may_be_unknown = (
            system_of(seed) == "haha-links" or is_literal(seed) or
            (system_of(seed) != "none" and trouble_of(seed) in ("overload", "mute", "two")) or
            any(self.db.execute("select 1 from event where kind = 'switch-unanswered'")))

    def is_unknown(self, t: float, node: str = "") -> bool:
        """Is the agent of this node, or else of any, unknown in a scenario that can justify it?"""
        return self.may_be_unknown and any(node in (n, "") and began <= t < ended
                                           for n, began, ended in self.unknown)

    def agents_of(self, node: str, t: float) -> list[str]:
        return [a for n, a, began, ended in self.services if n == node and began <= t < ended]

    def may_be_silent(self, agent: str, second: int) -> bool:
        """An agent that hangs, is isolated or drops packets keeps the nodes that no other has."""
        return (agent, second + 1) in self.overflows or any(
            a == agent and began <= second + 0.5 < ended for a, began, ended in self.failures)

    def has_backlog(self, agent: str, node: str, second: int) -> bool:
        """Can the agent's queue still hold packets from a service that has ended?"""
        return any((agent, s) in self.overflows for s in range(second - 2 * BACKLOG_S, second)) \
            and any((n, a) == (node, agent) and 0 <= second + 1 - ended <= BACKLOG_S
                    for n, a, _, ended in self.services)

    def wrong_service(self, node: str, second: int) -> str:
        seen, recorded = self.seen[node, second], self.agents_of(node, second + 0.5)
        assert len(recorded) <= 1, f"{node} has two agents in second {second}"
        if self.is_unknown(second + 0.5, node):
            return ""
        if any(n == node and began <= second < ended for n, began, ended in self.unknown):
            return "recorded as unknown"
        if recorded and (node, recorded[0], second) in self.rejections:
            return ""       # The agent got the node's packets, but from an unregistered address.
        if not seen and (node, second) in self.unsent:
            return ""       # The node waits for an acknowledgement, and sends nothing.
        if seen and all(self.has_backlog(agent, node, second) for agent in seen):
            return ""
        if recorded and (recorded[0] in seen if seen else self.may_be_silent(recorded[0], second)):
            return ""
        return f"tunnelled by {sorted(seen)}, recorded {recorded}" if seen or recorded else ""

    def wrong_counts(self, agent: str) -> Iterator[str]:
        """For each second: how the agent's node count differs from table node_service."""
        for t, count in self.db.execute(
                "select t_ns / 1e9, mn_count - ifnull(bindings, 0) from ha_sample"
                " join node using (node_id) left join stale_binding using (t_ns, node_id)"
                " where name = ? order by 1", (agent,)):
            served = sum(a == agent and began <= t < ended for _, a, began, ended in self.services)
            agrees = count == served or self.is_unknown(t)
            yield "" if agrees else f"counts {count} nodes, serves {served}"

    def errors(self) -> Iterator[str]:
        series = {node: [self.wrong_service(node, s) for s in range(DURATION_S)]
                  for node in self.nodes.values()}
        for agent, in self.db.execute("select name from node where kind = 'home-agent'").fetchall():
            series[agent] = list(self.wrong_counts(agent))
        for name, errors in series.items():
            for is_wrong, group in itertools.groupby(enumerate(errors), lambda e: bool(e[1])):
                seconds = list(group)
                if is_wrong and len(seconds) > GRACE_S:
                    yield f"{name}, {seconds[0][0]} to {seconds[-1][0] + 1} s: {seconds[-2][1]}"


def main() -> int:
    failed = 0
    for seed in map(int, sys.argv[2:]):
        run = Run(sys.argv[1], seed)
        errors = list(run.errors())
        run.db.close()
        if errors:
            failed += 1
            print(f"seed {seed} ({system_of(seed)}, {trouble_of(seed)}): {len(errors)} errors",
                  *errors[:2], sep="\n  ")
    print(f"{failed} of {len(sys.argv) - 2} scenarios disagree with their capture")
    return failed > 0


sys.exit(main())
