/* Indexes the data of a page, so that the state at any time can be looked up. Times are in ms.
 * SPDX-License-Identifier: GPL-3.0-or-later */
'use strict';

/* The number of values of a sorted array that are <= value. */
function countUpTo(sorted, value) {
    let low = 0, high = sorted.length;
    while (low < high) {
        const middle = (low + high) >> 1;
        if (sorted[middle] <= value)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

/* Rows of tables are in the order of nodes: those of node i are [starts[i], starts[i + 1]). */
function startsOf(column, indexOf, n) {
    const starts = new Uint32Array(n + 1);
    for (const id of column)
        starts[indexOf.get(id) + 1]++;
    for (let i = 0; i < n; i++)
        starts[i + 1] += starts[i];
    return starts;
}

function indexById(ids) {
    return new Map(ids.map((id, i) => [id, i]));
}

/* The periods in which each node was bound to each agent. The index after the last agent means "no agent". */
class Stays {
    constructor(run) {
        this.starts = new Uint32Array(run.n + 1);
        this.agent = [];
        this.from = [];
        this.to = [];
        for (let i = 0; i < run.n; i++) {
            this.addNode(run, i);
            this.starts[i + 1] = this.agent.length;
        }
        this.most = this.mostAtOnce(run.agents.length + 1);
    }

    add(agent, from, to) {
        if (to <= from)
            return;
        this.agent.push(agent);
        this.from.push(from);
        this.to.push(to);
    }

    /* A node exists only while it has a path, so only that part of a gap between services counts as "no agent". */
    addNode(run, i) {
        const s = run.services, p = run.paths, none = run.agents.length;
        let path = run.pathStarts[i], last = run.pathStarts[i + 1], served = 0;
        const gone = last > path ? p.ended[last - 1] : Infinity;    /* its binding may outlive it */
        const gap = (from, to) => {
            for (; path < last && p.began[path] < to; path++) {
                if (p.ended[path] <= from)
                    continue;
                if (!run.home.cell.includes(p.cell[path]))      /* at home, it needs no agent */
                    this.add(none, Math.max(from, p.began[path]), Math.min(to, p.ended[path]));
                if (p.ended[path] > to)
                    break;
            }
        };
        for (let k = run.serviceStarts[i]; k < run.serviceStarts[i + 1]; k++) {
            gap(served, s.began[k]);
            served = s.ended[k] ?? run.end;
            this.add(run.agentOf.get(s.agent[k]), s.began[k], Math.min(served, gone));
        }
        gap(served, run.end + 1);
    }

    /* The largest number of nodes that each agent had at a time. */
    mostAtOnce(agents) {
        const order = by => Array.from(by.keys()).sort((a, b) => by[a] - by[b]);
        const leaving = order(this.to), now = new Uint32Array(agents), most = new Uint32Array(agents);
        let left = 0;
        for (const k of order(this.from)) {
            while (this.to[leaving[left]] <= this.from[k])
                now[this.agent[leaving[left++]]]--;
            const agent = this.agent[k];
            most[agent] = Math.max(most[agent], ++now[agent]);
        }
        return most;
    }

    /* The index of the node's period at t, or -1 if the node is at home or does not exist then. */
    at(node, t) {
        for (let k = this.starts[node + 1] - 1; k >= this.starts[node]; k--)
            if (this.from[k] <= t)
                return t < this.to[k] ? k : -1;
        return -1;
    }
}

class Run {
    /* largest: the highest rate of an agent without a capacity limit in any run of the page, in bit/s. */
    constructor(raw, largest) {
        Object.assign(this, raw, {largest});
        this.policy = raw.run.policy[0];
        this.end = raw.run.ended[0];
        this.n = this.nodes.id.length;
        this.nodeOf = indexById(this.nodes.id);
        this.agentOf = indexById(this.agents.map(agent => agent.id));
        this.cellOf = indexById(this.cells.id);
        this.siteOf = indexById(this.sites.id);
        this.serviceStarts = startsOf(this.services.node, this.nodeOf, this.n);
        this.pathStarts = startsOf(this.paths.node, this.nodeOf, this.n);
        this.stays = new Stays(this);
        this.moves = raw.moves.t;
        this.aliased = raw.aliased.split(', ');
        let sum = 0;
        this.lostSoFar = this.losses.packets.map(packets => sum += packets);
        this.highest = this.highestLoads();
    }

    /* The name of an agent or cell, with its site: "ha0, lyon". */
    placed(id, name) {
        const i = this.siteOf.get(id);
        if (this.home.cell.includes(id))
            return `${name}, home link`;
        return i === undefined ? name : `${name}, ${this.sites.site[i]}`;
    }

    /* The index of the first sample that ends at or after t. */
    sampleAt(agent, t) {
        return Math.min(countUpTo(agent.t, t - 1), agent.t.length - 1);
    }

    /* The value of `load` that counts as 100 %. `load` is in thousandths, or in bit/s for an agent without a capacity limit. */
    fullLoad(agent) {
        return agent.capacity ? 1000 : this.largest;
    }

    loadAt(agent, t) {
        const i = this.sampleAt(agent, t);
        return i < 0 ? 0 : agent.load[i] / this.fullLoad(agent);
    }

    /* The disjoint periods [from, to] in which the run measured overload at any agent. */
    overloadPeriods() {
        const o = this.overloads, periods = [];
        for (const [from, to] of o.began.map((began, i) => [began, o.ended[i]]).sort((a, b) => a[0] - b[0])) {
            const last = periods[periods.length - 1];
            if (last && from <= last[1])
                last[1] = Math.max(last[1], to);
            else
                periods.push([from, to]);
        }
        return periods;
    }

    /* "62 %". An agent without a capacity limit has no utilisation, so its load is a rate. */
    loadText(agent, t) {
        return agent.capacity ? Math.round(this.loadAt(agent, t) * 100) + ' %'
            : rate(agent.rate[this.sampleAt(agent, t)] ?? 0);
    }

    servesAny(agent, t) {
        const s = this.services;
        return s.agent.some((id, k) => id === agent.id && s.began[k] <= t && t < (s.ended[k] ?? Infinity));
    }

    /* "62 % of 10 Mbit/s", or why the agent has no load. An agent that drains still forwards. */
    stateText(agent, t) {
        const absence = this.absenceAt(agent, t), load = this.loadText(agent, t);
        if (absence === 'drain')
            return this.servesAny(agent, t) ? `${load}, draining` : 'drained';
        if (absence === 'failed')
            return {hang: 'hung', isolate: 'isolated'}[this.failures.kind[this.failureAt(agent, t)]] ?? absence;
        return absence ?? (agent.capacity ? `${load} of ${agent.capacity_text}` : load);
    }

    /* The sampled queue: its packets, and the share of the buffer that they fill, which is 0 without a limit. It is null
     * if the samples coincide with periodic packets, and so overstate the queue. The empty queue of an absent agent is known. */
    queueAt(agent, t) {
        const i = this.sampleAt(agent, t), share = (used, limit) => limit ? (used ?? 0) / limit : 0;
        if (this.aliased.includes(agent.name) && (agent.queue[i] > 0 || !this.absenceAt(agent, t)))
            return null;
        return {packets: agent.queue[i] ?? 0,
                fill: Math.max(share(agent.queue[i], agent.queue_limit), share(agent.queue_bytes[i], agent.queue_limit_bytes))};
    }

    /* The number of registrations that the agent rejected at max-bindings between two times. */
    countRejected(agent, from, to) {
        const r = this.rejections;
        return r.agent.slice(countUpTo(r.t, from), countUpTo(r.t, to)).filter(id => id === agent.id).length;
    }

    /* The agents whose loads can be ranked: those with a capacity limit, or all if none has one. */
    rankedAgents() {
        const limited = this.agents.filter(agent => agent.capacity);
        return limited.length ? limited : this.agents;
    }

    /* Returns the load of the most loaded agent for each sample. */
    highestLoads() {
        const times = this.agents.length ? this.agents[0].t : [];
        const agents = this.rankedAgents();
        return times.map((t, i) => Math.max(...agents.map(a => a.load[i] / this.fullLoad(a))));
    }

    /* The ten seconds around t: when they begin, how long they are, and the rows of `loads` about them. */
    loadsAround(t) {
        const from = Math.floor(t / 10000) * 10000;
        return {from, seconds: Math.min(10, (this.end - from) / 1000),
                first: countUpTo(this.loads.t, from - 1), last: countUpTo(this.loads.t, from)};
    }

    /* Traffic of each node in these ten seconds in bit/s, and the nodes in the order of it. Nodes with about
     * the same traffic keep their places in the order. With route optimisation all rates are 0, because the run does not
     * record how much of a node's traffic passes its agent. */
    trafficAt(t) {
        const {from, seconds, first, last} = this.loadsAround(t);
        if (this.traffic?.from === from)
            return this.traffic;
        const rates = new Float64Array(this.n);
        for (let i = first; i < last && !this.bypassed; i++)
            rates[this.nodeOf.get(this.loads.node[i])] += this.loads.bytes[i] * 8 / seconds;
        const mean = rates.reduce((x, y) => x + y, 1) / this.n;
        const size = rates.map(rate => Math.round(Math.log2(1 + rate / mean)));
        return this.traffic = {from, rates, order: [...size.keys()].sort((a, b) => size[b] - size[a] || a - b)};
    }

    /* The most traffic that an agent had in ten seconds, in bit/s. */
    mostTraffic() {
        const {t, agent, bytes} = this.loads, sums = new Map();
        let most = 1;
        for (let i = 0; i < t.length && !this.bypassed; i++) {
            if (t[i] !== t[i - 1])
                sums.clear();
            sums.set(agent[i], (sums.get(agent[i]) ?? 0) + bytes[i] * 8 / Math.min(10, (this.end - t[i]) / 1000));
            most = Math.max(most, sums.get(agent[i]));
        }
        return most;
    }

    failureAt(agent, t) {
        const f = this.failures;
        return f.agent.findIndex((id, i) => id === agent.id && f.began[i] <= t && t < (f.ended[i] ?? Infinity));
    }

    /* Why an agent is out of service, or null. */
    absenceAt(agent, t) {
        if (agent.down)
            return 'down';
        const failure = this.failureAt(agent, t);
        if (failure >= 0)
            return this.failures.kind[failure] === 'leave' ? 'drain' : 'failed';
        return t < (agent.joins ?? 0) ? 'not joined' : null;
    }

    /* The nodes that have a period of the table around t. */
    nodesDuring(periods, t) {
        return new Set(periods.node.filter((_, i) => periods.began[i] <= t && t < periods.ended[i]).map(id => this.nodeOf.get(id)));
    }

    /* Nodes that were rejected and have found no other agent. A draining agent may still forward their packets. */
    rejectedAt(t) {
        return this.nodesDuring(this.rejected, t);
    }

    /* Nodes whose registration has expired. They drop their packets, even if an agent still has a binding. */
    expiredAt(t) {
        return this.nodesDuring(this.expiries, t);
    }

    /* Nodes that have a binding, but have waited a second or more for their first acknowledgement. They drop their packets. */
    unacknowledgedAt(t) {
        return this.nodesDuring(this.unacknowledged, t);
    }

    /* Divides the nodes that agents have by their state. An agent that hangs or is isolated keeps its nodes, but forwards
     * nothing. `unknown` counts those of the bound nodes whose packets can go to several agents. */
    countByState(groups, t) {
        const expired = this.expiredAt(t), rejected = this.rejectedAt(t), unacknowledged = this.unacknowledgedAt(t);
        const unknown = this.nodesDuring(this.unknown, t);
        const counts = {bound: 0, atFailed: 0, rejected: 0, expired: 0, unacknowledged: 0, unknown: 0};
        groups.forEach((nodes, i) => {
            const failed = this.absenceAt(this.agents[i], t) === 'failed';
            for (const node of nodes) {
                const state = failed ? 'atFailed' : rejected.has(node) ? 'rejected' : expired.has(node) ? 'expired'
                    : unacknowledged.has(node) ? 'unacknowledged' : 'bound';
                counts[state]++;
                if (state === 'bound' && unknown.has(node))
                    counts.unknown++;
            }
        });
        return counts;
    }

    /* Nodes that are in a measured outage in either direction, with or without a binding. */
    countInOutage(t) {
        const o = this.outages;
        return new Set(o.node.filter((_, i) => o.began[i] <= t && t < o.ended[i])).size;
    }

    countAtHome(t) {
        const home = this.cellOf.get(this.home.cell[0]);
        return home === undefined ? 0
            : this.nodes.id.filter((_, node) => this.stays.at(node, t) < 0 && this.placeAt(node, t)?.[2] === home).length;
    }

    /* The nodes of each agent, those with most traffic first. The last group has the nodes without an agent. */
    nodesByAgent(t) {
        const groups = Array.from({length: this.agents.length + 1}, () => []);
        for (const node of this.trafficAt(t).order) {
            const k = this.stays.at(node, t);
            if (k >= 0)
                groups[this.stays.agent[k]].push(node);
        }
        return groups;
    }

    /* Where a node is: [x, y, cell] in m, or null. Nodes without coordinates are spread over their cell. */
    placeAt(node, t) {
        const p = this.paths;
        let k = this.pathStarts[node + 1] - 1;
        while (k >= this.pathStarts[node] && p.began[k] > t)
            k--;
        if (k < this.pathStarts[node] || t >= p.ended[k])
            return null;
        const cell = this.cellOf.get(p.cell[k]);
        if (p.x0[k] === null)
            return [this.cells.x[cell] + this.cells.width[cell] * (.06 + .88 * (node * .6180339887 % 1)),
                    this.cells.y[cell] + this.cells.height[cell] * (.06 + .8 * (node * .7548776662 % 1)), cell];
        const part = (t - p.began[k]) / (p.ended[k] - p.began[k]);
        return [p.x0[k] + part * (p.x1[k] - p.x0[k]), p.y0[k] + part * (p.y1[k] - p.y0[k]), cell];
    }

    /* Nodes that lose packets between two times. As in sampleAt, a whole second belongs to the second that ends with it.
     * Fluid mode records the losses of a whole batch in one second, so it does not tell which nodes these are. */
    losing(from, to) {
        const nodes = new Set();
        if (this.run.fluid[0])
            return nodes;
        for (let i = countUpTo(this.losses.t, from - 1001); i < this.losses.t.length && this.losses.t[i] <= to - 1; i++)
            nodes.add(this.nodeOf.get(this.losses.node[i]));
        return nodes;
    }
}

/* The page embeds its data as JSON, compressed with gzip and encoded in base64. */
async function readData() {
    const text = document.getElementById('data').textContent;
    const bytes = Uint8Array.from(atob(text), letter => letter.charCodeAt(0));
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
    const data = await new Response(stream).json();
    const highest = values => values.reduce((x, y) => Math.max(x, y), 1);
    const largest = highest(data.runs.flatMap(raw => raw.agents.filter(a => !a.capacity).map(a => highest(a.load))));
    data.runs = data.runs.map(raw => new Run(raw, largest));
    /* All lanes have one scale, so that their heights can be compared. */
    data.laneTop = Math.ceil(10 * highest(data.runs.map(run => highest(run.highest)))) / 10;
    data.runs.forEach((run, i) => {
        run.label = data.labels[i].replaceAll(' %', '\u00a0%');
        run.command = data.commands[i];
    });
    return data;
}
