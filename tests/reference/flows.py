"""A flow-level model of sessions and their anchors, written from the manual.

It has no packets, queues or messages. A session is a constant rate, and an anchor loses what
exceeds its capacity. reference.py compares mip6sim with it. Times are seconds, rates Mbit/s.
Keep it independent of the C code: a behaviour goes into docs/ or proto/PROTOCOL.md first.

The chooser is an ideal SMF, and does not follow the specification of mip6sim's estimates, whose
faults it would share. It counts sessions exactly, and knows every anchor's load, its own included,
only from the last report.

SPDX-License-Identifier: GPL-3.0-or-later
"""
import heapq
import itertools
import math
import random
from dataclasses import dataclass, field
from typing import Callable, Optional

RULES = """round-robin random weighted least-sessions least-load better-of-two nearest
nearest-with-room""".split()
TICK = 0.25             # interval at which loads are sampled
TAU = 5.0               # queue-tau: a reported load is an average over this time
SPILL, RESERVE = 0.75, 5.0
START_WINDOW = 30.0
DRAIN_TIME = 10.0
# A session retransmits with a doubling timeout, and gives up after the wait of max-timeout (2 s).
DETECTION = 3.0, 11.0   # after a crash: up to 8 s until the next refresh, then 1 s + 2 s
FIRST_TIMEOUT, MAX_TIMEOUT = 1.5, 2.0       # of a first registration and its retransmission
# RFC 4861 limits the delay of a solicited report, the gap between reports, and the first intervals.
MAX_DELAY, MIN_GAP, MAX_INITIAL_INTERVAL = 0.5, 3.0, 16.0
AGAIN = 10.0            # until a session that all anchors have refused asks again


@dataclass(frozen=True)
class Anchor:
    name: str
    capacity: float
    site: int = 0
    max_bindings: int = 0       # 0: no limit
    join: float = 0
    address: int = 0            # the lowest one chooses


@dataclass(frozen=True)
class Failure:
    kind: str                   # crash or leave
    anchors: tuple[int, ...]    # more than one: a whole site
    at: float
    until: float = 0            # 0: for good


@dataclass(frozen=True)
class Scenario:
    rule: str
    anchors: tuple[Anchor, ...]
    delays: tuple[float, ...]   # of each site to the core; empty: no sites
    cells: tuple[int, ...]      # the site of each cell
    count: int                  # sessions at a time
    length: float               # of a session on average; 0: sessions stay
    load: float                 # share of the capacity of all anchors
    spread: float               # of the logarithm of rates; 0: equal rates
    report: float               # reports are one to three times as far apart
    failures: tuple[Failure, ...]
    warm_up: int
    duration: int


@dataclass
class Outcome:
    """What happened after the warm-up. Lists have a row for each second, a column per anchor."""
    sessions: list[list[float]] = field(default_factory=list)
    carried: list[list[float]] = field(default_factory=list)    # share of the capacity
    overflow: float = 0         # share of all traffic that was above a capacity
    unserved: float = 0         # share of all traffic that had no anchor
    far: float = 0              # share of the carried traffic that went to another site
    refused: float = 0          # sessions that were refused before any anchor served them


@dataclass(eq=False)
class Session:
    rate: float
    site: int
    anchor: Optional["State"] = None
    new: bool = True            # not served yet, nor counted as refused
    over: bool = False
    agents: list["State"] = field(default_factory=list)     # from discovery, not yet given up
    chooser: Optional["State"] = None                       # the one of them that it asks
    failed: Optional["State"] = None                        # the last that refused or was silent


@dataclass
class View:
    """An anchor's last report, as a chooser holds it."""
    load: float = 0
    sessions: int = 0
    average_sessions: float = 0     # those that have caused the load
    blamed: bool = False            # a session has reported that the anchor was silent


