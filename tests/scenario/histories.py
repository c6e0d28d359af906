"""Plays seeded random histories of edits and commands, and checks the selection of runs.

Usage: histories.py MIP6SIM COUNT, beside mine-0.so and mine-1.so. The expected runs follow from
this script's own record and "Selection of runs" in the manual, never from the table `request`.
SPDX-License-Identifier: GPL-3.0-or-later
"""

import random
import re
import shutil
import sqlite3
import subprocess
import sys
from collections import Counter
from contextlib import closing
from pathlib import Path
from typing import NamedTuple

STEPS = 6
PLUGIN = "./mine.so"
POLICIES = ["static-dhaad", "fair", PLUGIN]
SWEEPS = [(50, 70), (70, 90)]
LOAD = 60


class Files(NamedTuple):
    """What the user can edit. `margin` and `plugin` are the versions of two policies."""
    agents: int = 2
    sweep: int = 0
    margin: int = 0
    plugin: int = 0


class Run(NamedTuple):
    policy: str
    version: int
    agents: int
    load: int
    replication: int


class Request(NamedTuple):
    scenario: tuple[int, int]
    is_sweep: bool
    ids: dict[Run, int]

    @property
    def runs(self) -> list[Run]:
        return list(self.ids)


def is_comparison(runs: list[Run]) -> bool:
    return len({run.policy for run in runs}) > 1


def replications(runs: list[Run]) -> set[tuple[int, int]]:
    return {(run.load, run.replication) for run in runs}


def runs_of(requests: list[Request]) -> list[Run]:
    return [run for request in requests for run in request.runs]


def selection(requests: list[Request], rules: Counter[str]) -> set[Run]:
    """The runs to show. `rules` counts how often each rule has made a difference."""
    last = requests[-1]
    current = [r for r in requests if r.scenario == last.scenario]
    rules["edit"] += current != requests
    newest = [r for r in current if r.is_sweep == last.is_sweep]
    other = [r for r in current if r.is_sweep != last.is_sweep]
    is_trial = is_comparison(runs_of(other)) and not is_comparison(runs_of(newest))
    rules["trial"] += is_trial
    experiment = other if is_trial else newest
    version = {run.policy: run.version for run in runs_of(experiment)}
    runs = [run for run in runs_of(experiment) if run.version == version[run.policy]]
    rules["version"] += runs != runs_of(experiment)
    comparisons = [i for i, r in enumerate(experiment) if is_comparison(r.runs)]
    if not comparisons:
        return set(runs)
    since = experiment[comparisons[-1]:]
    older = set(version) - {run.policy for run in runs_of(since)}
    lacking = {policy for policy in older if not replications(since[0].runs)
               <= replications([run for run in runs if run.policy == policy])}
    rules["lacks"] += bool(lacking)
    rules["joins"] += older != lacking
    return {run for run in runs if run.policy not in lacking}


def latest(requests: list[Request]) -> set[Run]:
    """The view keeps all settings apart, so only versions of the plugin supersede each other."""
    runs = runs_of(requests)
    version = {(run.agents, run.load): run.version for run in runs if run.policy == PLUGIN}
    return {run for run in runs
            if run.policy != PLUGIN or run.version == version[run.agents, run.load]}


