"""A flow-level replay of measured sessions, which shares no code with mip6sim.

Each session sends at its mean rate and stays with the anchor that it was given. Anchors are equal
and have no buffer: loss is the share of the traffic above their capacity.
SPDX-License-Identifier: GPL-3.0-or-later
"""

import random
from typing import NamedTuple

HOUR = 3600
QUARTER = 900
REPORT_INTERVAL = 2
RULES = ('round-robin', 'least-load', 'better-of-two')

# The time, the session, and its rate from then on.
Event = tuple[float, int, float]


class Session(NamedTuple):
    start: float
    length: float
    bps: float


class BusyHour(NamedTuple):
    start: float
    bps: float
    present: float
    heaviest_tenth: float


def describe_hour(sessions: list[Session], start: float) -> BusyHour:
    """Each session counts by the share of the hour for which it is present."""
    shares = [(s.bps, (min(s.start + s.length, start + HOUR) - max(s.start, start)) / HOUR)
              for s in sessions if start - s.length < s.start < start + HOUR]
    present = sum(share for _, share in shares)
    total = sum(bps * share for bps, share in shares)
    left, heaviest = present / 10, 0.0
    for bps, share in sorted(shares, reverse=True):
        heaviest += bps * max(min(share, left), 0)
        left -= share
    return BusyHour(start, total, present, heaviest / total if total else 0)


def busy_hour(sessions: list[Session]) -> BusyHour:
    starts = [int(s.start) for s in sessions]
    quarters = range(min(starts) // QUARTER * QUARTER, max(starts), QUARTER)
    return max((describe_hour(sessions, start) for start in quarters), key=lambda h: h.bps)


class Replay:
    """Replications of one hour. Each moves every session by up to `shift` seconds, since a single
    order of arrivals would give round-robin a single outcome."""

    def __init__(self, sessions: list[Session], hour: BusyHour, replications: int,
                 shift: float = 60) -> None:
        self.hour = hour
        self.runs: list[list[Event]] = []
        draws = random.Random(1)
        for _ in range(replications):
            events = []
            for i, s in enumerate(sessions):
                start = s.start + draws.uniform(-shift, shift)
                if s.bps > 0 and start < hour.start + HOUR:
                    events += [(start, i, s.bps), (start + s.length, i, 0.0)]
            self.runs.append(sorted(events))

    def loss(self, rule: str, anchors: int, capacity: float) -> float:
        draws = random.Random(2)
        return sum(self._loss_of_run(events, rule, anchors, capacity, draws)
                   for events in self.runs) / len(self.runs)

    def needed(self, rule: str, capacity: float, limit: float, most: int) -> int:
        """The fewest anchors with a mean loss below the limit, or most + 1."""
        low, high = max(int(self.hour.bps * (1 - limit) / capacity), 1), most + 1
        while low + 1 < high:
            middle = (low + high) // 2
            if self.loss(rule, middle, capacity) < limit:
                high = middle
            else:
                low = middle
        return high

    def _loss_of_run(self, events: list[Event], rule: str, anchors: int,
                     capacity: float, draws: random.Random) -> float:
        begin, end = self.hour.start, self.hour.start + HOUR
        mean_bps = self.hour.bps / self.hour.present
        load = [0.0] * anchors
        # The last load report, plus the mean rate for each session that was assigned since.
        known = load[:]
        running: dict[int, tuple[int, float]] = {}      # the anchor and rate of each session
        turn, next_report, counted_until, excess, lost = 0, 0.0, begin, 0.0, 0.0
        for now, session, bps in events:
            if now >= end:
                break
            if now > counted_until:
                lost += excess * (now - counted_until)
                counted_until = now
            if now >= next_report:
                known = load[:]
                next_report = (now // REPORT_INTERVAL + 1) * REPORT_INTERVAL
            if session not in running:
                if rule == 'round-robin':
                    anchor = turn = (turn + 1) % anchors
                elif rule == 'least-load':
                    anchor = known.index(min(known))
                else:
                    anchor = min(draws.sample(range(anchors), 2), key=known.__getitem__)
                running[session] = anchor, 0
                known[anchor] += mean_bps
            anchor, earlier_bps = running[session]
            running[session] = anchor, bps
            before = load[anchor]
            load[anchor] += bps - earlier_bps
            excess += max(load[anchor], capacity) - max(before, capacity)
        return (lost + excess * (end - counted_until)) / (self.hour.bps * HOUR)
