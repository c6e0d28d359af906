#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the reference pages from what `mip6sim help` and `mip6sim list` print.

Usage: generate.py BINARY DIRECTORY. `make docs` writes them into docs/reference, and CI
compares the committed pages with a fresh set.
"""

import json
import re
import subprocess
import sys
from pathlib import Path
from typing import Any, Callable, Iterable

Program = Callable[..., str]
Row = tuple[str, str]
Key = dict[str, Any]        # An element of `list keys --json`.
TOP = Path(__file__).resolve().parents[2]


def prose(text: str) -> str:
    """Join wrapped lines, and escape what Markdown would interpret outside `code`."""
    parts = " ".join(text.split()).split("`")
    parts[::2] = [re.sub(r"([*<\\]|\](?=\())", r"\\\1", part) for part in parts[::2]]
    return "`".join(parts)


def grid(header: Iterable[str], rows: Iterable[Iterable[str]]) -> str:
    """Return a Markdown table whose cells are Markdown already."""
    titles = list(header)
    lines = ["| " + " | ".join(cell.replace("|", "\\|") for cell in cells) + " |"
             for cells in (titles, *rows)]
    return "\n".join([lines[0], "|---" * len(titles) + "|", *lines[1:]])


def table(header: Row, rows: Iterable[Row]) -> str:
    """Return a Markdown table of names and their descriptions."""
    return grid(header, ((f"`{name}`", prose(text)) for name, text in rows))


def contents(page: list[str], level: str) -> str:
    """Return links to the headings of one level. A repeated heading is linked only once."""
    titles = dict.fromkeys(part.removeprefix(f"{level} ") for part in page
                           if part.startswith(f"{level} "))
    return " · ".join(
        f"[{title.strip('[]')}](#{re.sub(r'[^a-z0-9 _-]', '', title.lower()).replace(' ', '-')})"
        for title in titles)


def indent_of(line: str) -> int:
    return len(line) - len(line.lstrip())


def rows_of(lines: list[str]) -> list[Row]:
    """Read a two-column list. A description starts after two blanks, or on the following line."""
    rows: list[Row] = []
    for line in lines:
        if indent_of(line) > indent_of(lines[0]):
            rows[-1] = (rows[-1][0], f"{rows[-1][1]} {line.strip()}")
        else:
            name, _, text = line.strip().partition("  ")
            rows.append((name, text))
    return rows


def paragraphs_of(text: str) -> list[list[str]]:
    return [paragraph.split("\n") for paragraph in re.split(r"\n\n+", text.strip("\n"))]


def split_title(lines: list[str], row_indent: int) -> tuple[str, list[str]]:
    """Separate a title, which may be wrapped, from the rows that start at `row_indent`."""
    first = next((i for i, line in enumerate(lines) if i and indent_of(line) == row_indent),
                 len(lines))
    return " ".join(line.strip() for line in lines[:first]), lines[first:]


def command_paragraph(lines: list[str]) -> str:
    """Options become a table; other indented lines are examples or lists, and keep their layout."""
    if lines[0] == "Options:":
        return table(("option", "meaning"), rows_of(lines[1:]))
    first = next((i for i, line in enumerate(lines) if indent_of(line)), len(lines))
    literal = "\n".join(["```text", *(line.removeprefix("  ") for line in lines[first:]), "```"])
    introduction = prose(" ".join(lines[:first]))
    return f"{introduction}\n\n{literal}".lstrip() if lines[first:] else introduction


def commands(program: Program) -> list[str]:
    # The manual page names every command, including those that the overview omits.
    names = re.findall(r"^@(\w+)$", (TOP / "sim/cli/mip6sim.1.in").read_text(), re.MULTILINE)
    page = ["# Commands", " · ".join(f"[{name}](#{name})" for name in names)]
    page.append(prose(" ".join(paragraphs_of(program("help"))[-1])))
    for name in names:
        usage, *rest = paragraphs_of(program("help", name))
        synopsis = " ".join(" ".join(usage).split()[1:])
        page += [f"## {name}", f"```text\n{synopsis}\n```", *map(command_paragraph, rest)]
    return page


def families_of(variants: list[Key]) -> dict[str, list[str]]:
    """Map each policy or model that has a key to the key's defaults, one for each profile."""
    families: dict[str, list[str]] = {}
    for key in variants:
        families.setdefault((key["with"] or "").partition(":")[0], []).append(key["default"])
    return families