class History:
    def __init__(self, seed: int, rules: Counter[str]) -> None:
        self.random = random.Random(seed)
        self.rules = rules
        self.folder = Path(f"history-{seed}")
        self.folder.mkdir()
        self.files = [Files()]
        self.requests: list[Request] = []
        self.ids: dict[Run, int] = {}
        self.made = 0
        self.log = [f"history {seed}"]

    def expect(self, what: str, got: object, wanted: object) -> None:
        if got != wanted:
            sys.exit("\n".join([*self.log, f"{what}: got {got}, expected {wanted}"]))

    def mip6sim(self, *words: str, status: int = 0) -> str:
        now = self.files[-1]
        (self.folder / "base.ini").write_text(
            "[scenario]\nduration = 8 s\nwarm-up = 6 s\n[mobile-nodes]\ncount = 3\n"
            f"[home-agents]\ncount = {now.agents}\ncapacity = 50 kbit/s\n")
        (self.folder / "my.ini").write_text(
            f"include = base.ini\n# edit {len(self.log)}\n[traffic]\nload = {LOAD} %\n"
            f"[policy]\nname = fair\nmargin = {10 + now.margin} %\n"
            "[sweep]\ntraffic.load = {} %, {} %\n".format(*SWEEPS[now.sweep]))
        shutil.copy(f"mine-{now.plugin}.so", self.folder / PLUGIN)
        done = subprocess.run([sys.argv[1], *words], cwd=self.folder, capture_output=True,
                              text=True)
        self.log.append(f"{now}: {' '.join(words)}")
        self.expect(f"{done.stderr}exit status", done.returncode, status)
        return done.stderr

    def request(self, command: str) -> None:
        now = self.files[-1]
        policies = self.random.sample(POLICIES, 1 if command == "run" else 2)
        count = self.random.choice([1, 2])
        self.mip6sim(command, "my.ini", "-p", ",".join(policies), "-r", str(count), "-j1")
        versions = {"fair": now.margin, PLUGIN: now.plugin}
        runs = [Run(policy, versions.get(policy, 0), now.agents, load, replication + 1)
                for load in (SWEEPS[now.sweep] if command == "sweep" else [LOAD])
                for policy in policies for replication in range(count)]
        for run in runs:
            if command == "run" or run not in self.ids:
                self.made += 1
                self.ids[run] = self.made
        self.requests.append(Request((now.agents, now.sweep), command == "sweep",
                                     {run: self.ids[run] for run in runs}))

    def check(self) -> None:
        ids = {run: r.ids[run] for r in self.requests for run in r.runs
               if r.scenario == self.requests[-1].scenario}
        wanted = {ids[run] for run in selection(self.requests, self.rules)}
        self.rules["reuse"] += self.made not in self.requests[-1].ids.values()
        said = self.mip6sim("plot", "my.ini", "--figure", "load-distribution")
        shown = set(range(1, self.made + 1))
        for listed in re.findall(r"runs? ([-\d, ]+) \(", said):
            for first, last in re.findall(r"(\d+)-?(\d*)", listed):
                shown -= set(range(int(first), int(last or first) + 1))
        unlisted = sum(map(int, re.findall(r"; and (\d+) more", said)))
        self.expect(f"{said}wrongly excluded", wanted - shown, set())
        self.expect(f"{said}number of runs", len(shown) - unlisted, len(wanted))
        with closing(sqlite3.connect(self.folder / "results/my.db")) as db:
            in_view = {row[0] for row in db.execute("SELECT run_id FROM latest_runs")}
        self.expect("latest_runs", in_view, {self.ids[run] for run in latest(self.requests)})

    def edit(self) -> None:
        now = self.files[-1]
        if len(self.files) > 1 and self.random.random() < 0.7:
            self.files.pop()
            self.rules["undo"] += 1
        else:
            self.files.append(self.random.choice([
                now._replace(agents=5 - now.agents), now._replace(sweep=1 - now.sweep),
                now._replace(margin=1 - now.margin), now._replace(plugin=1 - now.plugin)]))
        if (self.files[-1].agents, self.files[-1].sweep) != self.requests[-1].scenario:
            self.mip6sim("plot", "my.ini", status=2)

    def play(self) -> None:
        may_edit = False
        for step in range(STEPS):
            if may_edit and step < STEPS - 1 and self.random.random() < 0.7:
                self.edit()
                may_edit = False
                continue
            self.request(self.random.choice(["run", "compare", "compare", "sweep"]))
            may_edit = True
            if step > 0:
                self.check()


def main() -> None:
    rules: Counter[str] = Counter()
    for seed in range(int(sys.argv[2])):
        History(seed, rules).play()
    print(dict(rules))
    for rule in ["edit", "undo", "trial", "version", "lacks", "joins", "reuse"]:
        assert rules[rule] > 0, f"no history has tested the rule `{rule}`"


if __name__ == "__main__":
    main()
