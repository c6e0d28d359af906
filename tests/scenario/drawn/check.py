#!/usr/bin/env python3
"""Recomputes the values of ten figures from the results file, for random networks.

Usage: check.py MIP6SIM SEED...

It follows docs/gallery.md and docs/reference/figures.md, and keeps each network's files in a new
folder that is named after its seed. As a negative control, each check must fail once the results of
the first network are altered.
"""
import re
import sqlite3
import subprocess
import sys
from contextlib import closing
from functools import partial
from pathlib import Path

import balance
import over_time
import totals
from figure import Figure
from networks import random_network
from stored import ns, read_results

LAST_RUN = "run_id = (select max(run_id) from run)"
BURST = ("update ha_sample set tunnelled_bytes = tunnelled_bytes + 9000 * node_id * node_id"
         " where t_ns > 55e9")
ALTERATIONS = {
    "queue": "update ha_sample set queue_packets = queue_packets + 1"
             " where t_ns = (select max(t_ns) from ha_sample)",
    "nodes": "update ha_sample set mn_count = mn_count + 1 where t_ns between 40e9 and 54e9",
    "load-distribution": f"{BURST} and {LAST_RUN}",
    "lorenz": f"{BURST} and {LAST_RUN}",
    "loads": BURST,
    "loss": f"update measured_loss set packets = packets + 1 where {LAST_RUN}",
    "delay": f"update histogram set bin_high = bin_high * 1.01 where {LAST_RUN}",
    "moves": "update decision set target_queue = target_queue + 9, target_count = target_count + 1",
    "trade-off": "update metric set value = value + 1"
                 f" where name = 'peak_queue_packets' and {LAST_RUN}",
    "sweep": f"update metric set value = value + 0.001 where {LAST_RUN}",
}


def call(program, folder, *arguments):
    done = subprocess.run([program, *arguments], cwd=folder, capture_output=True, text=True)
    if done.returncode:
        sys.exit(f"{folder}: mip6sim {' '.join(arguments)}: {done.stderr}")
    return done.stdout


def checks_by_figure(program):
    listed = re.findall(r"^ *(\S.*?) +\(([a-z0-9-]+)\)$", call(program, ".", "help", "losses"),
                        re.M)
    causes = {cause: label for label, cause in listed}
    return {"queue": over_time.check_queue, "nodes": over_time.check_nodes,
            "load-distribution": balance.check_load_distribution, "lorenz": balance.check_lorenz,
            "loads": over_time.check_loads, "loss": partial(totals.check_loss, causes=causes),
            "delay": totals.check_delay, "moves": over_time.check_moves,
            "trade-off": totals.check_trade_off, "sweep": totals.check_sweep}


def draw(program, folder, network, seed):
    folder.mkdir()
    (folder / "net.ini").write_text(network.text)
    call(program, folder, "run", "net.ini", "-q", "-o", "run.db", "-p", ",".join(network.policies),
         "--replications", str(network.replications))
    call(program, folder, "plot", "run.db", "-o", ".",
         *(f"--figure={name}" for name in ALTERATIONS if name != "sweep"))
    call(program, folder, "sweep", "net.ini", "-q", "-o", "sweep.db",
         "-p", ",".join(network.policies[:2]), "--vary", "mobile-nodes.count=23,7",
         "--replications", str(min(network.replications, 2)))
    call(program, folder, "plot", "sweep.db", "-f", "sweep", "-o", "sweep.svg",
         "--metric", "loss_ratio" if seed % 2 else "peak_to_mean_load")


def checked_figure(folder, network, name, check, alteration=None):
    figure = Figure(folder / name)
    with closing(sqlite3.connect(folder / ("sweep.db" if name == "sweep" else "run.db"))) as db:
        if alteration:
            db.execute(alteration)      # It is never committed.
        try:
            check(figure, read_results(db, ns(network.warm_up_s)))
        except (LookupError, ValueError, StopIteration) as error:
            figure.require(False, f"a block, value or statement is missing: {error!r}")
    return figure


def main():
    program, seeds = Path(sys.argv[1]).resolve(), [int(seed) for seed in sys.argv[2:]]
    checks = checks_by_figure(program)
    compared, faults = 0, []
    for seed in seeds:
        folder, network = Path(str(seed)), random_network(seed)
        draw(program, folder, network, seed)
        for name, check in checks.items():
            figure = checked_figure(folder, network, name, check)
            compared += figure.compared
            faults += [f"seed {seed}, {name}: {fault}" for fault in figure.faults[:1]]
            if seed == seeds[0]:
                control = checked_figure(folder, network, name, check, ALTERATIONS[name])
                if not control.faults:
                    faults.append(f"seed {seed}, {name}: altered results pass the check")
    print(*faults, f"{compared} values compared, {len(faults)} figures disagree", sep="\n")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
