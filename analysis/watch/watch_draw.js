/* Pictures of a run at a time: the lanes above the slider, the agents, the cells.
 * SPDX-License-Identifier: GPL-3.0-or-later */
'use strict';

/* Makes a canvas as wide as its parent, at the resolution of the screen. Returns its context in CSS pixels. */
function prepare(canvas, height) {
    const scale = window.devicePixelRatio || 1, width = canvas.parentElement.clientWidth;
    if (canvas.width !== Math.round(width * scale) || canvas.height !== Math.round(height * scale)) {
        canvas.width = Math.round(width * scale);
        canvas.height = Math.round(height * scale);
        canvas.style.height = height + 'px';
    }
    const c = canvas.getContext('2d');
    c.setTransform(scale, 0, 0, scale, 0, 0);
    c.clearRect(0, 0, width, height);
    c.font = '12px system-ui, sans-serif';
    c.textBaseline = 'middle';
    return [c, width];
}

/* Returns the colours of the style sheet, and one for each agent. */
function readColours(data) {
    const style = getComputedStyle(document.documentElement);
    const colours = Object.fromEntries(['ink', 'dim', 'line', 'paper', 'tint', 'lost', 'mark']
        .map(name => [name, style.getPropertyValue('--' + name).trim()]));
    const dark = matchMedia('(prefers-color-scheme: dark)').matches;
    colours.agents = dark ? data.colours.map(lighter) : data.colours;
    return colours;
}

/* The colours of the figure `loads`. A bar shows one sample and overload is measured over 10 s, so all bars have one
 * colour, and overload is a band behind them. */
function loadColour(data, isOverloaded) {
    const {colour} = data.levels.find(level => (isOverloaded ? 1.2 : .9) <= (level.up_to ?? Infinity));
    return isOverloaded ? colour + '80' : colour;
}

/* The agents' colours suit a white background, so the dark theme lightens them. */
function lighter(colour) {
    return '#' + [1, 3, 5].map(at => Math.round(255 - (255 - parseInt(colour.slice(at, at + 2), 16)) * .6)
        .toString(16).padStart(2, '0')).join('');
}

function agentColour(colours, i) {
    return colours.agents[i % colours.agents.length];
}

/* ---- lanes ------------------------------------------------------------------------------------ */

const LANE = 58, BAR = 32, TIMES = 18;          /* heights of a lane, of its highest bar, of the time axis */
const TIMES_GAP = 8;                            /* keeps the ticks of the last lane apart from those of the axis */

/* Is the period too short to be seen in a lane at its true width? */
function isShort(data, [from, to]) {
    return to - from < data.end / 1000;
}

/* The band has the true width of each period. Widened marks merge on a long time axis, so they are kept thin. */
function drawOverloads(data, run, c, floor, x) {
    c.fillStyle = loadColour(data, true);
    for (const [from, to] of run.overloadPeriods()) {
        c.fillRect(x(from), floor - BAR - 3, x(to) - x(from), BAR + 3);     /* the highest bar does not hide it */
        if (isShort(data, [from, to]))
            c.fillRect(x(from), floor - BAR - 3, 1.5, 3);
    }
}

/* A lane is drawn once for each width, and drawLanes caches the picture. */
function drawLane(data, run, c, top, width, colours) {
    const times = run.agents.length ? run.agents[0].t : [];
    const most = data.laneTop, x = t => t / data.end * width, floor = top + LANE - 9;
    drawOverloads(data, run, c, floor, x);
    c.fillStyle = loadColour(data, false);
    for (let i = 0, before = 0; i < times.length; before = times[i++]) {
        const height = run.highest[i] / most * BAR, wide = Math.max(x(times[i]) - x(before), .6);
        c.fillRect(x(before), floor - height, wide, height);
    }
    c.fillStyle = '#80808050';
    c.fillRect(0, floor - BAR, x(run.warm_up), BAR);
    c.fillStyle = colours.dim;
    if (run.agents.some(agent => agent.capacity))
        c.fillRect(0, floor - BAR / most, width, 1);
    for (const t of run.switches.t)
        c.fillRect(x(t), floor + 2, 1, 5);
    c.fillStyle = colours.mark;
    run.failures.began.forEach((from, i) =>
        c.fillRect(x(from), floor - 1, Math.max(x(run.failures.ended[i] ?? run.end) - x(from), 2), 3));
    c.fillStyle = colours.ink;
    c.fillText(run.label, 0, top + 8);
}

