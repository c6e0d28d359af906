"""Checks the claims and the advice of `explain` against the tables of the run, in seeded random
scenarios. Each check is a query of its own, and uses none of the program's rules.

Usage: explain_random.py PROGRAM SEED...
"""

import collections
import json
import pathlib
import random
import re
import sqlite3
import subprocess
import sys
from typing import Any

SYSTEMS = ["none", "haha", "active-standby"]
TROUBLES = ["crash", "hang", "mute", "leave", "isolate", "overload", "none"]
POLICIES = ["static-dhaad", "fair", "hybrid", "hybrid\nprofile = literal", "assign", "threshold"]
# Causes that tell their own reason, even in an outage.
OWN_REASON = "('queue-full', 'link-full', 'link-loss', 'scripted-loss', 'too-big')"
# Reasons that a recorded outage may have. The last two say what prolonged it.
OF_OUTAGE = ["failure", "sent-to-failed-agent", "discovery-at-failed-agent", "refused",
             "binding-not-synchronised", "registration-expired"]
Json = dict[str, Any]
checked: collections.Counter[str] = collections.Counter()


def failure_section(trouble: str, agent: int, draw: random.Random) -> str:
    if trouble in ("overload", "none"):
        return ""
    at = draw.randint(15, 40)
    return (f"[failure of-ha{agent}]\nagent = ha{agent}\nat = {at} s\n"
            f"until = {at + draw.randint(11, 50)} s\n"
            + ("kind = hang\nhang-control = off\n" if trouble == "mute" else f"kind = {trouble}\n"))


def scenario(seed: int) -> str:
    """Any 21 consecutive seeds cover each system with each trouble."""
    draw = random.Random(seed)
    system, trouble = SYSTEMS[seed % len(SYSTEMS)], TROUBLES[seed % len(TROUBLES)]
    agents = draw.randint(2, 3)
    policy = draw.choice(POLICIES)
    if policy in ("fair", "hybrid"):
        policy += f"\nhandover = {draw.choice(['yield', 'deregister'])}"

    def sometimes(text: str) -> str:
        return text + "\n" if draw.random() < 0.3 else ""

    text = (f"[scenario]\nduration = 100 s\nwarm-up = 10 s\nseed = {seed}\n"
            f"[record]\nnode-history = on\nsample = 1 s\n[system]\nkind = {system}\n"
            f"[policy]\nname = {policy}\ndrain-time = 10 s\n"
            f"[home-agents]\ncount = {agents}\ncapacity = 60 kbit/s\nqueue-limit = 20 packets\n"
            + sometimes("signalling-priority = on")
            + (sometimes("max-bindings = 4") + sometimes("[home-agent ha0]\nlegacy = on")
               if system == "none" else "")
            + f"[mobile-nodes]\ncount = 8\nlifetime = {draw.choice([20, 40, 600])} s\n"
            + sometimes("failure-detection = 3 s") + sometimes("discovery = direct")
            + "[access]\nrouters = 3\n" + sometimes("home-cell = 0") + sometimes("loss = 3 %")
            + "[mobility]\nmodel = exponential-sojourn\nmean-sojourn = 25 s\n"
            f"[traffic]\nload = {110 if trouble == 'overload' else 30} %\npacket-size = 300 B\n"
            f"direction = {draw.choice(['up', 'down'])}\n"
            + (sometimes("model = downloads\nsize = 5 kB") or "model = cbr\n"))
    second = draw.choice(TROUBLES) if agents > 2 else "none"
    return text + failure_section(trouble, 0, draw) + failure_section(second, 1, draw)


class Run:
    """A run, and what `explain` says about it."""

    def __init__(self, program: str, seed: int) -> None:
        self.program, self.seed = program, seed
        pathlib.Path("random.db").unlink(missing_ok=True)
        pathlib.Path("random.ini").write_text(scenario(seed))
        self.call("run", "random.ini", "-q", "-o", "random.db")
        self.db = sqlite3.connect("random.db")
        self.ids = dict(self.db.execute("select name, node_id from node"))
        self.settings = dict(self.db.execute("select key, value from run_param"))

    def call(self, *words: str) -> str:
        done = subprocess.run([self.program, *words], capture_output=True, text=True, check=False)
        assert done.returncode == 0, (self.seed, words, done.stderr)
        return done.stdout

    def explain(self, *words: str) -> str:
        return self.call("explain", "random.db", *words)

    def value(self, sql: str, *values: object) -> Any:
        return self.db.execute(sql, values).fetchone()[0]

    def require(self, claim: str, holds: bool, context: object) -> None:
        checked[claim] += 1
        assert holds, f"seed {self.seed}: {claim}: {context}"

    def require_row(self, claim: str, sql: str, *values: object) -> None:
        self.require(claim, bool(self.value(f"select exists ({sql})", *values)), values)


