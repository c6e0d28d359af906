#!/usr/bin/env python3
"""Validates fluid mode against packet-level runs, one random scenario at a time.

Usage: fluid.py PROGRAM DIRECTORY

A result is outside if the whole 95 % confidence interval of its difference, over paired
replications, exceeds the tolerance. There are two families of scenarios: networks, whose queues are
often overloaded, and mixes of traffic models and packet sizes below full load, where the variance
of the arrivals decides the delay. Every second network is also run with another policy.

Exits with 1 if more than one scenario in ten of a family has a result outside, or if the modes rank
two policies in opposite order, significantly after Bonferroni's correction. Also counts the
scenarios in which a fluid run warns of a weakness. Scenarios and results stay in DIRECTORY.

Environment: SEED draws other scenarios, DRAWS sets the number of networks, MIXES that of the mixes
(by default half as many), and RATES multiplies their rates and buffers.
SPDX-License-Identifier: GPL-3.0-or-later
"""

import collections
import contextlib
import math
import os
import pathlib
import random
import re
import sqlite3
import statistics
import subprocess
import sys
import typing

REPLICATIONS = 10
STEPS = ('0 s', '1 s')      # packet-level, fluid
RATES = int(os.environ.get('RATES', '1'))
# Quantiles of Student's t for 95 % confidence intervals, by number of pairs.
T = {3: 4.303, 4: 3.182, 5: 2.776, 6: 2.571, 7: 2.447, 8: 2.365, 9: 2.306, 10: 2.262}
# Relative and absolute; the larger counts. analysis/compare/fluid_check.c has the same values.
TOLERANCES = {
    'loss_ratio': (0.05, 0.0005), 'delay_mean': (0.05, 0), 'delay_p99': (0.1, 0.02),
    'outage_mean': (0.1, 0.01), 'failure_outage_mean': (0.1, 0.01), 'jain_load': (0, 0.01),
    'moves': (0.15, 2), 'signalling_bytes_per_mn_hour': (0.05, 0)}

Sections = dict[str, dict[str, object]]
Values = dict[str, dict[int, float]]


def draw_network(r: random.Random, s: Sections) -> None:
    """Draws agents, sites and links, whose rates are near what they have to carry."""
    mbit, agents = r.choice([2, 3, 5]) * RATES, r.randint(2, 4)
    limit, size, unit = r.choice([('queue-limit', 30, 'packets'), ('queue-limit', 100, 'packets'),
                                  ('queue-limit', 200, 'packets'), ('queue-limit-bytes', 60, 'kB')])
    s['home-agents'] = {'capacity': f'{mbit} Mbit/s', limit: f'{size * RATES} {unit}',
                        'signalling-priority': r.choice(['on', 'off']),
                        'per-packet': r.choice(['0 s', '0 s', f'{400_000 // RATES} ns'])}

    def link(share: float) -> dict[str, object]:
        return {'rate': f'{mbit * agents * share:.2f} Mbit/s',
                'queue-limit': f'{100 * RATES} packets'}

    if r.random() < 0.3:
        agents = 4
        s['site *'] = {'agents': 2, **link(r.choice([0.3, 0.5, 0.8]))}
        s['site a'], s['site b'] = {'cells': '0-1'}, {'cells': '2-3'}
        s['mobility'] = {'placement': 'cells'}
    else:
        s['home-agents']['count'] = agents
    for section, share in ('home-link', 1.1), ('correspondents', 0.9), ('access', 0.3):
        if r.random() < 0.2:
            s[section] = link(share)
    if r.random() < 0.2:
        s.setdefault('access', {})['loss'] = '2 %'
    if r.random() < 0.25:
        s['failure f'] = {'agent': 'a0' if 'site a' in s else 'ha0', 'at': '45 s', 'until': '70 s'}


def draw_scenario(seed: str) -> str:
    r = random.Random(seed)
    s: Sections = {'scenario': {'duration': '90 s', 'warm-up': '25 s'}}
    s['policy'] = {'name': r.choice(['static-dhaad', 'fair', 'threshold', 'assign', 'hybrid:safe'])}
    draw_network(r, s)
    s['mobile-nodes'] = {'count': r.choice([30, 60, 120]), 'lifetime': '40 s'}
    if r.random() < 0.3:
        s['mobile-nodes']['session-length'] = r.choice(['10 s', '30 s', '60 s'])
    if r.random() < 0.4:
        s['mobility'] = {'model': 'exponential-sojourn', 'mean-sojourn': '40 s'}
    s['traffic'] = {'step': '1 s', 'model': r.choice(['poisson', 'poisson', 'cbr', 'pareto']),
                    'load': f'{r.choice([50, 70, 80, 90, 100])} %',
                    'packet-size': f'{r.choice([1000, 1200, 1400, 1500])} B',
                    'direction': r.choice(['down', 'both']),
                    'rates': r.choice(['equal', 'lognormal'])}
    if r.random() < 0.35:
        s['traffic voice'] = {'step': '1 s', 'model': 'calls', 'direction': 'both',
                              'call-rate': f'{40 * RATES} kbit/s', 'packet-size': '200 B',
                              'holding': '20 s', 'between': '100 s'}
    return scenario_text(s)


