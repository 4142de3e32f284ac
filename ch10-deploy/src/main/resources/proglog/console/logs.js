// The list of partitions, and the last records of the chosen one.
import { $, ask, chosen, make, report, route, row, showsNodes, size, text, whole } from './page.js';
import { isHeld, item } from './records.js';
import { go, url, usualPause } from './view.js';

const LISTED = 100;

let logs = [];
let isKnown = false; // whether the last response had the list
let drawn = '';

/** The number of records in the replicas on a node; NaN while it is unknown. @type {(node: string) => number} */
export function recordsOn(node) {
  const counts = logs.flatMap((log) => log.copies.filter((one) => one.node === node).map((one) => Math.max(0, one.next - log.first)));
  return isKnown ? counts.reduce((sum, count) => sum + count, 0) : NaN;
}

function line(name, ...cells) {
  const button = make('button', '', name || 'the default log');
  button.type = 'button';
  button.dataset.log = name;
  button.setAttribute('aria-pressed', String(name === chosen));
  return row(button, ...cells);
}

function replicas(log) {
  const cell = make('span', log.copies.some((one) => one.note) ? 'behind' : '');
  text(cell, log.copies.map((one) => one.node + (one.note ? ` (${one.note})` : '')).join(', '));
  return cell;
}

function draw() {
  const matching = logs.filter((log) => log.name.toLowerCase().includes($('logs-filter').value.trim().toLowerCase()));
  const listed = matching.filter((log, i) => i < LISTED || log.name === chosen);
  $('logs-tools').hidden = logs.length <= LISTED && !$('logs-filter').value;
  text($('logs-count'), `${whole.format(listed.length)} of ${whole.format(logs.length)}`);
  const key = chosen + logs.length + JSON.stringify(listed);
  if (key === drawn) return;
  drawn = key;
  const focused = document.activeElement.dataset.log;
  $('node-partitions').hidden = logs.length === 0;
  $('logs').tBodies[0].replaceChildren(
    line('', '', 'on every node', '', ''),
    ...listed.map((log) =>
      line(log.name, log.leader || make('span', 'behind', 'none'), replicas(log), whole.format(log.next - log.first), size(log.bytes)),
    ),
  );
  [...$('logs').querySelectorAll('button')].find((one) => one.dataset.log === focused)?.focus({ preventScroll: true });
}

async function tail(log) {
  const newest = Number($('tail').firstElementChild?.dataset.offset ?? -1);
  const isEmpty = log.next === log.first;
  text($('range'), isEmpty ? `none yet in ${log.name}` : `${whole.format(log.first)} to ${whole.format(log.next - 1)} of ${log.name}`);
  const isDecided = !$('tail').querySelector('.badge:not(.bad)');
  if (isEmpty || !log.leader || (newest === log.next - 1 && isDecided) || (newest >= 0 && isHeld($('tail')))) return;
  const records = await (await ask(route('latest'))).json();
  if (chosen === log.name) $('tail').replaceChildren(...records.map(item));
}

function look() {
  return report($('logs-about'), async () => {
    const all = await (await ask('/console/logs')).json();
    isKnown = all.isKnown || all.logs.length > 0;
    if (!isKnown) return 'The partitions are unknown until a leader is elected.';
    logs = all.logs;
    const log = logs.find((one) => one.name === chosen);
    if (chosen && !log && showsNodes()) location.replace(url(['nodes'])); // it was deleted
    draw();
    if (log) await tail(log);
    return all.isKnown ? '' : 'The list may be out of date until a leader is elected.';
  });
}

async function watch() {
  const begun = performance.now();
  if (showsNodes()) await look();
  setTimeout(watch, usualPause(performance.now() - begun));
}

$('logs').addEventListener('click', (event) => {
  const button = event.target.closest('tr')?.querySelector('button');
  if (button) go(url(['nodes'], { log: button.dataset.log }));
});

$('logs-filter').addEventListener('input', draw);

document.addEventListener('nodes-view', () => {
  draw();
  look();
});

watch();