/* Times below the lanes, at round times of day if the run has a clock. */
function drawTimes(data, c, top, width, colours) {
    const steps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200, 86400];
    const room = 84, clock = data.clock ?? 0, seconds = data.end / 1000;
    const step = steps.find(s => s / seconds * width >= room) ?? steps[steps.length - 1];
    c.fillStyle = colours.dim;
    for (let s = Math.ceil(clock / step) * step - clock; s <= seconds; s += step) {
        const x = s / seconds * width, text = timeText(data, s * 1000, 0), half = c.measureText(text).width / 2;
        c.fillRect(x, top, 1, 4);
        c.fillText(text, Math.max(0, Math.min(width - 2 * half, x - half)), top + 11);
    }
}

function drawLanes(data, canvas, t, colours) {
    const height = LANE * data.runs.length + TIMES_GAP + TIMES;
    const [c, width] = prepare(canvas, height);
    const scale = window.devicePixelRatio || 1, key = [width, scale, colours.ink].join();
    if (data.lanesKey !== key) {
        data.lanes = new OffscreenCanvas(Math.max(1, width * scale), height * scale);
        const lanes = data.lanes.getContext('2d');
        lanes.scale(scale, scale);
        lanes.font = c.font;
        lanes.textBaseline = 'middle';
        data.runs.forEach((run, i) => drawLane(data, run, lanes, i * LANE, width, colours));
        drawTimes(data, lanes, height - TIMES, width, colours);
        data.lanesKey = key;
    }
    c.drawImage(data.lanes, 0, 0, width, height);
    c.fillStyle = colours.lost;
    c.fillRect(t / data.end * width - 1, 0, 2, height);
}

/* Where nodes are in a picture: left, top, width and height. With 20,000 nodes, an array for each would take
 * most of a frame's time. */
class Places {
    constructor(n) {
        this.at = new Float32Array(4 * n);
    }

    set(node, x, y, wide, high) {
        this.at[4 * node] = x;
        this.at[4 * node + 1] = y;
        this.at[4 * node + 2] = wide;
        this.at[4 * node + 3] = high;
    }

    /* Returns undefined if the node is not in the picture. */
    get(node) {
        return this.at[4 * node + 2] > 0 ? this.at.subarray(4 * node, 4 * node + 4) : undefined;
    }

    * [Symbol.iterator]() {
        for (let node = 0; 4 * node < this.at.length; node++)
            if (this.at[4 * node + 2] > 0)
                yield [node, this.get(node)];
    }
}

/* ---- agents ------------------------------------------------------------------------------------- */

const LINE = 15, TALL = 380;

/* Boxes of equal size. The area of a node is `least` and `perBit` for its traffic, so that a box has room for
 * the most nodes and the most traffic that an agent ever had in any run. */
function layoutAgents(run, width) {
    const n = run.agents.length, {most, lost, traffic, limited} = run.room, head = 64 + (limited ? 2 * LINE : 0);
    const rows = Math.max(1, Math.ceil(n / Math.max(1, Math.min(n, Math.floor(width / 120)))));
    const columns = Math.max(1, Math.ceil(n / rows)), box = width / columns, wide = box - 16;
    const wanted = Math.max(Math.min(most * 300 / wide, 150), most * 12 / wide);
    const high = Math.max(30, Math.min(wanted, TALL / rows - head)), area = wide * high, height = head + high + 8;
    const dot = Math.max(2, Math.min(9, Math.floor(Math.sqrt(width * 60 / lost))));     /* of a node without an agent */
    const perLine = Math.max(1, Math.floor((width - 10) / dot));
    return {head, dot, columns, box, wide, high, height, perLine, bottom: rows * height, mean: area / most,
            least: area * (run.bypassed ? 1 : .2) / most, perBit: area * .8 / traffic,
            total: rows * height + (lost ? 18 + Math.ceil(lost / perLine) * dot : 0)};
}

/* Divides a rectangle among nodes[from] to nodes[to - 1]: it splits them recursively at about half of their area.
 * upTo[i] is the area of all nodes before i. */
function divide(nodes, upTo, from, to, x, y, wide, high, place) {
    if (to - from < 2) {
        if (to > from)
            place(nodes[from], x, y, wide, high);
        return;
    }
    const all = upTo[to] - upTo[from], half = upTo[from] + all / 2;
    let middle = from + 1;
    while (middle < to - 1 && Math.abs(upTo[middle + 1] - half) < Math.abs(upTo[middle] - half))
        middle++;
    const part = (upTo[middle] - upTo[from]) / all, w = wide > high ? wide * part : 0, h = wide > high ? 0 : high * part;
    divide(nodes, upTo, from, middle, x, y, w || wide, h || high, place);
    divide(nodes, upTo, middle, to, x + w, y + h, wide - w, high - h, place);
}

