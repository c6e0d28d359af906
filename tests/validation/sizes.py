#!/usr/bin/env python3
"""Does every built-in balancing policy behave at every size of network? Run by `make sizes`.

Agents and nodes are equal, so there is little to gain. Once settled, a policy must lose at most
half a percentage point more than static DHAAD, and must leave an almost idle network alone.
All runs are packet-level.
SPDX-License-Identifier: GPL-3.0-or-later
"""

import argparse
import contextlib
import pathlib
import re
import sqlite3
import subprocess
import sys
import tempfile

SCENARIO = pathlib.Path(__file__).with_name("sizes.ini")
BASELINE = "static-dhaad"
SIZES = (2, 10, 11, 32, 64, 200)
LOADS = (10, 50, 80)
NODES_PER_AGENT = 20
EXTRA_LOSS = 0.005
IDLE_LOAD = 10
IDLE_REASSIGNMENTS = 1      # per node-hour

# Each exception has its policies, the numbers of agents for each load, and its reason.
EXCEPTIONS = [
    (("forwarding-rate:safe",), {50: SIZES, 80: SIZES},
     "its threshold of 60 % makes agents busy that have spare capacity, and they chase noise"),
    (("threshold:tuned",), {80: (11, 32, 64, 200)},
     "ten reassignments a second overshoot before the next load report"),
    (("redirect:safe", "redirect:tuned"), {80: (10, 11, 32, 64, 200)},
     "nodes that start together follow the same stale reports, and are never reassigned"),
]


def built_in_policies(program):
    listing = subprocess.run([program, "list", "policies"], check=True, capture_output=True,
                             text=True).stdout
    return re.findall(r"^  ([a-z-]+:(?:safe|tuned))\b", listing, re.MULTILINE)


def is_quick(policy, agents, load):
    """CI runs every policy up to 32 agents, and the draft's algorithm and `fair` beyond that."""
    if agents <= 11 or (agents == 32 and load != 50):
        return True
    if agents <= 64:
        return policy in ("hybrid:safe", "hybrid:tuned", "fair:safe")
    return policy == "hybrid:safe" and load == 80


def measure(program, policies, agents, load):
    """Returns the mean loss and reassignment rate of each policy, over paired replications."""
    replications = max(1, 30 // agents)     # A small network varies more, and costs less.
    with tempfile.TemporaryDirectory() as folder:
        results = f"{folder}/sizes.db"
        subprocess.run([program, "run", SCENARIO, "--quiet", "--out", results,
                        "--policies", ",".join(policies), "--replications", str(replications),
                        "--set", f"home-agents.count={agents}",
                        "--set", f"mobile-nodes.count={agents * NODES_PER_AGENT}",
                        "--set", f"traffic.load={load} %"], check=True)
        with contextlib.closing(sqlite3.connect(results)) as db:
            rows = db.execute("""
                select policy, avg(value) filter (where name = 'loss_ratio'),
                       avg(value) filter (where name = 'moves_per_mn_hour')
                from metric join run using (run_id) where node_id is null group by policy""")
            return {policy: (loss, reassignments) for policy, loss, reassignments in rows}


def reason_for(policy, agents, load):
    for policies, sizes, reason in EXCEPTIONS:
        if policy in policies and agents in sizes.get(load, ()):
            return reason
    return None


def judge(policy, agents, load, results):
    """Prints a case unless it passes. Returns "passed", "excepted" or "failed"."""
    (loss, reassignments), (baseline_loss, _) = results[policy], results[BASELINE]
    holds = loss <= baseline_loss + EXTRA_LOSS and (
        load != IDLE_LOAD or reassignments < IDLE_REASSIGNMENTS)
    reason = reason_for(policy, agents, load)
    if holds and not reason:
        return "passed"
    outcome = "excepted" if reason and not holds else "failed"
    print(f"{outcome:8} {policy}, {agents} agents, {load} % load: loss {100 * loss:.2f} % against "
          f"{100 * baseline_loss:.2f} %, {reassignments:.1f} reassignments per node-hour"
          + ("; remove its exception" if holds else f"; {reason}" if reason else ""), flush=True)
    return outcome


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("program")
    parser.add_argument("--quick", action="store_true", help="run the part that CI runs")
    parser.add_argument("--only", default="", help="run the policies that match this expression")
    options = parser.parse_args()
    policies = [p for p in built_in_policies(options.program) if re.search(options.only, p)]
    outcomes = []
    for agents in SIZES:
        for load in LOADS:
            chosen = [p for p in policies if not options.quick or is_quick(p, agents, load)]
            if chosen:
                results = measure(options.program, [BASELINE, *chosen], agents, load)
                outcomes += [judge(policy, agents, load, results) for policy in chosen]
    print(f"{outcomes.count('excepted')} cases are known exceptions")
    print(f"{outcomes.count('passed')} passed, {outcomes.count('failed')} failed")
    return 0 if "passed" in outcomes and "failed" not in outcomes else 1


if __name__ == "__main__":
    sys.exit(main())
