#!/usr/bin/env python3
"""An example of mip6gym: trains three parameters of a rule, and writes the rule as a policy.

    python3 mip6train.py learned.py 'quickstart; traffic.load=90 %' 'quickstart; traffic.rates=zipf'
    mip6sim compare quickstart --policies fair,./learned.py --replications 20

Each argument after the first is a training case: a scenario, with settings after semicolons. The
rule is `decide`. Its parameters are trained by the cross-entropy method: each generation evaluates
ten random parameter sets, and the next generation is sampled around the best three. The search is
small and noisy, so the result may be no better than the starting point.

To use another reward function, call the steps directly:

    from mip6train import learn, write
    write("learned.py", learn([Balance("quickstart", {"traffic.load": "90 %"}, reward=even)]))

SPDX-License-Identifier: BSD-2-Clause
"""
from __future__ import annotations

import argparse
import inspect
import os
import random
from concurrent.futures import ThreadPoolExecutor

import numpy as np
from mip6gym import Balance

# A comment of the policy for each number: its name, unit, and what it does.
NUMBERS = (("margin", "%", "load above its fair share that an agent tolerates"),
           ("wait", "s", "how long an excess as large as the usual load fluctuation must last"),
           ("part", "%", "fraction of the imbalance of two agents to remove per reassignment"))
FIRST = np.array([0.0, 0.0, 1.0])       # move at once whatever is too much
SPREAD = np.array([0.05, 2.0, 0.2])     # narrow, because rules far from FIRST do much worse
OFTEN = "0.25 s"                        # between two questions to an agent
GENERATIONS, RULES, BEST, JUDGED = 10, 10, 3, 10


def decide(q: dict, rule: dict, memory: dict) -> str:
    own, time = q["agent"], q["time"]
    agents = [own, *q["others"]]
    even = sum(a["load"] for a in agents) / sum(a["capacity"] for a in agents)
    more = {a["name"]: a["load"] - even * a["capacity"] for a in agents}
    now = more[own["name"]] / own["capacity"]
    # How far `now` usually is from its average, and how much was carried above the margin.
    last, average, swing, above = memory.get(own["name"], (time, now, 0.02, 0.0))
    step = min(time - last, 5)
    swing += (min(abs(now - average), 4 * swing) - swing) * step / (step + 60)
    average += (now - average) * step / (step + 30)
    too_much = now - rule["margin"] * even
    above = above + too_much * step if too_much > 0 else 0.0
    memory[own["name"]] = time, average, max(swing, 0.001), above
    room = [a for a in q["others"] if more[a["name"]] < 0 and not a["blocked"]]
    if above <= rule["wait"] * swing or not room:
        return "stay"
    # An agent with more room is likelier, so that not all send their nodes to the same one.
    to = random.Random(q["random"]).choices(room, [-more[a["name"]] for a in room])[0]
    levels = ((own["load"] * to["capacity"] - to["load"] * own["capacity"])
              / (own["capacity"] + to["capacity"]))
    wanted = rule["part"] * min(levels, more[own["name"]])
    nodes = [n for n in q["nodes"] if 0 < n["rate"] <= 1.3 * wanted]
    if not nodes:
        return "stay"
    return min(nodes, key=lambda n: abs(n["rate"] - wanted))["name"] + " " + to["name"]


def settings(rule: np.ndarray) -> dict[str, float]:
    return {name: float(number) for (name, _, _), number in zip(NUMBERS, rule)}


def text(rule: np.ndarray) -> list[str]:
    """The parameters in scenario syntax: "margin = 5.0 %"."""
    return [f"{name} = {number * (100 if unit == '%' else 1):.1f} {unit}"
            for (name, unit, _), number in zip(NUMBERS, rule)]


def episode(env: Balance, rule: np.ndarray, seed: int) -> float:
    """The sum of all rewards in a run."""
    env.reset(seed=seed)
    total, over = 0.0, False
    memory: dict = {}
    while not over:
        _, reward, _, over, _ = env.answer(decide(env.asked, settings(rule), memory))
        total += reward
    return total


def returns(envs: list[Balance], rules: np.ndarray, seeds: range) -> np.ndarray:
    """The mean return of each rule in each training case. The cases run in parallel."""
    def of(env: Balance) -> list[float]:
        return [float(np.mean([episode(env, rule, seed) for seed in seeds])) for rule in rules]
    with ThreadPoolExecutor() as pool:
        return np.array(list(pool.map(of, envs)))


def judge(envs: list[Balance], rule: np.ndarray) -> float:
    """The mean return on held-out seeds, which training does not use."""
    return float(returns(envs, np.array([rule]), range(1000, 1000 + JUDGED)).mean())


def learn(envs: list[Balance]) -> np.ndarray:
    draw = np.random.default_rng(1)
    mean, spread = FIRST, SPREAD
    for generation in range(1, GENERATIONS + 1):
        rules = np.abs(draw.normal(mean, spread, (RULES, len(FIRST))))
        got = returns(envs, rules, range(generation, generation + 1))
        # Situations count alike, however much is lost in each.
        ranks = got.argsort(axis=1).argsort(axis=1).sum(axis=0)
        best = rules[np.argsort(ranks)[-BEST:]]
        mean, spread = best.mean(axis=0), 0.7 * spread + 0.3 * best.std(axis=0)
        print(f"generation {generation}: mean return {got.mean():.2f}; {', '.join(text(mean))}",
              flush=True)
    return mean


def write(path: str, rule: np.ndarray) -> None:
    """Write a rule as an executable policy."""
    comments = [f"# policy.{number}  # {help}" for number, (_, _, help) in zip(text(rule), NUMBERS)]
    with open(path, "w", encoding="utf-8") as file:
        file.write("\n".join(["#!/usr/bin/env python3", *comments, f"# policy.every = {OFTEN}",
                              "import json, random, sys", "", inspect.getsource(decide), "",
                              "memory = {}", "for line in sys.stdin:", "    q = json.loads(line)",
                              '    print(decide(q, q["settings"], memory))', ""]))
    mode = os.stat(path).st_mode
    os.chmod(path, mode | (mode & 0o444) >> 2)      # executable for those who may read it
    print(f"{path}:", *comments, sep="\n")


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n")[0])
    parser.add_argument("policy", help="file to write")
    parser.add_argument("situation", nargs="+", help="'SCENARIO; SECTION.KEY=VALUE; ...'")
    parser.add_argument("--program", default="mip6sim", help="path of mip6sim")
    options = parser.parse_args()
    envs = []
    for situation in options.situation:
        scenario, *values = [part.strip() for part in situation.split(";")]
        given = dict(value.split("=", 1) for value in values)
        envs.append(Balance(scenario, {"policy.every": OFTEN, **given}, program=options.program))
    before, rule = judge(envs, FIRST), learn(envs)
    print(f"mean return with new seeds: {before:.2f} before, {judge(envs, rule):.2f} after")
    write(options.policy, rule)
    for env in envs:
        env.close()


if __name__ == "__main__":
    main()
