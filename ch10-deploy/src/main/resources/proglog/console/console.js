// The page shows the events of one console. If that console fails, it switches to another one of the cluster.
// Values come from clients, so they are inserted as text, never as markup.
import { $, at, bytes, chosen, halt, home, isAlmostFull, make, moment, publish, seconds, sentence, size, switchTo, text, whole, zone } from './page.js';
import { listen } from './events.js';
import { authorization, onNewToken, visit } from './token.js';
import { isHeld, item } from './records.js';
import { settings } from './consumers.js';
import './forms.js';
import { recordsOn } from './logs.js';
import './router.js';

const root = document.documentElement;
const callable = new Set([home, ...root.dataset.consoles.split(' ').filter(Boolean)]);
const SILENCE_TIMEOUT = 3000; // milliseconds without an event until the console counts as down
const CONNECT_TIMEOUT = 1500; // milliseconds for the first event of a console that is tried

let state = null; // the last event
const known = new Map(); // the last status of each node, from any console
let homeName = ''; // the node that served the page
let skew = 0; // this clock minus that console's, in milliseconds

function svg(tag, attributes) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  return element;
}

function announce(words) {
  $('say').textContent = words;
}

// ---- the connection

let source = null;
let heard = 0; // time of the last event, on the monotonic clock
let searching = false;
let tried = 0;
let lostName = '';

function open(host) {
  if (source) source.close();
  const onEvent = (data) => {
    if (source !== own) return;
    heard = performance.now();
    connected(host);
    show(JSON.parse(data));
  };
  const onEnd = (rejection) => {
    if (source !== own) return;
    if (host === home && [401, 403].includes(rejection?.status)) lock(rejection);
    else reconnect();
  };
  const own = listen(host, onEvent, onEnd);
  source = own;
  heard = performance.now();
}

// Replaces the views by what the user can do. No retry can help, so the page sends no further request.
async function lock(rejection) {
  source = null;
  searching = false;
  halt();
  link('trying', 'No access');
  for (const part of [document.querySelector('main'), $('sections'), $('gone')]) part.hidden = true;
  $('locked').hidden = false;
  onNewToken(() => location.reload());
  const isStale = 'authorization' in authorization(home);
  const lack = isStale ? 'The token of this browser is no longer valid.' : 'This browser has shown neither a token nor a certificate.';
  text($('locked-reason'), rejection.status === 401 ? lack : sentence((await rejection.json()).error));
}

function connected(host) {
  if (!searching && at === host) return;
  searching = false;
  tried = 0;
  switchTo(host);
}

function candidates() {
  const others = state ? state.nodes.filter((node) => node.status && node.name !== homeName) : [];
  others.sort((a, b) => b.isReached - a.isReached || (a.name === lostName) - (b.name === lostName));
  return [...others.map((node) => [node.name, node.status.console]), [homeName || 'this node', home]];
}

function reconnect() {
  source.close();
  source = null;
  if (!searching) {
    searching = true;
    tried = 0;
    lostName = state ? state.self : '';
    markLostNode();
  }
  const all = candidates();
  const [name, host] = all[tried % all.length];
  tried++;
  gone(lostName ? `Lost the connection to ${lostName}. Trying ${name} at ${host} …` : `There is no response from ${host}. Trying again …`);
  link('trying', 'Trying ' + name);
  const pause = tried === 1 ? 0 : tried > all.length ? 600 : 150;
  if (!callable.has(host)) {
    // The policy forbids calling it from here. If no other console responds, open its page instead.
    if (tried > all.length) visit(host);
    else setTimeout(tryNext, 0);
    return;
  }
  setTimeout(() => {
    if (searching && source === null) open(host);
  }, pause);
}

function tryNext() {
  if (searching && source === null) {
    source = { close() {} };
    reconnect();
  }
}

// A failed node cannot report its own failure.
function markLostNode() {
  if (!state) return;
  addEvent(Date.now() - skew, 'down', `no connection to ${lostName}`);
  announce(`no connection to ${lostName}`);
  const node = state.nodes.find((one) => one.name === lostName);
  if (node) node.isReached = false;
  draw();
}

function gone(words, host) {
  const line = $('gone');
  line.hidden = false;
  line.replaceChildren(words);
  if (host) {
    const link = make('a', '', 'Open its own page');
    link.href = `${location.protocol}//${host}/console${location.hash}`;
    link.addEventListener('click', (event) => {
      event.preventDefault();
      visit(host);
    });
    line.append(' ', link);
  }
}

function link(kind, words) {
  $('link').dataset.state = kind;
  text($('link-text'), words);
}

setInterval(() => {
  const quiet = performance.now() - heard;
  if (source && quiet > (searching ? CONNECT_TIMEOUT : SILENCE_TIMEOUT)) reconnect();
  stopwatch();
}, 100);

// ---- the state

