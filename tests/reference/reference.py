#!/usr/bin/env python3
"""Random networks of an operator, run by mip6sim and by an independent model (flows.py).

Both make several runs with random numbers of their own. A figure disagrees if the two means differ
by more than chance explains, and also by more than what the model leaves out can explain.

The model omits the router's address resolution queue, from which a restarted anchor gets waiting
registrations before it knows any other anchor. A small disagreement after a restart is the model's
if it disappears with `resolution-queue = 1 packets` in [home-link].

Usage: reference.py [--all] [--self] [--seed N] PROGRAM NUMBER...
Makes the scenarios with these numbers in the current folder, and prints one line for each
disagreement. Exits with 1 if there is any.
SPDX-License-Identifier: GPL-3.0-or-later
"""
import argparse
import contextlib
import dataclasses
import ipaddress
import json
import math
import random
import sqlite3
import statistics
import subprocess
import sys
from pathlib import Path
from typing import Iterator

import flows
from flows import Anchor, Failure, Model, Outcome, Scenario

RUNS, MODEL_RUNS = 6, 24
SIGMAS = 4.5
WARM_UP, PHASE, PHASES = 80, 40, 3      # events happen when the second and third phase begin
# For each kind of figure, the difference that is no disagreement: absolute, and relative.
TOLERANCE = {"sessions": (2.0, 0.04), "load": (0.02, 0.02), "imbalance": (0.01, 0.15),
             "overflow": (0.004, 0.15), "unserved": (0.003, 0.3), "far": (0.01, 0.05),
             "refused": (5.0, 0.15)}
Figures = dict[tuple[str, str], float]


def draw(number: int) -> Scenario:
    rng = random.Random(number)
    rule = flows.RULES[number % len(flows.RULES)]
    sites = rng.randint(2, 4) if rule.startswith("nearest") or rng.random() < 0.4 else 0
    n = rng.randint(max(3, sites), 12)
    places = sorted([*range(sites), *(rng.randrange(sites or 1) for _ in range(n - sites))])
    sizes = [rng.choice([1000, 1000, 2000, 3000]) for _ in range(n)]
    count = rng.randrange(300, 900, 50)
    limited = rng.random() < 0.25
    limits = [round(count * size / sum(sizes) * rng.uniform(0.8, 1.8)) * limited for size in sizes]
    joins, failures, free = [0] * n, [], list(range(n))
    for at in range(WARM_UP + PHASE, WARM_UP + PHASE * rng.randint(1, PHASES), PHASE):
        kind = rng.choice(["join", "crash", "leave", "site"])
        hit = [rng.choice(free)]
        if kind == "site" and sites:
            hit = [i for i in range(n) if places[i] == places[hit[0]]]
        if not set(hit) < set(free):
            continue
        free = [i for i in free if i not in hit]
        if kind == "join":
            joins[hit[0]] = at
        else:
            failures.append(Failure("leave" if kind == "leave" else "crash", tuple(hit), at,
                                    rng.choice([0, at + 30])))
    return Scenario(
        rule=rule,
        anchors=tuple(Anchor(f"a{i}", sizes[i], places[i], limits[i], joins[i]) for i in range(n)),
        delays=tuple(ms / 1000 for ms in rng.sample(range(1, 10), sites)),
        cells=tuple(site for site in range(sites or 1) for _ in range(rng.randint(1, 3))),
        count=count, length=rng.choice([0, 40, 60, 120, 600]), load=rng.randint(40, 95) / 100,
        spread=rng.choice([0, 0, 0.8, 1.2]), report=rng.choice([1, 1, 1, 3, 10]),
        failures=tuple(failures), warm_up=WARM_UP, duration=WARM_UP + PHASES * PHASE)


