// The records of a topic, newest first, and one record in full.
import { ask, dayAndClock, make, report, save, size, text, whole, zone } from './page.js';
import { badge, box, button, changed, choice, counted, element, figures, get, go, heading, labelled, link, partitionChoice, place, remember, repeat, url } from './view.js';
import { grid, numbers } from './table.js';
import { download } from './download.js';
import { layOut } from './layout.js';
import { isHeld } from './records.js';
import { mark } from './transactions.js';

/** @typedef {import('./view.js').View} View */
/** @typedef {{kind: 'null' | 'text' | 'binary', text: string, bytes: number, isCut: boolean}} Field */
/** @typedef {{partition: number, offset: number, at: number, key: Field, value: Field, headers: {name: Field, value: Field}[], headerCount: number, outcome?: string}} TopicRecord */
/** @typedef {{records: TopicRecord[], cursor: string, reached: number, unavailable: number[], unconfirmed: number[], before: string}} Page */

const COUNT = '50'; // records on a page, unless the URL says otherwise
const MAX_REQUESTS = 30; // of one search, until the user asks for more
const NAMED_PARTITIONS = 20; // in a notice
const KEY_MATCHES = [['', 'contains'], ['text', 'is'], ['hex', 'is, in hex'], ['sha256', 'has SHA-256']];

/** @type {(topic: string) => string} */
export const topicPath = (topic) => `/console/topics/${encodeURIComponent(topic)}`;

/** @type {(topic: string, record: TopicRecord, route: string) => string} */
const logPath = (topic, { partition }, route) => `/console/logs/${topic}${partition ? ':' + partition : ''}/${route}`;

/** @type {(millis: number) => string} */
const exactTime = (millis) => `${dayAndClock(millis)}.${String(((millis % 1000) + 1000) % 1000).padStart(3, '0')}`;

/** Badges tell null, empty and binary data from any text. @type {(field: Field) => HTMLElement} */
function shown({ kind, text, bytes, isCut }) {
  if (bytes === 0) return badge(kind === 'null' ? 'null' : 'empty');
  const content = make('code', '', text + (isCut ? ' …' : ''));
  return kind === 'text' ? content : element('span', { className: 'quiet' }, badge('binary'), ' ', content);
}

/** @type {(record: TopicRecord) => HTMLElement} */
const shownValue = ({ key, value }) => (value.kind === 'null' && key.kind !== 'null' ? badge('null (tombstone)', 'warn') : shown(value));

/** The badge comes first, because the column may be too narrow for the rest. @type {(record: TopicRecord) => HTMLElement} */
function shownHeaders({ headers, headerCount }) {
  const all = headers.flatMap(({ name, value }, i) => [i ? ', ' : '', shown(name), '=', shown(value)]);
  const more = headerCount - headers.length;
  return element('span', {}, ...(more ? [badge(counted(headerCount, 'header')), ' ', ...all, ` and ${whole.format(more)} more`] : all));
}

/** @type {(topic: string) => import('./table.js').Column[]} */
const columns = (topic) => [
  { name: 'appended', cell: (one) => exactTime(one.at), className: 'quiet' },
  numbers('partition', 'partition'),
  numbers('offset', 'offset', (one) => link(url(['topics', topic, 'records', one.partition, one.offset]), whole.format(one.offset))),
  { name: 'key', cell: (one) => shown(one.key) },
  { name: 'value', cell: (one) => element('span', {}, ...mark(one), shownValue(one)) },
  { name: 'headers', cell: shownHeaders },
  numbers('size', 'bytes', (one) => size(one.key.bytes + one.value.bytes)),
];

let focused = ''; // the field that started the search; it gets the focus again in the new view

