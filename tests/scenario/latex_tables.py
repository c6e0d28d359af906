"""Checks a transposed LaTeX table against the usual one, and against the CSV of its comparison.

Usage: latex_tables.py TRANSPOSED USUAL CSV. It prints the number of cells that agree with the CSV.

SPDX-License-Identifier: GPL-3.0-or-later
"""

import csv
import re
import sys
from pathlib import Path

# By heading: the metric, and the factor from the unit of the CSV to that of the table.
METRICS = {
    r'Loss (\%)': ('loss_ratio', 100),
    'Delay p99 (ms)': ('delay_p99', 1000),
    "Jain's index of load": ('jain_load', 1),
    'Reassignments': ('moves', 1),
    'Reassignments in warm-up': ('warm_up_moves', 1),
    'Reassignments per node-hour': ('moves_per_mn_hour', 1),
}
MARKS = {'better': r'\bullet', 'worse': r'\circ', 'different': r'\neq'}
TABULAR = re.compile(r'(?s)\\toprule(.*?)\\\\\s*\\midrule(.*?)\\bottomrule')
CELL = re.compile(r'(?P<mean>[\d.]+)'
                  r'( \$\\pm\$ (?P<both>[\d.]+)|\$\^{\+(?P<up>[\d.]+)}_{-(?P<down>[\d.]+)})?')


def cells_of(path):
    """Maps the headings of a row and a column to the text of their cell."""
    cells = {}
    for head, body in TABULAR.findall(Path(path).read_text()):
        columns = [re.sub(r'.*\\strut (.*)}', r'\1', text.strip()) for text in head.split('&')[1:]]
        for line in body.split('\\\\')[:-1]:
            row, *texts = [text.strip() for text in line.split('&')]
            assert len(texts) == len(columns), line
            cells.update({(row, column): text for column, text in zip(columns, texts)})
    return cells


def is_rounded(text, value, steps):
    """Is the text within this many steps of its last digit from the value?"""
    step = 10 ** -len(text.partition('.')[2])
    return abs(float(text) - value) <= steps * step + 1e-9


def check_cell(text, row, scale):
    cell = CELL.match(text)
    mean = scale * float(row['mean'])
    assert is_rounded(cell['mean'], mean, 0.5), (text, row)
    assert bool(cell['both'] or cell['up']) == bool(row['ci_low']), (text, row)
    if row['ci_low']:
        above = scale * float(row['ci_high']) - mean
        below = mean - scale * float(row['ci_low'])
        if cell['both']:
            assert is_rounded(cell['both'], max(above, below), 1), (text, row)
        else:
            assert is_rounded(cell['up'], above, 1), (text, row)
            assert is_rounded(cell['down'], below, 1), (text, row)
    for verdict, mark in MARKS.items():
        assert (mark in text) == (row['verdict'] == verdict and not row['not_counted']), (text, row)
    assert (r'\dagger' in text) == bool(row['not_counted'] and row['p_holm']), (text, row)
    assert '?' not in text or row['verdict'] == 'not distinguishable', (text, row)


def main(transposed, usual, table):
    cells = cells_of(transposed)
    assert cells == {(column, row): text for (row, column), text in cells_of(usual).items()}
    rows = {(row['policy'], row['metric']): row
            for row in csv.DictReader(Path(table).read_text().splitlines())}
    checked = set()
    for (policy, heading), text in cells.items():
        if heading != 'Switch procedure':       # The CSV has no such row.
            metric, scale = METRICS[heading]
            check_cell(text, rows[policy, metric], scale)
            checked.add((policy, metric))
    assert checked >= {cell for cell, row in rows.items() if row['p_holm']}
    print(len(checked))


if __name__ == '__main__':
    main(*sys.argv[1:])
