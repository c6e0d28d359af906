"""Writes the seeded histories of workflows.py, without running anything.

SPDX-License-Identifier: GPL-3.0-or-later
"""

import random
from typing import NamedTuple

STEPS = 5
DB, METRIC, LOAD = "results/my.db", "sent_packets", "traffic.load"
STATIC, RULE, BAD = "static-dhaad", "./rule", "./bad.sh"
LOADS = [50, 70, 80, 90]
FILE_LOAD = 90
# The values that edits choose from. --set and sweeps give these keys other values. An edition is a
# version of the policy file RULE.
EDITS = {"nodes": [3, 4, 5], "light": [20, 30, 40], "margin": [5, 10, 15], "edition": [1, 2, 3]}
CRASHING_EDITION = 0
USES = {STATIC: [], "hybrid": ["light"], "fair": ["light", "margin"], RULE: ["light", "edition"]}

FIGURE = f"plot {DB} -q -f sweep --metric {METRIC} -o f.svg"
CURVES = f"plot my.ini -q -f sweep --metric {METRIC} -o f.svg --parameter {LOAD}"
TABLE = f"compare {DB} -m {METRIC} --latex"
GATE = f"compare {DB} -m {METRIC} --json --require {METRIC}>0"


def gate_at(load):
    return f"{GATE} --where {LOAD}={load}%"


class Command(NamedTuple):
    files: dict         # the values in the user's files at that time
    name: str
    named: list         # the policies of -p
    replications: int
    loads: list         # of --vary or --set
    options: str

    @property
    def policies(self):
        return self.named or [self.files["name"]]

    @property
    def fails(self):
        return BAD in self.named or RULE in self.named and self.files["edition"] == CRASHING_EDITION

    def __str__(self):
        if self.name == "collect":
            return f"sweep --collect {DB}"
        words = [self.name, "my.ini", "-r", str(self.replications), *self.options.split()]
        if self.named:
            words += ["-p", ",".join(self.named)]
        if self.loads:
            words += ["--vary" if self.name == "sweep" else "-s",
                      f"{LOAD}={','.join(f'{load}%' for load in self.loads)}"]
        return " ".join(words if "--parts" in words else [*words, "-j1"])


class Step(NamedTuple):
    """One workflow, and the readers that follow it."""
    name: str
    past: list          # the commands of the earlier steps
    script: list
    files: dict         # as the readers find them
    own: list           # the readers that the script is meant for
    others: list
    verdicts: dict      # by gate: the policy that it must pass, or None if it must fail