def draw_mix(seed: str) -> str:
    """Draws two or three sections of traffic that load one agent to 60 to 95 % together."""
    r = random.Random(f'mix {seed}')
    s: Sections = {
        'scenario': {'duration': '90 s', 'warm-up': '25 s'}, 'policy': {'name': 'static-dhaad'},
        'home-agents': {'count': 1, 'capacity': f'{r.choice([2, 3, 5]) * RATES} Mbit/s',
                        'queue-limit': f'{r.choice([30, 100, 1000]) * RATES} packets'},
        'mobile-nodes': {'count': r.choice([15, 30, 60])}}
    load, n = r.uniform(0.6, 0.95), r.choice([2, 2, 3])
    models = r.sample(['poisson', 'cbr', 'pareto', 'calls'], n)
    sizes = r.sample([200, 600, 1400], n)
    weights = [r.uniform(1, 4) for _ in models]
    for model, size, weight in zip(models, sizes, weights):
        keys: dict[str, object] = {
            'step': '1 s', 'model': model, 'packet-size': f'{size} B',
            'load': f'{100 * load * weight / sum(weights):.1f} %',
            'rates': r.choice(['equal', 'lognormal'])}
        if model == 'calls':
            keys |= {'direction': 'both', 'holding': '20 s', 'between': '20 s'}
        s['traffic' if model == models[0] else f'traffic {model}'] = keys
    return scenario_text(s)


def scenario_text(s: Sections) -> str:
    return ''.join(f'[{name}]\n' + ''.join(f'{key} = {value}\n' for key, value in keys.items())
                   for name, keys in s.items())


def call(command: list[str], most: int = 0) -> str:
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    if not 0 <= done.returncode <= most:
        sys.exit(f'{" ".join(command)} failed:\n{done.stderr}')
    return done.stdout


def policies_of(file: pathlib.Path) -> tuple[str, str]:
    """The scenario's own policy, and one to compare it with."""
    policy = re.findall(r'^name = (.*)', file.read_text(), re.M)[0]
    return policy, 'fair' if policy == 'static-dhaad' else 'static-dhaad'


def results_of(file: pathlib.Path, step: str, policy: str) -> pathlib.Path:
    return file.with_suffix(f'.{policy}.{"packets" if step == "0 s" else "fluid"}.db')


def has_warned(results: pathlib.Path) -> bool:
    with contextlib.closing(sqlite3.connect(results)) as db:
        notes = db.execute("SELECT 1 FROM run_note WHERE id GLOB 'fluid-*' AND id <> 'fluid-mode'")
        return notes.fetchone() is not None


def run(program: str, file: pathlib.Path, step: str, policy: str,
        replications: int = REPLICATIONS) -> Values:
    out = results_of(file, step, policy)
    out.unlink(missing_ok=True)
    sections = re.findall(r'^\[(traffic.*)\]', file.read_text(), re.M)
    call([program, 'run', str(file), '-p', policy, '-r', str(replications), '-o', str(out)]
         + [f'--set={name}.step={step}' for name in sections])
    values: Values = collections.defaultdict(dict)
    with contextlib.closing(sqlite3.connect(out)) as db:
        for name, replication, value in db.execute(
                'SELECT name, replication, value FROM metric JOIN run USING (run_id)'
                ' WHERE node_id IS NULL AND value IS NOT NULL'):
            values[name][replication] = value
    return values


def judge(file: pathlib.Path, packets: Values, fluid: Values,
          counts: collections.Counter[tuple[str, str]]) -> bool:
    """Prints the results of a scenario that exceed their tolerance. Is any of them outside?"""
    any_outside = False
    for name, (relative, absolute) in TOLERANCES.items():
        pairs = [(x, fluid[name][i]) for i, x in packets[name].items() if i in fluid[name]]
        # About 1 % of the packets of sessions wait for a new address, so a few decide the p99.
        if len(pairs) < 3 or (name == 'delay_p99' and 'session-length' in file.read_text()):
            continue
        a, b = (statistics.mean(column) for column in zip(*pairs))
        half = T[len(pairs)] * statistics.stdev(y - x for x, y in pairs) / math.sqrt(len(pairs))
        allowed = max(relative * abs(a), absolute)
        outside, doubtful = abs(b - a) - half > allowed, abs(b - a) > max(allowed, half)
        counts[name, 'measured'] += 1
        if doubtful:
            word = 'outside' if outside else 'doubtful'
            counts[name, word] += 1
            print(f'{file.name}: {name} is {word}: packet-level {a:.4g}, fluid {b:.4g} '
                  f'+-{half:.2g}', flush=True)
        any_outside = any_outside or outside
    return any_outside


