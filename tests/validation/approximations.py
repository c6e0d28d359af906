#!/usr/bin/env -S python3 -B
"""Tests the table of `mip6sim list approximations` against exact runs.

A cell is one case of approximation_cases.py under one approximation. Unless the program refuses
it or warns of it beforehand, both sides are run with paired replications, in stages, until the cell

  agrees   each metric's mean difference plus its standard error is within the tolerance, or
  differs  a mean difference exceeds the tolerance, and is significant at 0.1 %.

A cell that differs is `warned` if a run noted a weakness of the approximation, or else SILENT.
One that is undecided after the last stage is `noisy`. The test fails for a SILENT cell, for a
feature of operators that is not supported, and for a supported key that no case sets.
SPDX-License-Identifier: GPL-3.0-or-later
"""

import argparse
import configparser
import contextlib
import json
import math
import os
import re
import sqlite3
import statistics
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from approximation_cases import BASES, FILES, Cases, Side, sides_of

# Absolute and relative tolerance; the larger one counts. Peak load is tested as two factors, since
# the number of sessions, and so the mean load, cannot be paired between different warm-ups.
TOLERANCE = {"loss_ratio": (0.001, 0.1), "delay_mean": (0.0, 0.1), "jain_load": (0.01, 0.0),
             "peak/mean": (0.0, 0.04), "mean_load": (0.0, 0.1)}
# The replications after each stage, and Student's t for a two-sided test at 0.1 %.
STAGES = {3: math.inf, 6: 8.61, 12: 4.59, 36: 3.60, 108: 3.39}
# How the identifiers of the notes on each approximation's weaknesses begin.
NOTE_PREFIX = {"fluid": "fluid-", "sample": "sample-", "steady_start": "steady-start-"}
# The keys of this row cannot affect an approximation, so they need no case.
NEUTRAL = "settings that leave the model unchanged"
QUICK = ("unequal agents", "site traffic", "session limit", "schedule", "site failure", "fair",
         "assign:better-of-two")

Metrics = dict[str, float]


class Cell(NamedTuple):
    mode: str
    case: str

    def is_of_operators(self) -> bool:
        return self.case in Cases(BASES[self.mode][0]).of_operators()


class Broken(Exception):
    """The program has failed on a case."""


class Program:
    def __init__(self, path: Path, folder: Path):
        self.path, self.folder = path.resolve(), folder
        for name, text in FILES.items():
            (folder / name).write_text(text)
            (folder / name).chmod(0o700)

    def call(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.path, *arguments], cwd=self.folder, capture_output=True,
                              text=True, env={"PATH": os.environ["PATH"], "HOME": str(self.folder)})

    def on_case(self, command: str, side: Side, case: str,
                *more: str) -> subprocess.CompletedProcess[str]:
        options = Cases(side).options(case)
        policy = [o.removeprefix("policy=") for o in options if o.startswith("policy=")][-1]
        sets = [f"--set={o}" for o in options if not o.startswith("policy=")]
        return self.call(command, "./base.ini", f"--policy={policy}", *sets, *more)

    def declared(self, cell: Cell) -> str:
        """Return `supported`, `unsupported` or `refused`, as the table says of the cell."""
        done = self.on_case("check", sides_of(*cell)[1], cell.case)
        if re.search("cannot represent|scale: leaves fewer", done.stderr):
            return "refused"
        if done.returncode:
            raise Broken(done.stderr)
        note = rf"\[{NOTE_PREFIX[cell.mode]}(unsupported|ignored)\]"
        return "unsupported" if re.search(note, done.stderr) else "supported"

    def run(self, side: Side, case: str, seed: int, n: int) -> tuple[list[Metrics], set[str]]:
        """Return the metrics of n replications, and the identifiers of their notes."""
        with tempfile.TemporaryDirectory(dir=self.folder) as out:
            done = self.on_case("run", side, case, "--json", "-j1", f"--seed={seed}", f"-r{n}",
                                f"--out={out}/results.db")
            if done.returncode:
                raise Broken(done.stderr)
            with contextlib.closing(sqlite3.connect(f"{out}/results.db")) as db:
                notes = {note for note, in db.execute("SELECT id FROM run_note")}
        runs = json.loads(done.stdout)["runs"]
        return ([m | {"peak/mean": m["peak_load"] / m["mean_load"]}
                 for m in (run["metrics"] for run in runs)], notes)


class Gap(NamedTuple):
    metric: str
    exact: float
    difference: float
    error: float        # the standard error of the difference
    tolerance: float

    def __str__(self) -> str:
        return (f"{self.metric} {self.exact:.4g} -> {self.exact + self.difference:.4g} "
                f"(se {self.error:.2g})")


def mean_with_control(values: list[float], control: list[float]) -> tuple[float, float]:
    """Return the mean of the values where the control variate is 0, and its standard error."""
    n = len(values)
    if n < 6 or statistics.stdev(control) < 0.005:
        return statistics.fmean(values), statistics.stdev(values) / math.sqrt(n)
    slope, intercept = statistics.linear_regression(control, values)
    variance = sum((y - intercept - slope * x) ** 2 for x, y in zip(control, values)) / (n - 2)
    leverage = 1 / n + statistics.fmean(control) ** 2 / statistics.variance(control) / (n - 1)
    return intercept, math.sqrt(variance * leverage)


