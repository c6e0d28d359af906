/* The page of `mip6sim watch`: playback and input. watch_draw.js draws the pictures, and watch_story.js writes the texts.
 * SPDX-License-Identifier: GPL-3.0-or-later */
'use strict';

const SPEEDS = [0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500];

class Page {
    constructor(data) {
        this.data = data;
        this.t = 0;
        this.chosen = {};
        this.playing = false;
        this.get = id => document.getElementById(id);
        data.end = Math.max(...data.runs.map(run => run.end));
        const most = numbers => numbers.reduce((x, y) => Math.max(x, y), 0);
        const all = of => most(data.runs.map(run => most(of(run))));
        const room = {most: Math.max(1, all(run => run.stays.most.slice(0, -1))), lost: all(run => run.stays.most.slice(-1)),
                      traffic: most(data.runs.map(run => run.mostTraffic())),
                      limited: data.runs.some(run => run.agents.some(agent => agent.max_bindings))};
        data.runs.forEach(run => Object.assign(run, {room}));
        this.makeControls();
        this.panels = data.runs.map(run => this.makePanel(run));
        this.listen();
        this.readAddress();
        /* The default is the lowest speed that plays the whole run within a minute. */
        this.speed = SPEEDS.find(speed => speed * 60000 >= data.end) ?? SPEEDS[SPEEDS.length - 1];
        this.get('speed').value = this.speed;
        this.draw();
    }

    /* ---- the frame ------------------------------------------------------------------------------ */

    makeControls() {
        const {data} = this, limited = data.runs.filter(run => run.agents.some(agent => agent.capacity)).length;
        const scale = [...(limited ? [`0 to ${Math.round(data.laneTop * 100)} %; the line marks the capacity`] : []),
            ...(limited < data.runs.length ? [`${limited ? 'without a limit, ' : ''}0 to ${rate(data.runs[0].largest * data.laneTop)}`] : [])];
        const hasShort = data.runs.some(run => run.overloadPeriods().some(period => isShort(data, period)));
        this.get('load-legend').replaceWith(this.legend(
            ['bar', loadColour(data, false), `highest load in each sample (${scale.join('; ')})`],
            ...(limited ? [['bar', loadColour(data, true), 'overload (load over the preceding 10 s)']] : []),
            ...(hasShort ? [['thin', loadColour(data, true), 'short overload, widened']] : []),
            ['tick', '', 'nodes change their agent'],
            ['thin', 'var(--mark)', 'an agent fails or drains'], ['bar', '#80808050', 'warm-up']));
        this.get('speed').append(...SPEEDS.map(speed => element('option', {value: speed}, speed + ' \u00d7')));
        this.get('time').max = this.data.end;
        const names = new Set(this.data.runs.flatMap(run =>
            [...run.agents.map(a => a.name), ...run.classes.name, ...run.nodes.name]));
        this.get('names').append(...[...names].slice(0, 2000).map(name => element('option', {value: name})));
    }

    /* What colours and shapes mean, beside the pictures: [class, colour, words] for each. */
    legend(...entries) {
        return element('p', {className: 'legend'}, ...entries.map(([shape, colour, words]) =>
            element('span', {}, shape && element('i', {className: shape, style: colour ? 'color: ' + colour : ''}), words)));
    }

    makePanel(run) {
        const canvas = name => element('canvas', {role: 'img', ariaLabel: name});
        const panel = {run, now: element('p', {className: 'now'}), agents: canvas('Agents and their nodes'),
                       cells: canvas('Cells and the nodes in them'), numbers: element('tbody', {})};
        const heads = ['agent', 'load', 'queue', 'nodes', 'dropped in this sample'].map(text => element('th', {scope: 'col'}, text));
        panel.details = element('details', {}, element('summary', {}, 'Values'),
            element('table', {}, element('thead', {}, element('tr', {}, ...heads)), panel.numbers));
        const agents = this.legend(['bar', '', 'load; the line marks the capacity'],
            ...(run.agents.some(agent => agent.queue_limit || agent.queue_limit_bytes)
                ? [['thin', 'var(--lost)', 'queue; at the line, the buffer is full']] : []),
            ['dot', '', run.bypassed ? 'a node'
                : 'a node: the larger, the more traffic in the current block of 10 s, such as 20 s to 30 s']);
        const cells = this.legend(run.run.fluid[0] ? ['', '', 'losses are not marked in fluid mode']
            : ['dot', 'var(--lost)', 'it loses packets in this second'],
            ['dot hollow', '', (run.home.cell.length ? 'it is at home and needs no agent, or ' : '') + 'it has no agent' +
                (run.rejected.node.length ? ', or it was rejected' : '') +
                (run.unacknowledged.node.length ? ', or it has had no acknowledgement yet' : '') +
                (run.expiries.node.length ? ', or its registration has expired' : '')]);
        panel.element = element('section', {className: 'run'}, element('h2', {}, run.label), panel.now, agents, panel.agents,
            cells, panel.cells, panel.details);
        this.get('runs').append(panel.element);
        return panel;
    }

