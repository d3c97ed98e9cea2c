// Adds the machines and groups to the live page, and uses the functions of page.js.
'use strict';

const GROUPS_POLL_MS = 1000;
const TONES = {'degraded': 'notable', 'moving': 'notable', 'awake': 'awake', 'resting': 'resting'};
const toneOf = (condition) => TONES[condition] ?? 'trouble';
const styleOf = (condition) => ({trouble: 'bad', notable: 'second'})[toneOf(condition)] ?? 'good';

// Only this constant text becomes markup.
element('main').insertAdjacentHTML('afterbegin', `
  <style>
    #cells { display: flex; flex-wrap: wrap; gap: 2px; margin: .5rem 0; }
    #cells span, #conditions span::before { width: 12px; height: 12px; border-radius: 2px; background: var(--tone); }
    #conditions span { margin-right: 1rem; white-space: nowrap; }
    #conditions span::before { content: ''; display: inline-block; margin-right: .3rem; }
    .trouble { --tone: var(--bad); }
    .notable { --tone: var(--second); }
    .awake { --tone: var(--first); }
    .resting { --tone: var(--line); }
    #machines-section { grid-column: 1 / -2; }
    #worst-section th { width: auto; }
    #worst td:nth-child(3), #worst td:last-child { overflow-wrap: anywhere; }
    #worst td:not(:nth-child(3), :last-child) { white-space: nowrap; }
    #catalog { margin: .5rem 0 0; }
  </style>
  <section class="wide">
    <h2 id="groups-title">Groups</h2>
    <strong id="trouble" role="status"></strong>
    <div id="cells" aria-hidden="true"></div>
    <div id="conditions"></div>
  </section>
  <section id="machines-section">
    <h2>Machines</h2>
    <table><thead><tr><th>Machine<th>State<th>Copies<th>Should lead</thead><tbody id="machines"></tbody></table>
  </section>
  <section><h2>All groups here</h2><table><tbody id="sums"></tbody></table></section>
  <section class="wide" id="worst-section">
    <h2>The worst groups here</h2>
    <table>
      <thead><tr><th>Group<th>Condition<th>Kind<th>Members<th>Leader<th>Lag<th>Storage<th>Failure</thead>
      <tbody id="worst"></tbody>
    </table>
  </section>
  <h2 class="wide" id="catalog">Group 0, which holds the catalog</h2>`);

// An item is a text, a style and perhaps a title.
function fillSpans(parent, items) {
  while (parent.children.length > items.length) parent.lastChild.remove();
  items.forEach(([text, style, title = ''], i) => {
    const span = parent.children[i] ?? parent.appendChild(document.createElement('span'));
    say(span, text, style);
    span.title = title;
  });
}

function showCensus({trouble, machines, cells, worst}) {
  say(element('trouble'), trouble || 'All groups here can work', trouble ? 'bad' : 'good');
  fillSpans(element('cells'), cells.map(([first, last, condition]) => [
    '', toneOf(condition), first === last ? `Group ${first}: ${condition}` : `Groups ${first} to ${last}: at worst ${condition}`,
  ]));
  fill(element('machines'), machines.map(([id, state, copies, leads]) => [
    id, [state, state === 'heard' ? 'good' : state.startsWith('unheard') ? 'bad' : 'second'], String(copies), String(leads),
  ]));
  fill(element('worst'), worst.map(([id, condition, kind, members, leader, lag, size, failure]) => [
    id, [condition, styleOf(condition)], kind, members, leader === '0' ? '–' : leader, count(lag), bytes(size), failure,
  ]));
}

let lastSums = null;

// `sample` is one of page.js. The groups in it may be older than group 0.
function showSums(sample) {
  const now = Object.assign(Object.create(sample), {time: sample.get('groups_timestamp_seconds')});
  if (!Number.isFinite(now.time) || now.time === lastSums?.time) return;
  const last = new Interval(lastSums ?? now, now);
  lastSums = now;
  const conditions = now.all('groups_here').filter(({value}) => value > 0);
  const here = conditions.reduce((sum, {value}) => sum + value, 0);
  say(element('groups-title'),
      `Groups: ${here} of ${now.get('groups_in_catalog')} are on this machine, which leads ${now.get('groups_leading')}`);
  fillSpans(element('conditions'), conditions.map(({condition, value}) => [`${value} ${condition}`, toneOf(condition)]));
  fill(element('sums'), [
    ['Appends a second', count(last.rate('groups_appends_total', {outcome: 'ok'}))],
    ['Syncs a second', count(last.rate('groups_journal_syncs_total'))],
    ['Memory', `${bytes(now.get('groups_memory_used_bytes'))} of ${bytes(now.get('groups_memory_budget_bytes'))}`],
    ['Journal', `${bytes(now.get('groups_journal_disk_bytes'))}, ${bytes(now.get('groups_journal_live_bytes'))} live`],
    ['Moves in the cluster', String(now.get('groups_open_moves'))],
  ]);
}

function pollGroups() {
  load('groups')
      .then((text) => {
        showCensus(JSON.parse(text));
        if (recent.length > 0) showSums(recent.at(-1));
      }, () => say(element('trouble'), 'The host does not report its groups', 'bad'))
      .finally(() => setTimeout(pollGroups, GROUPS_POLL_MS));
}
pollGroups();
