"""Plays seeded histories of everyday workflows, and checks what the readers show after each.

C. Outdated runs get a warning and a sentence in the caption, and fail --require unless they were
   named. Current runs get none of these. After a script, its own readers show no outdated run.
   The options that a failing gate suggests make it pass on the same runs.
D. A script shows at least the cells that it shows in a fresh results file.

The exceptions of docs/reference/experiments.md are counted separately. The rules are fixed since
release 1.5.0, so a difference from that or a later one is a violation. Differences from earlier
programs are only reported.

Exits with 1 after a violation. A cell is printed as policy/load/nodes/queue/light/margin/edition,
without the keys that its policy does not use.
SPDX-License-Identifier: GPL-3.0-or-later
"""

import argparse
import re
import sys
import tempfile
from collections import Counter
from itertools import product
from pathlib import Path

from workflows_author import (CURVES, EDITS, FILE_LOAD, GATE, LOAD, METRIC, RULE, USES, Author,
                              gate_at)
from workflows_project import Project, program_editions, shared_object_editions

FIRST_FIXED_RELEASE = (1, 5, 0)


def last_run_values(step, policy):
    """The values of the files with which the network and the policy last ran, or crashed."""
    values = {}
    for command in step.past + step.script:
        if command.name == "collect":
            continue
        keys = ["nodes", *USES[policy]] if policy in command.policies else ["nodes"]
        values.update({key: command.files[key] for key in keys if key not in command.options})
    return values


def is_outdated(step, reader, cell):
    now = step.files if "my.ini" in reader else last_run_values(step, cell.policy)
    return any(getattr(cell, key) in EDITS[key] and getattr(cell, key) != now.get(key)
               for key in ["nodes", *USES[cell.policy]])


def current_cells(step, reader, shown):
    return {cell for cell in shown.cells if cell and not is_outdated(step, reader, cell)}


def loads_of(command):
    return list(command.loads) or [FILE_LOAD]


def in_present_network(step, name):
    """The commands of this name that succeeded before the script, in its network."""
    return [command for command in step.past if command.name == name and not command.fails
            and command.files["nodes"] == step.files["nodes"]]


def sweeps_in_parts(commands):
    """Pairs each sweep in parts with its `collect`."""
    return zip((command for command in commands if "--parts" in command.options),
               (command for command in commands if command.name == "collect"))


# ---- the exceptions to C and D ------------------------------------------------------------------

def are_earlier_policies(step, reader, shown, outdated):
    """Single runs and --parameter extend a table that may have policies which the script lacks."""
    policies = {policy for command in step.script for policy in command.policies}
    return (shown.warns and policies.isdisjoint(cell.policy for cell in outdated)
            and (reader == CURVES or step.script[-1].name == "run"))


def collection_merges_nothing(step):
    """If other commands have made all runs of a sweep, a comparison before --collect stays last."""
    def has_made(command, sweep, policy, load):
        return (command is not sweep and command.name != "collect" and policy in command.policies
                and load in loads_of(command) and command.replications >= sweep.replications
                and all(command.files[key] == sweep.files[key] for key in ["nodes", *USES[policy]]))

    return any(step.script[-2].name == "compare"
               and all(any(has_made(command, sweep, *place) for command in step.past + step.script)
                       for place in product(sweep.policies, sweep.loads))
               for sweep, _ in sweeps_in_parts(step.script))


def comparison_returns(step, reader, shown, cell):
    """A comparison that returns to an earlier one stands alone."""
    last = step.script[-1]
    return (reader == GATE and last.name == "compare" and cell.policy not in last.policies
            and {each.policy for each in shown.cells} == set(last.policies)
            and any(set(last.policies) <= set(earlier.policies)
                    and loads_of(earlier) == loads_of(last)
                    for earlier in in_present_network(step, "compare")))