def check_reasons(run: Run, node: Json) -> None:
    mn, reasons = run.ids[node["node"]], collections.Counter(node["reasons"])
    lost = "select total(packets) from node_loss l where mn_id = ?1"
    run.require("each loss has one reason", sum(reasons.values()) == run.value(lost, mn), node)
    in_outage = ("exists (select 1 from outage o join failure f using (failure) where o.mn_id = ?1"
                 " and kind <> 'leave' and t_ns + 1e9 > o.began_ns and t_ns < o.ended_ns)")
    near_change = run.value(
        f"{lost} and not {in_outage} and exists (select 1 from node_path a join node_path b"
        " using (mn_id) where mn_id = ?1 and a.ended_ns = b.began_ns and a.node_id <> b.node_id"
        " and b.began_ns between t_ns - 2e9 and t_ns + 1e9)", mn)
    if reasons["handover"]:
        run.require("a handover is near a change of cell", reasons["handover"] <= near_change, node)
    to_outage = run.value(f"{lost} and cause not in {OWN_REASON} and {in_outage}", mn)
    if to_outage:
        run.require("an outage outranks inferences",
                    sum(reasons[name] for name in OF_OUTAGE) >= to_outage, node)
    for loss in node["losses"]:
        check_evidence(run, mn, loss)


def check_evidence(run: Run, mn: int, loss: Json) -> None:
    """The first and the last loss of an entry both have the record that their reason names."""
    event = "select 1 from event where mn_id = ?1 and t_ns < ?2 + 1e9 and kind = "
    failed = "select 1 from failure where ?1 and began_ns < ?2 + 1e9"
    evidence = {
        "failure": failed,
        "discovery-at-failed-agent":
            "select 1 from signal_loss l, node a where mn_id = ?1 and message = 'dhaad-request'"
            " and t_ns between ?2 - 40e9 and ?2 and a.kind = 'home-agent' and a.node_id not in"
            " (select node_id from failure where t_ns between began_ns and ended_ns - 1)",
        "sent-to-failed-agent": "select 1 from failure where ?1 and began_ns < ?2 + 64e9",
        "refused": event + "'refused'",
        "registration-expired":
            event + "'mn-expired' and (t_ns >= ?2 - 40e9 or not exists"
            " (select 1 from event b where b.mn_id = ?1 and b.kind = 'renewed'"
            " and b.t_ns between event.t_ns and ?2))",
        "long-queue":
            "select 1 from ha_sample where ?1 and t_ns - ?2 between -4e9 and 2e9"
            " and queue_packets > 0",
        "start-in-long-queue":
            "select 1 from ha_sample where t_ns - ?2 between -4e9 and 2e9 and queue_packets > 0"
            " and ?2 < ifnull((select min(t_ns) + 2e9 from event where mn_id = ?1"
            " and kind = 'registered'), 9e18)",
        "left": event + "'mn-left'",
        "binding-not-synchronised":
            "select 1 from event where ?1 and t_ns < ?2 + 1e9 and kind = 'group-taken'",
        "change-of-agent":
            "select 1 from node_service a join node_service b using (mn_id) where mn_id = ?1"
            " and a.node_id <> b.node_id and b.began_ns between ?2 - 10e9 and ?2 + 3e9 union all"
            " select 1 from decision where mn_id = ?1 and t_ns between ?2 - 40e9 and ?2 + 1e9"
            " union all select 1 from event where mn_id = ?1 and kind = 'move'"
            " and t_ns between ?2 and ?2 + 40e9"
            " union all select 1 from event where mn_id = ?1 and kind = 'switch-answered'"
            " and t_ns between ?2 and ?2 + 1e9",
        "start": "select 1 where ?2 < ifnull((select min(t_ns) + 2e9 from event where mn_id = ?1"
                 " and kind = 'registered'), 9e18)",
    }.get(loss["reason"])
    for second in (loss["from_s"], max(loss["from_s"], loss["to_s"] - 1)) if evidence else ():
        run.require_row(f"the reason {loss['reason']} has its record", str(evidence), mn,
                        second * 1e9)


