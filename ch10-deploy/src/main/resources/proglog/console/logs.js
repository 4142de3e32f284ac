// The list of partitions, and the last records of the chosen one.
import { $, ask, chosen, make, report, route, row, sentence, showsNodes, size, text, whole } from './page.js';
import { isHeld, item } from './records.js';
import { go, url, usualPause } from './view.js';

const LISTED = 100;

let logs = [];
let isKnown = false; // whether the last response had the list
let drawn = '';

/** The number of records in the replicas on a node; NaN while it is unknown. @type {(node: string) => number} */
export function recordsOn(node) {
  const counts = logs.flatMap((log) => log.copies.filter((one) => one.node === node).map((one) => (log.isUnknown ? NaN : Math.max(0, log.records + one.next - log.next))));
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
  $('node-partitions').hidden = logs.length === 0 && !chosen;
  $('logs').tBodies[0].replaceChildren(
    line('', '', 'on every node', '', ''),
    ...listed.map((log) =>
      line(log.name, log.leader || make('span', 'behind', 'none'), replicas(log), ...(log.isUnknown ? ['–', '–'] : [whole.format(log.records), size(log.bytes)])),
    ),
  );
  [...$('logs').querySelectorAll('button')].find((one) => one.dataset.log === focused)?.focus({ preventScroll: true });
}

/** @param {string} reason */
function showNoTail(reason) {
  text($('range'), reason);
  $('tail').replaceChildren();
}

async function tail(log) {
  if (log.isUnknown) return showNoTail(`of ${log.name} are unknown until it has a leader`);
  if (log.next === log.first) return showNoTail(`none in ${log.name}`);
  const oldest = Number($('tail').lastElementChild?.dataset.offset ?? -1);
  const newest = Number($('tail').firstElementChild?.dataset.offset ?? -1);
  text($('range'), `${whole.format(log.first)} to ${whole.format(log.next - 1)} of ${log.name}${log.leader ? '' : ', which has no leader'}`);
  const isDecided = !$('tail').querySelector('.badge:not(.bad)');
  if (!log.leader || (newest === log.next - 1 && oldest >= log.first && isDecided) || (newest >= 0 && isHeld($('tail')))) return;
  const records = await (await ask(route('latest'))).json();
  if (chosen === log.name) $('tail').replaceChildren(...records.map(item));
}

/** @param {Error} failure */
function doubt(failure) {
  isKnown = false;
  $('logs').classList.add('stale');
  throw new Error(`${sentence(failure.message)} The list may be out of date.`);
}

function look() {
  return report($('logs-about'), async () => {
    const all = await (await ask('/console/logs').catch(doubt)).json();
    $('logs').classList.toggle('stale', !all.isKnown);
    isKnown = all.isKnown || all.logs.length > 0;
    if (!isKnown) return 'The partitions are unknown until a leader is elected.';
    logs = all.logs;
    const log = logs.find((one) => one.name === chosen);
    draw();
    // The forms keep a deleted partition: its user must not append to another log unawares.
    if (chosen && !log) showNoTail(`none, because there is no partition ${chosen}`);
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