def sweeps_that_stay(step, reader, shown):
    """The earlier, current sweeps of the load that a reader shows after a script without sweeps."""
    if (LOAD not in reader or any(command.name == "sweep" for command in step.script)
            or current_cells(step, reader, shown) != set(shown.cells)):
        return []
    places = {(cell.policy, cell.load) for cell in shown.cells}

    def is_shown(sweep):
        loads = [load for load in sweep.loads if reader in (CURVES, gate_at(load))]
        return loads and set(product(sweep.policies, loads)) <= places

    return list(filter(is_shown, in_present_network(step, "sweep")))


def program_ran_again(step, load):
    """Did the script run the policy program at this load, and afterwards only at others?"""
    calls = [loads_of(command) for command in step.script if RULE in command.named]
    return any(load in loads for loads in calls) and load not in calls[-1]


def exception_for(step, reader, shown, cell, is_program):
    """The exception that explains why this cell of a fresh file is missing, or None."""
    if None in shown.cells:
        return None
    if comparison_returns(step, reader, shown, cell):
        return "a comparison returns to an earlier one"
    if collection_merges_nothing(step):
        return "a collection that merges nothing does not make its sweep the last"
    for sweep in sweeps_that_stay(step, reader, shown):
        if (sweep.replications > step.script[-1].replications
                and cell.policy not in {each.policy for each in shown.cells}):
            return "trials with fewer replications do not thin a sweep"
        # Each invocation of a program is a version of its own, and a curve has only one version.
        if is_program and cell.policy == RULE and RULE in sweep.policies:
            return "trials of a policy program do not displace its sweep"
    if is_program and cell.policy == RULE and program_ran_again(step, cell.load):
        return "a policy program keeps only its newest runs"
    return None


# ---- findings: each is a kind and a detail ------------------------------------------------------

def check_outdated(step, reader, shown):
    outdated = set(shown.cells) - current_cells(step, reader, shown) - {None}
    if None in shown.cells:
        yield "violation: a cell has unlike runs", shown.cells
    if outdated and not (shown.warns and shown.has_sentence):
        yield "violation of C: outdated runs without notice", outdated
    if shown.cells and not outdated and (shown.warns or shown.has_sentence):
        yield "violation of C: false alarm", shown.cells
    if shown.cells and "--require" in reader:
        if shown.code != int(bool(outdated) and "--runs" not in reader):
            yield f"violation of C: --require exits with {shown.code}", outdated


def check_way_out(project, reader, shown):
    if shown.way_out:
        pinned = project.read(f"{reader} {shown.way_out}")
        if pinned.code != 0 or pinned.runs != shown.runs:
            yield f"violation of C: {shown.way_out} does not accept the same runs", pinned


def check_verdict(policy, shown):
    if policy is None and shown.code == 0:
        yield "violation of C: --require passes after the policy crashed", shown.cells
    if policy and (shown.code != 0 or policy not in {cell.policy for cell in shown.cells}):
        yield "violation of C: --require does not judge the current runs", shown


def check_against_fresh(step, reader, shown, fresh, is_program):
    wanted = current_cells(step, reader, fresh)
    outdated = set(shown.cells) - current_cells(step, reader, shown) - {None}
    if not fresh.cells:
        yield "violation of D: a fresh file shows nothing", fresh
    if wanted and (kept := outdated - set(fresh.cells)):
        yield ("exception to C: an earlier policy stays in the table, with a warning"
               if are_earlier_policies(step, reader, shown, kept)
               else "violation of C: current runs are not preferred"), outdated
    lost = {}
    for cell in sorted(wanted - set(shown.cells)):
        lost.setdefault(exception_for(step, reader, shown, cell, is_program), []).append(cell)
    for exception, cells in lost.items():
        kind = (f"exception to D: {exception}" if exception
                else "violation of D: cells of a fresh file are missing")
        yield kind, f"{cells}; shown {set(shown.cells)}"


def check_against_fixed(step, shown, older):
    if (shown.code, shown.cells, shown.warns) == (older.code, older.cells, older.warns):
        return
    yield ("violation: the selection differs from a release with fixed rules",
           f"exit {shown.code}, {shown.cells}; was exit {older.code}, {older.cells}")


