/* Writes the texts below the pictures: the history of a node or agent, or the highlights of a run.
 * SPDX-License-Identifier: GPL-3.0-or-later */
'use strict';

/* element('p', {className: 'dim'}, 'text', child, ...) */
function element(name, properties, ...children) {
    const made = Object.assign(document.createElement(name), properties);
    made.append(...children.filter(child => child !== null));
    return made;
}

function list(items) {
    return element('ul', {}, ...items.map(item => element('li', {}, ...[].concat(item))));
}

/* An empty list gets no heading. */
function listUnder(heading, items) {
    return items.length ? [element('h3', {}, heading), list(items)] : [];
}

function plural(n, word) {
    return n.toLocaleString('en') + ' ' + word + (n === 1 ? '' : 's');
}

/* "93.4 s", or the time of day if the scenario says when it begins. */
function timeText(data, t, digits = 1) {
    if (data.clock === null)
        return (t / 1000).toFixed(digits) + ' s';
    const seconds = Math.floor(t / 1000) + data.clock, two = n => String(n).padStart(2, '0');
    return [Math.floor(seconds / 3600) % 24, Math.floor(seconds / 60) % 60, seconds % 60].map(two).join(':');
}

/* A button that jumps to time t. Page.listen handles the click. */
function atTime(data, t) {
    const button = element('button', {className: 'at'}, timeText(data, t));
    button.dataset.t = t;
    return button;
}

/* A button that names the start of a second and jumps to its middle, where its losses are shown. */
function atSecond(data, t) {
    const button = atTime(data, t);
    button.dataset.t = t + 500;
    return button;
}

function chooser(kind, name) {
    const button = element('button', {className: 'at'}, name);
    button.dataset[kind] = name;
    return button;
}

function rate(bps) {
    return bps >= 1e6 ? (bps / 1e6).toFixed(2) + ' Mbit/s' : (bps / 1e3).toFixed(0) + ' kbit/s';
}

/* ---- a node ------------------------------------------------------------------------------------- */

/* " (its load 44 %, there 16 % as reported 0.5 s earlier)". A redirection may rest on projected loads, which the run does
 * not record. */
function compared(run, i) {
    const d = run.decisions;
    const [own, here, what, unit] = d.by_queue[i]
        ? [d.own_load[i], d.target_load[i], run.rates ? 'load' : 'queue', ' %']
        : [d.own_count[i], d.target_count[i], 'nodes', ''];
    /* A run records a queue or load above 100 % as 100 %. */
    const words = value => `${d.by_queue[i] && value >= 100 ? 'at least ' : ''}${value}${unit}`;
    const unscaled = !d.by_queue[i] && run.counts_per_capacity ? ', before division by capacity' : '';
    return here === null || d.age[i] === null || (d.branch[i] === 'first-bu' && own <= here) ? ''
        : ` (its ${what} ${words(own)}, there ${words(here)} as reported ${(d.age[i] / 1000).toFixed(1)} s earlier${unscaled})`;
}

/* What follows "ha0 told it to use ha1". An agent that drains or is full sends nodes away whatever its policy prefers.
 * The recorded count omits registrations in progress, so an agent with max-bindings may have been full below it. */
function grounds(run, i) {
    const d = run.decisions, agent = run.agents[run.agentOf.get(d.agent[i])];
    if (agent && run.absenceAt(agent, d.t[i]) === 'drain')
        return `; ${agent.name} was draining`;
    if (d.redirects[i] && agent?.max_bindings)
        return d.own_count[i] >= agent.max_bindings ? `; ${agent.name} had reached max-bindings` : '';
    return ` because ${run.branches[d.branch[i]]}${compared(run, i)}`;
}

/* The decisions and rejections that the run recorded for a node, by time. The page does not infer which of them led to
 * a change of agent; `explain` does. */
function ordersAndRejections(data, run, id) {
    const d = run.decisions, r = run.rejections, most = 20;
    const name = agent => run.agents[run.agentOf.get(agent)]?.name ?? 'an unknown agent';
    const rows = table => [...table.node.keys()].filter(i => table.node[i] === id);
    const order = i => `${name(d.agent[i])} told it to use ${name(d.target[i])}`;
    const all = [...rows(d).map(i => [d.t[i], order(i) + grounds(run, i)]),
                 ...rows(r).map(i => [r.t[i], `${name(r.agent[i])} rejected it at max-bindings`])];
    const items = all.sort((a, b) => a[0] - b[0]).slice(0, most).map(([t, text]) => ['at ', atTime(data, t), ', ' + text]);
    return all.length > most ? [...items, `and ${(all.length - most).toLocaleString('en')} more`] : items;
}