    /* ---- what people do -------------------------------------------------------------------------- */

    listen() {
        const on = (id, event, act) => this.get(id).addEventListener(event, act);
        on('play', 'click', () => this.play(!this.playing));
        on('back', 'click', () => this.go(this.t - 1000));
        on('forward', 'click', () => this.go(this.t + 1000));
        on('speed', 'change', event => this.speed = Number(event.target.value));
        on('time', 'input', event => this.go(Number(event.target.value)));
        on('find', 'change', event => this.find(event.target.value.trim()));
        const seek = event => event.buttons & 1 && this.go(event.offsetX / event.target.clientWidth * this.data.end);
        on('line', 'pointerdown', event => { event.target.setPointerCapture(event.pointerId); seek(event); });
        on('line', 'pointermove', seek);
        for (const panel of this.panels)
            for (const which of ['agents', 'cells'])
                panel[which].addEventListener('click', event => this.click(panel[which + 'Drawn'], event));
        const follow = event => {
            const {t, ...chosen} = event.target.dataset;
            if (t !== undefined)
                this.go(Number(t));
            else if (Object.keys(chosen).length)
                this.choose(chosen);
        };
        on('story', 'click', follow);
        document.addEventListener('keydown', event => this.key(event));
        addEventListener('resize', () => this.draw());
        matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.draw());
        for (const panel of this.panels)
            panel.details.addEventListener('toggle', () => this.draw());
    }

    key(event) {
        const field = event.target.closest('input, select'), button = event.target.closest('button, summary');
        if (event.ctrlKey || event.altKey || event.metaKey || field || (button && event.key === ' '))
            return;
        const step = event.shiftKey ? 10000 : 1000, faster = by => this.setSpeed(by);
        const acts = {' ': () => this.play(!this.playing), ArrowLeft: () => this.go(this.t - step),
                      ArrowRight: () => this.go(this.t + step), Home: () => this.go(0), End: () => this.go(this.data.end),
                      '+': () => faster(1), '-': () => faster(-1), Escape: () => this.choose({})};
        if (!acts[event.key])
            return;
        event.preventDefault();
        acts[event.key]();
    }

    setSpeed(by) {
        this.speed = SPEEDS[Math.max(0, Math.min(SPEEDS.length - 1, SPEEDS.indexOf(this.speed) + by))];
        this.get('speed').value = this.speed;
    }

    /* Selects the nearest node within 8 pixels of the pointer, or else the agent whose box was clicked. */
    click(drawn, event) {
        let nearest = 8, node = null;
        for (const [which, [x, y, wide, high]] of drawn.places) {
            const far = Math.max(0, x - event.offsetX, event.offsetX - x - wide, y - event.offsetY, event.offsetY - y - high);
            if (far <= nearest)
                [nearest, node] = [far, which];
        }
        const agent = drawn.agentAt(event.offsetX, event.offsetY);
        this.choose(node !== null ? {node: drawn.run.nodes.name[node]} : agent ? {agent} : {});
    }

    find(name) {
        if (this.data.runs.some(run => run.agents.some(agent => agent.name === name)))
            this.choose({agent: name});
        else if (this.data.runs.some(run => run.classes.name.includes(name)))
            this.choose({class: name});
        else
            this.choose(name ? {node: name} : {});
    }

    choose(what) {
        const same = ['node', 'agent', 'class'].every(kind => what[kind] === this.chosen[kind]);
        this.chosen = same ? {} : what;
        this.get('find').value = Object.values(this.chosen)[0] ?? '';
        this.draw();
    }

    /* ---- time ------------------------------------------------------------------------------------ */

    go(t) {
        this.t = Math.max(0, Math.min(this.data.end, t));
        this.draw();
    }

    play(on) {
        this.playing = on;
        this.get('play').textContent = on ? 'Pause' : 'Play';
        if (on && this.t >= this.data.end)
            this.t = 0;
        let before = performance.now();
        const frame = now => {
            if (!this.playing)
                return;
            this.t = Math.min(this.data.end, this.t + (now - before) * this.speed);
            before = now;
            if (this.t >= this.data.end)
                this.play(false);
            this.draw();
            requestAnimationFrame(frame);
        };
        if (on)
            requestAnimationFrame(frame);
        else
            this.draw();
    }

    /* run.html#t=120&node=mn3 opens the page there. */
    readAddress() {
        const given = new URLSearchParams(location.hash.slice(1));
        const begin = given.has('t') ? Number(given.get('t')) * 1000 || 0 : this.data.runs[0].warm_up;
        this.t = Math.max(0, Math.min(this.data.end, begin));
        const kind = ['node', 'agent', 'class'].find(one => given.get(one));
        if (kind)
            this.choose({[kind]: given.get(kind)});
    }

    writeAddress() {
        const given = new URLSearchParams({t: (this.t / 1000).toFixed(1), ...this.chosen});
        history.replaceState(null, '', '#' + given);
    }

    /* ---- drawing --------------------------------------------------------------------------------- */

    draw() {
        const {data, t} = this, colours = readColours(data);
        this.get('clock').value = timeText(data, t);
        this.get('time').value = t;
        this.get('time').setAttribute('aria-valuetext', timeText(data, t));
        drawLanes(data, this.get('line'), t, colours);
        for (const panel of this.panels)
            this.drawPanel(panel, colours);
        /* During playback the texts change at most twice a second, so that they can be read. */
        const chosen = JSON.stringify(this.chosen), wanted = [chosen, this.chosen.agent ? Math.floor(t / 1000) : 0].join();
        const soon = this.playing && chosen === this.toldOf && performance.now() - this.told < 500;
        if (wanted !== this.wanted && !soon) {
            drawStory(data, this.get('story'), t, this.chosen);
            Object.assign(this, {wanted, toldOf: chosen, told: performance.now()});
        }
        if (!this.playing)
            this.writeAddress();
    }

    drawPanel(panel, colours) {
        const {run} = panel, t = Math.min(this.t, run.end - 1);
        const view = {colours, chosen: this.chosen, glides: this.playing, expired: run.expiredAt(t),
                      rejected: run.rejectedAt(t), unacknowledged: run.unacknowledgedAt(t),
                      losing: run.losing(t - (this.playing ? 200 * this.speed : 0), t)};
        panel.agentsDrawn = {run, ...drawAgents(this.data, run, panel.agents, t, view)};
        panel.cellsDrawn = {run, ...drawCells(this.data, run, panel.cells, t, view)};
        const {groups, without} = panel.agentsDrawn, home = run.countAtHome(t);
        const {bound, atFailed, rejected, expired, unacknowledged, unknown} = run.countByState(groups, t);
        const out = run.countInOutage(t);
        const lost = run.lostSoFar[countUpTo(run.losses.t, t) - 1] ?? 0;
        const doubt = unknown ? ` (${unknown} of them to an unknown one)` : '';
        panel.now.textContent = [plural(bound, 'node') + ' bound to a working agent' + doubt,
            ...(atFailed ? [`${atFailed} to a failed agent`] : []),
            ...(rejected ? [`${rejected} rejected but still in a binding cache`] : []),
            ...(unacknowledged ? [`${unacknowledged} not yet registered (no acknowledgement received)`] : []),
            ...(expired ? [`${expired} with an expired registration`] : []), `${without} without an agent`,
            ...(home ? [`${home} at home`] : []), ...(out ? [`${out} in an outage`] : []),
            plural(countUpTo(run.moves, t), 'reassignment') + ' so far', plural(lost, 'packet') + ' lost' + (run.warm_up ? ' (both include the warm-up)' : '')].join(', ');
        if (panel.details.open)
            this.drawNumbers(panel, t);
    }

    drawNumbers(panel, t) {
        panel.numbers.replaceChildren(...panel.run.agents.map((agent, k) => {
            const i = Math.max(0, panel.run.sampleAt(agent, t));
            const load = panel.run.absenceAt(agent, t) ? panel.run.stateText(agent, t) : panel.run.loadText(agent, t);
            const queue = panel.run.queueAt(agent, t)?.packets ?? '-';
            const values = [agent.name, load, queue, panel.agentsDrawn.groups[k].length, agent.dropped[i]];
            return element('tr', {}, ...values.map(value => element('td', {}, String(value ?? ''))));
        }));
    }
}

addEventListener('DOMContentLoaded', async () => {
    if (!window.DecompressionStream)
        return;                     /* a browser before 2023: the still picture stays */
    const data = await readData();
    document.getElementById('live').hidden = false;
    document.documentElement.classList.add('playing');
    window.page = new Page(data);
});