/** @type {(view: View, partitions: number) => HTMLFormElement} */
function addSearchForm({ root, query }, partitions) {
  /** @type {(name: string, placeholder: string) => HTMLElement} */
  const input = (name, placeholder) => element('input', { name, placeholder, value: query.get(name) ?? '' });
  const count = query.get('count') ?? COUNT;
  const counts = [...new Set(['20', COUNT, '100', count])].map((one) => [one === COUNT ? '' : one, one]);
  const form = element(
    'form',
    { id: 'search', role: 'search', autocomplete: 'off' },
    labelled('Key', choice('match', KEY_MATCHES, query.get('match'))),
    element('label', {}, Object.assign(input('key', query.has('match') ? 'the empty key' : 'any key'), { ariaLabel: 'Key to search for' })),
    labelled('Value contains', input('value', 'any value')),
    labelled('Header contains', input('header', 'text, or name=text')),
    labelled('Before', input('before', '10m, 08:30, offset')),
    labelled('Partition', partitionChoice(partitions, 'all', query.get('partition'))),
    labelled('Page size', choice('count', counts, count === COUNT ? '' : count)),
    element('button', { className: 'go', name: 'search' }, 'Search'),
  );
  form.onsubmit = (event) => {
    event.preventDefault();
    focused = document.activeElement.name ?? '';
    go(changed({ ...Object.fromEntries(new FormData(form)), cursor: '' }));
  };
  for (const select of form.querySelectorAll('select')) select.onchange = () => form.requestSubmit();
  form.elements.match.onchange = () => (form.elements.key.placeholder = form.elements.match.value ? 'the empty key' : 'any key');
  root.append(form);
  form.elements.namedItem(focused)?.focus();
  focused = '';
  return form;
}

/** A sentence that ends with `partitions`; none without them. @type {(words: string, partitions: Set<number>) => string[]} */
function naming(words, partitions) {
  const more = partitions.size > NAMED_PARTITIONS ? ` and ${whole.format(partitions.size - NAMED_PARTITIONS)} more` : '';
  return partitions.size ? [`${words}: ${[...partitions].slice(0, NAMED_PARTITIONS).join(', ')}${more}.`] : [];
}

/** @type {(page: Page, count: number) => string} */
function outcome({ records, cursor, reached }, count) {
  const found = counted(records.length, 'record');
  if (cursor && records.length < count) return `Searched back to ${dayAndClock(reached)} and found ${found} so far.`;
  return records.length ? `Showing ${found}, newest first.${cursor ? '' : ' There are no older ones.'}` : 'No records were found.';
}

/** @type {import('./topics.js').Tab} */
export function recordsTab(view, topic) {
  const { query, signal } = view;
  const isLive = query.has('live');
  const count = Number(query.get('count') ?? COUNT);
  const [frame, fill] = grid('topic-records', columns(topic.name));
  const status = element('output', { id: 'searched' }, 'Searching …');
  const notice = make('p', 'notice');
  const older = [link('', 'Older', 'small older'), link('', 'Older', 'small older')];
  const live = element('input', { type: 'checkbox', name: 'live', checked: isLive, onchange: () => go(changed({ live: isLive ? '' : 1, cursor: '' })) });
  const stop = button('Stop', () => (requestsLeft = 0));
  const saved = element('output', { id: 'saved' });
  const saveButton = Object.assign(button('Download', (event) => event.detail > 1 || savePage()), { id: 'save-page' });
  const newest = query.has('cursor') ? link(changed({ cursor: '' }), 'Newest', 'small') : button('Refresh', () => go(location.hash));
  let requestsLeft = 0;
  /** @type {TopicRecord[]} */
  let records = [];
  let gaps = []; // a sentence for each reason why the page is not all that matches

  /** The node searches for about a second in each request. @returns {Promise<string>} */
  async function search() {
    const [unavailable, unconfirmed] = [new Set(), new Set()];
    let page = { records: [], cursor: query.get('cursor') ?? '' };
    requestsLeft = isLive ? 1 : MAX_REQUESTS;
    do {
      const parameters = new URLSearchParams({ ...Object.fromEntries(query), zone, cursor: page.cursor, count: count - page.records.length });
      const more = await get(`${topicPath(topic.name)}/records?${parameters}`, signal).finally(() => (stop.hidden = true));
      page = { ...more, records: [...page.records, ...more.records] };
      pin(more.before);
      more.unavailable.forEach((one) => unavailable.add(one));
      more.unconfirmed?.forEach((one) => unconfirmed.add(one));
      records = page.records;
      fill(records);
      text(status, outcome(page, count));
      const missing = [
        ...naming('Records may be missing, because these partitions could not be read', unavailable),
        ...naming('The newest records may be missing, because no leader responded for these partitions', unconfirmed),
      ];
      text(notice, missing.join(' '));
      gaps = [...(page.cursor || query.has('cursor') ? ['The file has only this page of the list; proglog consume reads a whole topic.'] : []), ...missing];
      stop.hidden = !page.cursor || records.length >= count || --requestsLeft <= 0;
    } while (!stop.hidden);
    for (const one of older) Object.assign(one, { hidden: !page.cursor, href: changed({ cursor: page.cursor, live: '' }) });
    saveButton.hidden = records.length === 0;
    return outcome(page, count);
  }

  /** Replaces a time such as 10m or 08:30 by the node's reading of it, which means the same later and elsewhere. @param {string} before */
  function pin(before) {
    const typed = query.get('before');
    if (!before || before === typed || place().query.get('before') !== typed) return;
    query.set('before', before);
    remember({ before });
    if (form.elements.before.value === typed) form.elements.before.value = before;
    if (query.has('cursor')) newest.href = changed({ cursor: '' });
  }

  /** Saves the oldest record first, so that the file can be produced again. @returns {Promise<void>} */
  function savePage() {
    const listed = records.toReversed().map((one) => ({ path: logPath(topic.name, one, 'download'), offset: one.offset }));
    return download(saved, { name: `${topic.name}.jsonl`, records: listed, gaps }, signal);
  }

  for (const one of [stop, saveButton, ...older]) one.hidden = true;
  frame.onclick = (event) => {
    if (!event.target.closest('a') && getSelection().isCollapsed) event.target.closest('tr')?.querySelector('a')?.click();
  };
  const card = view.root.appendChild(make('section', 'card'));
  const form = addSearchForm({ ...view, root: card }, topic.partitions);
  card.append(box('tools', status, stop, element('label', { className: 'check' }, live, 'Live'), saveButton, newest, older[0]), saved, notice, frame, box('pager', older[1]));
  if (isLive) repeat(signal, async () => isHeld(frame) || report(status, search));
  else report(status, search);
}

