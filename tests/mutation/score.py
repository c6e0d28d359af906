#!/usr/bin/env python3
"""Measures what share of random one-line faults in the balancing code `regress --quick` notices.

Usage: score.py BUILD SEED N [TRIES], after `make dev`. `make mutation` calls it. With TRIES, a
mutant is given up after so many cases, which saves time and makes the score a lower bound.

All N mutants are compiled into one program, which reads two environment variables. MUTANT=NUMBER
activates one mutant. PROBE=FILE activates none, but evaluates each mutated expression beside the
original, and appends the mutant's number to FILE when their values first differ. A mutant whose
value never differs in a run cannot change that run. So each scenario is probed once under each of
its policies, and a mutant then runs only where it has differed, until `regress` notices it.
"""
import concurrent.futures
import dataclasses
import json
import os
import signal
import subprocess
import sys
import tempfile

import balancing
import mutants

NAME = 'mutation'
# A mutant that loops forever or allocates without end is stopped, and counts as noticed.
LIMITS = ['prlimit', '--cpu=5', f'--as={2 << 30}']


@dataclasses.dataclass
class Case:
    scenario: str
    policy: str
    runs: int
    differing: frozenset = frozenset()      # the numbers of the mutants whose values differ here


def with_switches(text, start, end, numbered):
    """Returns text[start:end], with a run-time choice in place of each mutated expression."""
    parts, at = [], start
    outermost_first = sorted({(m.start, m.end) for m in numbered.values()},
                             key=lambda span: (span[0], -span[1]))
    for first, last in outermost_first:
        if first < at:
            continue
        here = {n: m for n, m in numbered.items() if (m.start, m.end) == (first, last)}
        nested = {n: m for n, m in numbered.items() if first <= m.start < last and n not in here}
        parts.append(text[at:first] + '(')
        for number, m in here.items():
            # An expression with side effects cannot be evaluated twice, so reaching it counts.
            differs = f'({m.old}) != ({m.new})' if m.pure else '1'
            parts.append(f'MUTANT_PROBE({number}, {differs}), ')
        parts += [f'mutant_active == {number} ? ({m.new}) : ' for number, m in here.items()]
        parts.append(f'({with_switches(text, first, last, nested)}))')
        at = last
    return ''.join(parts) + text[at:end]


def build_program(build, numbered, pool):
    folder = os.path.join(build, NAME)
    os.makedirs(folder, exist_ok=True)

    def compile_file(path):
        with open(path, encoding='latin-1') as file:
            text = file.read()
        own = {number: m for number, m in numbered.items() if m.file == path}
        object_file = f'{folder}/{path.replace("/", "_")[:-2]}.o'
        subprocess.run([*balancing.COMPILE, '-O2', '-w', '-I.', '-I' + os.path.dirname(path),
                        '-include', 'tests/mutation/switch.h', '-x', 'c', '-c', '-',
                        '-o', object_file], check=True,
                       input=with_switches(text, 0, len(text), own).encode('latin-1'))
        return object_file

    objects = pool.map(compile_file, [*balancing.FILES, 'tests/mutation/switch.c'])
    return balancing.link(build, NAME, list(objects))


def cases_of(program):
    run = subprocess.run([program, 'regress', '--quick', '--json'], stdout=subprocess.PIPE)
    if run.returncode != 0:
        sys.exit('without a mutant, `regress --quick` must report that all is identical')
    return [Case(scenario['scenario'], policy['policy'], policy['pairs'])
            for scenario in json.loads(run.stdout)['scenarios'] for policy in scenario['policies']]


def regress(program, case, **variables):
    """Makes the runs that detect changes in one case, and returns the exit code."""
    with tempfile.TemporaryDirectory() as scratch:      # a mutant that crashes leaves its files
        return subprocess.run(
            [*LIMITS, program, 'regress', '--quick', case.scenario, '--policy', case.policy,
             '--replications', str(case.runs), '--jobs', '1'],
            env={**os.environ, **variables, 'TMPDIR': scratch}, stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL).returncode


def probe(program, case):
    with tempfile.NamedTemporaryFile('r') as numbers:
        while True:
            code = regress(program, case, PROBE=numbers.name)
            found = frozenset(map(int, numbers.read().split()))
            case.differing |= found
            if code == 0:
                return
            if not found:
                sys.exit(f'probes change {case.scenario} under {case.policy}: IMPURE in '
                         'mutants.py may lack a function with side effects')


def spread_over_scenarios(cases):
    """Puts one case of each scenario first, since cases of the same scenario notice alike. Call
    tests come before all scenarios, since they notice most."""
    seen = {}

    def turn(case):
        seen[case.scenario] = seen.get(case.scenario, 0) + 1
        return not case.scenario.endswith('-calls'), seen[case.scenario]

    return sorted(cases, key=turn)


def try_mutant(program, cases, number, tries):
    """Returns whether the mutant is noticed, and a remark."""
    candidates = spread_over_scenarios([case for case in cases if number in case.differing])
    for case in candidates[:tries]:
        code = regress(program, case, MUTANT=str(number))
        if code != 0:
            how = ('' if code == 1 else ', by a time-out'
                   if code in (-signal.SIGKILL, -signal.SIGXCPU) else ', by a failure')
            return True, f'{case.scenario} under {case.policy}{how}'
    if not candidates:
        return False, 'its value never differs'
    return False, (f'its value differs in {len(candidates)} cases, without effect in the '
                   f'{len(candidates[:tries])} that were tried')


def main(build, seed, n, tries=None):
    numbered = dict(enumerate(mutants.draw(balancing.FILES, seed, n), 1))
    noticed = 0
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        program = build_program(build, numbered, pool)
        cases = cases_of(program)
        list(pool.map(lambda case: probe(program, case), cases))
        results = pool.map(lambda number: try_mutant(program, cases, number, tries), numbered)
        for m, (is_noticed, remark) in zip(numbered.values(), results):
            noticed += is_noticed
            print('noticed ' if is_noticed else 'SURVIVED', f'{m.file}:{m.line}',
                  f'[{m.change}] {remark}', flush=True)
    print(f'seed {seed}: {noticed} of {len(numbered)} mutants noticed; the others include '
          'equivalent ones, which cannot change behaviour')


if __name__ == '__main__':
    if len(sys.argv) not in (4, 5) or not all(word.isdigit() for word in sys.argv[2:]):
        sys.exit(__doc__)
    main(sys.argv[1], *map(int, sys.argv[2:]))
