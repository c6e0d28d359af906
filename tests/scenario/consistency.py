"""Runs seeded random scenarios, and checks that numbers which two commands show agree.

Usage: consistency.py PROGRAM SEED...
"""

import html
import json
import pathlib
import random
import re
import sqlite3
import subprocess
import sys

PROGRAM = sys.argv[1]
WARM_UP = 15


def mip6sim(*words):
    done = subprocess.run([PROGRAM, *words], capture_output=True, text=True, check=False)
    assert done.returncode == 0, (words, done.stderr)
    return done.stdout


def near(what, shown, measured, tolerance):
    assert abs(shown - measured) <= tolerance, f"{what}: {shown} is not {measured}"


def number(pattern, text):
    found = re.search(pattern, text, re.M)
    assert found, f"no /{pattern}/ in:\n{text[:3000]}"
    return float(found.group(1).replace(",", ""))


def blocks(path):
    """The data blocks of a figure, as (name, rows) without the empty rows."""
    for block in pathlib.Path(path).read_text().split("\n\n\n"):
        name = re.search(r"^# \d+: (.*)", block, re.M).group(1)
        rows = [line.split() for line in block.splitlines() if re.match(r"[-\d]", line)]
        yield name, [[float(value) for value in row] for row in rows]


class Case:
    """A random scenario with a burst and perhaps a failure, and the run of one policy."""

    def __init__(self, seed):
        draw = random.Random(seed)
        self.agents, self.nodes = draw.randint(2, 5), draw.randint(10, 28)
        self.duration = draw.randint(70, 95)
        self.policy = draw.choice(["static-dhaad", "fair", "hybrid:safe"])
        self.sessions = seed % 3 == 0
        self.down = draw.randint(2, 20) if seed % 4 else 0
        burst, failure = draw.randint(20, 50), draw.randint(22, 45)
        text = f"""[scenario]\nduration = {self.duration} s\nwarm-up = {WARM_UP} s\nseed = {seed}
            [home-agents]\ncount = {self.agents}\ncapacity = 400 kbit/s
            queue-limit = {draw.choice([10, 40])} packets
            [mobile-nodes]\ncount = {self.nodes}\nlifetime = 30 s
            session-length = {40 if self.sessions else 0} s
            [traffic]\nmodel = poisson\nload = {draw.randint(30, 70)} %
            [traffic burst]\nmodel = poisson\nload = {draw.randint(70, 140)} %
            start = {burst} s\nstop = {burst + draw.randint(6, 15)} s\n"""
        if self.down:
            text += f"""[failure f]\nagent = ha{draw.randrange(self.agents)}\nat = {failure} s
                until = {failure + self.down} s
                kind = {draw.choice(["crash", "crash", "hang", "isolate"])}\n"""
        self.name = f"case-{seed}"
        pathlib.Path(f"{self.name}.ini").write_text(re.sub(r"(?m)^ +", "", text))
        self.file = f"{self.name}.db"
        self.summary = mip6sim("run", f"{self.name}.ini", "-p", self.policy, "-o", self.file)
        self.db = sqlite3.connect(self.file)
        self.metric = dict(self.db.execute("select name, value from metric where node_id is null"))
        self.measured_s = self.duration - WARM_UP
        mip6sim("plot", self.file, "-o", self.name, "-f", "load-distribution", "-f", "loads",
                "-f", "timeline", "-f", "loss")
        self.figure = pathlib.Path(f"{self.name}/load-distribution.svg").read_text()


def check_loss(case):
    percent = 100 * case.metric["loss_ratio"]
    near("summary", number(r"^  loss +([\d.]+) %", case.summary), percent, 0.06)
    near("heading", number(r"([\d.]+) % lost", case.figure), percent, 0.5 if percent > 10 else 0.06)
    total, *causes = [row[1] for row in next(blocks(f"{case.name}/loss.dat"))[1]]
    near("total bar", total, case.metric["lost_packets"], 0)
    near("bars of the causes", sum(causes), total, 0)


def check_overload(case):
    """Every command has the seconds that the run counted."""
    seconds = case.metric["overloaded_seconds"]
    strips = dict(blocks(f"{case.name}/loads.dat"))
    drawn = [(row, t) for start, end, row in strips["to 150 %"] + strips["above 150 %"]
             for t in range(int(start), int(end)) if t >= WARM_UP]
    near("agent-seconds in `loads`", len(set(drawn)), seconds, 0)
    percent = 100 * len({t for _, t in drawn}) / case.measured_s
    near("summary", number(r"time any is overloaded +([\d.]+) %", case.summary), percent, 0.06)
    bars = pathlib.Path(f"{case.name}/load-distribution.dat").read_text()
    near("data", 100 * number(r"some agent overloaded ([\d.]+)", bars), percent, 0.06)
    if seconds:
        near("summary", number(r"agent-seconds overloaded +([\d.]+) s", case.summary), seconds, 0)
        row, t = max(drawn)
        story = json.loads(mip6sim("explain", case.file, "--agent", f"ha{row:.0f}", "--at",
                                   f"{t} s", "--json"))
        assert story["agents"][0]["overloaded"], f"explain sees no overload at {t} s"