function show(next) {
  const before = state;
  state = next;
  for (const node of next.nodes) {
    if (node.status) known.set(node.name, node.status);
    else node.status = known.get(node.name);
  }
  skew = Date.now() - next.now;
  if (at === home) homeName = next.self;
  compare(before, next);
  link(at === home ? 'live' : 'elsewhere', at === home ? 'Live' : `Live, from ${next.self}`);
  if (at === home) {
    $('gone').hidden = true;
  } else {
    gone(`${homeName || 'The node'}, which served this page, is down. This is the cluster as seen by ${next.self}.`, at);
    const own = next.nodes.find((node) => node.name === homeName);
    if (own && own.isReached) open(home); // it is back
  }
  for (const change of next.reigns) leadershipChanged(change);
  measure(next);
  draw();
}

function compare(before, next) {
  if (!before) return;
  for (const node of next.nodes) {
    const old = before.nodes.find((one) => one.name === node.name);
    if (!old) {
      addEvent(next.now, 'back', `${node.name} has joined`);
    } else if (old.isReached && !node.isReached) {
      addEvent(next.now, 'down', `${node.name} is down`);
      announce(`${node.name} is down`);
    } else if (!old.isReached && node.isReached) {
      addEvent(next.now, 'back', `${node.name} is ${old.status ? 'back' : 'reachable'}`);
      announce(`${node.name} is back`);
    }
  }
  for (const old of before.nodes) {
    if (!next.nodes.some((node) => node.name === old.name)) {
      addEvent(next.now, 'down', `${old.name} is no longer a voter`);
    }
  }
}

function draw() {
  text($('cluster'), state.cluster);
  text($('self'), state.self);
  if (!$('nodes-view').hidden) document.title = state.leader ? `${state.leader} leads · Proglog` : 'no leader · Proglog';
  document.querySelector('main').classList.toggle('stale', searching);
  drawLeader();
  drawNodes();
  drawRing();
  drawPace();
  drawTail();
  drawEvents();
  publish(state, searching);
}

const role = (node) => (node.isReached ? node.status.role : node.status ? 'down' : 'unknown');
const leads = (node) => node.isReached && node.name === state.leader && role(node) === 'leader';

// ---- the leader

let missing = 0; // since when there is no leader, on the monotonic clock
let led = ''; // the previous leader
const gaps = new Map(); // time without a leader, by the term that ended it

function drawLeader() {
  const leader = state.nodes.find(leads);
  const line = $('leader');
  text($('term'), String(state.term));
  if (leader) {
    if (missing) gaps.set(state.term, performance.now() - missing);
    if (led && (led !== leader.name || missing)) announce(`${leader.name} leads in term ${state.term}`);
    missing = 0;
    led = leader.name;
    line.dataset.state = 'leads';
    text(line, searching ? `${leader.name} led when last seen` : `${leader.name} leads`);
    const change = state.reigns.findLast((one) => one.leader === leader.name && one.term === state.term);
    const gap = gaps.get(state.term);
    text($('since'), (change ? `since ${moment(change.at)}` : '') + (gap ? `, after ${seconds(gap)} without a leader` : '') || '\u00a0');
    return;
  }
  if (!missing) {
    missing = performance.now();
    announce(led ? `${led} no longer leads` : 'no leader');
  }
  line.dataset.state = 'none';
  text(line, searching ? 'The leader is unknown' : state.nodes.some((node) => role(node) === 'candidate') ? 'Electing a leader' : 'No leader');
  stopwatch();
}

function stopwatch() {
  if (missing) text($('since'), `${seconds(performance.now() - missing)} without a ${searching ? 'known ' : ''}leader`);
}

// ---- the nodes

const cards = new Map();

function drawNodes() {
  const most = Math.max(1, ...state.nodes.map((node) => disk(node)));
  for (const node of state.nodes) {
    if (!cards.has(node.name)) {
      const card = $('node').content.cloneNode(true).firstElementChild;
      card.dataset.name = node.name;
      text(card.querySelector('h3'), node.name);
      card.querySelector('button').addEventListener('click', () => settings(node.name));
      cards.set(node.name, card);
      const after = [...$('nodes').children].find((other) => other.dataset.name > node.name);
      $('nodes').insertBefore(card, after || null);
    }
    drawNode(cards.get(node.name), node, most);
  }
  for (const [name, card] of cards) {
    if (!state.nodes.some((node) => node.name === name)) {
      card.remove();
      cards.delete(name);
    }
  }
}

const disk = (node) => (node.status ? node.status.segments.reduce((sum, one) => sum + one.bytes, 0) : 0);