function lossesOf(run, node) {
    const l = run.losses, id = run.nodes.id[node], sums = new Map();
    l.node.forEach((who, i) => {
        if (who !== id)
            return;
        const key = l.place[i] + ' ' + l.cause[i];
        const sum = sums.get(key) ?? {packets: 0, place: l.place[i], cause: l.cause[i], t: l.t[i]};
        sum.packets += l.packets[i];
        sums.set(key, sum);
    });
    return [...sums.values()].sort((a, b) => b.packets - a.packets);
}

/* Indices of downloads, the one that took longest first. `id` selects a node; null selects all. */
function slowestDownloads(run, id) {
    const d = run.downloads, all = [...(d.node ?? []).keys()].filter(i => id === null || d.node[i] === id);
    return all.sort((a, b) => (d.ended[b] - d.began[b]) - (d.ended[a] - d.began[a]));
}

/* "12.3 s for 1,040 kB, 7 packets lost, from 09:15:00" */
function download(data, run, i) {
    const d = run.downloads, kb = Math.round(d.bytes[i] / 1000).toLocaleString('en');
    const lost = d.lost[i] > 0 ? `, ${plural(d.lost[i], 'packet')} lost` : '';
    const seconds = ((d.ended[i] - d.began[i]) / 1000).toFixed(1);
    return [`${d.complete[i] ? '' : 'unfinished after '}${seconds} s for ${kb} kB${lost}, from `,
            atTime(data, d.began[i])];
}

/* The longest outages that the run measured at the node, by time: "from 160.9 s to 247.6 s: down". */
function outages(data, run, node) {
    const o = run.outages, most = 6, all = [...o.node.keys()].filter(i => o.node[i] === run.nodes.id[node]);
    const longest = all.sort((a, b) => (o.ended[b] - o.began[b]) - (o.ended[a] - o.began[a])).slice(0, most);
    const items = longest.sort((a, b) => a - b).map(i =>
        ['from ', atTime(data, o.began[i]), ' to ', atTime(data, o.ended[i]), `: ${o.direction[i]}${o.censored[i] ? ', unfinished' : ''}`]);
    return all.length > most ? [...items, `and ${plural(all.length - most, 'shorter outage')}`] : items;
}

function nodeStory(data, run, name) {
    const node = run.nodes.name.indexOf(name), s = run.stays;
    if (node < 0)
        return [element('p', {}, 'This run has no such node.')];
    const stays = [];
    for (let k = s.starts[node]; k < s.starts[node + 1]; k++)
        if (s.agent[k] < run.agents.length)
            stays.push([atTime(data, s.from[k]), ' ', chooser('agent', run.agents[s.agent[k]].name),
                        ', until ', s.to[k] < run.end ? atTime(data, s.to[k]) : 'the end']);
    const u = run.unknown, periods = [...u.node.keys()].filter(i => u.node[i] === run.nodes.id[node]);
    if (periods.length)
        stays.push([`Its agent is unknown in ${plural(periods.length, 'period')} in which its packets could go to several agents, first at `,
                    atTime(data, u.began[periods[0]])]);
    const slow = slowestDownloads(run, run.nodes.id[node]);
    const lost = lossesOf(run, node), all = lost.reduce((sum, l) => sum + l.packets, 0);
    return [element('h3', {}, 'Its agents'), list(stays.length ? stays : ['none']),
            ...listUnder('Orders, and rejections at max-bindings', ordersAndRejections(data, run, run.nodes.id[node])),
            ...listUnder('Its outages attributed to a failure or drain', outages(data, run, node)),
            element('h3', {}, 'Lost packets: ' + all.toLocaleString('en')),
            list(lost.slice(0, 6).map(l => [
                `${l.packets.toLocaleString('en')} at ${l.place}: ${run.causes[l.cause]}, first at `, atSecond(data, l.t)])),
            ...(slow.length ? [element('h3', {}, `Slowest of ${plural(slow.length, run.transfers.slice(0, -1))}`),
                               list(slow.slice(0, 5).map(i => download(data, run, i)))] : [])];
}

