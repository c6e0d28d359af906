"""Asks `mip6sim plan` random questions, and checks its answers against each other, against a closed
form, and against `mip6sim compare` with the planned outage or the crash written out by hand.

Usage: plan_questions.py MIP6SIM SEED...
SPDX-License-Identifier: GPL-3.0-or-later
"""

import json
import math
import random
import subprocess
import sys
import tempfile
from dataclasses import dataclass, replace
from pathlib import Path

CAPACITY = 200e3                # of an ordinary agent, in bit/s
WIRE = 1040 / 1000              # a tunnel adds 40 B to each packet
MOST = 16                       # agents to try
RUNS = 16
DETECTION_S = 2                 # heartbeats reveal a crash after this time


@dataclass(frozen=True)
class Question:
    nodes: int
    load: float                 # offered traffic, in capacities of an ordinary agent
    stated: str                 # key of [traffic] that gives the traffic
    large: int                  # one agent has this many times the capacity; 1: none does
    sites: bool
    trace: bool
    failures: int
    limit: float = 0.04         # on loss
    growth: int = 0             # percent in one year
    renamed: bool = False       # other names, and the reverse order

    @property
    def key(self):
        return 'site *.agents' if self.sites else 'home-agents.count'

    @property
    def fewest(self):
        return 1 if self.sites else 3

    @property
    def requirement(self):
        return f'loss_ratio<{100 * self.limit:g} %'


def draw(seed):
    """Consecutive seeds go through all ways of stating traffic, and all shapes of network."""
    rand = random.Random(seed)
    return Question(nodes=rand.randint(40, 60), load=rand.uniform(2.2, 4.4),
                    stated=('load', 'rate', 'node-rate')[seed % 3],
                    large=rand.choice((3, 6)) if seed % 4 in (1, 2) else 1,
                    sites=seed % 4 >= 2, trace=seed % 5 == 3, failures=rand.randint(0, 1))


def agent_sections(q, count):
    """The sections for `count` agents, or so many at each site; and their total capacity."""
    capacity = f'capacity = {q.large * CAPACITY:.0f} bit/s\n'
    if q.sites:
        large, small = ('west', 'east') if q.renamed else ('a', 'b')
        sections = [f'[site {large}]\nagents = {count}\ncells = 0-1\n{capacity}',
                    f'[site {small}]\nagents = {count}\ncells = 2-3\n']
        return ''.join(sections[::-1] if q.renamed else sections), count * (q.large + 1) * CAPACITY
    names = [f'gw{i}' if q.renamed else f'ha{i}' for i in range(count)]
    return (f'names = {", ".join(names)}\n[home-agent {names[2 if q.renamed else 0]}]\n{capacity}',
            (count - 1 + q.large) * CAPACITY)


def write_scenario(q, folder, count=3, down=(), stated=None):
    agents, capacity = agent_sections(q, count)
    bps = q.load * CAPACITY / WIRE
    stated = stated or q.stated
    amount = {'load': f'{100 * q.load * CAPACITY / capacity:.4f} %', 'rate': f'{bps:.0f} bit/s',
              'node-rate': f'{bps / q.nodes:.0f} bit/s'}[stated]
    trace = folder / 'nodes.ns2'
    trace.write_text(''.join(f'$node_({i}) set X_ {10 + 15 * i}\n$node_({i}) set Y_ 100\n'
                             f'$ns_ at 30 "$node_({i}) setdest {10 + 15 * i} 101 1"\n'
                             for i in range(q.nodes)))
    nodes = f'[mobility]\nmodel = trace\nfile = {trace.name}' if q.trace else f'count = {q.nodes}'
    path = folder / 'network.ini'
    path.write_text(
        '[scenario]\nduration = 30 s\nwarm-up = 15 s\n[home-link]\ndad = off\n'
        f'[home-agents]\ncapacity = {CAPACITY:.0f} bit/s\nqueue-limit = 12 packets\n'
        f'signalling-priority = on\n{agents}[mobile-nodes]\nstart-window = 4 s\n'
        f'discovery = direct\nfailure-detection = {DETECTION_S} s\n{nodes}\n'
        f'[traffic]\n{stated} = {amount}\n[policy]\nname = assign\nrule = round-robin\n')
    return [str(path)] + [f'--set=home-agent {name}.down=on' for name in down]


def mip6sim(*arguments):
    return subprocess.run([PROGRAM, *arguments, '-j', '1'], capture_output=True, text=True)


def plan(q, folder, crash=False):
    growth = ['--growth', f'{q.growth} %', '--years', '1'] if q.growth else []
    return mip6sim('plan', *write_scenario(q, folder), '--vary', f'{q.key}={q.fewest}..{MOST}',
                   '--json', '--failures', str(q.failures), '--require', q.requirement,
                   '-r', str(RUNS), '-o', str(folder / 'plan.db'), *growth,
                   *([] if crash else ['--no-crash']))