def differences(step, reader, shown, older):
    current = current_cells(step, reader, older)
    kind = "" if current == set(older.cells) else ", beside outdated ones"
    if older.code == 0 and shown.code != 0:
        yield f"exited with 0 on current cells{kind}", f"now {shown.code}; had {older.cells}"
    elif lost := current - set(shown.cells):
        yield f"showed further current cells{kind}", f"{lost}; now {set(shown.cells)}"
    elif current and "compare" in reader and older.cells[0].policy != shown.cells[0].policy:
        yield "had another baseline", f"{older.cells[0]}; now {shown.cells[0]}"


def readings(steps, programs, rule, folder):
    """Plays a history. Yields each step's number, reader, what that shows, and the findings."""
    used, *olders = [Project(program, rule, folder) for program in programs]
    for n, step in enumerate(steps):
        for project in [used, *olders]:
            project.play(step)
        if step.own:
            fresh = Project(used.program, rule, folder)
            fresh.play(step)
        for reader in step.own + step.others:
            shown = used.read(reader)
            found = list(check_outdated(step, reader, shown))
            found += check_way_out(used, reader, shown)
            if reader in step.verdicts:
                found += check_verdict(step.verdicts[reader], shown)
            if reader in step.own:
                found += check_against_fresh(step, reader, shown, fresh.read(reader),
                                             is_program=used.rule.endswith(".sh"))
            for k, older in enumerate(olders, 1):
                if older.release >= FIRST_FIXED_RELEASE:
                    found += check_against_fixed(step, shown, older.read(reader))
                else:
                    found += [(f"older {k} {kind}", detail) for kind, detail
                              in differences(step, reader, shown, older.read(reader))]
            yield n, reader, shown, found


def print_history(steps):
    files = steps[0].script[0].files
    for n, step in enumerate(steps):
        for now, what in [*((c.files, c) for c in step.script), (step.files, f"# end of step {n}")]:
            for key in now:
                if now[key] != files[key]:
                    print(f"    # edit: {key} = {now[key]}")
            print(f"    {what}")
            files = now


def play_seed(seed, given, rule, totals):
    steps = list(Author(seed).steps(given.edits))
    programs = [path.resolve() for path in [given.program, *given.older]]
    steps_to_print = 0
    with tempfile.TemporaryDirectory() as folder:
        for n, reader, shown, found in readings(steps, programs, rule, folder):
            totals["readings"] += 1
            totals["readings with a warning"] += shown.warns
            totals["readings with a way out"] += bool(shown.way_out)
            short = re.sub(rf"( -m| --metric)? {METRIC}\S*| -o f.svg| -q| --json", "", reader)
            for kind, detail in found:
                totals[kind] += 1
                print(f"{seed}.{n} {steps[n].name}: {short}: {kind}: {detail}", flush=True)
                if given.verbose or kind.startswith("violation"):
                    steps_to_print = n + 1
    if steps_to_print:
        print_history(steps[:steps_to_print])


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("program", type=Path)
    parser.add_argument("first_seed", type=int)
    parser.add_argument("count", type=int)
    parser.add_argument("older", type=Path, nargs="*", help="programs that play the same histories")
    parser.add_argument("--edits", action="store_true",
                        help="every second workflow is an edit that crashes, is undone or is rerun")
    parser.add_argument("--shared-object", action="store_true",
                        help="the user's policy is a shared object instead of a program")
    parser.add_argument("--verbose", action="store_true",
                        help="print the history of every finding, not only of violations")
    given = parser.parse_intermixed_args()
    rule = shared_object_editions() if given.shared_object else program_editions()
    totals = Counter()
    for seed in range(given.first_seed, given.first_seed + given.count):
        play_seed(seed, given, rule, totals)
    for kind, n in sorted(totals.items()):
        print(f"{n:5} {kind}")
    return any(kind.startswith("violation") for kind in totals)


if __name__ == "__main__":
    sys.exit(main())
