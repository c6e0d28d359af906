#!/usr/bin/env python3
"""Validates the outages that are measured from protocol state against lost probe packets.

Usage: outages.py PROGRAM DIRECTORY [CASE...]

The reference is the number of lost probes times their interval. It comes from table node_loss,
which knows nothing of outages. Exits with 1 if the downtime of a failure differs from it by more
than 2 %, or a reassignment outage by more than two probe intervals.

Probes are also lost in ordinary handovers and first registrations, which are no downtime. Where
these occur, the downtime may be lower by as much as a run without the failure loses.
SPDX-License-Identifier: GPL-3.0-or-later
"""

import pathlib
import sqlite3
import subprocess
import sys

SCENARIO = pathlib.Path(__file__).with_suffix('.ini')
INTERVAL_S = 0.02
TOLERANCE = 0.02

HANG, CUT, DRAIN = ([f'failure f.kind={kind}'] for kind in ('hang', 'isolate', 'leave'))
BACK, RESTART = ['failure f.until=70.3 s'], ['failure f.until=42.3 s']
NO_FAILURE = ['failure f.remove=yes']
HAHA, VRRP = ['system.kind=haha'], ['system.kind=active-standby']
LINKS = HAHA + ['system.placement=links']
IKE = ['ipsec.ipsec=on', 'ipsec.sa-setup=ike']
ESP = IKE + ['ipsec.payload=on']
MOVE = ['mobility.model=exponential-sojourn', 'mobility.mean-sojourn=20 s']
BEAT = ['mobile-nodes.failure-detection=5 s', 'mobile-nodes.discovery=direct']
SITE = BEAT + ['site a.agents=ha0, ha1', 'site a.cells=0-1', 'site b.agents=ha2',
               'site b.cells=2-3', 'failure f.agent=', 'failure f.site=a']
OPTIMISE = ['mobile-nodes.route-optimise=100 %', 'correspondents.route-optimise=100 %']

FAILURES = {
    'crash': [], 'restart': RESTART, 'hang': HANG, 'hang-back': HANG + BACK, 'link': CUT + BACK,
    'link-heartbeat': CUT + BACK + BEAT, 'drain': DRAIN,
    'drain-full': DRAIN + ['home-agents.max-bindings=4'],
    'haha': HAHA, 'haha-link': HAHA + CUT + BACK, 'haha-hang': HAHA + HANG + BACK,
    'haha-links': LINKS, 'haha-links-back': LINKS + BACK + ['correspondents.count=4'],
    'vrrp': VRRP + BACK, 'vrrp-link': VRRP + CUT + BACK,
    'vrrp-hang': VRRP + HANG + BACK, 'vrrp-groups': VRRP + BACK + ['system.groups=3'],
    'vrrp-hung-standby': VRRP + HANG + ['failure f.agent=ha1'],
    'vrrp-mute': VRRP + HANG + BACK + ['failure f.hang-control=off'],
    'ipsec-lost': VRRP + ESP + ['ipsec.sa-state=lost'],
    'ipsec-behind': VRRP + ESP + ['ipsec.sa-state=behind', 'failure f.at=47.3 s'],
    'ipsec-haha': HAHA + ESP, 'site': SITE,
    'two-failures': BEAT + BACK + ['failure g.agent=ha1', 'failure g.at=43 s'],
    'literal': BACK + ['policy.name=hybrid', 'policy.profile=literal'],
    'optimised': OPTIMISE,
}
FAILURES_WITH_HANDOVERS = {
    'ipsec-signalling': VRRP + IKE + MOVE + ['ipsec.sa-state=lost'],
    'moving': MOVE + BACK + ['policy.name=fair'],
    'sessions': BEAT + ['mobile-nodes.session-length=40 s'],
    'home': MOVE + BACK + ['access.home-cell=0'],
    'optimised-moving': OPTIMISE + MOVE + BACK,
}
# All nodes begin at one agent, which then hands most of them to the others.
UNEVEN = NO_FAILURE + ['home-agent ha0.preference=9', 'home-agents.capacity=1.2 Mbit/s',
                       'policy.name=fair', 'policy.redirect-new=off', 'scenario.duration=60 s',
                       'mobile-nodes.start-window=1 s', 'traffic.start=15 s']
