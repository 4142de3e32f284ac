// Tables that can be filtered and sorted. Long ones have pages. The URL holds the filter, the order and the page.
import { make, text, whole } from './page.js';
import { amount, box, button, element, remember, update } from './view.js';

/**
 * @typedef {object} Column
 * @property {string} name
 * @property {(item: any) => string | number} [value] what the column is sorted and filtered by
 * @property {(item: any) => import('./view.js').Content} [cell] what it shows, if not the value
 * @property {string} [className]
 */

const PAGE = 100; // rows
const collator = new Intl.Collator('en', { numeric: true });

/** A column for the number in `field`. @type {(name: string, field: string, cell?: Column['cell']) => Column} */
export const numbers = (name, field, cell = (one) => amount(one[field])) => ({ name, value: (one) => one[field], cell, className: 'number' });

/** A plain table, and what fills it. @type {(id: string, columns: Column[]) => [HTMLElement, (items: any[]) => void]} */
export function grid(id, columns) {
  const heads = columns.map(({ name, className = '' }) => element('th', { scope: 'col', className }, name));
  const body = make('tbody');
  const all = element('table', { id, className: 'grid', hidden: true }, element('thead', {}, element('tr', {}, ...heads)), body);
  /** @type {(item: any) => HTMLElement} */
  const line = (item) => element('tr', {}, ...columns.map(({ value, cell = value, className = '' }) => element('td', { className }, cell(item))));
  return [
    box('wide', all),
    (items) => {
      all.hidden = items.length === 0;
      update(body, items.map(line));
    },
  ];
}

/**
 * Adds a card with a sortable table to the view, and returns what fills it.
 * @param {import('./view.js').View} view
 * @param {{id: string, columns: Column[], empty: string, title?: string, filter?: string, sortParameter?: string}} options
 *   `filter` is the label of a field that searches the columns of text
 * @returns {(items: any[]) => void}
 */
export function table({ root, query }, { id, columns, empty, title, filter, sortParameter = 'sort' }) {
  const [frame, fill] = grid(id, columns);
  const heads = [...frame.querySelectorAll('th')];
  const input = element('input', { type: 'search', name: 'filter', placeholder: filter, ariaLabel: filter });
  const note = make('p', 'empty');
  const range = make('span', 'quiet');
  /** @type {(words: string, pages: number) => HTMLElement} */
  const turn = (words, pages) => button(words, () => turnTo(page + pages));
  const [previous, next] = [turn('Previous', -1), turn('Next', 1)];
  const pager = box('pages', range, previous, next);
  const card = element('section', { className: 'card', hidden: true }, box('tools', title ? make('h3', '', title) : '', filter ? input : '', pager), frame, note);
  let order = query.get(sortParameter) ?? ''; // a column's name, after a minus if it descends
  let items = [];
  const pageParameter = sortParameter.replace('sort', 'page');
  let page = (Number.parseInt(query.get(pageParameter)) || 1) - 1;

  /** @param {number} wanted */
  function turnTo(wanted) {
    page = wanted;
    remember({ [pageParameter]: page ? page + 1 : '' });
    draw();
  }

  /** @returns {void} */
  function draw() {
    const wanted = input.value.trim().toLowerCase();
    const texts = columns.filter((column) => column.value && column.className !== 'number');
    const shown = items.filter((one) => !wanted || texts.some((column) => column.value(one).toLowerCase().includes(wanted)));
    const by = columns.find((column) => column.value && column.name === order.replace(/^-/, ''));
    const sign = order.startsWith('-') ? -1 : 1;
    if (by) shown.sort((a, b) => sign * (by.className === 'number' ? by.value(a) - by.value(b) : collator.compare(by.value(a), by.value(b))));
    heads.forEach((head, i) => (head.ariaSort = columns[i] !== by ? null : sign < 0 ? 'descending' : 'ascending'));
    page = Math.max(0, Math.min(page, Math.ceil(shown.length / PAGE) - 1));
    const end = Math.min(shown.length, (page + 1) * PAGE);
    fill(shown.slice(page * PAGE, end));
    pager.hidden = shown.length <= PAGE;
    pager.parentElement.hidden = pager.hidden && !title && !filter;
    previous.disabled = page === 0;
    next.disabled = end === shown.length;
    text(range, `${whole.format(page * PAGE + 1)} to ${whole.format(end)} of ${whole.format(shown.length)}`);
    text(note, shown.length ? '' : items.length ? 'Nothing matches the filter.' : empty);
  }

  columns.forEach(({ name, value, className }, i) => {
    const [first, second] = className === 'number' ? ['-' + name, name] : [name, '-' + name];
    /** @returns {void} */
    const onclick = () => {
      order = order === first ? second : first;
      remember({ [sortParameter]: order });
      turnTo(0);
    };
    if (value) heads[i].replaceChildren(element('button', { type: 'button', onclick }, name));
  });
  input.value = (filter && query.get('filter')) || '';
  input.oninput = () => {
    remember({ filter: input.value });
    turnTo(0);
  };
  root.append(card);
  return (all) => {
    items = all;
    card.hidden = false;
    draw();
  };
}