/* Where the nodes of an agent are in its box, from its floor up. */
function placeNodes(i, nodes, rates, l, place) {
    const upTo = [0];
    nodes.forEach((node, k) => upTo.push(upTo[k] + l.least + rates[node] * l.perBit));
    const high = Math.min(l.high, upTo[nodes.length] / l.wide);
    const floor = Math.floor(i / l.columns) * l.height + l.head + l.high;
    divide(nodes, upTo, 0, nodes.length, i % l.columns * l.box + 10, floor - high, l.wide, high, place);
}

/* The bindings include stale ones, which occupy the table but are not drawn as nodes. */
function drawBindings(run, agent, x, y, wide, t, c, colours) {
    const bindings = agent.bindings[run.sampleAt(agent, t)] ?? 0, rejected = run.countRejected(agent, t - 10000, t);
    const [held, most] = [bindings, agent.max_bindings].map(n => n.toLocaleString('en'));
    c.fillStyle = !run.limit_per_group && bindings >= agent.max_bindings ? colours.lost : colours.ink;
    c.fillText(run.limit_per_group ? `${held} bindings (max. ${most}/group)` : `${held} of ${most} bindings`, x, y, wide);
    c.fillStyle = colours.lost;
    if (rejected)
        c.fillText(`rejected ${rejected.toLocaleString('en')} in 10 s`, x, y + LINE, wide);
}

function drawAgent(data, run, i, served, l, t, c, view) {
    const agent = run.agents[i], share = run.loadAt(agent, t), queue = run.queueAt(agent, t);
    const left = i % l.columns * l.box + 2, top = Math.floor(i / l.columns) * l.height, wide = l.box - 8;
    const {colours} = view;
    c.fillStyle = colours.tint;
    c.fillRect(left, top, wide + 4, l.height - 4);
    c.fillStyle = agentColour(colours, i);
    c.fillRect(left, top, 4, l.height - 4);
    c.fillStyle = colours.ink;
    const nodes = plural(served, 'node'), nodesWide = Math.min(c.measureText(nodes).width, wide * .45);
    c.fillText(run.placed(agent.id, agent.name), left + 8, top + 9, wide - 14 - nodesWide);
    c.fillText(nodes, left + wide - nodesWide, top + 9, nodesWide);
    c.fillText(run.stateText(agent, t), left + 8, top + 25, wide - 8);
    if (queue)
        c.fillText('queue: ' + plural(queue.packets, 'packet'), left + 8, top + 55, wide - 8);
    if (agent.max_bindings)
        drawBindings(run, agent, left + 8, top + 55 + LINE, wide - 8, t, c, colours);
    const full = (wide - 8) / 1.5;              /* the bar ends at 150 % */
    c.fillStyle = loadColour(data, false);
    c.fillRect(left + 8, top + 34, Math.min(share, 1.5) * full, 7);
    c.fillStyle = colours.mark;
    if (agent.capacity)
        c.fillRect(left + 8 + full, top + 32, 1.5, 15);
    c.fillStyle = colours.lost;
    c.fillRect(left + 8, top + 43, Math.min(queue?.fill ?? 0, 1) * full, 2.5);
    if (view.chosen.agent === agent.name) {
        c.strokeStyle = colours.ink;
        c.lineWidth = 2;
        c.strokeRect(left, top, wide + 4, l.height - 4);
    }
}

/* A node is drawn faintly while another agent or class is selected. */
function drawNode(run, node, agent, x, y, wide, high, c, view) {
    const none = agent === run.agents.length, {chosen, colours} = view;
    const other = chosen.agent ? none || run.agents[agent].name !== chosen.agent
        : chosen.class && run.nodes.class[node] !== chosen.class;
    c.globalAlpha = other ? .15 : 1;
    c.fillStyle = view.losing.has(node) ? colours.lost : none ? colours.dim : agentColour(colours, agent);
    if (none || view.expired.has(node) || view.rejected.has(node) || view.unacknowledged.has(node)) {
        c.strokeStyle = c.fillStyle;
        c.lineWidth = 1.2;
        c.strokeRect(x + .6, y + .6, wide - 1.2, high - 1.2);
    } else {
        c.fillRect(x, y, wide, high);
    }
    c.globalAlpha = 1;
}

/* Call this last, so that no other node covers the mark. */
function markChosen(run, places, c, view) {
    const place = places.get(run.nodes.name.indexOf(view.chosen.node));
    if (!place)
        return;
    const [x, y, wide, high] = place;
    for (const [colour, width] of [[view.colours.paper, 6], [view.colours.ink, 3]]) {
        c.strokeStyle = colour;
        c.lineWidth = width;
        c.strokeRect(x - 2, y - 2, wide + 4, high + 4);
    }
}