function drawNode(card, node, most) {
  const status = node.status;
  card.dataset.role = role(node);
  text(card.querySelector('.role'), (searching && node.isReached ? 'was ' : '') + role(node) + (node.hasVote ? '' : ', non-voter'));
  text(card.querySelector('.address span'), (node.rpc || 'not a member') + (node.name === state.self ? ' · this view' : ''));
  if (!status) return;
  text(card.querySelector('.t'), whole.format(status.term));
  text(card.querySelector('.c'), whole.format(status.commit));
  text(card.querySelector('.l'), node.lag < 0 || !node.isReached ? '–' : whole.format(node.lag));
  card.querySelector('.l').classList.toggle('behind', node.lag > 0);
  const records = status.next - status.first + recordsOn(node.name);
  text(card.querySelector('.n'), node.isReached && records >= 0 ? whole.format(records) : '–');
  drawFree(card.querySelector('.f'), status.disk);
  drawSegments(card, status.segments, most);
}

function drawFree(cell, disk) {
  text(cell, disk.total ? size(disk.free) : '–');
  cell.classList.toggle('behind', isAlmostFull(disk));
}

// All nodes have the same scale.
function drawSegments(card, segments, most) {
  const bar = card.querySelector('.segments');
  const step = Math.ceil(segments.length / 60);
  const groups = [];
  for (let i = 0; i < segments.length; i += step) {
    const group = segments.slice(i, i + step);
    groups.push({
      first: group[0].first,
      next: group[group.length - 1].next,
      bytes: group.reduce((sum, one) => sum + one.bytes, 0),
    });
  }
  while (bar.children.length > groups.length) bar.lastChild.remove();
  groups.forEach((group, i) => {
    const block = bar.children[i] || bar.appendChild(make('i'));
    const [count, unit] = bytes(group.bytes);
    block.style.width = `${(100 * group.bytes) / most}%`;
    block.className = i === groups.length - 1 ? 'active' : '';
    block.title = `entries ${whole.format(group.first)} to ${whole.format(group.next - 1)}, ${count} ${unit}`;
  });
  const [count, unit] = bytes(segments.reduce((sum, one) => sum + one.bytes, 0));
  const words = `${segments.length} ${segments.length === 1 ? 'segment' : 'segments'}, ${count} ${unit}`;
  if (bar.getAttribute('aria-label') !== words) bar.setAttribute('aria-label', words);
  text(card.querySelector('.count'), words);
  text(card.querySelector('.entries'), segments.length ? `default log: entries ${whole.format(segments[0].first)} to ${whole.format(segments.at(-1).next - 1)}` : '');
}

// ---- the ring: the leader and its followers

const dots = new Map();

function place(i, count) {
  const angle = -Math.PI / 2 + (2 * Math.PI * i) / count;
  return [160 + (count === 1 ? 0 : 108 * Math.cos(angle)), 88 + (count === 1 ? 0 : 58 * Math.sin(angle))];
}

function drawRing() {
  const ring = $('ring');
  const leader = state.nodes.findIndex(leads);
  const names = state.nodes.map((node) => node.name).join(' ');
  if (ring.dataset.names !== names) {
    ring.dataset.names = names;
    ring.replaceChildren();
    dots.clear();
    state.nodes.forEach((node, i) => {
      const [x, y] = place(i, state.nodes.length);
      const line = svg('line', { class: 'wire', x2: x, y2: y, x1: x, y1: y });
      ring.prepend(line);
      const dot = svg('g', { class: 'dot' });
      const label = svg('text', node.name.length > 4 ? { x, y: y + 36 } : { class: 'inside', x, y: y + 5 });
      label.textContent = node.name;
      dot.append(svg('circle', { class: 'halo', cx: x, cy: y, r: 30 }), svg('circle', { class: 'core', cx: x, cy: y, r: 21 }), label);
      ring.append(dot);
      dots.set(node.name, { dot, line });
    });
  }
  const busy = state.nodes.some((node) => node.isReached && node.status.pace.appended > 0);
  ring.classList.toggle('busy', busy);
  const [x, y] = place(Math.max(0, leader), state.nodes.length);
  state.nodes.forEach((node, i) => {
    const { dot, line } = dots.get(node.name);
    dot.dataset.role = i === leader ? 'leader' : role(node) === 'leader' ? 'follower' : role(node);
    line.classList.toggle('on', leader >= 0 && i !== leader && node.isReached);
    if (leader >= 0) {
      line.setAttribute('x1', x);
      line.setAttribute('y1', y);
    }
  });
  const words = state.nodes.map((node) => `${node.name} ${role(node)}`).join(', ');
  if (ring.getAttribute('aria-label') !== words) ring.setAttribute('aria-label', words);
}

// ---- throughput

const samples = []; // records appended per second, one sample a second
let sampled = 0;
const WARM_UP = 5000; // milliseconds; a node reports zero until it has sampled its metrics twice

function measure(next) {
  if (performance.now() - sampled < 950) return;
  if (!samples.length && performance.now() < WARM_UP && total(next, 'appended') === 0) return;
  sampled = performance.now();
  samples.push(total(next, 'appended'));
  if (samples.length > 60) samples.shift();
}