REASSIGNMENTS = {
    'register': UNEVEN + ['policy.handover=register', 'home-link.dad=off'],
    'deregister': UNEVEN + ['policy.handover=deregister'],
    'deregister-ipsec': UNEVEN + ESP + ['policy.handover=deregister'],
    'yield': UNEVEN + ['policy.handover=yield'],
    'yield-lost-ack': UNEVEN + ['policy.handover=yield', 'loss a.message=binding-acknowledgement',
                                'loss a.from=ha1', 'loss a.nth=1'],
}


def simulate(program: str, path: pathlib.Path, keys: list[str]) -> sqlite3.Connection:
    path.unlink(missing_ok=True)
    subprocess.run([program, 'run', str(SCENARIO), '-q', '-o', str(path)] +
                   [f'--set={key}' for key in keys], check=True)
    return sqlite3.connect(path)


def number(db: sqlite3.Connection, query: str) -> float:
    return float(db.execute(query).fetchone()[0])


def lost_s(db: sqlite3.Connection) -> float:
    """The time for which probes were lost after the warm-up, summed over nodes and directions."""
    return INTERVAL_S * number(db, 'SELECT total(packets) FROM node_loss WHERE t_ns >= 30e9')


def check_failure(program: str, stem: pathlib.Path, keys: list[str], has_handovers: bool) -> bool:
    db = simulate(program, stem.with_suffix('.db'), keys)
    ordinary_s = (lost_s(simulate(program, stem.with_suffix('.control.db'), keys + NO_FAILURE))
                  if has_handovers else 0)
    probes_s = lost_s(db)
    state_s = number(db, 'SELECT total(max(ended_ns - max(began_ns, 30e9), 0)) / 1e9 FROM downtime')
    print(f'{stem.name:26}{probes_s:9.2f}{state_s:9.2f}', end='')
    slack_s = TOLERANCE * probes_s
    return state_s > 0 and probes_s - ordinary_s - slack_s <= state_s <= probes_s + slack_s


def check_reassignments(program: str, stem: pathlib.Path, keys: list[str]) -> bool:
    """Compares each node's outages with the losses of its worse direction."""
    db = simulate(program, stem.with_suffix('.db'), keys)
    nodes = db.execute(f'''SELECT
        (SELECT {INTERVAL_S} * max(total(packets) FILTER (WHERE direction = 'up'),
                                   total(packets) FILTER (WHERE direction = 'down'))
         FROM node_loss l WHERE l.mn_id = e.mn_id AND cause <> 'queue-full'),
        (SELECT total(ended_ns - began_ns) / 1e9 FROM reassignment_outage o
         WHERE o.mn_id = e.mn_id), moves
        FROM (SELECT mn_id, count(*) AS moves FROM event WHERE kind = 'move' GROUP BY mn_id) e
        ''').fetchall()
    print(f'{stem.name:26}{sum(n[0] for n in nodes):9.2f}{sum(n[1] for n in nodes):9.2f}', end='')
    return bool(nodes) and all(abs(probes_s - state_s) <= 2 * INTERVAL_S * moves
                               for probes_s, state_s, moves in nodes)


def main() -> None:
    program, directory = sys.argv[1], pathlib.Path(sys.argv[2])
    print(f'{"case, in node-seconds":26}{"probes":>9}{"state":>9}')
    failed = 0
    for name in sys.argv[3:] or [*FAILURES, *FAILURES_WITH_HANDOVERS, *REASSIGNMENTS]:
        stem = directory / f'outages-{name}'
        if name in REASSIGNMENTS:
            agrees = check_reassignments(program, stem, REASSIGNMENTS[name])
        else:
            keys = (FAILURES | FAILURES_WITH_HANDOVERS)[name]
            agrees = check_failure(program, stem, keys, name in FAILURES_WITH_HANDOVERS)
        print('' if agrees else '  FAILED', flush=True)
        failed += not agrees
    sys.exit(1 if failed else 0)


if __name__ == '__main__':
    main()
