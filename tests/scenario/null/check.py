#!/usr/bin/env python3
"""Null experiments: checks the laws of laws.py on one small random network for each seed.

The check also fails if none of the seeds exercises a law, or if draws.py lacks a built-in policy.
"""
import argparse
import shlex
import sys
from pathlib import Path

import draws
from laws import LAWS
from simulator import CommandFailed, Simulator


def missing_from_draws(sim):
    """The built-in policies, rules and redundancy systems that no seed can draw."""
    rule = next(key for key in sim.listed("keys", "policy") if key["name"] == "rule")
    names = {entry["name"] for entry in sim.listed("policies") + sim.listed("systems")}
    names |= {f"assign:{name}" for name in rule["expected"].removeprefix("one of ").split(", ")}
    names -= {"assign:RULE", "active-standby:N", "none"}
    return sorted(names - {draws.BASELINE, draws.ORACLE, *draws.all_policies(), *draws.SYSTEMS})


def violations(sim, name, net):
    try:
        yield from LAWS[name](sim, net, control=False)
    except CommandFailed as error:
        yield str(error)


def law_faults(sim, names, networks):
    for net in networks:
        for name in names:
            command = shlex.join(["python3", "-B", str(Path(__file__).resolve()), str(sim.program),
                                  str(net.seed), "--law", name, "--verbose"])
            for text in violations(sim, name, net):
                yield f"seed {net.seed}, law {name}: {text}\n  repeat with: {command}"


def coverage_faults(sim, networks):
    for name in missing_from_draws(sim):
        yield f"{name} is never drawn: add it to {draws.__file__}"
    for name, law in LAWS.items():
        if not any(any(law(sim, net, control=True)) for net in networks):
            yield f"law {name} is not exercised: it holds even without its premise. Add seeds"


def faults(args):
    sim = Simulator(args.mip6sim.resolve(), args.verbose)
    networks = [draws.draw_network(seed) for seed in args.seeds]
    yield from law_faults(sim, [args.law] if args.law else LAWS, networks)
    if not args.law:
        yield from coverage_faults(sim, networks)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("mip6sim", type=Path)
    parser.add_argument("seeds", type=int, nargs="+", metavar="seed")
    parser.add_argument("--law", choices=LAWS, help="check only this law, without its control")
    parser.add_argument("--verbose", action="store_true", help="print each command and scenario")
    args = parser.parse_args()
    count = 0
    for fault in faults(args):
        count += 1
        print(fault, flush=True)
    print(f"seeds: {len(args.seeds)}, faults: {count}")
    return 1 if count else 0


if __name__ == "__main__":
    sys.exit(main())
