"""Checks the figures that are made of windows: load-distribution and lorenz."""
import math
import re
from collections import Counter, defaultdict
from itertools import accumulate
from statistics import fmean

from figure import is_lossy
from stored import DRAINING, IN_SERVICE, ns

HEADINGS = ["in service", "draining", "out of service"]     # by row


def check_window_coverage(figure, run, width):
    windows = run.windows(width)
    figure.check_coverage(run, windows[0].begin, windows[-1].end)


def ranked_loads(windows, agents):
    """For each bar of a panel, its load and the length of each window that has its rank."""
    def pool_of(agent):
        return agent.site, -agent.capacity

    bars = []
    for pool, size in sorted(Counter(map(pool_of, agents)).items()):
        ranked = [sorted((load for a, load in w.loads.items() if pool_of(a) == pool), reverse=True)
                  for w in windows]
        for rank in range(size):
            bars.append([(loads[rank], w.seconds) for loads, w in zip(ranked, windows)
                         if rank < len(loads)])
    return bars


def percentiles(bar):
    """The 5th and the 95th, by nearest rank."""
    return [sorted(bar)[math.ceil(len(bar) * level / 100) - 1][0] for level in (5, 95)]


def expected_bars(runs, row, width):
    """For each bar of a panel: its mean, the ends of its whisker, and its share of the time."""
    agents = runs[0].agents
    windows = [[w for w in run.windows(width) if w.loads and w.row == row] for run in runs]
    seconds = sum(w.seconds for own in windows for w in own)
    by_run = [ranked_loads(own, agents) for own in windows]
    spreads = ranked_loads([w for run in runs for w in run.whisker_windows(width) if w.row == row],
                           agents)
    expected = []
    for place, spread in enumerate(spreads):
        filled = [bars[place] for bars in by_run if bars[place]]
        if filled:
            load = fmean(fmean(*zip(*bar)) for bar in filled)
            share = sum(length for bar in filled for _, length in bar) / seconds
            expected.append((load, *percentiles(spread), share))
    return expected


def heights_in_script(figure):
    """The script has its own copy of the bars. Returns their heights by panel and place."""
    heights = defaultdict(dict)
    for number, text in re.findall(r"\$(?:over)?load_(\d+) << END\n(.*?)END", figure.script, re.S):
        panel = heights[int(number)]
        for line in text.splitlines():
            place, _, height = map(float, line.split())
            panel[place] = max(height, panel.get(place, 0))
    return heights


def check_load_distribution(figure, results):
    width = ns(figure.stated(r"in each ([\d.]+) s"))
    headings = re.findall(rf"set label \d+ '[^']*({'|'.join(HEADINGS)})'", figure.script)
    rows = [HEADINGS.index(heading) for heading in headings] or [IN_SERVICE]
    heights = heights_in_script(figure)
    for column, (policy, runs) in enumerate(results.items()):
        check_window_coverage(figure, runs[0], width)
        figure.require(all(w.row in rows for run in runs for w in run.windows(width) if w.loads),
                       f"{policy}: some windows have no row")
        expected = []
        for row in sorted(rows, key=lambda row: row == DRAINING):   # the order of the data file
            bars = expected_bars(runs, row, width)
            expected += [value for bar in bars for value in bar]
            panel = heights[rows.index(row) * len(results) + column + 1]
            figure.equal(f"{policy}, {HEADINGS[row]}, script",
                         [height for _, height in sorted(panel.items()) if height],
                         [bar[0] for bar in bars if bar[0]])
        drawn = [value for _, load, low, high, _, share, _ in figure.named(policy)[0].rows
                 if share > 0 for value in (load, low, high, share)]
        figure.equal(policy, drawn, expected)


def lorenz_curve(window, shares):
    ranked = sorted((load, agent.saturating_rate) for agent, load in window.loads.items())
    starts = [0.0, *accumulate(capacity for _, capacity in ranked)]

    def traffic_within(capacity_so_far):
        return sum(load * min(capacity, max(0, capacity_so_far - start))
                   for (load, capacity), start in zip(ranked, starts))

    total = traffic_within(starts[-1])
    return [100 * traffic_within(share / 100 * starts[-1]) / total for share in shares]


def check_lorenz(figure, results):
    width = ns(figure.stated(r"of each ([\d.]+) s"))
    for policy, runs in results.items():
        windows = [w for run in runs for w in run.windows(width)
                   if len(w.loads) > 1 and any(w.loads.values())]
        if not windows:
            figure.require(not any(block.rows for block in figure.named(policy)),
                           f"{policy}: a curve without windows")
            continue
        figure.check_heading(runs, is_lossy(results))
        check_window_coverage(figure, runs[0], width)
        points = figure.named(policy)[0].rows
        curves = [lorenz_curve(w, [x for x, _ in points]) for w in windows]
        curve = [fmean(values, [w.seconds for w in windows]) for values in zip(*curves)]
        figure.equal(policy, [y for _, y in points], curve)
        gini = re.findall(rf"'{re.escape(policy)}[, ][^']*Gini ([\d.]+)", figure.script)[0]
        mean_height = (sum(curve) - 50) / (len(curve) - 1)      # by the trapezoidal rule
        figure.equal(f"{policy} Gini", [float(gini)], [1 - mean_height / 50], 0.001)
