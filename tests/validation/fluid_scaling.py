#!/usr/bin/env -S python3 -B
"""Counts the misses and false alarms of `compare --check-fluid` at large reductions of the rates.

Usage: fluid_scaling.py PROGRAM DIRECTORY

Runs of its own policy at the real rates decide whether a scenario is outside, as in fluid.py.
Scenarios are small and the check is short, so that such runs are affordable. Every second scenario
has a known weakness of fluid mode. SEED draws other scenarios, and DRAWS sets their number.
SPDX-License-Identifier: GPL-3.0-or-later
"""

import collections
import json
import os
import pathlib
import random
import sys

import fluid

REPLICATIONS = 6
CHECK_TIME = '200 ms'


def add_weakness(r: random.Random, s: fluid.Sections, kind: int, mbit: int) -> None:
    if kind == 0:       # flows whose phases coincide
        s['traffic'].update({'model': 'cbr', 'phase': 'zero', 'rates': 'equal'})
        s['home-agents']['queue-limit'] = f'{r.choice([8, 12])} packets'
    elif kind == 1:     # small packets among large ones, behind a busy link
        s['traffic'].update({'model': 'poisson', 'load': '85 %'})
        s['traffic small'] = {'step': '1 s', 'model': 'poisson', 'load': '10 %',
                              'packet-size': '150 B'}
        for section, share in ('home-link', 0.83), ('correspondents', 0.92):
            s[section] = {'rate': f'{mbit * share:.2f} Mbit/s',
                          'queue-limit': s['home-agents']['queue-limit']}
    elif kind == 2:     # overload that drops signalling
        s['traffic']['load'] = '150 %'
        s['home-agents']['signalling-priority'] = 'off'
        s['mobile-nodes']['lifetime'] = '12 s'
    else:               # a very small buffer
        s['home-agents']['queue-limit'] = f'{r.choice([2, 4])} packets'


def draw_fast_scenario(seed: str, draw: int) -> str:
    r = random.Random(f'{seed}/{draw}')
    factor, agents = r.choice([20, 20, 50, 50, 100, 200]), r.randint(2, 3)
    mbit, packets = 6 * factor, r.choice([100, 1000, 50 * factor])
    s: fluid.Sections = {
        'scenario': {'duration': '35 s', 'warm-up': '15 s'},
        'policy': {'name': r.choice(['static-dhaad', 'fair', 'threshold', 'assign'])},
        'home-agents': {'count': agents, 'capacity': f'{mbit // agents} Mbit/s',
                        'queue-limit': f'{packets} packets'},
        'mobile-nodes': {'count': r.choice([30, 60])},
        'traffic': {'step': '1 s', 'model': r.choice(['poisson', 'poisson', 'cbr', 'pareto']),
                    'load': f'{r.choice([50, 70, 80, 90, 100])} %',
                    'packet-size': f'{r.choice([1200, 1400, 1500])} B',
                    'rates': r.choice(['equal', 'lognormal'])}}
    if r.random() < 0.25:
        s['home-link'] = {'rate': f'{mbit} Mbit/s', 'queue-limit': f'{packets} packets'}
    if r.random() < 0.25:
        s['failure f'] = {'agent': 'ha0', 'at': '20 s', 'until': '30 s'}
    if r.random() < 0.25:
        s['mobility'] = {'model': 'exponential-sojourn', 'mean-sojourn': '40 s'}
    if draw % 2:
        add_weakness(r, s, draw // 2 % 4, mbit)
    return fluid.scenario_text(s)


def is_outside(program: str, file: pathlib.Path, policy: str) -> bool:
    packets, approximate = (fluid.run(program, file, step, policy, REPLICATIONS)
                            for step in fluid.STEPS)
    return fluid.judge(file, packets, approximate, collections.Counter())


def check_answer(program: str, file: pathlib.Path) -> tuple[str, int]:
    """What the check says of the scenario, and the reduction that it chose."""
    out = file.with_suffix('.compare.db')
    out.unlink(missing_ok=True)
    check = json.loads(fluid.call(
        [program, 'compare', str(file), '-p', ','.join(fluid.policies_of(file)), '-o', str(out),
         '--check-fluid', '--check-time', CHECK_TIME, '--json'], 1))['fluid_check']
    values = [row for row in check['rows'] if not row['minus_baseline']]
    return ('alarm' if any(row['fails'] for row in check['rows']) else
            'passed' if all(row['words'] == 'within tolerance' for row in values) else
            'inconclusive'), check['scale']


def main() -> int:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    program, folder = sys.argv[1], pathlib.Path(sys.argv[2])
    counts: collections.Counter[tuple[bool, str]] = collections.Counter()
    for draw in range(int(os.environ.get('DRAWS', '32'))):
        file = folder.resolve() / f'scaling-{draw}.ini'
        file.write_text(draw_fast_scenario(os.environ.get('SEED', '1'), draw))
        outside = is_outside(program, file, fluid.policies_of(file)[0])
        answer, scale = check_answer(program, file)
        counts[outside, answer] += 1
        print(f'{file.name}: {"outside" if outside else "not outside"}; at a reduction of {scale}: '
              f'{answer}', flush=True)
    for outside in True, False:
        print('outside: ' if outside else 'not outside: ', end='')
        print(', '.join(f'{counts[outside, w]} {w}' for w in ('alarm', 'inconclusive', 'passed')))
    return 0


if __name__ == '__main__':
    sys.exit(main())