@dataclass(eq=False)
class State:
    """An anchor, and what it knows of the others."""
    spec: Anchor
    sessions: dict[Session, None] = field(default_factory=dict)     # a set with an order
    up: bool = False
    leaving: bool = False
    rate: float = 0
    far_rate: float = 0
    average: float = 0          # of the load, over TAU
    average_sessions: float = 0
    known_until: float = 0      # the others forget it then, unless it reports again
    reports: int = 0            # since it booted
    last_report: float = -math.inf
    next_report: float = math.inf
    views: dict["State", View] = field(default_factory=dict)        # its own report, too
    turn: int = 0               # of round-robin: the index of the anchor that is next

    def accepts(self) -> bool:
        limit = self.spec.max_bindings or math.inf
        return self.up and not self.leaving and len(self.sessions) < limit


def excess(load: float, view: View) -> int:
    """The load above an anchor's spill-over threshold, in steps of 5 %."""
    each = view.load / view.sessions if view.sessions else 0
    return max(0, math.ceil((load - max(SPILL, 1 - RESERVE * math.sqrt(each))) / 0.05))


class Model:
    def __init__(self, scenario: Scenario, seed: int) -> None:
        self.s, self.rng = scenario, random.Random(seed)
        self.anchors = [State(spec) for spec in scenario.anchors]
        self.by_address = sorted(self.anchors, key=lambda a: a.spec.address)
        self.queue: list[tuple[float, int, Callable[..., None], tuple[object, ...]]] = []
        self.order = itertools.count()
        self.now = self.demand = 0.0
        self.out = Outcome()

    def at(self, time: float, action: Callable[..., None], *arguments: object) -> None:
        heapq.heappush(self.queue, (time, next(self.order), action, arguments))

    def distance(self, session: Session, anchor: State) -> float:
        a, b = session.site, anchor.spec.site
        return 0 if a == b else self.s.delays[a] + self.s.delays[b]

    def draw(self, anchors: list[State]) -> State:
        return self.rng.choices(anchors, [a.spec.capacity for a in anchors])[0]

    def count(self, anchor: State, view: View) -> int:
        """A chooser counts sessions exactly, but does not know that a crash has ended them."""
        return len(anchor.sessions) if anchor.up else view.sessions

    def available(self, chooser: State) -> dict[State, View]:
        """The anchors that are not full, and that the chooser does not take for down."""
        return {a: view for a in self.anchors
                if (view := chooser.views.get(a)) and not view.blamed
                and self.count(a, view) < (a.spec.max_bindings or math.inf)}

    def projected_loads(self, chooser: State) -> dict[State, float]:
        """The reported loads, corrected by the mean rate for each session that they lack."""
        views = chooser.views
        sessions = sum(view.average_sessions for view in views.values())
        rate = sum(view.load * a.spec.capacity for a, view in views.items()) / (sessions or 1)
        rate = rate or 1e-6     # before there is traffic, the numbers of sessions decide
        return {a: view.load + rate * (self.count(a, view) - view.average_sessions)
                / a.spec.capacity for a, view in views.items()}

    def apply_rule(self, chooser: State, session: Session, views: dict[State, View]) -> State:
        rule, rng, known = self.s.rule, self.rng, list(views)
        if rule == "round-robin":
            cycle = self.anchors[chooser.turn:] + self.anchors[:chooser.turn]
            anchor = next(a for a in cycle if a in views)
            chooser.turn = self.anchors.index(anchor) + 1
            return anchor
        if rule == "weighted":
            return self.draw(known)
        if rule == "better-of-two":
            one = self.draw(known)
            other = self.draw([a for a in known if a is not one] or known)
            return other if views[other].load < views[one].load else one
        loads = self.projected_loads(chooser) if rule == "nearest-with-room" else {}
        keys: dict[str, Callable[[State], tuple[float, ...]]] = {
            "random": lambda a: (),
            "least-sessions": lambda a: (self.count(a, views[a]) / a.spec.capacity,),
            "least-load": lambda a: (views[a].load,),
            "nearest": lambda a: (self.distance(session, a), views[a].load),
            "nearest-with-room":
                lambda a: (excess(loads[a], views[a]), self.distance(session, a), loads[a])}
        ranks = [keys[rule](a) for a in known]
        best = min(ranks)
        return rng.choice([a for a, rank in zip(known, ranks) if rank == best])

    def choose(self, chooser: State, session: Session) -> Optional[State]:
        views = self.available(chooser)
        return self.apply_rule(chooser, session, views) if views else None

    def bind(self, session: Session, anchor: Optional[State]) -> None:
        for a, sign in (session.anchor, -1), (anchor, 1):
            if a:
                a.rate += sign * session.rate
                a.far_rate += sign * session.rate * (a.spec.site != session.site)
        if session.anchor:
            del session.anchor.sessions[session]
        if anchor:
            anchor.sessions[session] = None
        session.anchor = anchor

    def discover(self, session: Session, failed: Optional[State] = None) -> None:
        """The session gets a list of anchors, and begins with the one of the lowest address."""
        known = [a for a in self.by_address if a.known_until > self.now]
        session.agents = [a for a in known if a is not failed] or known
        session.chooser = known[0] if known else None
        self.ask(session, failed)

    def ask(self, session: Session, failed: Optional[State] = None) -> None:
        """The session asks its chooser, and names an anchor that has failed it. If that is the
        chooser, the nearest anchor left in the list takes its place."""
        if session.over:
            return
        session.failed = failed
        if session.chooser is failed:
            session.agents = [a for a in session.agents if a is not failed]
            session.chooser = min(session.agents, default=None,
                                  key=lambda a: (self.distance(session, a), self.rng.random()))
        if session.chooser:
            self.send(session, session.chooser, self.redirect)
        else:
            self.at(self.now + AGAIN, self.discover, session)

    def send(self, session: Session, anchor: State, receive: Callable[[Session, State], None],
             is_retransmission: bool = False) -> None:
        if session.over:
            return
        if anchor.up:
            receive(session, anchor)
        elif is_retransmission:
            self.at(self.now + MAX_TIMEOUT, self.ask, session, anchor)
        else:
            self.at(self.now + FIRST_TIMEOUT, self.send, session, anchor, receive, True)

    def redirect(self, session: Session, chooser: State) -> None:
        if session.failed in chooser.views and not session.failed.up:
            chooser.views[session.failed].blamed = True
        self.send(session, self.choose(chooser, session) or chooser, self.admit)

    def admit(self, session: Session, anchor: State) -> None:
        if anchor.accepts():
            session.new = False
            return self.bind(session, anchor)
        if session.new and self.now >= self.s.warm_up:
            self.out.refused, session.new = self.out.refused + 1, False
        self.ask(session, anchor)

    def drain(self, session: Session, anchor: State) -> None:
        if session.anchor is anchor:
            self.bind(session, None)
            target = self.choose(anchor, session)
            if target:
                self.send(session, target, self.admit)
            else:
                self.discover(session)

    def begin(self, session: Session) -> None:
        self.demand += session.rate
        self.discover(session)

    def end(self, session: Session) -> None:
        self.demand -= session.rate
        session.over = True
        self.bind(session, None)

    def report_by(self, anchor: State, time: float) -> None:
        if time < anchor.next_report:
            anchor.next_report = time
            self.at(time, self.report, anchor)

    def solicit(self, anchor: State) -> None:
        earliest = max(self.now, anchor.last_report + min(self.s.report, MIN_GAP))
        self.report_by(anchor, earliest + self.rng.uniform(0, MAX_DELAY))

    def report(self, anchor: State) -> None:
        if self.now != anchor.next_report or not anchor.up or anchor.leaving:
            return
        for other in self.anchors:
            if anchor not in other.views:
                self.solicit(other)
            other.views[anchor] = View(anchor.average, len(anchor.sessions),
                                       anchor.average_sessions)
        anchor.reports += 1
        anchor.last_report, anchor.next_report = self.now, math.inf
        anchor.known_until = self.now + 9 * self.s.report
        interval = self.s.report * self.rng.uniform(1, 3)
        if anchor.reports < 3:
            interval = min(interval, MAX_INITIAL_INTERVAL)
        self.report_by(anchor, self.now + interval)

    def forget(self, anchor: State) -> None:
        """The others drop an anchor that has stopped reporting, and report soon."""
        if anchor.known_until <= self.now:
            for other in self.anchors:
                other.views.pop(anchor, None)
                self.solicit(other)

    def boot(self, anchor: State) -> None:
        anchor.up, anchor.leaving, anchor.average = True, False, 0
        anchor.reports, anchor.last_report, anchor.next_report = 0, -math.inf, math.inf
        anchor.average_sessions = 0
        anchor.views = {anchor: View()}
        for a in self.anchors:
            self.solicit(a)

    def crash(self, anchor: State) -> None:
        anchor.up = False
        self.at(anchor.known_until, self.forget, anchor)
        for session in list(anchor.sessions):
            self.bind(session, None)
            self.at(self.now + self.rng.uniform(*DETECTION), self.discover, session, anchor)

    def leave(self, anchor: State) -> None:
        anchor.leaving, anchor.known_until = True, 0
        self.forget(anchor)
        self.at(self.now + DRAIN_TIME, self.forget, anchor)     # its final advertisement
        for i, session in enumerate(anchor.sessions):
            self.at(self.now + DRAIN_TIME * i / len(anchor.sessions), self.drain, session, anchor)

    def schedule(self) -> None:
        s, rng = self.s, self.rng
        self.at(math.inf, lambda: None)     # the queue is never empty
        for anchor in self.anchors:
            self.at(anchor.spec.join, self.boot, anchor)
        for failure in s.failures:
            for anchor in (self.anchors[i] for i in failure.anchors):
                self.at(failure.at, self.crash if failure.kind == "crash" else self.leave, anchor)
                self.at(failure.until or math.inf, self.boot, anchor)
        time, mean = 2 + 3 * s.report, s.load * sum(a.capacity for a in s.anchors) / s.count
        for i, site in enumerate(itertools.cycle(s.cells)):
            if i >= s.count:
                time += rng.expovariate(s.count / s.length) if s.length else math.inf
                site = rng.choice(s.cells)
            if time > s.duration:
                break
            begin = time + rng.uniform(0, START_WINDOW) * (i < s.count)
            end = time + rng.expovariate(1 / s.length) if s.length else math.inf
            session = Session(mean * rng.lognormvariate(-s.spread ** 2 / 2, s.spread), site)
            if begin < end:
                self.at(begin, self.begin, session)
                self.at(end, self.end, session)

    def run(self) -> Outcome:
        self.schedule()
        out, ticks = self.out, round(1 / TICK)
        sent = served = carried = far = 0.0
        for second in range(self.s.duration):
            shares = [0.0] * len(self.anchors)
            for tick in range(ticks):
                while self.queue[0][0] <= second + (tick + 0.5) * TICK:
                    self.now, _, action, arguments = heapq.heappop(self.queue)
                    action(*arguments)
                for a in self.anchors:
                    a.average += (max(a.rate / a.spec.capacity, 0) - a.average) * TICK / TAU
                    a.average_sessions += (len(a.sessions) - a.average_sessions) * TICK / TAU
                if second < self.s.warm_up:
                    continue
                for i, a in enumerate(self.anchors):
                    load = a.rate / a.spec.capacity
                    passed = 1 / load if load > 1 else 1
                    shares[i] += load * passed / ticks
                    served += a.rate
                    carried += a.rate * passed
                    far += a.far_rate * passed
                sent += self.demand
                if not tick:
                    out.sessions.append([len(a.sessions) for a in self.anchors])
                    out.carried.append(shares)
        out.overflow, out.unserved = (served - carried) / sent, 1 - served / sent
        out.far = far / carried
        return out