class Ranking(typing.NamedTuple):
    """The sign of the paired difference between two policies, and its two-sided p-value."""
    sign: int
    p: float


def student_p(t: float, freedom: int) -> float:
    """The probability that Student's t is further from 0. With t = sqrt(freedom) tan(x), its
    density is proportional to cos(x)^(freedom - 1), which the midpoint rule integrates."""
    def area_from(low: float) -> float:
        width = (math.pi / 2 - low) / 1000
        return width * sum(math.cos(low + (i + 0.5) * width) ** (freedom - 1) for i in range(1000))

    return area_from(math.atan(abs(t) / math.sqrt(freedom))) / area_from(0)


def ranking(first: dict[int, float], second: dict[int, float]) -> Ranking:
    differences = [x - second[i] for i, x in first.items() if i in second]
    if len(differences) < 3 or not any(differences):
        return Ranking(0, 1)
    mean = statistics.mean(differences)
    error = statistics.stdev(differences) / math.sqrt(len(differences))
    return Ranking((mean > 0) - (mean < 0),
                   student_p(mean / error, len(differences) - 1) if error else 0)


def judge_rankings(rankings: dict[str, list[Ranking]]) -> bool:
    """Counts how fluid mode ranks two policies wherever packet-level runs rank them. Is any order
    reversed in a way that the number of tests does not explain?"""
    counts: collections.Counter[str] = collections.Counter()
    for what, (packets, fluid) in rankings.items():
        if packets.p >= 0.05:
            continue
        word = 'tied' if fluid.p >= 0.05 else 'kept' if fluid.sign == packets.sign else 'reversed'
        counts[word] += 1
        if word == 'reversed':
            p = min(1, max(packets.p, fluid.p) * len(rankings))
            counts['significant'] += p < 0.05
            print(f'{what} is reversed, with a corrected p-value of {p:.2g}')
    print('rankings: ' + ', '.join(f'{counts[w]} {w}' for w in ('kept', 'tied', 'reversed'))
          + f', {counts["significant"]} of them significantly after correction')
    return counts['significant'] > 0


def judge_family(program: str, family: str, files: list[pathlib.Path],
                 rankings: dict[str, list[Ranking]] | None = None) -> bool:
    """Prints the results of some scenarios, and adds to `rankings`. Are too many outside?"""
    counts: collections.Counter[tuple[str, str]] = collections.Counter()
    warnings: collections.Counter[bool] = collections.Counter()     # by being outside
    n_outside = 0
    for draw, file in enumerate(files):
        policy, rival = policies_of(file)
        own = [run(program, file, step, policy) for step in STEPS]
        is_outside = judge(file, own[0], own[1], counts)
        n_outside += is_outside
        warnings[is_outside] += has_warned(results_of(file, STEPS[1], policy))
        if rankings is not None and draw % 2 == 0:
            other = [run(program, file, step, rival) for step in STEPS]
            for name in TOLERANCES:
                rankings[f'{file.name}: the ranking by {name}'] = [
                    ranking(a[name], b[name]) for a, b in zip(own, other)]
    print(f'{"metric":30}{family:>10}{"outside":>10}{"doubtful":>10}')
    for name in TOLERANCES:
        print(f'{name:30}' + ''.join(f'{counts[name, word]:10}'
                                     for word in ('measured', 'outside', 'doubtful')))
    print(f'fluid mode: {n_outside} of {len(files)} {family} are outside')
    print(f'warnings: {warnings[True]} of those, and {warnings[False]} of the other '
          f'{len(files) - n_outside}', flush=True)
    return n_outside * 10 > len(files)


def write_scenarios(stem: pathlib.Path, draw: typing.Callable[[str], str],
                    n: int) -> list[pathlib.Path]:
    files = [pathlib.Path(f'{stem}-{i}.ini') for i in range(n)]
    for i, file in enumerate(files):
        file.write_text(draw(f'{os.environ.get("SEED", "1")}/{i}'))
    return files


def main() -> int:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    program, folder = sys.argv[1], pathlib.Path(sys.argv[2]).resolve()
    draws = int(os.environ.get('DRAWS', '40'))
    networks = write_scenarios(folder / 'fluid', draw_scenario, draws)
    mixes = write_scenarios(folder / 'mix', draw_mix, int(os.environ.get('MIXES', draws // 2)))
    rankings: dict[str, list[Ranking]] = {}
    failures = [judge_family(program, 'networks', networks, rankings), judge_rankings(rankings),
                judge_family(program, 'mixes', mixes)]
    return int(any(failures))


if __name__ == '__main__':
    sys.exit(main())