function total(of, name) {
  return of.nodes.reduce((sum, node) => sum + (node.isReached ? node.status.pace[name] : 0), 0);
}

function drawPace() {
  // Every node leads some partitions, and percentiles cannot be added, so the slowest node counts.
  const worst = (name) => Math.max(0, ...state.nodes.map((node) => (node.isReached ? node.status.pace[name] : 0)));
  const millis = (value) => (value === 0 ? '–' : value >= 0.1 ? whole.format(value * 1000) : (value * 1000).toFixed(1));
  const [volume, unit] = bytes(total(state, 'bytes'));
  const figures = {
    appended: whole.format(total(state, 'appended')),
    read: whole.format(total(state, 'read')),
    volume,
    latency: millis(worst('median')),
    slow: millis(worst('slowest')),
  };
  for (const [id, words] of Object.entries(figures)) text($(id), searching || !samples.length ? '–' : words);
  text($('volume-unit'), unit + '/s');
  text($('peak'), samples.length ? `peak ${whole.format(Math.max(...samples))}/s` : '');
  const most = Math.max(10, ...samples);
  const points = samples.map((value, i) => {
    const x = 300 - (samples.length - 1 - i) * (300 / 59);
    return `${x.toFixed(1)} ${(57 - (52 * value) / most).toFixed(1)}`;
  });
  if (points.length > 1) {
    const left = points[0].split(' ')[0];
    $('spark').querySelector('.line').setAttribute('d', 'M' + points.join('L'));
    $('spark').querySelector('.area').setAttribute('d', `M${left} 60L${points.join('L')}L300 60Z`);
  }
}

// ---- records

function drawTail() {
  if (chosen) return;
  const list = $('tail');
  const own = state.nodes.find((node) => node.name === state.self).status;
  text($('range'), own.next > own.first ? `${whole.format(own.first)} to ${whole.format(own.next - 1)} on ${state.self}` : 'none yet');
  const newest = list.firstElementChild ? Number(list.firstElementChild.dataset.offset) : -1;
  if (newest >= 0 && isHeld(list)) return;
  if (state.records.length === 0 || state.records[0].offset === newest) {
    if (state.records.length === 0) list.replaceChildren();
    return;
  }
  const known = newest >= 0 && state.records.some((one) => one.offset === newest);
  const fresh = known ? state.records.filter((one) => one.offset > newest) : state.records;
  if (!known) list.replaceChildren();
  const items = fresh.map(item);
  if (known) items.forEach((item) => item.classList.add('fresh'));
  list.prepend(...items);
  while (list.children.length > state.records.length) list.lastElementChild.remove();
}

document.addEventListener('chosen', () => {
  $('tail').replaceChildren();
  if (state) drawTail();
});

// ---- events

const MAX_EVENTS = 30;
const events = [];
let areEventsCut = false;
const leadershipChanges = new Set();

function addEvent(when, kind, words, term) {
  events.push({ when, kind, words, term });
  events.sort((a, b) => b.when - a.when);
  areEventsCut ||= events.length > MAX_EVENTS;
  events.length = Math.min(events.length, MAX_EVENTS);
}

function leadershipChanged(change) {
  const key = change.term + ' ' + change.leader;
  if (leadershipChanges.has(key)) return;
  leadershipChanges.add(key);
  if (change.leader) addEvent(change.at, 'leads', `${change.leader} leads`, change.term);
  else addEvent(change.at, 'none', 'no leader', change.term);
}

let drawn = '';

function drawEvents() {
  const key = events.map((one) => one.when + one.words).join() + [...gaps.keys()].join();
  if (key === drawn) return;
  drawn = key;
  $('events').replaceChildren(
    ...events.map((one) => {
      const item = make('li');
      item.dataset.kind = one.kind;
      const gap = one.kind === 'leads' ? gaps.get(one.term) : 0;
      const more = (one.term ? `term ${one.term}` : '') + (gap ? ` · ${seconds(gap)} without a leader` : '');
      item.append(make('time', 'quiet', moment(one.when)), make('span', '', one.words), make('span', 'quiet', more));
      return item;
    }),
    ...(areEventsCut ? [make('li', 'quiet', 'Older events are not shown.')] : []),
  );
}

// ---- light and dark

function theme(name) {
  if (name) root.dataset.theme = name;
  const dark = name ? name === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  $('theme').setAttribute('aria-pressed', String(dark));
  return dark;
}

theme(localStorage.getItem('theme'));
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => theme(root.dataset.theme));
$('theme').addEventListener('click', () => {
  const name = theme(root.dataset.theme) ? 'light' : 'dark';
  localStorage.setItem('theme', name);
  theme(name);
});

text($('zone'), zone);
open(home);