def text(s: Scenario) -> str:
    """The scenario as a file. Each key that the model relies on is written out."""
    def names(anchors: list[Anchor]) -> str:
        return ", ".join(a.name for a in anchors)

    groups: dict[str, dict[str, object]] = {
        "scenario": {"duration": f"{s.duration + 0.01} s", "warm-up": f"{s.warm_up} s"},
        "home-link": {"dad": "off"},
        "home-agents": {"names": "" if s.delays else names(list(s.anchors)),
                        "queue-limit": "unlimited", "signalling-priority": "on",
                        "ra-min-interval": f"{s.report} s"},
        "mobile-nodes": {"count": s.count, "session-length": f"{s.length} s", "lifetime": "16 s",
                         "max-timeout": "2 s", "discovery": "direct",
                         "start-window": f"{flows.START_WINDOW} s"},
        "access": {"routers": len(s.cells), "l2-delay": "0 s", "movement-detection": "0 s"},
        "mobility": {"placement": "cells"},
        "traffic": {"model": "poisson", "load": f"{s.load * 100:g} %", "step": "2 s",
                    "rates": "lognormal" if s.spread else "equal", "rate-spread": s.spread or ""},
        "policy": {"name": "assign", "rule": s.rule, "drain-time": f"{flows.DRAIN_TIME} s"},
        "record": {"events": "off", "decisions": "off", "histograms": "off"}}
    for a in s.anchors:
        groups[f"home-agent {a.name}"] = {
            "capacity": f"{a.capacity} Mbit/s", "queue-limit-bytes": f"{a.capacity * 2.5} kB",
            "max-bindings": a.max_bindings or "", "join": f"{a.join} s" if a.join else ""}
    for site, delay in enumerate(s.delays):
        groups[f"site s{site}"] = {
            "agents": names([a for a in s.anchors if a.site == site]),
            "cells": ", ".join(str(i) for i, c in enumerate(s.cells) if c == site),
            "delay": f"{delay * 1000:g} ms"}
    for i, f in enumerate(s.failures):
        first = s.anchors[f.anchors[0]]
        groups[f"failure f{i}"] = {
            **({"site": f"s{first.site}"} if f.anchors[1:] else {"agent": first.name}),
            "kind": f.kind, "at": f"{f.at} s", "until": f"{f.until} s" if f.until else ""}
    return "".join(f"[{group}]\n" + "".join(f"{k} = {v}\n" for k, v in keys.items() if v != "")
                   for group, keys in groups.items())


def simulate(program: str, s: Scenario, file: Path, seed: int) -> tuple[Scenario, list[Outcome]]:
    """Runs mip6sim. Also returns the scenario with the anchors' addresses, which are hashes of
    their names and determine the chooser."""
    outcomes = []
    results = file.with_suffix(".db")
    results.unlink(missing_ok=True)
    command = [program, "run", str(file), "-r", str(RUNS), "--seed", str(seed), "-j", "1",
               "-o", str(results), "--json"]
    done = subprocess.run(command, capture_output=True, text=True, timeout=300)
    if done.returncode:
        sys.exit(f"{file}: {done.stderr}")
    with contextlib.closing(sqlite3.connect(results)) as db:
        for run in json.loads(done.stdout)["runs"]:
            rows = {(name, t): rest for name, t, *rest in db.execute(
                "select name, t_ns / 1000000000, mn_count, tunnelled_bytes, dropped_packets from "
                "ha_sample join node using (run_id, node_id) where run_id = ?",
                [run["run"]["run_id"]])}
            m, out = run["metrics"], Outcome()
            for t in range(s.warm_up, s.duration):
                out.sessions.append([])
                out.carried.append([])
                for a in s.anchors:
                    old, new = (rows.get((a.name, u), [0, 0, 0]) for u in (t, t + 1))
                    share = (new[1] - old[1]) * 8e-6 / a.capacity
                    out.sessions[-1].append(old[0])
                    out.carried[-1].append(share)
                    if share > 0.9:             # other losses at an agent are not for its load
                        out.overflow += (new[2] - old[2]) / m["sent_packets"]
            out.unserved = m["loss_ratio"] - out.overflow
            out.far, out.refused = m["far_traffic"] or 0, m["refused_nodes"]
            outcomes.append(out)
        addresses = dict(db.execute("select name, address from node where kind = 'home-agent'"))
    results.unlink()
    anchors = tuple(dataclasses.replace(a, address=int(ipaddress.ip_address(addresses[a.name])))
                    for a in s.anchors)
    return dataclasses.replace(s, anchors=anchors), outcomes


