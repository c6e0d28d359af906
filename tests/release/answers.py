#!/usr/bin/env python3
"""Print what programs and scripts can rely on in a release, one line each.

That is commands and options, what `list` knows, columns of the results file, fields of JSON output,
names and fields in the headers, and the layout of the structs that policies in shared objects use.

Usage: answers.py PROGRAM FOLDER_OF_HEADERS
SPDX-License-Identifier: GPL-3.0-or-later
"""
import contextlib
import json
import pathlib
import re
import sqlite3
import subprocess
import sys
import tempfile
from collections.abc import Iterator

SHORT = ["--set", "scenario.duration=12 s", "--set", "scenario.warm-up=10 s"]
# A command of each kind that prints JSON; x.db comes from the first. main() links the scenario.
JSON: dict[str, list[str]] = {
    "compare": ["./quickstart.ini", *SHORT, "-p", "static-dhaad,hybrid:tuned", "-r", "20",
                "-o", "x.db"],
    # Overload gives the comparison a note.
    "compare --set traffic.load=300%": ["./quickstart.ini", *SHORT, "-p", "static-dhaad,fair",
                                        "-r", "2", "-o", "overload.db"],
    # A policy that strands nodes has a shorter delay, which is not counted.
    "compare --set traffic.load=110%": ["./quickstart.ini", *SHORT, "-p",
                                        "static-dhaad,hybrid:literal", "-r", "12", "-o", "lost.db"],
    "diff": ["x.db", "--run", "1,2"],
    "bench": ["hold", "--divide", "1000", "--repeats", "1"],
    "plan": ["./quickstart.ini", *SHORT, "--vary", "home-agents.count=2..3",
             "--require", "loss_ratio<99 %"],
    "list metrics": [],
    "list policies": [],
}
# What old policies find at an offset.
LAYOUT = "mip6_policy.h"


def run(program: str, *words: str) -> str:
    """Return the standard output of a command."""
    done = subprocess.run([program, *words], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                          text=True, check=False)
    return done.stdout


def commands(program: str) -> Iterator[str]:
    """Commands with their options, and the topics of `list`."""
    # Some are not in the list, but named below it.
    for command in set(re.findall(r"(?:^  |`)([a-z]+)(?:  |`)", run(program, "help"), re.M)):
        text = run(program, "help", command)
        yield f"command {command}"
        for short, option in re.findall(r"^  (?:-(\w), )?--([a-z-]+)", text, re.M):
            yield f"option {command} --{option}"
            if short:
                yield f"option {command} -{short}"
    for topic in ("policies", "systems", "mobility", "traffic", "metrics"):
        for name in re.findall(r"^  ([a-z][\w:-]*)", run(program, "list", topic), re.M):
            yield f"{topic} {name}"
    group = ""
    for line in run(program, "list", "keys").splitlines():
        if found := re.match(r"\[([a-z-]+)", line):
            group = found[1]
        elif found := re.match(r"  ([a-z][a-z-]*) = ", line):
            yield f"key {group}.{found[1]}"


def fields(value: object, path: str) -> Iterator[str]:
    """Fields of a JSON value. Elements of an array share a path."""
    if isinstance(value, dict):
        for name, member in value.items():
            yield from fields(member, f"{path}.{name}")
    elif isinstance(value, list):
        for member in value:
            yield from fields(member, path + "[]")
    elif value is not None:
        yield f"{path} {'text' if isinstance(value, str) else 'number'}"


def outputs(program: str) -> Iterator[str]:
    """Fields of JSON output, and columns of the results file."""
    for command, words in JSON.items():
        # The first release has no `plan`.
        if text := run(program, *command.split(), *words, "--json"):
            yield from fields(json.loads(text), f"json {command.partition(' --')[0]} $")
    db = sqlite3.connect("x.db")
    for (table,) in db.execute("select name from sqlite_schema where type in ('table', 'view')"):
        for column in db.execute(f"select name from pragma_table_info('{table}')"):
            yield f"column {table}.{column[0]}"


def structs(text: str) -> Iterator[tuple[str, list[str]]]:
    """Public structs with the names of their members. The text has no comments."""
    for name, body in re.findall(r"^typedef struct (\w+) \{(.*?)^\} \1;", text, re.S | re.M):
        while "{" in body:
            body = re.sub(r"(struct|union)[^{;]*\{[^{}]*\}", "int", body)
        body = re.sub(r"\(\*(\w+)\)\([^;]*\)", r"\1", body)
        yield name, re.findall(r"(\w+)(?:\[[^\]]*\])*\s*(?=[,;])", body)


def headers(folder: pathlib.Path) -> Iterator[str]:
    """Names in the public headers, members of structs, and where policies find them."""
    code = ["#include <stddef.h>", "#include <stdio.h>", f'#include "{LAYOUT}"', "int main(void) {"]
    for header in sorted(folder.glob("*.h")):
        text = re.sub(r"/\*.*?\*/", "", header.read_text(), flags=re.S)
        for name in re.findall(r"\b(?:mip6|MIP6)_\w+\b", text):
            yield f"name {name}"
        for struct, members in structs(text):
            for member in members:
                yield f"member {struct}.{member}"
                if header.name == LAYOUT:
                    code.append(f'printf("layout {struct}.{member} %zu %zu\\n", offsetof({struct},'
                                f' {member}), sizeof(({struct} *)0)->{member});')
    subprocess.run(["cc", "-x", "c", "-I", str(folder), "-o", "layout", "-"], text=True, check=True,
                   input="\n".join([*code, "return 0; }"]))
    yield from run("./layout").splitlines()


def main() -> None:
    """Print the sorted lines, each once."""
    program, folder = (str(pathlib.Path(word).resolve()) for word in sys.argv[1:])
    quickstart = pathlib.Path(folder, "../scenarios/quickstart.ini")
    with tempfile.TemporaryDirectory() as scratch, contextlib.chdir(scratch):
        pathlib.Path("quickstart.ini").symlink_to(quickstart)
        lines = {*commands(program), *outputs(program), *headers(pathlib.Path(folder))}
    print("\n".join(sorted(lines)))


if __name__ == "__main__":
    main()
