// The forms that append records, and look for some.
import { $, ask, chosen, report, route, text, whole, zone } from './page.js';
import { appendOnSubmit } from './append.js';
import { download } from './download.js';
import { item } from './records.js';
import { counted, place, remember } from './view.js';

const LARGEST = 100; // records in one response

const logName = () => chosen || 'the default log';

// ---- produce

appendOnSubmit($('produce'), $('produced'), () => {
  const log = logName();
  function describe(done) {
    $('value').select();
    const one = `offset ${whole.format(done.first)}`;
    const all = `offsets ${whole.format(done.first)} to ${whole.format(done.next - 1)}`;
    return `Stored ${done.next - done.first === 1 ? one : all} of ${log} on the disks of a majority in ${(done.micros / 1000).toFixed(1)} ms.`;
  }
  return { path: route('records'), body: { value: $('value').value, copies: Number($('copies').value) }, describe };
});

document.addEventListener('chosen', () => {
  text($('produce-title'), `Produce to ${logName()}`);
  text($('produced'), '');
});

// ---- consume

let found = []; // the offsets of the records in the list
let rest = null; // the query that continues the last one; null if that has reached its end
let searches = 0; // a later search ends an earlier one

function clear() {
  searches++;
  found = [];
  rest = null;
  $('found').replaceChildren();
  offer('');
  text($('consumed'), '');
  text($('downloaded'), '');
}

/** @type {(count: number) => void} */
function begin(count) {
  search({ from: $('from').value, before: $('before').value, contains: $('contains').value, fresh: $('fresh').checked, zone }, count);
}

$('consume').addEventListener('submit', (event) => {
  event.preventDefault();
  clear();
  remember({ from: '', before: '', contains: '', count: '' });
  begin(Number($('count').value));
});

$('more').addEventListener('click', () => {
  if ($('more').dataset.does === 'stop') stop();
  else search(rest, Number($('count').value));
});

document.addEventListener('nodes-view', () => {
  clear();
  const { query } = place();
  if (!query.has('from')) return;
  for (const name of ['from', 'before', 'contains']) $(name).value = query.get(name) ?? '';
  begin(Number(query.get('count') ?? $('count').value));
});

function stop() {
  searches++;
  offer(rest ? 'more' : '');
}

function offer(what) {
  $('more').hidden = !what;
  $('more').dataset.does = what;
  text($('more'), what === 'stop' ? 'Stop' : 'More');
  $('download').disabled = found.length === 0;
}

// A node responds after a second with what it has found until then.
async function search(query, count) {
  const own = ++searches;
  const wanted = found.length + count;
  offer('stop');
  await report($('consumed'), async () => {
    for (let next = query; next && found.length !== wanted; next = rest) {
      const response = await ask(route('records?') + new URLSearchParams({ ...next, count: Math.min(LARGEST, wanted - found.length) }));
      const page = await response.json();
      if (own !== searches || $('nodes-view').hidden) break;
      found.push(...page.records.map((one) => one.offset));
      $('found').append(...page.records.map(item));
      rest = page.end < page.until ? { ...next, from: page.end, before: page.until, fresh: false } : null;
      // Offsets name the same records at any time and in any zone.
      if (found.length) remember({ from: found[0], before: page.until, contains: query.contains, count: found.length });
      text($('consumed'), result(query, page));
    }
    return $('consumed').textContent;
  });
  if (own === searches) offer(rest ? 'more' : '');
}

function result(query, page) {
  const count = whole.format(found.length);
  if (page.next === page.first) return 'The log is empty.';
  if (!query.contains) return `Read ${counted(found.length, 'record')}. The end offset is ${whole.format(page.next)}.`;
  return `Matching records: ${count} found before offset ${whole.format(page.end)}.`;
}

$('download').addEventListener('click', (event) => {
  if (event.detail > 1) return;
  const records = found.map((offset) => ({ path: route('download'), offset }));
  download($('downloaded'), { name: 'records.jsonl', records, gaps: rest ? ['The file has only this list, which More continues.'] : [] });
});