def check_services(run: Run, node: Json) -> None:
    mn = run.ids[node["node"]]
    for service in node["agents"]:
        agent, began_ns, why = run.ids[service["agent"]], service["from_s"] * 1e9, service["why"]
        if "took over its binding" in why:
            run.require_row("the agent that took a binding over told the node",
                            "select 1 from event where from_node_id = ?1 and to_node_id = ?1"
                            " and mn_id = ?2 and kind glob 'switch-*' and t_ns > ?3 - 1e6",
                            agent, mn, began_ns)
        elif "took over" in why:
            run.require_row("a takeover has its event", "select 1 from event where from_node_id = ?"
                            " and kind = 'group-taken' and ? - t_ns between -1e6 and 2e9",
                            agent, began_ns)
        if failed := re.match(r"(ha\d) (had crashed|hung|was isolated|had begun)", why):
            run.require_row("the last agent was out of service when the node lost it",
                            "select 1 from failure f join node_service s using (node_id) where"
                            " node_id = ? and mn_id = ? and s.ended_ns <= ? + 1e6 and s.ended_ns"
                            " between f.began_ns and ifnull(f.ended_ns, 9e18)",
                            run.ids[failed[1]], mn, began_ns)
        if "decided_by" in service:
            run.require_row("a decision is recorded", "select 1 from decision where ha_id = ? and"
                            " mn_id = ? and target_id = ? and t_ns <= ? + 1e6",
                            run.ids[service["decided_by"]], mn, agent, began_ns)
    for attempt in node["failed_attempts"]:
        run.require_row("a failed attempt did not succeed", "select 1 where not exists (select 1"
                        " from event where mn_id = ? and to_node_id = ? and abs(t_ns - ?) < 1e3 and"
                        " kind in ('registered', 'move', 'rehomed'))",
                        mn, run.ids[attempt["agent"]], attempt["ended_s"] * 1e9)


def check_outages(run: Run, node: Json) -> None:
    recorded = run.db.execute(
        "select direction, began_ns / 1e9, ended_ns / 1e9 from outage where mn_id = ?"
        " order by began_ns, direction", (run.ids[node["node"]],)).fetchall()
    run.require("each outage is listed", len(recorded) == len(node["outages"]), node)
    for (direction, from_s, to_s), shown in zip(recorded, node["outages"]):
        error_s = abs(shown["from_s"] - from_s) + abs(shown["to_s"] - to_s)
        run.require("an outage is as recorded", shown["direction"] == direction and error_s < 1e-3,
                    shown)


def check_rows(run: Run, text: str) -> None:
    """The rows of a node's table of agents follow each other without overlap."""
    for table in re.findall(r"^  bound to .*\n((?:  .*\n)+)", text, re.MULTILINE):
        rows = re.findall(r"^  \S+ +([\d.]+) s +(?:([\d.]+) s|the end)", table, re.MULTILINE)
        for (_, to_s), (from_s, _) in zip(rows, rows[1:]):
            run.require("rows do not overlap", float(to_s or "inf") <= float(from_s), table)


def check_advice(run: Run, text: str) -> None:
    for key, value, section in re.findall(r"`([a-z-]+) = ([a-z]+)` in \[([a-z-]+)\]", text):
        run.require("advice changes its key", run.settings[f"{section}.{key}"] != value, key)
    if "hang-control" in text:
        run.require_row("hang-control is on", "select 1 from failure join run_param on kind ="
                        " 'hang' and key = 'failure ' || name || '.hang-control'"
                        " and value <> 'off'")
    if "neither heartbeats nor failover" in text:
        run.require("neither is set", run.settings["system.kind"] == "none" and
                    run.settings["mobile-nodes.failure-detection"] == "0 s", text)
    if "max-bindings" in text:
        run.require_row("an agent was full", "select 1 from event where detail = '130' union all"
                        " select 1 from ha_sample, run_param where key = 'home-agents.max-bindings'"
                        " and mn_count = cast(value as integer) and mn_count > 0")
    if "policy never reassigns" in text:
        run.require_row("the policy reassigned no node", "select 1 where not exists (select 1 from"
                        " decision where branch <> 'first-bu')")
    if "legacy" in text:
        run.require("an agent is legacy", run.settings.get("home-agent ha0.legacy") == "on", text)
    if found := re.search(r"The slowest (\w+) of", text):
        run.require("transfers have their direction",
                    found[1] == run.settings["traffic.direction"] + "loads", found[1])


def check(program: str, seed: int) -> None:
    run = Run(program, seed)
    nodes = [f"--node={name}" for name in run.ids if name.startswith("mn")]
    reasons: collections.Counter[str] = collections.Counter()
    for node in json.loads(run.explain(*nodes, "--json"))["nodes"]:
        check_reasons(run, node)
        check_services(run, node)
        check_outages(run, node)
        reasons.update(node["reasons"])
    overview = json.loads(run.explain("--json"))["reasons"]
    run.require("the overview is the sum of the nodes", overview == reasons, (overview, reasons))
    text = run.explain(*nodes, "--agent=ha0", "--agent=ha1", "--at=80 s")
    check_rows(run, text)
    check_advice(run, " ".join(text.split()))
    run.db.close()


def main() -> None:
    for seed in sys.argv[2:]:
        check(sys.argv[1], int(seed))
    for claim, times in sorted(checked.items()):
        print(times, claim)


if __name__ == "__main__":
    main()
