# The draft's section 3, sentence by sentence, in its own words, misprints included; read by
# claims.sh. Of two conditions the first must be sure for a sentence to be borne out, and the second
# speaks against it; below the table it is said in words what they come to.
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash

outage() { printf '%s s' "$(fig "$1" "$2" failure_outage_mean 1 %.1f)"; }
unanswered() { fig "$1" "$2" registration_timeouts 1 %.1f; }
jain() { fig "$1" "$2" jain_load 1 %.3f; }
download() { printf '%s s' "$(fig people "$1" download_time_mean 1 %.2f)"; }
loss() { printf '%s %%' "$(fig "$1" "$2" loss_ratio 100 %.1f)"; }
mute() { printf '%s s' "$(fig "$1" active-standby signalling_outage_mean 1 %.2f)"; }
mutes() { fig "$1" active-standby signalling_outages 1 %.0f; }
signalling() { fig "burden-$1" "$2" signalling_bytes_per_mn_hour 1e-3 %.1f; }
better() { printf "%s = 'better'" "$(is "$@")"; }
worse() { printf "%s = 'worse'" "$(is "$@")"; }

# ---- VRRP and VHAR ------------------------------------------------------------------------------

measured VHAR \
    'The solution is transparent to mobile node.' takeover \
    "mean outage at failover and failback: $(outage takeover active-standby), with static DHAAD \
$(outage takeover static-dhaad); nodes that abandoned an agent after a timeout: \
$(unanswered takeover active-standby) and $(unanswered takeover static-dhaad)" \
    "$(better takeover active-standby failure_outage_mean) and
     $(high takeover active-standby registration_timeouts) = 0" \
    "$(worse takeover active-standby failure_outage_mean) or
     $(low takeover active-standby registration_timeouts) > 0"

left_out VHAR 'this solution is quite similar to VRRPv6' \
    'concerns a document; the model uses the election of RFC 5798 (PROTOCOL 12)'
left_out VRRP 'different vendor has different solution' \
    'concerns vendors; cannot be simulated'
left_out 'VRRP, heart-beat' \
    'that will be inefficient to making a standard about home agent reliability' \
    'concerns standardisation; cannot be simulated'
left_out VHAR 'home agent list and DHAAD have not been considered in this document yet' \
    'concerns a document; in the model DHAAD returns the virtual agents (PROTOCOL 12)'

measured VHAR \
    "this protocol only has one active home agent to keep the transparent to mobile node, so it \
mightbe quite diffculty to do load balance" \
    balance \
    "Jain's fairness index: $(jain balance active-standby), with static DHAAD \
$(jain balance static-dhaad); loss: $(loss balance active-standby) and \
$(loss balance static-dhaad); mean download time: $(download active-standby) and \
$(download static-dhaad)" \
    "$(worse balance active-standby jain_load)" "$(better balance active-standby jain_load)"

measured 'VRRP, with one group per agent, as operators deploy it' \
    'it mightbe quite diffculty to do load balance' balance \
    "Jain's fairness index: $(jain balance active-standby:8), with static DHAAD \
$(jain balance static-dhaad), with hybrid:safe $(jain balance hybrid:safe); mean download time: \
$(download active-standby:4) and $(download static-dhaad)" \
    "$(worse balance active-standby:8 jain_load)" "$(better balance active-standby:8 jain_load)"

measured VHAR \
    'Problem of sequence number in security assocation have not yet been considered.' sa-behind \
    "number and mean duration of signalling outages at failover: counters synchronised \
$(mutes sa-synchronised); as of the last synchronisation $(mutes sa-behind), $(mute sa-behind); \
lost $(mutes sa-lost), $(mute sa-lost)" \
    "$(low sa-behind active-standby signalling_outages) >
     $(high sa-synchronised active-standby signalling_outages)" \
    "$(high sa-behind active-standby signalling_outages) = 0"

# ---- HAHA ---------------------------------------------------------------------------------------

