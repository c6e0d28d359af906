"""Checks the figures of one replication over time: queue, nodes, loads and moves."""
import math
import re
from bisect import bisect_left

from stored import SECOND, merged, ns, overlaps

LIMITS = [25, 50, 75, 100, 150]
COLOURS = [f"to {limit} %" for limit in LIMITS] + ["above 150 %"]
FULL, ORANGE, RED = 3, 4, 5     # indexes of COLOURS
MOST_STEPS = 720                # of colour in a strip of `loads`


def sampled_runs(figure, results):
    runs = figure.shown_runs(results)
    figure.check_coverage(runs[0], 0, runs[0].times[-1])
    return runs


def lane_marks(lane, height):
    return [(ns(a), ns(b)) for a, b in re.findall(rf"from (\S+), graph {height} to (\S+),", lane)]


def check_queue(figure, results):
    lanes = iter(figure.script.split("set label 3 ")[1:])
    top = float(re.findall(r"TOP = (\S+)", figure.script)[0])
    for panel, run in enumerate(sampled_runs(figure, results)):
        for agent in run.agents:
            what, lane, last = f"{run.policy} {agent.name}", next(lanes), run.times[-1]
            drawn = {ns(t): value for t, value in figure.named(agent.name)[panel].rows}
            figure.equal(what, [drawn.get(t, math.nan) for t in run.times], agent.queue)
            figure.require(max(agent.queue) <= top, f"{what} is clipped")
            figure.equal(f"{what} overflow", merged(lane_marks(lane, "0.88"), last),
                         merged(agent.overflows, last))
            figure.equal(f"{what} absence", merged(lane_marks(lane, "0.5"), run.end),
                         merged(agent.absent, run.end))


def check_nodes(figure, results):
    for panel, run in enumerate(sampled_runs(figure, results)):
        for agent in run.agents:
            drawn = {ns(row[0]): row[1] for row in figure.named(agent.name)[panel].rows}
            for t, nodes in zip(run.times, agent.nodes):
                expected = 0 if overlaps(agent.absent, t - 1, t + 1) else nodes
                value = 0 if t <= agent.joined and math.isnan(drawn[t]) else drawn[t]
                is_on_edge = any(t in span for span in agent.absent)
                figure.require(value == expected or is_on_edge and value == nodes,
                               f"{run.policy} {agent.name} at {t / SECOND} s: drawn {value}, "
                               f"expected {expected}")


def check_colours(figure, run, agent, strips):
    width = ns(figure.stated(r"mean load over the (?:preceding )?([\d.]+) s"))
    step = len(run.times) // MOST_STEPS + 1
    for first in range(0, len(run.times) - 1, step):
        last = min(first + step, len(run.times) - 1)
        begin, end = run.times[first], run.times[last]
        if overlaps(agent.absent, begin, end):
            continue
        load = agent.load(bisect_left(run.times, end - width), last)
        right = {bisect_left(LIMITS, load - 1e-6), bisect_left(LIMITS, load + 1e-6)}
        # The table `overload` decides between blue and orange, and its periods are drawn on top.
        if overlaps(agent.overloads, begin, end):
            allowed = right | {ORANGE, RED}
        else:
            allowed = right = {min(level, FULL) for level in right}
        found = {i for i, name in enumerate(COLOURS) if overlaps(strips[name], begin, end)}
        figure.require(found & right and found <= allowed,
                       f"{run.policy} {agent.name} at {end / SECOND} s: load {load:.1f} %, "
                       f"drawn {[COLOURS[i] for i in found]}")


def check_loads(figure, results):
    for panel, run in enumerate(sampled_runs(figure, results)):
        for lane, agent in enumerate(run.agents):
            what, end = f"{run.policy} {agent.name}", run.times[-1]
            strips = {name: [(ns(a), ns(b)) for block in figure.named(name)[panel:panel + 1]
                             for a, b, row in block.rows if row == lane]
                      for name in [*COLOURS, "out of service", "draining"]}
            for name, spans in ("out of service", agent.absent), ("draining", agent.drains):
                figure.equal(f"{what} {name}", merged(strips[name], end), merged(spans, end))
            overloaded = strips[COLOURS[ORANGE]] + strips[COLOURS[RED]]
            for a, b in agent.overloads:
                figure.require(a >= end or overlaps(overloaded, a, b),
                               f"{what}: the overload at {a / SECOND} s is not drawn")
            check_colours(figure, run, agent, strips)


def decisions_on_load(run, agents):
    forced = set(run.rows("t_ns, mn_id", "forced_redirect"))
    rows = run.rows("t_ns, mn_id, branch, ha_id, target_id, own_queue / 655.35,"
                    " target_queue / 655.35, own_count, target_count",
                    "decision", "outcome = 'sent' and branch != 'none'")
    decisions = []
    for t, node, branch, own, target, *values in rows:
        is_drain = branch == "first-bu" and agents[own].failure_at(t) == "leave"
        if (t, node) not in forced and not is_drain:
            decisions.append((t, branch, agents[own], agents[target], values))
    # Simultaneous decisions are listed in the order of the panels.
    return sorted(decisions, key=lambda decision: (decision[0], decision[1] == "count-top"))


def check_moves(figure, results):
    for run in figure.shown_runs(results):
        decisions = decisions_on_load(run, {agent.node: agent for agent in run.agents})
        keys = dict(run.rows("key, value", "run_param"))
        is_scaled = ("scaled to the capacity" in figure.caption
                     and keys.get("policy.advertise-capacity") == "on"
                     and keys.get("policy.normalise-count") != "off")
        points = [(row, "by count" in block.title)
                  for block in figure.named(run.policy) for row in block.rows]
        points.sort(key=lambda point: point[0][0])
        figure.equal(f"{run.policy} decisions", [len(points)], [len(decisions)])
        for (row, by_count), (t, branch, own, target, values) in zip(points, decisions):
            has_failed = target.failure_at(t) not in (None, "leave")
            if is_scaled:
                values[3] *= own.capacity / target.capacity
            figure.require(branch == "first-bu" or by_count == (branch == "count-top"),
                           f"{branch} is in the wrong panel")
            figure.equal(f"{run.policy} at {t / SECOND} s", row,
                         [t / SECOND, *(values[2:] if by_count else values[:2]), has_failed])