/* "09:15:00 ha1: crash, until 10:00:00" */
function failure(data, run, i) {
    const f = run.failures, ended = f.ended[i];
    return [atTime(data, f.began[i]), ` ${run.agents[run.agentOf.get(f.agent[i])].name}: ${f.kind[i] === 'leave' ? 'drain' : f.kind[i]}`,
            ...(ended === null ? [] : [', until ', atTime(data, ended)])];
}

/* ---- an agent ------------------------------------------------------------------------------------- */

/* [bit/s, name] of those of these nodes that had traffic in the ten seconds around t, most first. */
function heaviest(run, nodes, t) {
    const {rates} = run.trafficAt(t);
    return nodes.filter(node => rates[node] > 0).map(node => [rates[node], run.nodes.name[node]]).sort((a, b) => b[0] - a[0]);
}

/* The longest periods of overload that the run measured at the agent, by time: "70.0 s to 79.0 s: up to 150 %". */
function overloads(data, run, agent) {
    const o = run.overloads, most = 4, all = [...o.agent.keys()].filter(i => o.agent[i] === agent.id);
    const longest = all.sort((a, b) => (o.ended[b] - o.began[b]) - (o.ended[a] - o.began[a])).slice(0, most);
    const items = longest.sort((a, b) => o.began[a] - o.began[b]).map(i =>
        [atTime(data, o.began[i]), ' to ', atTime(data, o.ended[i]), `: up to ${Math.round(o.peak[i] * 100)} %`]);
    return all.length > most ? [...items, `and ${plural(all.length - most, 'shorter period')}`] : items;
}

function agentStory(data, run, name, t) {
    const agent = run.agents.find(a => a.name === name);
    if (!agent)
        return [element('p', {}, 'This run has no such agent.')];
    const i = Math.max(0, run.sampleAt(agent, t)), f = run.failures;
    const failures = f.agent.flatMap((id, k) => id === agent.id ? [failure(data, run, k)] : []);
    const queue = run.queueAt(agent, t), rejected = run.countRejected(agent, -1, t);
    const now = Math.min(t, run.end - 1), nodes = run.nodesByAgent(now)[run.agents.indexOf(agent)];
    const busy = agent.capacity || run.absenceAt(agent, t) ? ` (${run.stateText(agent, t)})` : '';
    const queued = queue ? `${plural(queue.packets, 'packet')} in its queue, ` : '';
    return [
        element('p', {}, `Now: ${rate(agent.rate[i] ?? 0)}${busy}, ${queued}${plural(nodes.length, 'node')}`),
        ...(rejected ? [element('p', {}, `Rejected at max-bindings so far: ${plural(rejected, 'registration')}`)] : []),
        ...listUnder('Failures and drains', failures),
        ...listUnder('Its nodes with the highest bit rate now',
                     heaviest(run, nodes, now).slice(0, 6).map(([bps, node]) => [chooser('node', node), ' ' + rate(bps)])),
        ...listUnder('Overload periods (load over the preceding 10 s)', overloads(data, run, agent)),
    ];
}

/* ---- nothing chosen -------------------------------------------------------------------------------- */

/* A table of the classes of nodes, the one that lost most first. */
function classes(run) {
    const c = run.classes, cells = (kind, ...texts) => element('tr', {}, ...texts.map(text => element(kind, {}, text)));
    const seconds = s => s === null ? '-' : s < 1 ? (s * 1000).toFixed(0) + ' ms' : s.toFixed(1) + ' s';
    const d = run.downloads, censored = new Set(d.node.filter((_, i) => !d.complete[i] && d.began[i] >= run.warm_up)
        .map(id => run.nodes.class[run.nodeOf.get(id)]));
    const rows = c.name.map((name, i) => cells('td', chooser('class', name), c.nodes[i].toLocaleString('en'),
        c.loss[i] === null ? '-' : (c.loss[i] * 100).toFixed(2) + ' %', seconds(c.delay[i]),
        (censored.has(name) ? '\u2265 ' : '') + seconds(c.download[i])));
    const head = cells('th', 'class', 'nodes', 'loss', 'delay p99', run.transfers.slice(0, -1));
    return rows.length ? [element('h3', {}, 'Node classes, after the warm-up'), element('table', {}, head, ...rows)] : [];
}

