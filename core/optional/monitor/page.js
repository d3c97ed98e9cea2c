// The live page. It reads the same /metrics as Prometheus, and keeps the last minute itself.
'use strict';

const POLL_MS = 200;
const SPAN_SECONDS = 60;
const element = (id) => document.getElementById(id);

// --- Samples ---

class Sample {
  constructor(text) {
    this.series = {};
    for (const [, name, pairs, value] of text.matchAll(/^synod_(\w+)\{(.*)\} (\S+)$/gm)) {
      const labels = [...pairs.matchAll(/(\w+)="((?:\\.|[^"\\])*)"/g)]
          .map(([, key, label]) => [key, label.replace(/\\(["\\])/g, '$1')]);
      (this.series[name] ??= []).push({...Object.fromEntries(labels), value: Number(value)});
    }
    this.time = this.get('status_timestamp_seconds');
    this.seenAt = performance.now();
  }

  all(name) { return this.series[name] ?? []; }

  // NaN if there is no such series.
  get(name, labels = {}) {
    const fits = (each) => Object.entries(labels).every(([key, label]) => each[key] === label);
    return this.all(name).find(fits)?.value ?? NaN;
  }
}

// What happened between two samples. A restart resets the counters, and gives NaN.
class Interval {
  constructor(before, now) { Object.assign(this, {before, now}); }

  growth(name, labels) {
    const growth = this.now.get(name, labels) - this.before.get(name, labels);
    return growth >= 0 ? growth : NaN;
  }

  rate(name, labels) { return this.growth(name, labels) / (this.now.time - this.before.time); }

  // Interpolates within a bucket, as Prometheus does.
  quantile(name, share) {
    const rank = share * this.growth(`${name}_count`);
    let lower = 0, below = 0;
    for (const {le} of rank > 0 ? this.now.all(`${name}_bucket`) : []) {
      if (le === '+Inf') return lower;
      const count = this.growth(`${name}_bucket`, {le});
      if (count >= rank) return lower + (le - lower) * (rank - below) / (count - below);
      [lower, below] = [Number(le), count];
    }
    return NaN;
  }
}

// --- Numbers ---

function scaled(value, units) {
  if (!Number.isFinite(value)) return '–';
  if (value >= 999.5 && units.length > 1) return scaled(value / 1000, units.slice(1));
  return Number(value.toPrecision(3)) + units[0];
}
const count = (value) => scaled(value, ['', 'k', 'M']);
const seconds = (value) => scaled(value * 1e6, [' µs', ' ms', ' s']);
const bytes = (value, per = '') => scaled(value, [' B', ' kB', ' MB', ' GB', ' TB'].map((unit) => unit + per));
const appends = (last, outcome) => last.rate('appends_total', {outcome});

// --- Plots ---

class Plot {
  // `lines` maps one or two names to functions of an Interval.
  constructor(title, format, lines) {
    Object.assign(this, {format, lines: Object.entries(lines), points: []});
    this.section = element('plot').content.firstElementChild.cloneNode(true);
    this.section.querySelector('h2').textContent = title;
    element('history').before(this.section);
  }

  add(last) {
    const time = last.now.time;
    const values = this.lines.map(([, valueOf]) => valueOf(last));
    this.points = [...this.points.filter((point) => point.time > time - SPAN_SECONDS && point.time < time), {time, values}];
    const most = Math.max(0, ...this.points.flatMap((point) => point.values).filter(Number.isFinite)) || 1;
    const top = [1, 2, 5, 10].map((step) => step * 10 ** Math.floor(Math.log10(most))).find((each) => each >= most);
    this.section.querySelector('text').textContent = this.format(top);
    this.lines.forEach(([name], line) => {
      const style = ['first', 'second'][line];
      this.section.querySelector(`span.${style}`).textContent = `${name} ${this.format(values[line])}`;
      this.section.querySelector(`path.${style}`).setAttribute('d', this.path(line, time, top));
    });
  }

  // The line has a gap where samples are missing.
  path(line, now, top) {
    return this.points.filter(({values}) => Number.isFinite(values[line])).map(({time, values}, i, all) => {
      const pen = i > 0 && time - all[i - 1].time < 2 ? 'L' : 'M';
      return `${pen}${300 - 300 * (now - time) / SPAN_SECONDS} ${108 - 90 * values[line] / top}h0`;
    }).join('');
  }
}

const quantiles = (name) => ({median: (last) => last.quantile(name, 0.5), p99: (last) => last.quantile(name, 0.99)});
const plots = [
  new Plot('Rounds a second', count, {applied: (last) => last.rate('applied_round')}),
  new Plot('Appends a second at this node', count,
           {'ok': (last) => appends(last, 'ok'), 'not ok': (last) => appends(last, 'failed') + appends(last, 'unknown')}),
  new Plot('Append latency', seconds, quantiles('append_duration_seconds')),
  new Plot('Sync latency', seconds, quantiles('sync_duration_seconds')),
  new Plot('Queues', count, {'in flight': ({now}) => now.get('in_flight_rounds'), 'waiting': ({now}) => now.get('queued_appends')}),
  new Plot('Storage', bytes, {used: ({now}) => now.get('storage_used_bytes'), snapshot: ({now}) => now.get('snapshot_size_bytes')}),
];

// --- Text ---

// Leaves equal text alone, so that the reader can select it.
function say(target, text, style = '') {
  if (target.textContent !== text) target.textContent = text;
  target.className = style;
}

// A cell is a text, or a pair of a text and a style.
function fill(table, rows) {
  while (table.rows.length > rows.length) table.deleteRow(-1);
  rows.forEach((cells, i) => {
    const row = table.rows[i] ?? table.insertRow();
    cells.forEach((cell, j) => say(row.cells[j] ?? row.insertCell(), ...[cell].flat()));
  });
}

// `checks` maps each kind of trouble to a metric that is 0 during it.
function health(now, id, checks, labels) {
  const trouble = Object.keys(checks).find((name) => !now.get(checks[name], labels));
  return trouble ? [trouble, 'bad'] : [now.get('leader_id') === Number(id) ? 'leader' : 'up', 'good'];
}

function showMembers(last, id) {
  const now = last.now;
  const own = [`${id} (this node)`, health(now, id, {'no state': 'has_state', 'passive': 'is_active'}), '', '', '', '', ''];
  const peers = now.all('peer_up').map(({peer}) => [
    peer, health(now, peer, {down: 'peer_up', passive: 'peer_is_active', behind: 'peer_caught_up'}, {peer}),
    count(now.get('peer_lag_rounds', {peer})), seconds(now.get('peer_round_trip_seconds', {peer})),
    bytes(last.rate('peer_sent_bytes_total', {peer}), '/s'), bytes(last.rate('peer_received_bytes_total', {peer}), '/s'),
    bytes(now.get('peer_queued_bytes', {peer})),
  ]);
  fill(element('members'), [own, ...peers].sort((a, b) => parseInt(a[0]) - parseInt(b[0])));
}

function show(last) {
  const {synod_cluster: cluster, synod_node: id} = last.now.all('info')[0];
  const leader = last.now.get('leader_id'), losses = last.now.get('tolerated_losses');
  document.title = `${cluster}, node ${id}`;
  say(element('name'), document.title);
  say(element('leader'), ...leader ? [`Node ${leader} leads`, 'good'] : ['No leader', 'bad']);
  say(element('margin'), `Nodes to spare: ${losses}`, losses ? '' : 'bad');
  element('main').className = '';
  showMembers(last, id);
  for (const plot of plots) plot.add(last);
}

function showEvents(text) {
  const events = [...text.matchAll(/^(\S+)T(\S+)Z (.*)$/gm)].reverse();
  fill(element('events'), events.map(([, day, time, what]) => [`${day} ${time} UTC`, what]));
}

function showTrouble(text) {
  say(element('leader'), text, 'bad');
  element('main').className = 'stale';
}

// --- Polling ---

async function load(path) {
  const response = await fetch(path, {signal: AbortSignal.timeout(2000)});
  if (!response.ok) throw new Error(response.statusText);
  return response.text();
}

let recent = [];  // The samples of about the last second.

function take([metrics, events]) {
  const now = new Sample(metrics), before = recent.at(-1);
  if (now.time === before?.time) {
    showEvents(events);
    if (now.seenAt - before.seenAt > 2000) showTrouble('This node’s thread hangs');
    return;
  }
  recent = [...recent.slice(-5), now];
  show(new Interval(recent[0], now));
  showEvents(events);
}

function poll() {
  Promise.all([load('metrics'), load('events')])
      .then(take, () => {
        recent = [];
        showTrouble('This node does not answer');
      })
      .finally(() => setTimeout(poll, POLL_MS));
}
poll();
