#!/usr/bin/env python3
"""Checks that `regress` and `compare` give the same means and verdicts for the same runs.

Usage: agree.py MIP6SIM FIRST COUNT [DIRECTORY]
Exit: 0 they agree, 1 a seed is flagged, 2 set-up failed.

Each seed draws a small network and two settings of one policy, and tests the edit and its undo.
DIRECTORY keeps runs, baselines and outputs.
"""
import collections
import contextlib
import json
import math
import pathlib
import random
import sqlite3
import subprocess
import sys
import tempfile

FLAGS = {
    'referee': 'a mean of compare differs from SQL',
    'zeros': 'regress averages runs without an outage as 0 s',
    'pairs': 'a mean of regress omits the runs whose partner has no value',
    'mean': 'a mean of regress differs for another reason',
    'opposite': 'one command says better, the other worse',
    'reversed': 'a verdict of regress points against the means of compare',
    'test': 'better, by a test on other values than those of compare',
    'service': 'better, although the edit serves less demand',
    'fewer': 'better, although fewer runs have a value',
    'bound': 'better, although the value is a lower bound',
    'moot': 'better, in a metric that says nothing about merit here',
    'small': 'better, although compare finds it too small to matter',
    'invalid': 'better, in an invalid comparison',
    'beside': 'better, although the loss is worse',
}
TOLERANCES = {
    'holm': "the same p-value, but Holm's families differ",
    'interval': "the same p-value, but Hall's interval includes zero",
    'worse': 'regress says worse where compare withholds the verdict',
}
DURATIONS = ('failure_outage_mean', 'failure_outage_median', 'failure_outage_p99')
EDITS = [
    ('hybrid', 'handover', 'deregister', 'yield'),
    ('hybrid', 'handover', 'register', 'yield'),
    ('fair', 'handover', 'deregister', 'yield'),
    ('fair', 'margin', '5 %', '60 %'),
    ('hybrid', 'reference-packets', '10 packets', '2000 packets'),
    ('hybrid', 'count-gap', '1', '6'),
    ('hybrid', 'reg-timeout-floor', '1 s', '50 s'),
    ('threshold', 'reference-packets', '10 packets', '200 packets'),
    ('two-choices', 'handover', 'deregister', 'yield'),
    ('oracle', 'interval', '3 s', '30 s'),
]
DRAIN_EDITS = [
    ('fair', 'drain-time', '1 s', '15 s'),
    ('static-dhaad', 'drain-time', '3 s', '15 s'),
    ('static-dhaad', 'handover', 'deregister', 'yield'),
    ('hybrid', 'handover', 'deregister', 'yield'),
]


def fail_set_up(text):
    print(text, file=sys.stderr)
    sys.exit(2)


def draw(seed):
    """Returns the policy, and the scenario with each of the two settings."""
    r = random.Random(seed)
    failure = r.choice(['', '', 'leave', 'leave', 'leave', 'crash', 'crash'])
    policy, key, *values = r.choice(EDITS + (2 * DRAIN_EDITS if failure == 'leave' else []))
    agents = r.randint(2, 4)
    nodes = agents * r.choice([1, 3, 4, 6])
    duration = r.randint(50, 80)
    text = f"""[scenario]
seed = {seed}
duration = {duration} s
warm-up = 10 s
[record]
decisions = off
[home-agents]
count = {agents}
capacity = 100 kbit/s
queue-limit = {r.choice(['15 packets', '50 packets', 'unlimited'])}
signalling-priority = {r.choice(['on', 'off'])}
max-bindings = {r.choice([0, 0, 0, 0, nodes // agents])}
[home-agent ha0]
capacity = {r.choice([100, 100, 100, 250])} kbit/s
[mobile-nodes]
count = {nodes}
lifetime = {r.choice([20, 40, 120])} s
refresh-phase = random
setup-time = 2 s
session-length = {r.choice([0, 0, 0, 30])} s
[traffic]
load = {r.choice([30, 50, 70, 90, 120])} %
rates = {r.choice(['equal', 'zipf'])}
"""
    text += 'model = downloads\nsize = 15 kB\n' if r.random() < 0.25 else 'model = poisson\n'
    if failure:
        at = round(r.uniform(15, duration - 15), 3)
        text += f'[failure f]\nagent = ha{r.randrange(agents)}\nkind = {failure}\nat = {at} s\n'
        until = at + (32 if failure == 'leave' else 8)
        if r.random() < 0.5 and until < duration:
            text += f'until = {until:.3f} s\n'
    text += f'[regress]\npolicies = {policy}\nreplications = {r.choice([12, 20, 20])}\n'
    text += f'[policy]\nname = {policy}\n'
    return policy, [f'{text}{key} = {value}\n' for value in values]


