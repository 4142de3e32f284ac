// The forms that append records, and look for some.
import { $, ask, report, route, save, text, whole } from './page.js';
import { item } from './records.js';
import { counted } from './view.js';

const LARGEST = 100; // records in one response

// ---- produce

$('produce').addEventListener('submit', async (event) => {
  event.preventDefault();
  const button = event.target.querySelector('button');
  button.disabled = true;
  await report($('produced'), async () => {
    const body = JSON.stringify({ value: $('value').value, copies: Number($('copies').value) });
    const headers = { 'content-type': 'application/json' };
    const done = await (await ask(route('records'), { method: 'POST', headers, body })).json();
    $('value').select();
    const one = `offset ${whole.format(done.first)}`;
    const all = `offsets ${whole.format(done.first)} to ${whole.format(done.next - 1)}`;
    return `Stored ${done.next - done.first === 1 ? one : all} on the disks of a majority in ${(done.micros / 1000).toFixed(1)} ms.`;
  });
  button.disabled = false;
});

// ---- consume

let found = []; // the offsets of the records in the list
let rest = null; // the query that continues the last one
let searches = 0; // a later search ends an earlier one

$('consume').addEventListener('submit', (event) => {
  event.preventDefault();
  found = [];
  $('found').replaceChildren();
  search({
    from: $('from').value,
    before: $('before').value,
    contains: $('contains').value,
    count: $('count').value,
    fresh: $('fresh').checked,
    zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
  });
});

$('more').addEventListener('click', () => {
  if ($('more').dataset.does === 'stop') stop();
  else search(rest);
});

document.addEventListener('chosen', () => {
  searches++;
  found = [];
  $('found').replaceChildren();
  offer('');
  text($('consumed'), '');
  text($('produced'), '');
});

function stop() {
  searches++;
  offer('more');
}

function offer(what) {
  $('more').hidden = !what;
  $('more').dataset.does = what;
  text($('more'), what === 'stop' ? 'Stop' : 'More');
  $('download').disabled = found.length === 0;
}

// A node responds after a second with what it has found until then.
async function search(query) {
  const own = ++searches;
  let missing = Number(query.count);
  const first = { ...query };
  offer('stop');
  await report($('consumed'), async () => {
    let page;
    do {
      const response = await ask(route('records?') + new URLSearchParams({ ...query, count: missing }));
      page = await response.json();
      if (own !== searches) return $('consumed').textContent;
      found.push(...page.records.map((one) => one.offset));
      $('found').append(...page.records.map(item));
      missing -= page.records.length;
      query = { ...query, from: page.end, before: page.until, fresh: false };
      rest = { ...query, count: first.count };
      text($('consumed'), result(query, page));
    } while (missing > 0 && page.end < page.until);
    offer(page.end < page.until ? 'more' : '');
    return result(query, page);
  });
  if (own === searches && $('more').dataset.does === 'stop') offer('');
}

function result(query, page) {
  const count = whole.format(found.length);
  if (page.next === page.first) return 'The log is empty.';
  if (!query.contains) return `Read ${counted(found.length, 'record')}. The end offset is ${whole.format(page.next)}.`;
  return `Matching records: ${count} found before offset ${whole.format(page.end)}.`;
}

$('download').addEventListener('click', () =>
  report($('consumed'), async () => {
    const parts = [];
    for (let at = 0; at < found.length; at += LARGEST) {
      const query = new URLSearchParams(found.slice(at, at + LARGEST).map((offset) => ['offset', offset]));
      parts.push(await (await ask(route('download?') + query)).blob());
    }
    save('records.jsonl', parts);
    return `Saved ${counted(found.length, 'record')}.`;
  }),
);