def gaps(exact: list[Metrics], approximate: list[Metrics]) -> list[Gap]:
    """The sides have different sessions, so the difference in traffic is a control variate."""
    pairs = list(zip(exact, approximate))
    control = [math.log(b["sent_packets"] / a["sent_packets"]) for a, b in pairs]
    found = []
    for metric, (absolute, relative) in TOLERANCE.items():
        # The control variate would hide an error in the amount of traffic itself.
        difference, error = mean_with_control(
            [b[metric] - a[metric] for a, b in pairs],
            [0.0] * len(pairs) if metric == "mean_load" else control)
        mean = statistics.fmean(a[metric] for a in exact)
        found.append(Gap(metric, mean, difference, error, max(absolute, relative * mean)))
    return found


def compare(program: Program, cell: Cell, seed: int, most: int) -> tuple[str, str]:
    """Return the verdict on a supported cell, and its evidence."""
    exact: list[Metrics] = []
    approximate: list[Metrics] = []
    has_warned = False
    for stage, (n, t) in enumerate(STAGES.items()):
        more = n - len(exact)
        exact += program.run(sides_of(*cell)[0], cell.case, 10 * seed + stage, more)[0]
        runs, notes = program.run(sides_of(*cell)[1], cell.case, 10 * seed + stage, more)
        approximate += runs
        has_warned |= any(note.startswith(NOTE_PREFIX[cell.mode])
                          for note in notes - {"fluid-mode"})
        found = gaps(exact, approximate)
        wrong = [g for g in found if abs(g.difference) > max(g.tolerance, t * g.error)]
        wide = [g for g in found if abs(g.difference) + g.error > g.tolerance]
        if wrong or not wide or has_warned or n >= most:
            break
    verdict = ("agrees" if not wide else "warned" if has_warned else "SILENT" if wrong else "noisy")
    return verdict, f"n = {len(exact)}: " + "; ".join(map(str, wrong or wide or found[:2]))


def judge(program: Program, cell: Cell, args: argparse.Namespace) -> tuple[str, str]:
    try:
        declared = program.declared(cell)
        if declared != "supported":
            return "MISSING" if cell.is_of_operators() else declared, ""
        most = args.most if cell.is_of_operators() else min(args.most, 12)
        return compare(program, cell, args.seed, most)
    except Broken as error:
        return "BROKEN", " ".join(str(error).split())


def terms_of(section: str, key: str, value: str) -> set[str]:
    """How the table may declare a key that has this value."""
    if section == "policy" and key == "name":
        name, _, second = value.partition(":")
        return {f"[policy] name={name}", f"[policy] rule={second}", f"[policy] profile={second}"}
    return {f"[{section}] {key}", f"[{section}] {key}={value}"}


def terms_in_cases(program: Program, mode: str) -> set[str]:
    """The keys and values of the base and of the cases that this approximation supports."""
    base = configparser.ConfigParser(interpolation=None)
    base.read_string(FILES["base.ini"])
    terms = {term for section in base.sections() for key, value in base[section].items()
             for term in terms_of(section, key, value)}
    terms |= {f"[{key['group']}] {key['name']}={key['default']}"
              for key in json.loads(program.call("list", "keys", "--json").stdout)}
    for case in Cases(BASES[mode][1]).all():
        if program.declared(Cell(mode, case)) != "supported":
            continue
        for option in (o for side in sides_of(mode, case) for o in Cases(side).options(case)):
            path, _, value = option.partition("=")
            header, _, key = path.rpartition(".") if "." in path else (path, "", "name")
            terms |= terms_of(header.split()[0], key, value)
    return terms


def untested_keys(program: Program, mode: str) -> list[str]:
    """The keys and values that the table calls supported, but that no supported case sets."""
    tested = terms_in_cases(program, mode)
    tested |= {"[traffic] step", "[mobile-nodes] scale", "[mobile-nodes] steady-start"}
    declared = []
    for row in json.loads(program.call("list", "approximations", "--json").stdout):
        if row[mode] != "yes" or row["name"] == NEUTRAL:
            continue
        for header, words in re.findall(r"(\[\S+\])([^[]*)", row["keys"] or ""):
            for key, _, values in (word.partition("=") for word in words.split()):
                declared += [f"{header} {key}{value and '='}{value}" for value in values.split(",")]
    return [term for term in declared if term not in tested]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=Path)
    parser.add_argument("--only", default="", help="a regular expression for APPROXIMATION/CASE")
    parser.add_argument("--quick", action="store_true", help="only the main features of operators")
    parser.add_argument("--most", type=int, default=108, choices=STAGES,
                        help="replications for the features of operators; others get at most 12")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    args = parser.parse_args()
    cells = [Cell(mode, case) for mode, sides in BASES.items() for case in Cases(sides[0]).all()]
    cells = [cell for cell in cells if re.search(args.only, "/".join(cell))
             and (cell.case in QUICK or not args.quick)]
    counts: dict[str, Counter[str]] = {mode: Counter() for mode in BASES}
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(args.jobs) as pool:
        program = Program(args.program, Path(folder))
        for mode in BASES if not args.only else ():
            for term in untested_keys(program, mode):
                counts[mode]["UNTESTED"] += 1
                print(f"{mode:13}{term:31}UNTESTED", flush=True)
        for cell, (verdict, evidence) in zip(cells,
                                             pool.map(lambda c: judge(program, c, args), cells)):
            counts[cell.mode][verdict] += 1
            print(f"{cell.mode:13}{cell.case:31}{verdict:7} {evidence}".rstrip(), flush=True)
    for mode, count in counts.items():
        print(f"{mode}: " + ", ".join(f"{n} {verdict}" for verdict, n in sorted(count.items())))
    print(f"processor time: {sum(os.times()[:4]):.0f} s")
    return int(any(verdict.isupper() for count in counts.values() for verdict in count))


if __name__ == "__main__":
    sys.exit(main())
