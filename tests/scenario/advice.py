"""Runs seeded random scenarios under stress, and checks the settings that their notes advise.

No note may advise `KEY = VALUE` for a run that has this value, and a run with that value must not
repeat the note.

Usage: advice.py PROGRAM SEED...
"""

import contextlib
import pathlib
import random
import re
import sqlite3
import subprocess
import sys

PROGRAM = sys.argv[1]
ADVICE = re.compile(r"\b([a-z-]+\.[a-z-]+) ?= ?(\d+(?: s\b| %)?|[a-z-]+)")
POLICIES = ["static-dhaad", "fair", "near", "hybrid:safe", "hybrid:literal", "hybrid:tuned",
            "assign:least-load", "assign:round-robin", "assign:nearest-with-room",
            "static-dhaad+active-standby", "fair+haha", "oracle"]
BASE = """[scenario]
duration = 45 s
[home-agents]
capacity = 1 Mbit/s
queue-limit = 30 packets
[mobile-nodes]
count = 60
lifetime = 12 s
[access]
routers = 2
[traffic]
model = poisson
"""

Settings = dict[str, str]


def random_settings(seed: int) -> Settings:
    """Every key that a note advises has the advised value in some of the scenarios."""
    draw = random.Random(seed)
    choices = {
        "scenario.warm-up": ["0 s", "20 s", "20 s"],
        "home-link.dad": ["off", "rfc"],
        "home-agents.signalling-priority": ["on", "off"],
        "home-agents.max-bindings": ["0", "0", "0", "22"],
        "mobile-nodes.steady-start": ["on", "off"],
        "mobile-nodes.discovery": ["direct", "anycast"],
        "mobile-nodes.session-length": ["0 s", "30 s"],
        "mobile-nodes.session-goodbye": ["on", "off"],
        "mobile-nodes.on-dad-failure": ["profile", "abandon", "return"],
        "mobile-nodes.failure-detection": ["0 s", "2 s"],
        "traffic.load": ["60 %", "110 %", "170 %"],
        "traffic.packet-size": ["1000 B", "1000 B", "1500 B"],
        "traffic.step": ["0 s", "1 s", "1 s"]}
    settings = {key: draw.choice(values) for key, values in choices.items()}
    settings["policy"] = draw.choice(POLICIES)
    if settings["policy"].startswith("hybrid"):
        settings["policy.handover"] = draw.choice(["register", "yield"])
    if draw.random() < 0.3:
        settings["home-agent ha0.fail"] = "25 s"
    narrow = draw.choice(["", "", "home-link", "access"])
    if narrow:
        settings |= {f"{narrow}.rate": "800 kbit/s", f"{narrow}.queue-limit": "20 packets"}
    elif draw.random() < 0.5 and "+" not in settings["policy"]:
        settings.pop("home-agent ha0.fail", None)
        settings |= {"site a.agents": "2", "site a.cells": "0", "site b.agents": "1",
                     "site b.cells": "1", "site b.rate": "300 kbit/s",
                     "site b.queue-limit": "20 packets"}
    if settings["traffic.step"] != "0 s" and draw.random() < 0.3:
        settings |= {"mobile-nodes.count": "400", "mobile-nodes.scale": "2",
                     "mobile-nodes.lifetime": "40 s", "home-agents.max-bindings": "0",
                     "home-agents.capacity": "20 Mbit/s"}
    return settings


def simulate(settings: Settings) -> tuple[list[str], Settings]:
    """Returns the notes and the effective settings; no notes if the scenario is refused."""
    pathlib.Path("advice.db").unlink(missing_ok=True)
    options = [f"--{key}={value}" if key == "policy" else f"--set={key}={value}"
               for key, value in settings.items()]
    done = subprocess.run([PROGRAM, "run", "advice.ini", "-q", "-j1", "-o", "advice.db", *options],
                          capture_output=True, text=True, check=False)
    if done.returncode == 2 and "cannot represent" in " ".join(done.stderr.split()):
        return [], {}
    assert done.returncode == 0, (options, done.stderr)
    with contextlib.closing(sqlite3.connect("advice.db")) as db:
        return ([text for (text,) in db.execute("select text from note")],
                dict(db.execute("select key, value from run_param")))


def check_advice(seed: int) -> int:
    """Returns the number of advised settings that were checked."""
    settings = random_settings(seed)
    notes, effective = simulate(settings)
    advised: dict[tuple[str, str], list[str]] = {}
    for note in notes:
        for key, value in ADVICE.findall(note):
            assert effective[key] != value, f"seed {seed} has {key} = {value}, but: {note}"
            advised.setdefault((key, value), []).append(note)
    for (key, value), reasons in advised.items():
        remaining = set(reasons) & set(simulate(settings | {key: value})[0])
        assert not remaining, f"seed {seed}: {key} = {value} does not end: {remaining}"
    return len(advised)


pathlib.Path("advice.ini").write_text(BASE)
assert sum(check_advice(int(seed)) for seed in sys.argv[2:]) > 0, "no note gave advice"
