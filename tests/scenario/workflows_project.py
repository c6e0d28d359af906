"""Plays the scripts of workflows.py in a folder, and finds out which runs a reader shows.

Each run's metric `sent_packets` is overwritten by a mark that stands for its settings, so every
cell of a figure or table tells which runs it has. The record of experiments is never read.
SPDX-License-Identifier: GPL-3.0-or-later
"""

import hashlib
import json
import os
import re
import sqlite3
import subprocess
import tempfile
from contextlib import closing
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from workflows_author import BAD, CRASHING_EDITION, DB, EDITS, FILE_LOAD, LOAD, METRIC, RULE, STATIC

FIRST_MARK = 100
SCENARIO = """[scenario]
duration = 10 s
warm-up = 6 s
[home-agents]
count = 2
capacity = 50 kbit/s
queue-limit = 3 packets
[mobile-nodes]
count = {nodes}
[traffic]
load = {load} %
[policy]
name = {name}
light = {light} %
"""
PROGRAM = "#!/bin/sh\n# edition {}\nwhile read -r question; do echo stay; done\n"
CRASHING_PROGRAM = "#!/bin/sh\nexit 1\n"
SHARED_OBJECT = """#include <stdlib.h>
#include "mip6_policy.h"
static mip6_choice look(const mip6_view *view)
{
    if (CRASHES)
        abort();
    return (mip6_choice){.branch = MIP6_BRANCH_NONE};
}
const mip6_policy rule = {.abi = MIP6_POLICY_ABI, .name = "rule", .help = EDITION,
                          .advertises_load = true, .look = look};
MIP6_POLICY_ENTRY(rule)
"""


def program_editions():
    """The name of the policy file, and its content by edition."""
    editions = {n: PROGRAM.format(n).encode() for n in EDITS["edition"]}
    return f"{RULE}.sh", {**editions, CRASHING_EDITION: CRASHING_PROGRAM.encode()}


def shared_object_editions():
    """The name of the policy file, and its content by edition."""
    headers = Path(__file__).resolve().parents[2] / "proto"
    editions = {}
    with tempfile.TemporaryDirectory() as folder:
        built = Path(folder, "rule.so")
        for n in [*EDITS["edition"], CRASHING_EDITION]:
            subprocess.run(["cc", "-shared", "-fPIC", f"-I{headers}", f'-DEDITION="{n}"',
                            f"-DCRASHES={n == CRASHING_EDITION:d}", "-xc", "-", "-o", built],
                           input=SHARED_OBJECT, text=True, check=True)
            editions[n] = built.read_bytes()
    return f"{RULE}.so", editions


class Cell(NamedTuple):
    """A key that the policy does not use is None."""
    policy: str
    load: int
    nodes: int
    queue: int
    light: int | None
    margin: int | None
    edition: int | None

    def __repr__(self):
        return "/".join(str(value) for value in self if value is not None)


class Shown(NamedTuple):
    code: int
    cells: list         # the baseline first; None for a mean of unlike runs
    warns: bool
    has_sentence: bool
    runs: list          # of a gate
    way_out: str        # the options that a gate suggests for outdated runs


class Project:
    """A folder in which one program plays scripts."""

    def __init__(self, program, rule, parent):
        self.program, self.folder = program, Path(tempfile.mkdtemp(dir=parent))
        self.rule, self.editions = rule
        self.cells, self.runs = [], {}

    def call(self, *words):
        return subprocess.run(words, cwd=self.folder, capture_output=True, text=True,
                              env={**os.environ, "XDG_DATA_HOME": str(self.folder / "data")})

    @cached_property
    def release(self):
        version = re.search(r"[\d.]+$", self.call(self.program, "--version").stdout, re.M)[0]
        return tuple(map(int, version.split(".")))

    def write(self, files):
        margin = "margin = {margin} %\n" if files["name"] == "fair" else ""
        (self.folder / "my.ini").write_text((SCENARIO + margin).format(load=FILE_LOAD, **files))
        for name, content in [(self.rule, self.editions[files["edition"]]),
                              (BAD, CRASHING_PROGRAM.encode())]:
            (self.folder / name).write_bytes(content)
            (self.folder / name).chmod(0o755)

    def play(self, step):
        for command in step.script:
            self.write(command.files)
            if command.name == "collect":
                if not (self.folder / f"{DB}.parts").exists():      # All its runs existed.
                    continue
                self.call(f"{DB}.parts/job.sh", "1")
            done = self.call(self.program, *str(command).replace(RULE, self.rule).split())
            assert (done.returncode != 0) == command.fails, (str(command), done.stderr)
        self.write(step.files)
        self.mark_runs()

    def mark_runs(self):
        editions = {hashlib.sha256(content).hexdigest(): n for n, content in self.editions.items()}
        with closing(sqlite3.connect(self.folder / DB)) as db, db:
            for run, label, sha256 in db.execute(
                    "SELECT run_id, policy, policy_sha256 FROM run LEFT JOIN run_policy"
                    " USING (run_id) WHERE status = 'complete'").fetchall():
                keys = dict(db.execute("SELECT key, CAST(value AS INTEGER) FROM run_param"
                                       " WHERE run_id = ?", [run]))
                policy = RULE if sha256 else label.split(":")[0]
                cell = self.runs[run] = Cell(
                    policy, keys[LOAD], keys["mobile-nodes.count"], keys["home-agents.queue-limit"],
                    None if policy == STATIC else keys["policy.light"], keys.get("policy.margin"),
                    editions.get(sha256))
                if cell not in self.cells:
                    self.cells.append(cell)
                db.execute("UPDATE metric SET value = ? WHERE run_id = ? AND name = ?",
                           [FIRST_MARK + self.cells.index(cell), run, METRIC])

    def read(self, reader):
        for old in self.folder.glob("f.*"):
            old.unlink()
        done = self.call(self.program, *reader.split())
        assert done.returncode in (0, 1, 2), (reader, done.stderr)
        marks = dict(enumerate(self.cells, FIRST_MARK))
        cells, runs, caption = [], [], ""
        if done.returncode == 0 and reader.startswith("plot"):
            data = (self.folder / "f.dat").read_text()
            cells = [marks.get(float(x)) for x in re.findall(r"^\d\S* (\d\S*)", data, re.M)]
            caption = (self.folder / "f.caption.txt").read_text().split("\n#")[0]
        elif done.returncode == 0 and "--latex" in reader:
            numbers = re.findall(r"& \D{0,9}(\d{3}[.\d]*)", done.stdout)
            cells = [marks.get(float(x)) for x in numbers]
            caption = re.search(r"\\caption.*", done.stdout)[0]
        elif done.stdout and "--json" in reader:
            caption = done.stdout
            runs = [run for pair in json.loads(caption)["pairs"] for run in pair["run_ids"]]
            cells = [self.runs[run] for run in runs]
        warns = re.search(r"^warning: .*(outdated|edited)", done.stderr, re.M)
        way_out = re.search(r"outdated; (.*) accepts them", done.stdout)
        return Shown(done.returncode, cells, bool(warns),
                     bool(re.search("outdated|edited", caption, re.I)), runs,
                     way_out[1] if way_out else "")
