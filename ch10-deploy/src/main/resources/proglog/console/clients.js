// What Kafka's clients meet: the live faults of a development node, and the requests that the nodes have rejected.
import { dayAndClock, make, whole } from './page.js';
import { badge, box, counted, element, link, poll, url } from './view.js';
import { grid, numbers } from './table.js';

/** @typedef {{name: string, requests: string, topic: string, action: string, hits: number, limit: number}} Fault */
/** @typedef {{clientId: string, request: string, topic: string, error: string, count: number, lastMillis: number}} Rejection */

const ROWS = 10;

/** @type {import('./table.js').Column[]} */
const FAULT_COLUMNS = [
  { name: 'fault', cell: (one) => badge(one.name, 'warn') },
  { name: 'strikes', cell: (one) => box('', one.requests) },
  { name: 'with', cell: (one) => box('', one.action) },
  numbers('hits', 'hits', (one) => whole.format(one.hits) + (one.limit ? ` of ${whole.format(one.limit)}` : '')),
];

/** @type {import('./table.js').Column[]} */
const REJECTION_COLUMNS = [
  { name: 'client id', cell: (one) => box('name', one.clientId || '–') },
  { name: 'request', cell: (one) => box('', one.request) },
  { name: 'topic', cell: (one) => box('name', one.topic ? link(url(['topics', one.topic]), one.topic) : '–') },
  { name: 'error', cell: (one) => make('code', '', one.error) },
  numbers('requests', 'count'),
  { name: 'latest', cell: (one) => box('', dayAndClock(one.lastMillis)) },
];

/** Adds a card that is hidden while it has no rows, and returns what fills it. @type {(root: HTMLElement, id: string, title: string, columns: import('./table.js').Column[]) => (items: object[]) => void} */
function card(root, id, title, columns) {
  const [frame, fill] = grid(id, columns);
  const more = make('p', 'empty');
  const all = root.appendChild(element('section', { className: 'card', ariaLabel: title, hidden: true }, box('tools', make('h3', '', title)), frame, more));
  return (items) => {
    all.hidden = items.length === 0;
    fill(items.slice(0, ROWS));
    more.textContent = items.length > ROWS ? `and ${whole.format(items.length - ROWS)} more` : '';
  };
}

/**
 * Adds the two cards to the view, and keeps them current.
 * @param {import('./view.js').View} view
 * @param {string} topic empty for all
 * @param {(faults: Fault[]) => void} [changed] gets the live faults
 */
export function clientCards({ root, signal }, topic, changed = () => {}) {
  const fillFaults = card(root, 'faults', 'Live faults', FAULT_COLUMNS);
  const fillRejections = card(root, 'rejections', 'Rejected requests of Kafka clients', REJECTION_COLUMNS);
  poll(signal, `/console/clients?${new URLSearchParams({ topic })}`, ({ data }) => {
    fillFaults(data?.faults ?? []);
    fillRejections(data?.rejections ?? []);
    changed(data?.faults ?? []);
  });
}

/** The overview's words for its headline. @type {(faults: Fault[]) => string} */
export const faultsText = (faults) => `${counted(faults.length, 'fault')} ${faults.length === 1 ? 'is' : 'are'} live`;