def call(program, folder, *arguments):
    try:
        done = subprocess.run([program, *arguments], cwd=folder, capture_output=True, text=True,
                              timeout=300)
    except (OSError, subprocess.TimeoutExpired) as error:
        fail_set_up(error)
    if done.returncode not in ((0, 1) if arguments[0] == 'regress' else (0,)):
        fail_set_up(f'seed {folder.name}: {" ".join(arguments)}\n{done.stderr}')
    return done


def sql_values(db, ids, name):
    query = 'SELECT max(value) FROM metric WHERE run_id = ? AND name = ? AND node_id IS NULL'
    return [db.execute(query, (run, name)).fetchone()[0] for run in ids]


def counted_values(db, ids, name):
    """A run without an outage counts only if all are such runs, and its failure met a node."""
    values = sql_values(db, ids, name)
    if name not in DURATIONS:
        return values
    outages, hit, unhurt = (sql_values(db, ids, f'failure_{count}')
                            for count in ('outages', 'nodes_hit', 'nodes_unhurt'))
    return [None if n == 0 and (any(outages) or h == u == 0) else value
            for value, n, h, u in zip(values, outages, hit, unhurt)]


def mean(values):
    known = [value for value in values if value is not None]
    return sum(known) / len(known) if known else None


def close(a, b):
    """Baselines have seven digits."""
    return a is b if None in (a, b) else math.isclose(a, b, rel_tol=2e-6, abs_tol=1e-12)


def check_means(db, ids, tested, compared):
    name = tested['metric']
    stored = [sql_values(db, side, name) for side in ids]
    for side, shown in enumerate((tested['before'], tested['now'])):
        counted = counted_values(db, ids[side], name)
        if not close(mean(counted), compared['policies'][side]['mean']):
            yield 'referee'
        if close(mean(counted), shown):
            continue
        if not close(shown, mean(pair[side] for pair in zip(*stored) if None not in pair)):
            yield 'mean'
        else:
            yield 'pairs' if counted == stored[side] else 'zeros'


def gain(compared):
    before, now = (side['mean'] for side in compared['policies'])
    if None in (before, now):
        return 0
    if compared['better'] == 'nearest':
        return abs(before - compared['target']) - abs(now - compared['target'])
    return {'lower': before - now, 'higher': now - before, 'neither': 0}[compared['better']]


def why_not_better(tested, compared):
    result = compared['against_baseline'][0]
    for words, cause in (('invalid', 'invalid'), ('unserved', 'service'), ('fewer', 'fewer'),
                         ('bound', 'bound')):
        if words in (result['not_counted'] or ''):
            return cause
    if result['n'] != tested['pairs']:
        return 'test'
    if compared['better'] == 'neither' or result['verdict'] == 'not tested':
        return 'moot'
    if result['verdict'] == 'too small to matter':
        return 'small'
    if result['p_holm'] < 0.05:
        return 'interval'
    return 'holm' if math.isclose(result['p'], tested['p'], rel_tol=0.01) else 'test'


def check_verdict(tested, compared):
    verdict, other = tested['verdict'], compared['against_baseline'][0]['verdict']
    if verdict not in ('better', 'worse') or verdict == other:
        return
    if other in ('better', 'worse'):
        yield 'opposite'
    elif gain(compared) * (1 if verdict == 'better' else -1) < 0:
        yield 'reversed'
    else:
        yield why_not_better(tested, compared) if verdict == 'better' else 'worse'