/** @type {(view: View, topic: string, partition: string, offset: string) => void} */
export function recordView({ root, signal }, topic, partition, offset) {
  const status = make('output');
  root.append(heading(`Partition ${partition}, offset ${offset}`, link(url(['topics']), 'Topics'), link(url(['topics', topic]), topic)), status);
  /** @type {(title: string, tool: Node | string, ...content: (Node | string)[]) => void} */
  const card = (title, tool, ...content) => root.append(element('section', { className: 'card full' }, box('tools', make('h3', '', title), tool), ...content));
  report(status, async () => {
    const { record, timestamp, sameKey } = await get(`${topicPath(topic)}/record?${new URLSearchParams({ partition, offset })}`, signal);
    const value = new Uint8Array(await (await ask(`${logPath(topic, record, 'value')}?offset=${record.offset}`, { signal })).arrayBuffer());
    figures(root)({
      appended: exactTime(record.at),
      timestamp: timestamp === -1 ? '–' : exactTime(timestamp),
      key: size(record.key.bytes),
      value: size(value.length),
      headers: whole.format(record.headerCount),
      ...(record.outcome ? { transaction: mark(record)[0] } : {}),
    });
    card('Key', sameKey?.match ? link(url(['topics', topic], sameKey), 'Search for this key', 'small same-key') : '', shown(record.key));
    const [headers, fill] = grid('headers', ['name', 'value'].map((name) => ({ name, cell: (one) => shown(one[name]) })));
    fill(record.headers);
    if (record.headerCount) card(record.headerCount > record.headers.length ? `The first ${record.headers.length} headers` : 'Headers', '', headers);
    if (value.length === 0) {
      card('Value', '', shownValue(record));
    } else {
      const laidOut = layOut(value);
      const note = make('p', 'empty', laidOut.isCut ? 'This is the beginning of the value. The download has all of it.' : '');
      const saveButton = button('Download', () => save(`${topic}-${partition}-${offset}`, [value]));
      card(`Value (${laidOut.kind})`, saveButton, element('pre', { tabIndex: 0 }, laidOut.text), note);
    }
    return '';
  });
}
