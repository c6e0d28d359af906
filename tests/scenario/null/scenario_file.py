"""Writes the scenario of a drawn network.

Joins, crowds and drains happen between 20 s and 36 s, so the warm-up decides whether they are
measured.
"""
from draws import CROWD, DRAINED

DURATION_S = 80
SESSION_S = 40
CALL_S = 5              # both the holding time and the time between calls
OBJECT_PACKETS = 10     # of a download
PACKET_BITS = 8000
# Only downlink packets have a tunnel header in an agent's queue.
QUEUED_BITS = {"down": PACKET_BITS + 320, "up": PACKET_BITS, "both": PACKET_BITS + 160}


def speed_keys(net, share):
    """Each limit gives an agent the same speed."""
    pps, bits = share * net.capacity_pps, QUEUED_BITS[net.direction]
    return {
        "capacity": {"capacity": f"{pps * bits:.0f} bit/s"},
        "per-packet": {"capacity": f"{net.capacity_pps * bits} bit/s",
                       "per-packet": f"{1e6 / pps - 1e6 / net.capacity_pps:.0f} us"},
        "capacity-packets": {"capacity": "unlimited", "capacity-packets": f"{pps:.0f} pps"},
    }[net.limit]


def agent_sections(net):
    agents = {"queue-limit": "50 packets"}
    sections = {"home-agents": agents, "policy": {}}
    last = len(net.speeds) - 1
    for i, share in enumerate(net.shares):
        sections[f"home-agent ha{i}"] = speed_keys(net, share)
    if net.has("sites"):
        sections["site west"] = {"agents": "ha0", "cells": "0-1"}
        sections["site east"] = {"agents": f"ha1-ha{last}", "cells": "2-3"}
    else:
        agents["count"] = len(net.speeds)
    for key in ["authentication", "legacy", "signalling-priority"]:
        if net.has(key):
            agents[key] = "on"
    if net.has("preference"):
        sections["home-agent ha0"]["preference"] = 10
    if net.has("join"):
        sections[f"home-agent ha{last}"]["join"] = "20 s"
    if net.has("drain"):
        sections["failure drain"] = {"agent": f"ha{DRAINED}", "kind": "leave", "at": "25 s"}
        sections["policy"]["drain-time"] = "10 s"
    return sections


def node_sections(net):
    nodes = {}
    sections = {"mobile-nodes": nodes}
    mobility = {"model": net.mobility if net.has("mobility") else "static"}
    if net.has("classes"):
        sections["nodes phones"] = {"count": net.nodes, **mobility}
    else:
        nodes["count"] = net.nodes
        sections["mobility"] = mobility
    if net.has("setup-time"):
        nodes["setup-time"] = "2 s"
    if net.has("sessions"):
        nodes["session-length"] = f"{SESSION_S} s"
    if net.has("crowd"):
        nodes.update({"crowd": round(CROWD * net.nodes), "crowd-start": "22 s"})
    if net.has("route-optimisation"):
        nodes["route-optimise"] = "50 %"
        sections["correspondents"] = {"route-optimise": "100 %"}
    if net.has("unmodified"):
        nodes["unmodified"] = "100 %"
    if net.has("late-start"):
        nodes["start"] = "8 s"
    if net.has("link-loss"):
        sections["access"] = {"loss": "2 %"}
    return sections


def traffic_keys(net):
    keys = {"model": net.traffic, "direction": net.direction}
    if net.traffic == "calls":
        # A node calls half of the time, in two directions.
        rate = PACKET_BITS * net.offered_pps / net.nodes
        keys.update({"call-rate": f"{rate:.0f} bit/s", "holding": f"{CALL_S} s",
                     "between": f"{CALL_S} s"})
    else:
        keys["load"] = f"{100 * net.load:.2f} %"
    if net.traffic == "downloads":
        keys.update({"size": f"{OBJECT_PACKETS} kB", "spread": 0})
    if net.has("classes"):
        keys["class"] = "phones"
    return keys


def scenario_text(net):
    sections = {
        "scenario": {"seed": net.seed, "warm-up": f"{net.warm_up_s} s",
                     "duration": f"{DURATION_S} s"},
        **agent_sections(net), **node_sections(net), "traffic": traffic_keys(net)}
    return "".join(f"[{name}]\n" + "".join(f"{key} = {value}\n" for key, value in keys.items())
                   for name, keys in sections.items() if keys)