def default_of(variants: list[Key]) -> str:
    key = variants[0]
    if len({variant["default"] for variant in variants}) > 1:
        return f"[depends on the policy](#default-of-{key['name']})"
    if key["default_of"]:
        return f"as `{key['default_of']}`"
    return "not set" if key["default"] in ("", "not set") else f"`{key['default']}`"


def allowed_of(variants: list[Key]) -> str:
    """Return the values that a key accepts under at least one policy or model."""
    expected, limits = variants[0]["expected"], variants[0]["range"] or ""
    if expected.startswith("one of "):
        return ", ".join(dict.fromkeys(choice for key in variants for choice
                                       in key["expected"].removeprefix("one of ").split(", ")))
    if expected == "on or off":
        return "on or off"
    # `unlimited` is stored as 0, so a range that starts at 0 accepts this word, but not the number.
    if "`unlimited`" in expected and (found := re.fullmatch(r"(?:at least )?0 \S+(?: to (.*))?",
                                                            limits)):
        return f"above 0, up to {found[1]}, or unlimited" if found[1] else "above 0, or unlimited"
    return limits


def key_row(variants: list[Key], all_policies: set[str]) -> list[str]:
    """Return the cells of a key, given its entry for each policy or model that has it."""
    key, families = variants[0], families_of(variants)
    meaning = key["help"]
    if key["with"] and set(families) != all_policies:
        meaning += "; only for " + ", ".join(f"`{name}`" for name in families)
    return [f"`{key['name']}`", default_of(variants), prose(meaning), prose(allowed_of(variants))]


def defaults_by_policy(variants: list[Key]) -> list[str]:
    """Return a table of a key's defaults, with one row for the policies that share them."""
    sharing: dict[tuple[str, ...], list[str]] = {}
    for family, defaults in families_of(variants).items():
        sharing.setdefault(tuple(defaults), []).append(f"`{family}`")
    profiles = dict.fromkeys(f"`{key['with'].partition(':')[2]}`" for key in variants)
    rows = ([", ".join(names), *defaults] for defaults, names in sharing.items())
    return [f"### Default of {variants[0]['name']}", grid(["policies", *profiles], rows)]


def keys(program: Program) -> list[str]:
    sections: dict[str, dict[str, list[Key]]] = {}
    for key in json.loads(program("list", "keys", "--json")):
        sections.setdefault(key["group"], {}).setdefault(key["name"], []).append(key)
    all_policies = {name for variants in sections["policy"].values()
                    for name in families_of(variants) if name}
    page, varying = [], []
    for lines, section in zip(paragraphs_of(program("list", "keys")), sections.values()):
        header, _, purpose = split_title(lines, 2)[0].partition("]")
        rows = (key_row(variants, all_policies) for variants in section.values())
        page += [f"## {header}]", prose(purpose),
                 grid(("key", "default", "meaning", "allowed"), rows)]
        varying += [variants for variants in section.values()
                    if len({key["default"] for key in variants}) > 1]
    page += ["## Defaults that depend on the policy",
             "These keys belong to `[policy]`. Find the policy in a row and its "
             "[profile](../concepts.md#policies-and-profiles) in a column. "
             "`mip6sim check SCENARIO --policy NAME` prints the values in effect."]
    page += [part for variants in varying for part in defaults_by_policy(variants)]
    return ["# Scenario keys",
            "These are the keys of a [scenario file](../scenarios.md), by section. \"PROTOCOL 4\" "
            "means section 4 of [PROTOCOL.md](../../proto/PROTOCOL.md), and \"draft 8\" section 8 "
            "of [the draft](../draft-algorithm.md).", contents(page, "##"), *page]


def labelled_entries(text: str) -> list[str]:
    """Format a topic such as `help metrics`: entries with labelled lines, under headings."""
    introduction, *paragraphs = paragraphs_of(text)
    page = [prose(" ".join(introduction))]
    level = "##"
    for lines in paragraphs:
        if not indent_of(lines[0]):
            page.append(f"## {prose(lines.pop(0))}")
            level = "###"
        for entry in re.split(r"\n(?=  \S)", "\n".join(lines)):
            title, rows = split_title(entry.split("\n"), 6)
            name, _, label = title.partition(": ")
            page += [f"{level} {prose(name)}", prose(label)]
            page.append("\n".join(f"- **{key}:** {prose(value)}" for key, value in rows_of(rows)))
    return page