def check_signalling(case):
    """ICMPv6 errors are a metric of their own. The table of messages includes the warm-up."""
    if case.sessions:
        return
    hours = case.nodes * case.measured_s / 3600
    errors, others = case.db.execute("select total(bytes * (message = 'icmp-error')),"
                                     " total(bytes * (message <> 'icmp-error')) from signalling"
                                     ).fetchone()
    assert case.metric["signalling_bytes_per_mn_hour"] * hours < others
    assert case.metric["icmp_error_bytes_per_mn_hour"] * hours <= errors + 1
    if case.policy == "static-dhaad":       # it loses nothing in the warm-up
        near("ICMPv6 errors", case.metric["icmp_error_bytes_per_mn_hour"] * hours, errors, 1)


def check_absence(case):
    if case.down:
        percent = 100 * case.down / case.measured_s
        near("summary", number(r"any is out of service +([\d.]+) %", case.summary), percent, 0.06)


def check_timeline(case):
    """The bars that events give are within the service that a run with node-history records."""
    script = pathlib.Path(f"{case.name}/timeline.gp").read_text()
    names = re.findall(r"'(mn\d+)' \d+", script)
    mip6sim("run", f"{case.name}.ini", "-p", case.policy, "-q", "-o", f"{case.name}-history.db",
            "-s", "record.node-history=on")
    history = sqlite3.connect(f"{case.name}-history.db")
    lines = list(blocks(f"{case.name}/timeline.dat"))
    for agent, rows in lines[:case.agents]:
        for start, row, length, _ in rows:
            served = history.execute(
                "select total(max(0, min(ifnull(ended_ns, 9e18) / 1e9, ?)"
                " - max(began_ns / 1e9, ?)))"
                " from node_service s join node a using (node_id) join node m on m.node_id = mn_id"
                " where a.name = ? and m.name = ?",
                (start + length, start, agent, names[int(row)])).fetchone()[0]
            # Events have the time at which the node hears of a new agent, which is a little later.
            near(f"{names[int(row)]} at {agent} from {start} s", length, served, 3)
    for index, name in enumerate(names):
        drawn = sum(length for _, row, length, _ in dict(lines).get("outages", []) if row == index)
        near(f"outages of {name}", drawn, time_out_of_service(case, name), 1e-4)
    longest = case.db.execute("select mobile_node from outages group by 1"
                              " order by sum(outage_s) desc").fetchone()
    assert not longest or longest[0] in names, f"{longest[0]} has the longest outages, but no row"


def time_out_of_service(case, name):
    """The seconds in a node's outages. Those of failures and of reassignments can overlap."""
    total_ns = covered_ns = 0
    for began_ns, ended_ns in case.db.execute(
            "select began_ns, ended_ns from (select mn_id, began_ns, ended_ns from outage union all"
            " select mn_id, began_ns, ended_ns from reassignment_outage)"
            " join node on node_id = mn_id where name = ? order by 1", (name,)):
        total_ns += max(0, ended_ns - max(began_ns, covered_ns))
        covered_ns = max(covered_ns, ended_ns)
    return total_ns / 1e9


def check_unfinished_outages(case):
    """An unfinished outage is drawn until its node left or the run ended, as `explain` says."""
    script = pathlib.Path(f"{case.name}/timeline.gp").read_text()
    names = re.findall(r"'(mn\d+)' \d+", script)
    drawn = dict(blocks(f"{case.name}/timeline.dat")).get("unfinished outages", [])
    censored = {name for name, in case.db.execute(
        "select name from outage join node on node_id = mn_id where censored")}
    assert {names[int(row[1])] for row in drawn} == censored & set(names)
    for start, row, length, _ in drawn[:2]:
        story = mip6sim("explain", f"{case.name}-history.db", "--node", names[int(row)])
        left = re.search(r"left the simulation at ([\d.]+) s", story)
        near("end of an outage", start + length, float(left[1]) if left else case.duration, 0.06)


def check_methods(case):
    mip6sim("report", case.file, "-o", f"{case.name}.html")
    page = html.unescape(pathlib.Path(f"{case.name}.html").read_text())
    methods = re.search(r"<blockquote>(.*?)</blockquote>", page, re.S).group(1)
    population = r"(\d+) concurrent sessions" if case.sessions else r"(\d+) mobile nodes"
    near("nodes", number(population, methods), case.nodes, 0)
    near("agents", number(r"(\d+) home agents", methods), case.agents, 0)
    assert ("and recovered at" in methods) == bool(case.down), methods
    near("table", number(r"<th>loss</th><td>([\d.]+) %", page), 100 * case.metric["loss_ratio"],
         0.06)
    # Sources count what was sent, and 1040 B is a packet with its tunnel header.
    packets = case.metric["sent_packets"] - case.db.execute(
        "select total(packets) from measured_loss where cause <> 'queue-full'").fetchone()[0]
    percent = 100 * packets * 1040 * 8 / (case.agents * 400e3 * case.measured_s)
    near("offered load", number(r"load averaged (\d+) percent", methods), percent, 0.05 * percent)


for given in sys.argv[2:]:
    print("seed", given, flush=True)
    drawn_case = Case(int(given))
    for check in (check_loss, check_overload, check_signalling, check_absence, check_timeline,
                  check_unfinished_outages, check_methods):
        check(drawn_case)