measured HAHA \
    'proposed to provide multiple home agent redundancy' takeover \
    "outage after a crash: $(outage takeover haha), with static DHAAD \
$(outage takeover static-dhaad)" \
    "$(better takeover haha failure_outage_mean)" "$(worse takeover haha failure_outage_mean)"

measured HAHA \
    'and load-balancing for both Mobile IPv6 protocol and Nemo' balance \
    "Jain's fairness index: $(jain balance haha), with static DHAAD $(jain balance static-dhaad); \
mean download time: $(download haha) and $(download static-dhaad)" \
    "$(better balance haha jain_load)" "$(worse balance haha jain_load)"

measured HAHA \
    "Because HAHA protocl allows multiple home agents to be placed at different links, it can \
prevent home link failure" \
    link-own \
    "loss with a three-minute link cut: $(loss link-own haha:links) with a link for each \
agent, $(loss link-same haha) with one for all" \
    "$(high link-own haha:links loss_ratio) < $(low link-same haha loss_ratio)" \
    "$(low link-own haha:links loss_ratio) > $(high link-same haha loss_ratio)"

left_out HAHA \
    "How to optimize the synchronizing binding message among multiple link home agents will be \
the most important, but this problem has been omited" \
    'concerns a document; the model can batch updates (sync-batch)'
left_out HAHA \
    "synchronizing binding of only one particular MN to multiple home agents simultaneously has \
been described" \
    'concerns a document; in the model all bindings are synchronised'

measured HAHA \
    "Suppose there are more than 0.1 million users, such kind of synchronizing signal will be a \
heavy burdern for network." \
    burden-16 \
    "signalling in kB per node-hour with 2, 4, 8 and 16 agents: $(signalling 2 haha), \
$(signalling 4 haha), $(signalling 8 haha), $(signalling 16 haha); with 16 unsynchronised agents: \
$(signalling 16 static-dhaad)" \
    "$(low burden-16 haha signalling_bytes_per_mn_hour) >
     2 * $(high burden-16 static-dhaad signalling_bytes_per_mn_hour)" \
    "$(high burden-16 haha signalling_bytes_per_mn_hour) <
     2 * $(low burden-16 static-dhaad signalling_bytes_per_mn_hour)"

measured HAHA \
    "if Primary Home Agent is failed, ... it will be quite diffcult for CN to find the where is \
MN" \
    takeover \
    "outage after a crash: $(outage takeover haha) on one link, $(outage takeover haha:links) on \
several, with static DHAAD $(outage takeover static-dhaad)" \
    "$(worse takeover haha failure_outage_mean) or
     $(worse takeover haha:links failure_outage_mean)" \
    "$(better takeover haha failure_outage_mean) and
     $(better takeover haha:links failure_outage_mean)"

measured HAHA \
    "if all outgoing packets from MN will be always tunneled through primary home \
agent, realiability ... will have some problems" \
    crash-up \
    "outage after a crash, on several links: uplink \
$(outage crash-up haha:links), downlink $(outage crash-down haha:links); uplink \
with static DHAAD $(outage crash-up static-dhaad)" \
    "$(low crash-up haha:links failure_outage_mean) >
     $(high crash-down haha:links failure_outage_mean)" \
    "$(better crash-up haha:links failure_outage_mean)"

measured HAHA \
    "if all outgoing packets from MN will be always tunneled through primary home agent, ... load \
balance will have some problems" \
    uplink \
    "Jain's fairness index with uplink traffic only: $(jain uplink haha) on one link, \
$(jain uplink haha:links) on several, with static DHAAD $(jain uplink static-dhaad)" \
    "$(worse uplink haha jain_load) or $(worse uplink haha:links jain_load)" \
    "$(better uplink haha jain_load) and $(better uplink haha:links jain_load)"

left_out HAHA 'network and signaling based on HAHA is complicatd' 'no metric measures complexity'
left_out HAHA 'this solution will be quite useful in the case of NEMO' \
    'mobile routers are not simulated'