def check_edit(program, folder, policy, old):
    """Tests net.ini against baseline `old`, which is 1 or 2. Yields causes with their details."""
    done = call(program, folder, 'regress', 'net.ini', '-b', f'b{old}', '-o', 'runs.db', '-j1',
                '--allow-neutral', '--json')
    (folder / f'regress{old}.json').write_text(done.stdout)
    result = json.loads(done.stdout)['scenarios'][0]['policies'][0]
    if result['without_baseline']:
        fail_set_up(f'seed {folder.name}: runs have no baseline')
    metrics = result['metrics']
    if not metrics:
        return
    verdicts = {m['metric']: m['verdict'] for m in metrics}
    if verdicts['loss_ratio'] == 'worse' and 'better' in verdicts.values():
        yield 'beside', 'loss_ratio'
    # With only these metrics in its family, compare rarely lacks the power to apply its rules.
    named = [f'--metric={m["metric"]}' for m in metrics if m['verdict'] in ('better', 'worse')]
    text = call(program, folder, 'compare', 'runs.db', '--versions', policy, '--json', *named,
                '-p', f'version {old},version {3 - old}').stdout
    (folder / f'compare{old}.json').write_text(text)
    comparison = json.loads(text)
    by_name = {m['metric']: m for m in comparison['metrics']}
    ids = list(zip(*(pair['run_ids'] for pair in comparison['pairs'])))
    with contextlib.closing(sqlite3.connect(folder / 'runs.db')) as db:
        if db.execute('SELECT count(*) FROM run').fetchone()[0] != 2 * len(ids[0]):
            fail_set_up(f'seed {folder.name}: the commands did not use the same runs')
        for m in metrics:
            compared = by_name[m['metric']]
            means = ['none' if x is None else f'{x:.4g}' for x in
                     (m['before'], m['now'], *(side['mean'] for side in compared['policies']))]
            detail = '{}: regress {} -> {}, compare {} -> {}'.format(m['metric'], *means)
            for cause in (*check_means(db, ids, m, compared), *check_verdict(m, compared)):
                yield cause, detail


def check_seed(program, folder, seed):
    policy, scenarios = draw(seed)
    folder.mkdir(parents=True, exist_ok=True)
    for version, text in enumerate(scenarios, 1):
        if not (folder / f'b{version}' / 'LOG').exists():
            (folder / 'net.ini').write_text(text)
            call(program, folder, 'bless', 'net.ini', '-b', f'b{version}', '-o', 'runs.db', '-j1',
                 '--reason', 'test')
    found = {}
    for old, step in ((1, 'edit'), (2, 'undo')):
        (folder / 'net.ini').write_text(scenarios[2 - old])
        for cause, detail in check_edit(program, folder, policy, old):
            found.setdefault(cause, f'{step}, {detail}')
    return found


def main():
    if len(sys.argv) not in (4, 5) or not (sys.argv[2] + sys.argv[3]).isdigit():
        fail_set_up(__doc__)
    program, first, count = pathlib.Path(sys.argv[1]).resolve(), int(sys.argv[2]), int(sys.argv[3])
    networks = collections.Counter()
    flagged = 0
    for seed in range(first, first + count):
        with tempfile.TemporaryDirectory() as scratch:
            root = pathlib.Path(sys.argv[4] if len(sys.argv) == 5 else scratch)
            found = check_seed(program, root / str(seed), seed)
        networks.update(found.keys())
        flagged += any(cause in FLAGS for cause in found)
        for cause in FLAGS:
            if cause in found:
                print(f'seed {seed} {cause}: {found[cause]}', flush=True)
    print(f'{flagged} of {count} networks flagged')
    for title, causes in (('flagged', FLAGS), ('tolerated', TOLERANCES)):
        for cause, meaning in causes.items():
            if networks[cause]:
                print(f'{networks[cause]:4} {title} {cause}: {meaning}')
    return 1 if flagged else 0


if __name__ == '__main__':
    sys.exit(main())
