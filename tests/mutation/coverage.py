#!/usr/bin/env python3
"""Measures the line and branch coverage of the balancing code by `mip6sim regress --quick`.

Usage: coverage.py BUILD, after `make dev`. Annotated sources go to BUILD/regress-coverage/*.gcov.
Assertions are compiled out, since no correct run can take their second branch.
"""
import glob
import os
import re
import subprocess
import sys

import balancing

NAME = 'regress-coverage'
# Worker processes end with _exit, which would not write their counters.
FLUSH_AT_EXIT = '''
void __gcov_dump(void), __real__exit(int);
void __wrap__exit(int code) { __gcov_dump(); __real__exit(code); }
'''


def instrument(build, folder, objects):
    for path, object_file in objects.items():
        subprocess.run([*balancing.COMPILE, '-O0', '--coverage', '-DNDEBUG', '-c', path,
                        '-o', object_file], check=True)
    subprocess.run(['gcc', '-x', 'c', '-c', '-', '-o', f'{folder}/exit.o'], input=FLUSH_AT_EXIT,
                   text=True, check=True)
    return balancing.link(build, NAME, [*objects.values(), f'{folder}/exit.o'],
                          ['--coverage', '-Wl,--wrap=_exit'])


def annotated(path, object_file):
    """gcov's listing of a source file, without those of the headers that it includes."""
    listing = subprocess.check_output(['gcov', '-b', '-c', '-t', object_file], text=True,
                                      stderr=subprocess.DEVNULL)
    parts = re.split(r'^ *-: *0:Source:', listing, flags=re.M)
    return next((part for part in parts if part.startswith(path)), '')


def counts(listing):
    """The numbers of executed lines, all lines, taken branches and all branches."""
    patterns = r'^ *\d+\*?:', r'^ *(\d+\*?|#####):', r'^branch .* taken [1-9]', r'^branch'
    return [len(re.findall(pattern, listing, re.M)) for pattern in patterns]


def main(build):
    folder = os.path.join(build, NAME)
    os.makedirs(folder, exist_ok=True)
    objects = {path: f'{folder}/{path.replace("/", "_")[:-2]}.o' for path in balancing.FILES}
    program = instrument(build, folder, objects)
    for counters in glob.glob(f'{folder}/*.gcda'):
        os.remove(counters)
    # If no policy has changed, only the runs that detect changes are made.
    run = subprocess.run([program, 'regress', '--quick'], stdout=subprocess.DEVNULL)
    if run.returncode != 0:
        sys.exit('`regress --quick` must report that all is identical')
    rows = {}
    for path, object_file in objects.items():
        listing = annotated(path, object_file)
        with open(object_file[:-1] + 'gcov', 'w') as out:
            out.write(listing)
        rows[path] = counts(listing)
    total = rows['all'] = [sum(column) for column in zip(*rows.values())]
    for name, (executed, lines, taken, branches) in rows.items():
        print(f'{name:36} lines {executed:4}/{lines:<4}  branches {taken:4}/{branches}')
    print(f'{100 * total[0] / total[1]:.1f} % of the lines, '
          f'{100 * total[2] / total[3]:.1f} % of the branches')


if __name__ == '__main__':
    main(sys.argv[1]) if len(sys.argv) == 2 else sys.exit(__doc__)
