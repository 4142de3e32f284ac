// Records in lists, and one of them in full.
import { $, ask, bytes, dayAndClock, make, moment, report, route, save, size, text, whole } from './page.js';
import { layOut } from './layout.js';
import { mark } from './transactions.js';
import { counted } from './view.js';

const shown = new WeakMap(); // the record of each list item

const shownKey = ({ key, isKeyBinary }) => (isKeyBinary ? `(binary) ${key}` : key || '(empty)');

export function item(one) {
  const entry = make('li');
  entry.dataset.offset = one.offset;
  const offset = make('button', 'offset', whole.format(one.offset));
  offset.type = 'button';
  offset.title = 'Show this record in full';
  const value = make('code', one.isText ? '' : 'hex', one.value + (one.isCut ? ' …' : ''));
  if (one.bytes === 0) value.append(make('em', '', one.isNull ? 'null' : 'empty'));
  if (one.key !== undefined) value.prepend(one.key ? make('b', 'key', shownKey(one)) : make('em', 'key', 'empty key'));
  value.prepend(...mark(one));
  const [count, unit] = bytes(one.bytes);
  entry.append(offset, value, make('span', 'quiet', `${one.isText ? '' : 'binary · '}${count} ${unit} · ${moment(one.at)}`));
  shown.set(entry, one);
  return entry;
}

// Whether the user is about to choose an item, so that the list must not move.
export function isHeld(list) {
  const points = matchMedia('(hover: hover)').matches && list.matches(':hover');
  return points || list.querySelector(':focus-visible') !== null;
}

const sheet = $('record');
let open = null; // the record on the sheet
let value = null; // its value, once it has come

async function show(one) {
  open = one;
  value = null;
  $('record-title').replaceChildren(`Record ${whole.format(one.offset)} `, ...mark(one));
  text($('record-value'), '');
  const lines = [...(one.key === undefined ? [] : [`key: ${shownKey(one)}`]), ...(one.headers || [])];
  if (one.moreHeaders) lines.push(`and ${counted(one.moreHeaders, 'more header')}`);
  $('record-headers').replaceChildren(...lines.map((line) => make('li', '', line)));
  $('record-save').disabled = true;
  const about = `${size(one.bytes)}, appended ${dayAndClock(one.at)}`;
  text($('record-about'), about);
  if (!sheet.open) sheet.showModal();
  await report($('record-about'), async () => {
    const response = await ask(route(`value?offset=${one.offset}`));
    const found = new Uint8Array(await response.arrayBuffer());
    if (open !== one) return $('record-about').textContent; // another one was chosen meanwhile
    value = found;
    $('record-save').disabled = Boolean(one.isNull);
    if (one.isNull) return `${about} · null`;
    const laidOut = layOut(value);
    text($('record-value'), laidOut.text);
    return `${about} · ${value.length === 0 ? 'empty' : laidOut.kind}${laidOut.isCut ? '. This is the beginning of the value. The download has all of it.' : ''}`;
  });
}

for (const list of [$('tail'), $('found')]) {
  list.addEventListener('click', (event) => {
    const entry = event.target.closest('li');
    const isMarking = getSelection().toString() !== '';
    if (entry && (!isMarking || event.target.closest('button'))) show(shown.get(entry));
  });
}

$('record-save').addEventListener('click', () => save(`record-${open.offset}`, [value]));

// A click beside a sheet closes it, as its button and the escape key do.
for (const one of document.querySelectorAll('dialog')) {
  one.addEventListener('click', (event) => {
    if (event.target === one) one.close();
  });
}