def metrics(program: Program) -> list[str]:
    introduction, *entries = labelled_entries(program("help", "metrics"))
    return ["# Metrics", introduction, contents(entries, "###"), *entries]


def loss_causes(program: Program) -> list[str]:
    return ["# Causes of packet loss", *labelled_entries(program("help", "losses"))]


def notes(program: Program) -> list[str]:
    return ["# Notes", *labelled_entries(program("help", "notes"))]


def schema(program: Program) -> list[str]:
    introduction, *paragraphs = paragraphs_of(program("help", "results"))
    page = ["# Database schema", prose(" ".join(introduction)), "## Tables"]
    for lines in paragraphs:
        title, rows = split_title(lines, 6)
        name, _, meaning = title.partition(": ")
        page += [f"### {name}", prose(meaning)] if indent_of(lines[0]) else [f"## {prose(title)}"]
        if rows:
            page.append(table(("name", "meaning"), rows_of(rows)))
    return page


def listed(program: Program, topic: str, noun: str) -> str:
    entries = json.loads(program("list", topic, "--json"))
    # The path of a shipped scenario depends on where the program is installed.
    rows = ((entry["name"].rpartition("scenarios/")[2], entry["help"]) for entry in entries)
    return table((noun, "description"), rows)


def policy_rows(program: Program) -> Iterable[Row]:
    """Return a row for each policy, with what the descriptions of its profiles have in common."""
    helps: dict[str, list[list[str]]] = {}
    for entry in json.loads(program("list", "policies", "--json")):
        name = re.sub(r":(literal|safe|tuned)$", "", entry["name"])
        helps.setdefault(name, []).append(entry["help"].split("; "))
    return ((name, "; ".join(part for part in texts[0] if all(part in text for text in texts)))
            for name, texts in helps.items())


def policies(program: Program) -> list[str]:
    return ["# Policies and redundancy systems",
            "[Policies](../policies.md) explains the rules, and which to choose.",
            "## Policies", table(("policy", "description"), policy_rows(program)),
            "The [profiles](../concepts.md#policies-and-profiles) `literal`, `safe` and `tuned` "
            "follow a colon. They select the "
            "[defaults](keys.md#defaults-that-depend-on-the-policy) of a policy's keys.",
            "## Redundancy systems", listed(program, "systems", "system")]


def scenarios(program: Program) -> list[str]:
    return ["# Shipped scenarios and models",
            "## Scenarios", listed(program, "scenarios", "file"),
            "## Traffic models", listed(program, "traffic", "model"),
            "## Mobility models", listed(program, "mobility", "model")]


def approximations(program: Program) -> list[str]:
    rows = ([prose(row["name"]), row["fluid"], row["sample"], row["steady_start"],
             prose(row["help"]),
             re.sub(r"(\[\S+\]) ([^[]*[^[ ])", r"`\1` `\2`", row["keys"] or "").replace(",", ", ")]
            for row in json.loads(program("list", "approximations", "--json")))
    return ["# Features and approximations",
            "This table says which features work with each [approximation]"
            "(../scenarios.md#approximations). A key counts if it differs from its default, and "
            "`*` stands for all other keys of a section. A row without keys is a combination. If "
            "several rows apply, the most restrictive one counts.",
            table(("entry", "meaning"), [
                ("yes", "Supported: tests compare the combination with exact runs."),
                ("warns", "Not supported: it runs with a warning, and no command chooses it."),
                ("ignored", "The scenario runs without the approximation, and with a warning."),
                ("refused", "The scenario is refused.")]),
            grid(("feature", "fluid mode", "sample", "steady start", "reason", "keys"), rows)]


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    binary, directory = Path(sys.argv[1]).resolve(), Path(sys.argv[2])

    def program(*arguments: str) -> str:
        return subprocess.check_output([binary, *arguments], cwd=TOP, encoding="utf-8")

    notice = "<!-- Generated from the program by `make docs`. Do not edit. -->"
    for page in (commands, keys, metrics, loss_causes, notes, schema, policies, scenarios,
                 approximations):
        text = "\n\n".join(filter(None, [notice, *page(program)])) + "\n"
        (directory / f"{page.__name__.replace('_', '-')}.md").write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