class Author:
    """Each workflow appends to the script, and returns its own readers."""

    def __init__(self, seed):
        self.random = random.Random(seed)
        self.files = {"name": "fair", **{key: values[0] for key, values in EDITS.items()}}
        self.replications = self.random.choice([1, 1, 2])
        self.policies, self.loads, self.script, self.verdicts = [], [], [], {}

    def choose(self):
        if self.files["edition"] == CRASHING_EDITION:
            self.edit("edition")
        if not self.policies or self.random.random() < 0.4:
            count = self.random.choice([1, 1, 2])
            self.policies = [STATIC, *self.random.sample(["hybrid", "fair", RULE], count)]
        if not self.loads or self.random.random() < 0.5:
            self.loads = sorted(self.random.sample(LOADS, self.random.choice([2, 2, 3])))
        if self.random.random() < 0.15:
            self.replications = 3 - self.replications

    def do(self, name, policies, loads=(), options=""):
        self.script.append(Command(self.files, name, policies, self.replications, loads, options))

    def vary(self, policies, loads, options=""):
        self.do("sweep", policies, loads, options)
        return [FIGURE, TABLE, gate_at(self.random.choice(self.loads))]

    def edit(self, key=None):
        key = key or self.random.choice(USES[self.policies[-1]])
        others = [value for value in EDITS[key] if value != self.files[key]]
        self.files = {**self.files, key: self.random.choice(others)}

    def sweep(self):
        return self.vary(self.policies, self.loads)

    def comparison(self):
        self.do("compare", self.policies)
        return [GATE, gate_at(FILE_LOAD)]

    def loop_of_points(self):
        return [self.vary(self.policies, [load]) for load in self.loads][-1]

    def loop_of_policies(self):
        return [self.vary([policy], self.loads) for policy in self.policies][-1]

    def loop_of_both(self):
        cells = [(policy, load) for policy in self.policies for load in self.loads]
        if self.random.random() < 0.5:
            cells.sort(key=lambda cell: cell[1])
        return [self.vary([policy], [load]) for policy, load in cells][-1]

    def loop_of_comparisons(self):
        for policy in self.random.sample(["hybrid", "fair", RULE], 2):
            self.do("compare", [STATIC, policy])
        return [GATE]

    def loop_of_runs(self):
        command = self.random.choice(["run", "compare"])
        for load in self.loads:
            self.do(command, self.policies, [load])
        return [CURVES]

    def loop_of_names(self):
        for name in [STATIC, "hybrid", "fair"]:
            self.files = {**self.files, "name": name}
            self.do("run", [])
        return [GATE]

    def sweep_in_parts(self):
        readers = self.vary(self.policies, self.loads, "--parts 1")
        meanwhile = self.random.choice([None, "compare", "sweep", "edit"])
        if meanwhile == "sweep":
            self.vary(self.policies, [60])
        elif meanwhile == "compare":
            self.comparison()
        elif meanwhile == "edit":
            self.edit("light")
            readers = self.comparison()
        self.do("collect", [])
        return readers

    def sweep_of_setting(self):
        self.do("sweep", ["fair"], options="--vary policy.margin=2%,50%")
        self.do("run", [STATIC])
        return [FIGURE, TABLE]

    def policy_alone(self):
        return self.vary(self.policies[-1:], self.loads)[:1]

    def edit_and_sweep_alone(self):
        self.sweep()
        self.edit()
        return self.vary(self.policies[-1:], self.loads)

    def edit_and_compare(self):
        self.edit()
        return self.comparison()

    def edit_and_run(self):
        self.edit()
        self.do("run", self.policies[-1:])

    def edit_only(self):
        self.edit()

    def edit_network(self):
        self.edit("nodes")
        return self.random.choice([self.loop_of_runs, self.comparison, self.sweep])()

    def failed_command(self):
        self.do("compare", [STATIC, BAD])

    def trial(self):
        self.do("run", self.policies[-1:], *self.random.choice([
            ([], "-s policy.light=55%"), ([], "-s home-agents.queue-limit=5packets"), ([40], "")]))

    def edit_that_crashes(self):
        self.policies = [STATIC, RULE]
        workflow, gate = self.random.choice([(self.comparison, GATE),
                                             (self.sweep, gate_at(self.loads[0]))])
        workflow()
        self.files = {**self.files, "edition": CRASHING_EDITION}
        if self.random.random() < 0.7:
            workflow()
        else:
            self.do("run", [RULE])
        self.verdicts[gate] = None

    def edit_and_undo(self):
        original = self.files
        self.sweep()
        self.edit(self.random.choice(["nodes", *USES[self.policies[-1]]]))
        self.sweep()
        self.files = original
        self.do("run", self.policies)
        # A policy program keeps only its newest runs, which have the load of the file.
        load = FILE_LOAD if RULE in self.policies else self.loads[0]
        self.verdicts[gate_at(load)] = self.policies[-1]

    def edit_and_run_at_point(self):
        self.loads = [self.loads[0], FILE_LOAD]
        self.sweep()
        self.edit_and_run()
        self.verdicts[gate_at(FILE_LOAD)] = self.policies[-1]

    def edit_policy_file(self):
        self.policies = [STATIC, RULE]
        self.sweep()
        self.edit("edition")
        readers = self.vary([RULE], self.loads)
        self.verdicts[readers[-1]] = RULE
        return readers

    def steps(self, with_edits):
        first = [self.sweep, self.sweep, self.comparison, self.loop_of_points, self.policy_alone]
        later = [*first[1:], self.loop_of_points, self.loop_of_policies, self.loop_of_both,
                 self.loop_of_comparisons, self.loop_of_runs, self.loop_of_names,
                 self.sweep_in_parts, self.sweep_of_setting, self.edit_and_sweep_alone,
                 self.edit_and_compare, self.edit_and_run, self.edit_only, self.edit_network,
                 self.failed_command, self.trial]
        edits = [self.edit_that_crashes, self.edit_and_undo, self.edit_and_run_at_point,
                 self.edit_policy_file]
        past = []
        for n in range(STEPS):
            self.choose()
            self.script, self.verdicts = [], {}
            choices = first if n == 0 else edits if with_edits and n % 2 else later
            workflow = self.random.choice(choices)
            own = workflow() or []
            readers = [FIGURE, CURVES, TABLE, gate_at(self.loads[0]), *self.verdicts]
            others = [reader for reader in dict.fromkeys(readers) if reader not in own]
            if n == STEPS - 1:
                others.append(f"{GATE} --runs 1-{2 * self.replications}")
            if n == 0:      # The first workflow only makes the file a used one.
                own, others = [], []
            yield Step(workflow.__name__, past, self.script, self.files, own, others, self.verdicts)
            past = past + self.script
