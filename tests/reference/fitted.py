"""Compares scenarios of `mip6sim new --from` with a replay of the sessions that they are fitted to.

Usage: fitted.py MIP6SIM CASE...
A case is a name in SHAPES, or a CSV file with the columns start (Unix time), duration_s and bytes.
Anchors have the size at which twelve are 85 % loaded. Files are written to the current directory.
SPDX-License-Identifier: GPL-3.0-or-later
"""

import csv
import functools
import itertools
import math
import random
import re
import sqlite3
import statistics
import subprocess
import sys
import time
from contextlib import closing
from typing import Callable

from replay import HOUR, RULES, BusyHour, Replay, Session, busy_hour

ANCHORS, LOAD, LOSS_LIMIT, MOST_ANCHORS = 12, 0.85, 0.01, 40
REPLICATIONS, REPLAYS = 20, 10
# Half of the packets, of 1000 B, reach the anchor with a tunnel header of 36 B.
OVERHEAD = 1.018
MIDNIGHT = 1767225600


def lognormal(draws: random.Random, sigma: float) -> float:
    """The mean is 1."""
    return draws.lognormvariate(-sigma * sigma / 2, sigma)


# The most sessions present, their mean length, and the rate of a session of a relative length.
SHAPES: dict[str, tuple[int, int, Callable[[random.Random, float], float]]] = {
    'pareto': (800, 1800, lambda d, _: 3e5 * min(d.paretovariate(1.3), 200)),
    'long-are-fast': (600, 1200, lambda d, length: 1e6 * lognormal(d, 0.8) * length ** 0.5),
    'short-are-fast': (600, 1200, lambda d, length: 1e6 * lognormal(d, 0.8) * length ** -0.7),
    'mostly-idle': (1200, 3600, lambda d, _: (5e6 if d.random() < 0.12 else 2e4)
                    * lognormal(d, 0.4)),
    'few-long': (150, 21600, lambda d, _: 2e6 * lognormal(d, 0.7)),
}


def write_sessions(shape: str, path: str) -> None:
    """Arrivals rise to a peak at three quarters of the file."""
    present, mean_length, rate = SHAPES[shape]
    draws = random.Random(1)
    span, now = max(6 * mean_length, 4 * HOUR), 0.0
    with open(path, 'w') as file:
        file.write('start,duration_s,bytes\n')
        while (now := now + draws.expovariate(present / mean_length)) < span:
            if draws.random() < math.sin(math.pi / 1.5 * now / span):
                length = lognormal(draws, 1)
                seconds = math.ceil(length * mean_length)
                file.write(f'{MIDNIGHT + now:.0f},{seconds},'
                           f'{rate(draws, length) * seconds / 8:.0f}\n')


def read_sessions(path: str) -> list[Session]:
    with open(path) as file:
        return [Session(float(row['start']), length, 8 * float(row['bytes']) / length)
                for row in csv.DictReader(file) if (length := float(row['duration_s'])) > 0]


def check_report(report: str, hour: BusyHour) -> None:
    def number(label: str) -> float:
        found = re.search(label + r' +([\d.,]+) ([kMG]bit)?', report)
        assert found, report
        unit = {None: 1, 'kbit': 1e3, 'Mbit': 1e6, 'Gbit': 1e9}[found[2]]
        return float(found[1].replace(',', '')) * unit

    assert time.strftime('%F %R to', time.gmtime(hour.start)) in report, (hour, report)
    assert math.isclose(number('throughput'), hour.bps, rel_tol=0.001), (hour, report)
    assert abs(number('sessions present') - hour.present) <= 0.51, (hour, report)
    assert abs(number('heaviest tenth') - 100 * hour.heaviest_tenth) <= 0.6, (hour, report)


class Fitted:
    def __init__(self, program: str, path: str, capacity: float) -> None:
        self.program = program
        self.report = self._call('new', 'fitted.ini', '--force', '--from', path,
                                 '--capacity', f'{capacity:.0f} bit/s')

    def _call(self, *arguments: str) -> str:
        done = subprocess.run([self.program, *arguments], capture_output=True, text=True)
        assert done.returncode == 0 and 'warning' not in done.stderr, done.stderr
        return done.stdout

    @functools.cache
    def _simulate(self, rule: str, anchors: int) -> dict[str, list[float]]:
        self._call('run', 'fitted.ini', '-p', f'assign:{rule}', '-r', str(REPLICATIONS), '-j', '1',
                   '-s', f'home-agents.count={anchors}', '-o', 'fitted.db', '--quiet')
        query = 'SELECT value FROM metric WHERE name = ? ORDER BY run_id DESC LIMIT ?'
        with closing(sqlite3.connect('fitted.db')) as db:
            return {name: [value for value, in db.execute(query, (name, REPLICATIONS))]
                    for name in ('loss_ratio', 'mean_load')}

    def loss(self, rule: str, anchors: int) -> float:
        return statistics.mean(self._simulate(rule, anchors)['loss_ratio'])

    def loads(self) -> list[float]:
        return self._simulate('least-load', ANCHORS)['mean_load']

    def needed(self, rule: str, guess: int) -> int:
        while guess <= MOST_ANCHORS and self.loss(rule, guess) >= LOSS_LIMIT:
            guess += 1
        while self.loss(rule, guess - 1) < LOSS_LIMIT:
            guess -= 1
        return guess


def compare_case(program: str, case: str) -> None:
    path = f'{case}.csv' if case in SHAPES else case
    if case in SHAPES:
        write_sessions(case, path)
    sessions = read_sessions(path)
    hour = busy_hour(sessions)
    capacity = hour.bps / LOAD / ANCHORS
    fitted = Fitted(program, path, capacity)
    check_report(fitted.report, hour)
    loads = fitted.loads()
    standard_error = statistics.stdev(loads) / math.sqrt(len(loads))
    print(f'{case}: load {statistics.mean(loads) / OVERHEAD:.3f}, measured {LOAD}')
    assert abs(statistics.mean(loads) - LOAD * OVERHEAD) < 3 * standard_error, loads

    replay = Replay(sessions, hour, REPLAYS)
    losses = {rule: replay.loss(rule, ANCHORS, capacity) for rule in RULES}
    for rule in RULES:
        real = replay.needed(rule, capacity, LOSS_LIMIT, MOST_ANCHORS)
        needed = fitted.needed(rule, real)
        print(f'  {rule}: loss {losses[rule]:.2%} replayed, {fitted.loss(rule, ANCHORS):.2%} '
              f'fitted; anchors needed {real} replayed, {needed} fitted', flush=True)
        assert abs(needed - real) <= max(1, real / 4)
    for better, worse in itertools.permutations(RULES, 2):
        if losses[worse] > 2 * losses[better] + LOSS_LIMIT / 10:
            assert fitted.loss(worse, ANCHORS) > fitted.loss(better, ANCHORS), (better, worse)


if __name__ == '__main__':
    for name in sys.argv[2:]:
        compare_case(sys.argv[1], name)