/* Returns the positions of nodes and agents, for clicks. During playback, nodes glide to their places. */
function drawAgents(data, run, canvas, t, view) {
    const l = layoutAgents(run, canvas.parentElement.clientWidth), [c] = prepare(canvas, l.total);
    const {rates} = run.trafficAt(t), places = new Places(run.n), groups = run.nodesByAgent(t), without = groups.pop();
    run.agents.forEach((agent, i) => drawAgent(data, run, i, groups[i].length, l, t, c, view));
    if (without.length) {
        c.fillStyle = view.colours.dim;
        c.fillText(`${without.length.toLocaleString('en')} without an agent`, 4, l.bottom + 8);
    }
    const before = view.glides && run.places?.at;
    const show = agent => (node, x, y, wide, high) => {
        if (before && before[4 * node + 2] > 0) {
            x = before[4 * node] * .8 + x * .2;
            y = before[4 * node + 1] * .8 + y * .2;
            wide = before[4 * node + 2] * .8 + wide * .2;
            high = before[4 * node + 3] * .8 + high * .2;
        }
        places.set(node, x, y, wide, high);
        const gap = Math.min(1, wide / 4, high / 4);
        drawNode(run, node, agent, x, y, wide - gap, high - gap, c, view);
    };
    groups.forEach((nodes, i) => placeNodes(i, nodes, rates, l, show(i)));
    without.forEach((node, i) => show(run.agents.length)(node,
        4 + i % l.perLine * l.dot, l.bottom + 18 + Math.floor(i / l.perLine) * l.dot, l.dot - 1, l.dot - 1));
    run.places = places;
    markChosen(run, places, c, view);
    return {places, groups, without: without.length, agentAt: (x, y) => {
        const i = Math.floor(y / l.height) * l.columns + Math.floor(x / l.box);
        return y < l.bottom && i < run.agents.length ? run.agents[i].name : null;
    }};
}

/* ---- cells -------------------------------------------------------------------------------------- */

const NAME = 15;                /* height of the line at the top of a cell for its name */

function drawCells(data, run, canvas, t, view) {
    const cells = run.cells, last = cells.id.length - 1, places = new Places(run.n);
    const x0 = cells.x[0], y0 = cells.y[0];
    const wide = cells.x[last] + cells.width[last] - x0, high = cells.y[last] + cells.height[last] - y0;
    const room = canvas.parentElement.clientWidth;
    const scale = Math.min((room - 2) / wide, TALL / high), height = Math.max(high * scale + 2, 40);
    const [c, width] = prepare(canvas, height), left = (width - wide * scale) / 2;
    /* The nodes of a cell are below its name, however large they are. */
    const boxes = cells.id.map((id, i) => {
        const box = {x: left + (cells.x[i] - x0) * scale, wide: cells.width[i] * scale, high: cells.height[i] * scale};
        box.y = height - 1 - (cells.y[i] - y0) * scale - box.high;
        box.name = box.wide > 40 && box.high > 3 * NAME ? NAME : 0;
        return box;
    });
    c.strokeStyle = view.colours.line;
    c.fillStyle = view.colours.dim;
    c.lineWidth = 1;
    boxes.forEach((box, i) => {
        c.strokeRect(box.x, box.y, box.wide, box.high);
        if (box.name)
            c.fillText(run.placed(cells.id[i], cells.name[i]), box.x + 4, box.y + 9, box.wide - 8);
    });
    const {rates, order} = run.trafficAt(t), l = layoutAgents(run, room);
    const usual = run.n > 2000 ? 3 : run.n > 300 ? 4.5 : 7;
    for (const node of order) {                 /* the largest first, so that it hides none */
        const k = run.stays.at(node, t), place = run.placeAt(node, t);
        if (!place || (k < 0 && !run.home.cell.includes(cells.id[place[2]])))
            continue;
        const [x, y, cell] = place, box = boxes[cell], below = box.high - box.name;
        const size = Math.min(usual * Math.max(.7, Math.sqrt((l.least + rates[node] * l.perBit) / l.mean)), box.wide, below);
        const inside = (part, length) => Math.max(0, Math.min(length - size, part * length - size / 2));
        const nodeX = box.x + inside((x - cells.x[cell]) / cells.width[cell], box.wide);
        const nodeY = box.y + box.name + inside(1 - (y - cells.y[cell]) / cells.height[cell], below);
        drawNode(run, node, run.stays.agent[k] ?? run.agents.length, nodeX, nodeY, size, size, c, view);
        places.set(node, nodeX, nodeY, size, size);
    }
    markChosen(run, places, c, view);
    return {places, agentAt: () => null};
}