/* "40.0 s binding-flood attack (aimed at ha1), until 60.0 s" */
function attackItem(data, {began, ended, words}) {
    return [atTime(data, began), ' ' + words, ...(ended === null || ended > data.end ? [] : [', until ', atTime(data, ended)])];
}

/* The pictures show only the loads and queues of agents, so a full link would cause losses without a visible reason.
 * This list gives the measured peak load of the busiest links that have a `rate`. */
function linkLoads(run) {
    const most = 4, items = run.links.name.map((name, i) => `${name}: ${Math.round(run.links.peak[i] * 100)} %`);
    return listUnder('Peak load of links (over 10 s, one way; not shown in the pictures)',
                     items.length > most ? [...items.slice(0, most), `and ${items.length - most} with a lower load`] : items);
}

/* Lists notable times, and the nodes with the worst service, optionally of one class. The warm-up is excluded, because
 * all nodes register then. */
function highlights(data, run, ofClass) {
    const items = run.failures.began.map((_, i) => failure(data, run, i)), sums = new Map();
    items.push(...run.attacks.map(attack => attackItem(data, attack)));
    const times = run.agents[0]?.t ?? [], first = countUpTo(times, run.warm_up);
    let most = first;
    for (let i = first; i < times.length; i++)
        most = run.highest[i] > run.highest[most] ? i : most;
    if (most < times.length) {
        const t = times[most], busiest = run.rankedAgents().reduce((a, b) => run.loadAt(b, t) > run.loadAt(a, t) ? b : a);
        items.push([atTime(data, t), ` highest load of an agent in one sample: ${run.loadText(busiest, t)}`]);
    }
    const lost = new Map();
    run.losses.t.forEach((t, i) =>
        t >= run.warm_up && lost.set(t, (lost.get(t) ?? 0) + run.losses.packets[i]));
    const worst = [...lost].reduce((a, b) => b[1] > a[1] ? b : a, [0, 0]);
    if (worst[1] > 0)
        items.push([atSecond(data, worst[0]), ` most packets lost in a second: ${worst[1].toLocaleString('en')}`]);
    const counts = id => !ofClass || run.nodes.class[run.nodeOf.get(id)] === ofClass;
    run.losses.node.forEach((id, i) =>
        run.losses.t[i] >= run.warm_up && counts(id) && sums.set(id, (sums.get(id) ?? 0) + run.losses.packets[i]));
    const losers = [...sums].sort((a, b) => b[1] - a[1]).slice(0, 5).map(([id, packets]) =>
        [chooser('node', run.nodes.name[run.nodeOf.get(id)]), ` lost ${plural(packets, 'packet')}`]);
    const measured = i => run.downloads.began[i] >= run.warm_up && counts(run.downloads.node[i]);
    const slow = slowestDownloads(run, null).filter(measured).slice(0, 5).map(i =>
        [chooser('node', run.nodes.name[run.nodeOf.get(run.downloads.node[i])]), ': ', ...download(data, run, i)]);
    return [list(items), ...linkLoads(run), ...classes(run),
            ...(slow.length ? [element('h3', {}, 'Slowest ' + run.transfers), list(slow)] : []),
            ...(losers.length ? [element('h3', {}, 'Nodes with the most loss after the warm-up'), list(losers)] : [])];
}

/* The section below the pictures: a column for each run. */
function drawStory(data, section, t, chosen) {
    const name = chosen.node ?? chosen.agent ?? chosen.class;
    const second = Math.floor(Math.min(t, data.end - 1) / 1000);
    const option = chosen.node ? '--node ' + name : `--agent ${name} --at '${second} s'`;
    const columns = data.runs.map(run => element('div', {}, element('h2', {}, run.label),
        ...(chosen.node ? nodeStory(data, run, name) : chosen.agent ? agentStory(data, run, name, t)
            : highlights(data, run, chosen.class)),
        chosen.node ?? chosen.agent
            ? element('p', {className: 'dim'}, 'More: ', element('code', {}, `${run.command} ${option}`)) : ''));
    section.replaceChildren(element('h2', {}, name ?? 'Highlights'), element('div', {className: 'runs'}, ...columns));
}
