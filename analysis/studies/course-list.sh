# The test cases of `make benchmark-policy`, read by course.sh. Each is a scenario with overrides.
#
#   known NAME SCENARIO [SECTION.KEY=VALUE...]    with a fixed seed
#   new   NAME SCENARIO [SECTION.KEY=VALUE...]    with a fresh seed each time
#
# A policy cannot be tuned to fresh seeds. QUICK=1 runs only the test cases that end in `*`.
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# shellcheck disable=SC2154

# ---- scenarios as they are ----------------------------------------------------------------------
known 'busy hour*' policies
known 'hotspot' hotspot
known 'an agent joins' join
known 'an agent crashes' failure
known 'one agent is empty' herd
known 'small town*' small-town
if [ -e "$trace" ]; then
    known 'Bologna' bologna "mobility.file=$trace" 'scenario.duration=8 min'
elif [ "$mode" = full ]; then
    echo "skipped: Bologna, no $trace" >&2
fi

# ---- twelve nodes, from half load to overload ---------------------------------------------------
for load in '50 %' '80 %*' '90 %' '100 %' '120 %'; do
    known "quickstart, $load" quickstart "traffic.load=${load%\*}" 'scenario.duration=10 min'
done
# One minute only, so the registrations at the start still have an effect.
new 'quickstart for 1 minute, 80 %*' quickstart 'traffic.load=80 %'

# ---- an agent that is empty for a reason, and one that is empty beside many full ones -----------
new 'repeated crash, 20 %*' paper/base 'scenario.duration=800 s' home-agents.count=4 \
    'home-agents.queue-limit=100 packets' 'home-agent ha1.fail=70 s, 330 s, 590 s' \
    'home-agent ha1.recover=230 s, 490 s, 750 s' mobile-nodes.count=80 mobility.model=static \
    'traffic.load=20 %'
new 'one of 40 agents joins, 97 %' paper/base 'scenario.duration=100 s' 'scenario.warm-up=70 s' \
    home-agents.count=40 'home-agents.capacity=100 Mbit/s' 'home-agents.queue-limit=500 packets' \
    home-agents.signalling-priority=on 'home-agent ha39.join=40 s' mobile-nodes.count=2400 \
    mobility.model=static 'traffic.load=97 %' 'traffic.step=4 s'

# ---- the draft's claim: nodes always on the move ------------------------------------------------
ten=(home-agents.count=10 mobile-nodes.count=200)
thirty=(home-agents.count=30 mobile-nodes.count=600)
zipf=(traffic.rates=zipf traffic.zipf-exponent=0.5)
known 'equal rates, 3 agents, 80 %' paper/base 'traffic.load=80 %'
known 'equal rates, 10 agents, 110 %' paper/base "${ten[@]}" 'traffic.load=110 %'
new 'Zipf rates, 3 agents, 110 %' paper/base "${zipf[@]}" 'traffic.load=110 %'
new 'Zipf rates, 10 agents, 80 %*' paper/base "${ten[@]}" "${zipf[@]}" 'traffic.load=80 %'
new 'Zipf rates, 30 agents, 70 %' paper/base "${thirty[@]}" "${zipf[@]}" 'traffic.load=70 %'

# ---- senders that slow down when an agent is full ----------------------------------------------
known 'busy hour, downloads' policies traffic.model=downloads \
    'traffic morning.model=downloads' 'traffic noon.model=downloads'
for load in '50 %' '80 %*' '110 %'; do
    known "downloads, $load" downloads "traffic.load=${load%\*}"
done

# ---- old news: the longest time between two advertisements --------------------------------------
known 'load reports up to 90 s apart' policies 'home-agents.ra-min-interval=30 s'

# ---- few heavy and many light nodes -------------------------------------------------------------
new 'lognormal rates' paper/base "${ten[@]}" traffic.rates=lognormal 'traffic.load=80 %'
heavy=('nodes heavy.count=5' 'traffic heavy.class=heavy' 'traffic heavy.node-rate=2.4 Mbit/s')
new '5 heavy nodes, 8 agents*' paper/base home-agents.count=8 'home-agents.capacity=4 Mbit/s' \
    'home-agents.queue-limit=250 packets' mobile-nodes.count=160 'traffic.load=30 %' "${heavy[@]}"
new '40 heavy nodes' policies mobile-nodes.count=40
new '10,000 light nodes*' hotspot mobile-nodes.count=10000

# ---- packets that take an agent 0.5 ms each, besides their bytes --------------------------------
new 'per-packet cost*' hotspot 'home-agents.per-packet=500 us' 'traffic.packet-size=100 B' \
    'traffic second-wave.packet-size=1400 B'

# ---- unequal agents, many agents ----------------------------------------------------------------
known 'three capacities, on/off' ten-agents
new 'capacities 1:8*' policies 'home-agent ha0.capacity=4 Mbit/s' \
    'home-agent ha1.capacity=2 Mbit/s' 'home-agent ha2.capacity=2 Mbit/s' \
    'home-agent ha3.capacity=500 kbit/s'
# A heavy node fills a small agent ten times over, and signalling is lost with the rest, unless it goes first.
small=(home-agents.count=8 'home-agents.capacity=4 Mbit/s' 'home-agent ha3-ha7.capacity=200 kbit/s'
    'home-agents.queue-limit=250 packets' mobile-nodes.count=160 'traffic.load=30 %' "${heavy[@]}"
    'nodes heavy.count=3' 'traffic heavy.node-rate=2 Mbit/s')
new 'capacities 1:20' paper/base "${small[@]}"
new 'capacities 1:20, signalling priority' paper/base "${small[@]}" home-agents.signalling-priority=on
new '64 agents' hotspot home-agents.count=64 'home-agents.capacity=1 Mbit/s' \
    mobile-nodes.count=1280 traffic.zipf-exponent=0.5 'traffic second-wave.zipf-exponent=0.5'

# ---- on/off traffic and flash crowds ------------------------------------------------------------
new 'on/off*' hotspot traffic.model=pareto 'traffic second-wave.model=pareto' \
    'traffic second-wave.load=15 %'
new 'on/off, equal rates' paper/base "${ten[@]}" traffic.model=pareto 'traffic.load=70 %'
new 'flash crowd*' flash-crowd
new 'flash crowd, few heavy nodes' flash-crowd 'traffic surge.nodes=10 %' 'traffic surge.load=45 %'
new 'flash crowd, 10 agents, 110 %' flash-crowd home-agents.count=10 mobile-nodes.count=400 \
    'home-agents.capacity=2 Mbit/s' 'traffic surge.load=85 %'