class Answer:
    def __init__(self, q, folder):
        done = plan(q, folder)
        assert done.returncode == 0, (q, done.stdout, done.stderr)
        found = json.loads(done.stdout)
        policy = (found['years'][1]['answer'] if q.growth else found)['policies'][0]
        self.agents = int(policy['from'])
        self.tried = {int(t['value']): t for t in policy['tried']}
        significant = [n for n, t in self.tried.items() if t['sure']]
        self.enough = min((n for n in significant if self.tried[n]['satisfied']), default=math.inf)
        self.too_few = max((n for n in significant if not self.tried[n]['satisfied']), default=0)


def check_order(easier, harder, what):
    """What is significantly too little for the easier question cannot suffice for the harder."""
    assert easier.too_few < harder.enough, (what, easier.tried, harder.tried)
    assert easier.agents <= harder.agents + 1, (what, easier.tried, harder.tried)


def check_networks(q, answer):
    """The traffic is that of the question, and the largest agent is the one that fails."""
    for count, tried in answer.tried.items():
        capacity = agent_sections(q, count)[1] - q.failures * q.large * CAPACITY
        network = tried['network']
        assert network['nodes'] == q.nodes, (q, tried)
        assert math.isclose(network['offered_bps'] * WIRE, q.load * CAPACITY, rel_tol=1e-3), tried
        if count == answer.agents - 1 and not q.sites:
            assert network['capacity_bps'] == capacity, (q, tried)


def check_closed_form(q, answer):
    """Equal agents that share equal users evenly lose 1 - 1 / load of the packets."""
    agents = math.ceil(q.load * (1 - q.limit)) + q.failures
    expected = max(math.ceil(agents / 2) if q.sites else agents, q.fewest)
    assert abs(answer.agents - expected) <= 1, (q, expected, answer.tried)


def check_by_hand(q, answer, folder):
    """Write the answer into the scenario, and let `compare` judge it with the same runs."""
    for count in {answer.agents, max(answer.agents - 1, q.fewest)}:
        tried = answer.tried[count]
        network = write_scenario(q, folder, count, tried['network']['down'], 'rate')
        done = mip6sim('compare', *network, '-p', 'static-dhaad,assign:round-robin',
                       '-r', str(max(tried['runs'], 2)), '--require', q.requirement,
                       '-o', str(folder / f'{count}.db'))
        assert done.returncode == (0 if tried['satisfied'] else 1), (q, tried, done.stdout[-400:])


def check_crash(q, folder):
    """Write the answer after a crash into the scenario, with [failure] sections and times of this
    test's own. The requirement must hold after the recovery, and fail with significantly too few
    agents."""
    policy = json.loads(plan(q, folder, crash=True).stdout)['policies'][0]
    crash = policy['after_crash']
    assert int(crash['from']) >= int(policy['from']), (q, policy)
    assert DETECTION_S - 1 <= crash['outage_s'] <= crash['holds_again_s'] <= 30, (q, crash)
    for tried in crash['tried']:
        if not (tried['sure'] or tried['value'] == crash['from']):
            continue
        network = write_scenario(q, folder, int(tried['value']), stated='rate')
        with open(network[0], 'a') as scenario:
            for name in tried['network']['down']:
                scenario.write(f'[failure of_{name}]\nagent = {name}\nkind = crash\nat = 40 s\n')
        # A verdict that is only probable may lie just on the other side with these times.
        limit = q.limit * (1 if tried['sure'] else 1.5)
        done = mip6sim('compare', *network, '-p', 'static-dhaad,assign:round-robin', '-r', '8',
                       '-s', 'scenario.warm-up=70 s', '-s', 'scenario.duration=85 s',
                       '--require', f'loss_ratio<{100 * limit:g} %',
                       '-o', str(folder / f'crash{tried["value"]}.db'))
        assert done.returncode == (0 if tried['satisfied'] else 1), (q, tried, done.stdout[-400:])


def check_question(q, folder):
    """Returns whether the answer has a significant verdict on either side of its limit."""
    answer = Answer(q, folder)
    check_networks(q, answer)
    renamed = Answer(replace(q, renamed=True), folder)
    check_order(answer, renamed, 'names')
    check_order(renamed, answer, 'names')
    check_order(answer, Answer(replace(q, failures=q.failures + 1), folder), 'failures')
    check_order(answer, Answer(replace(q, limit=q.limit / 2), folder), 'requirement')
    if q.trace:
        assert 'their number cannot become' in plan(replace(q, growth=50), folder).stderr, q
    else:
        grown = Answer(replace(q, growth=50), folder)
        check_order(answer, grown, 'growth')
        if q.large == 1:
            check_closed_form(replace(q, load=1.5 * q.load), grown)
    if q.large == 1:
        check_closed_form(q, answer)
    check_by_hand(q, answer, folder)
    if not q.trace:
        check_crash(replace(q, failures=1), folder)
    return answer.enough < math.inf or answer.too_few > 0


PROGRAM = sys.argv[1]
decided = 0
for seed in map(int, sys.argv[2:]):
    with tempfile.TemporaryDirectory(dir='.') as name:
        print(seed, draw(seed), flush=True)
        decided += check_question(draw(seed), Path(name).resolve())
assert 2 * decided >= len(sys.argv) - 2, 'most answers were only probable, so little was checked'
