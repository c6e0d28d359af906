"""Runs the program, and reads what a user would read of its results."""
import json
import re
import sqlite3
import subprocess
import tempfile
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from scenario_file import scenario_text


class CommandFailed(Exception):
    """The program refused a command, or did not finish it."""


@dataclass(frozen=True)
class Run:
    policy: str
    metrics: dict
    counts: list            # nodes by agent, at the end
    mean_nodes: float
    notes: set              # identifiers
    printed_loads: list     # those that the program predicts before the run

    @property
    def lost(self):
        return self.metrics["lost_packets"]


def printed_loads(messages):
    line = re.search(r"^load: .*", messages, re.M)
    return [float(percent) / 100 for percent in re.findall(r"([\d.]+) %", line[0] if line else "")]


def read_run(policy, summary, database, messages):
    agents = sorted(summary["agents"], key=lambda agent: agent["agent"])
    stored = database.execute("select id from run_note where run_id = ?",
                              [summary["run"]["run_id"]])
    printed = re.findall(r"\[([a-z-]+)\]$", messages, re.M)
    return Run(policy=policy, metrics=summary["metrics"],
               counts=[agent["mn_at_end"] or 0 for agent in agents],
               mean_nodes=sum(agent["mn_mean"] or 0 for agent in agents),
               notes={note for note, in stored} | set(printed),
               printed_loads=printed_loads(messages))


@dataclass(frozen=True)
class Simulator:
    program: Path
    verbose: bool = False

    def command(self, *words, directory=None):
        done = subprocess.run([self.program, *words], cwd=directory, capture_output=True,
                              text=True, check=False)
        if done.returncode != 0:
            raise CommandFailed(f"exit {done.returncode}: {' '.join(words)}\n{done.stderr.strip()}")
        return done

    def listed(self, *topic):
        return json.loads(self.command("list", *topic, "--json").stdout)

    def run(self, net, *policies):
        """Returns one run for each policy."""
        words = ["run", "null.ini", "--policies", ",".join(policies)]
        if self.verbose:
            print(f"# mip6sim {' '.join(words)}\n{scenario_text(net)}")
        with tempfile.TemporaryDirectory() as directory:
            Path(directory, "null.ini").write_text(scenario_text(net))
            done = self.command(*words, "--json", "--out", "null.db", directory=directory)
            summaries = json.loads(done.stdout)["runs"]
            with closing(sqlite3.connect(Path(directory, "null.db"))) as database:
                return [read_run(policy, summary, database, done.stderr)
                        for policy, summary in zip(policies, summaries, strict=True)]