def figures(s: Scenario, out: Outcome) -> Figures:
    found = {(kind, ""): getattr(out, kind) for kind in ("overflow", "unserved", "far", "refused")}
    for begin in range(0, PHASES * PHASE, PHASE):
        when = f"from {s.warm_up + begin} s"
        sessions, carried = out.sessions[begin:begin + PHASE], out.carried[begin:begin + PHASE]
        found["sessions", f" of all {when}"] = statistics.fmean(map(sum, sessions))
        found["imbalance", f" {when}"] = statistics.fmean(max(row) - min(row) for row in carried)
        for i, a in enumerate(s.anchors):
            found["sessions", f" of {a.name} {when}"] = statistics.fmean(r[i] for r in sessions)
            found["load", f" of {a.name} {when}"] = statistics.fmean(r[i] for r in carried)
    return found


def unknown_vacancies(s: Scenario) -> float:
    """The share of an anchor's sessions that end between two reports. mip6sim learns of these
    vacancies late, so it fills an anchor with max-bindings less than the model does."""
    return 2 * s.report / s.length if s.length and s.anchors[0].max_bindings else 0


def disagreements(s: Scenario, ours: list[Figures], model: list[Figures],
                  every: bool) -> Iterator[str]:
    """Of each kind of figure the worst disagreement, or `every` one."""
    found = []
    for kind, what in model[0]:
        a, b = ([run[kind, what] for run in runs] for runs in (ours, model))
        mean_a, mean_b = statistics.fmean(a), statistics.fmean(b)
        # A few runs may have missed the rare ones, so they vary at least as those of the model.
        variance_a, variance_b = statistics.variance(a), statistics.variance(b)
        error = math.sqrt(max(variance_a, variance_b) / len(a) + variance_b / len(b))
        absolute, relative = TOLERANCE[kind]
        if kind in ("sessions", "load") and not what.startswith(" of all"):
            relative += unknown_vacancies(s)
        excess = abs(mean_a - mean_b) / max(SIGMAS * error, absolute + relative * mean_b)
        if excess > 1:
            found.append((excess, kind, f"{kind}{what} is {mean_a:.3g}, in the model {mean_b:.3g} "
                                        f"(standard error {error:.2g})"))
        # A stall that only some runs have makes the error of the mean too large to be seen there.
        if kind == "unserved" and max(a) > 2 * max(b) + 5 * absolute:
            found.append((math.inf, kind, f"unserved is {min(a):.3f} to {max(a):.3f}, "
                                          f"in the model at most {abs(max(b)):.3f}"))
    told = set()
    for _, kind, line in sorted(found, reverse=True):
        if every or kind not in told:
            told.add(kind)
            yield line


def describe(s: Scenario) -> str:
    events = [f"join of {a.name}" for a in s.anchors if a.join]
    events += [f"{f.kind} of {'+'.join(s.anchors[i].name for i in f.anchors)}" for f in s.failures]
    return ", ".join([s.rule, *events, *["max-bindings"] * bool(s.anchors[0].max_bindings)])


def main() -> int:
    parser = argparse.ArgumentParser(description="Holds mip6sim against an independent model.")
    parser.add_argument("--all", action="store_true", help="not only the worst figure of a kind")
    parser.add_argument("--self", action="store_true", help="the model against itself")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("program")
    parser.add_argument("numbers", type=int, nargs="+")
    options = parser.parse_args()
    failed = False
    for number in options.numbers:
        s, file = draw(number), Path(f"reference-{number}.ini")
        file.write_text(text(s))
        seeds = range(1000 * options.seed, 1000 * options.seed + MODEL_RUNS + RUNS)
        if options.self:
            runs = [Model(s, seed).run() for seed in seeds[:RUNS]]
        else:
            s, runs = simulate(options.program, s, file, options.seed)
        model = [figures(s, Model(s, seed).run()) for seed in seeds[RUNS:]]
        for line in disagreements(s, [figures(s, out) for out in runs], model, options.all):
            print(f"{file} ({describe(s)}): {line}", flush=True)
            failed = True
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
