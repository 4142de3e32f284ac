// What the views of topics and groups are made of: URLs, elements, and requests that end with their view.
// Strings become text nodes here, never markup.
import { ask, make, moment, sentence, text, whole } from './page.js';

/** @typedef {Node | string} Content */
/** @typedef {Record<string, string | number>} Parameters */
/** @typedef {{data?: any, failure?: string, status?: number}} Result the response to a request, or a sentence that says why there is none */
/** @typedef {(took: number) => number} Pause the milliseconds to wait after a refresh that took so many */
/**
 * @typedef {object} View
 * @property {HTMLElement} root where the view draws
 * @property {URLSearchParams} query the parameters of its URL
 * @property {AbortSignal} signal aborted when the user leaves the view
 */

const PAUSE = 2000; // milliseconds between two refreshes
const MAX_PAUSE = 6000; // a rate needs two refreshes within ten seconds
const TIMEOUT = 15000; // milliseconds for a refresh; a node that hangs would otherwise stop all later ones

/** Many partitions make a refresh slow, which then must not keep the nodes busy. @type {Pause} */
export const usualPause = (took) => Math.min(MAX_PAUSE, Math.max(PAUSE, 20 * took));

/** @type {(path: (string | number)[], query?: Parameters) => string} */
export function url(path, query = {}) {
  const given = new URLSearchParams(Object.entries(query).filter(([, value]) => value !== '')).toString();
  return '#/' + path.map(encodeURIComponent).join('/') + (given && '?' + given);
}

/** The parts of the current URL. Throws a URIError if it is malformed. @returns {{path: string[], query: URLSearchParams}} */
export function place() {
  const [, path, query] = location.hash.match(/^#?\/?([^?]*)\??(.*)$/);
  return { path: path.split('/').map(decodeURIComponent), query: new URLSearchParams(query) };
}

/** The current URL with other parameters. @type {(changes: Parameters) => string} */
export const changed = (changes) => url(place().path, { ...Object.fromEntries(place().query), ...changes });

/** Stores parameters in the URL, without a new entry in the history. @type {(changes: Parameters) => void} */
export const remember = (changes) => history.replaceState(history.state, '', changed(changes));

/** Shows the view at `target`, or loads it again. @param {string} target */
export function go(target) {
  if (target === location.hash) dispatchEvent(new Event('hashchange'));
  else location.hash = target;
}

/** @type {(tag: string, properties: object, ...children: Content[]) => HTMLElement} */
export function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

/** @type {(className: string, ...children: Content[]) => HTMLElement} */
export const box = (className, ...children) => element('div', { className }, ...children);

/** @type {(href: string, words: string, className?: string) => HTMLElement} */
export const link = (href, words, className = '') => element('a', { href, className }, words);

/** @type {(words: string, onclick: (event: MouseEvent) => unknown) => HTMLElement} */
export const button = (words, onclick) => element('button', { type: 'button', className: 'small', onclick }, words);

/** @type {(words: string, tone?: '' | 'own' | 'good' | 'warn' | 'bad') => HTMLElement} */
export const badge = (words, tone = '') => make('span', `badge ${tone}`, words);

/** @type {(words: string, control: HTMLElement) => HTMLElement} */
export const labelled = (words, control) => element('label', {}, make('span', '', words), control);

/** @type {(count: number, noun: string) => string} */
export const counted = (count, noun) => `${whole.format(count)} ${noun}${count === 1 ? '' : 's'}`;

/** The node sends -1 for a number that it does not know. @type {(number: number) => string} */
export const amount = (number) => (number < 0 ? '–' : whole.format(number));

/** @type {(items: object[], name: string) => number} */
export const sum = (items, name) => items.reduce((total, one) => total + Math.max(0, one[name]), 0);

/** Marks a total to which some unknown parts add nothing. @type {(total: string, isPartial: boolean) => string} */
export const atLeast = (total, isPartial) => (isPartial ? '≥ ' : '') + total;

/** A select of [value, label] pairs. @type {(name: string, options: string[][], chosen?: string | null) => HTMLElement} */
export const choice = (name, options, chosen) =>
  element('select', { name }, ...options.map(([value, words]) => new Option(words, value, false, value === chosen)));

/** @type {(count: number, none: string, chosen?: string | null) => HTMLElement} */
export const partitionChoice = (count, none, chosen) =>
  choice('partition', [['', none], ...Array.from({ length: count }, (_, i) => [String(i), String(i)])], chosen);

/** The heading of a view, after the links that lead to it. @type {(title: string, ...parents: HTMLElement[]) => HTMLElement} */
export function heading(title, ...parents) {
  document.title = `${title} · Proglog`;
  return box('title', ...parents, make('h2', '', title));
}

/** Replaces only the children that differ, so that focus and selection stay. @type {(parent: Element, children: Element[]) => void} */
export function update(parent, children) {
  const before = [...parent.children];
  children.forEach((child, i) => {
    if (!before[i]) parent.append(child);
    else if (before[i].isEqualNode(child)) return;
    else if (child.tagName === 'TR') update(before[i], [...child.children]);
    else before[i].replaceWith(child);
  });
  before.slice(children.length).forEach((child) => child.remove());
}

/** The children of a list of figures. @type {(all: Record<string, Content>) => HTMLElement[]} */
export const terms = (all) => Object.entries(all).map(([name, value]) => box('', make('dt', '', name), element('dd', {}, value)));

/** Adds a row of figures to `root`, and returns what fills it. @type {(root: HTMLElement) => (all: Record<string, Content>) => void} */
export function figures(root) {
  const list = root.appendChild(make('dl', 'figures card'));
  return (all) => update(list, terms(all));
}

/** A sentence about a risk, after the first of the partitions that it concerns. @type {(risk: {text: string, partitions: string[]}) => string} */
export const riskText = ({ text: words, partitions }) =>
  `${partitions.slice(0, 3).join(', ')}${partitions.length > 3 ? ` and ${whole.format(partitions.length - 3)} more` : ''}: ${words}.`;

/** Adds a list of warnings to `root`, hidden while it is empty, and returns what fills it. @type {(root: HTMLElement) => (all: string[]) => void} */
export function warnings(root) {
  const list = root.appendChild(element('ul', { id: 'warnings', className: 'notice', ariaLabel: 'Warnings' }));
  return (all) => update(list, all.map((words) => make('li', '', words)));
}

/** @type {(path: string, signal: AbortSignal) => Promise<any>} */
export const get = async (path, signal) => (await ask(path, { signal })).json();

/** Calls `work` now, and again while the view is open and visible. @type {(signal: AbortSignal, work: () => Promise<unknown>, pause?: Pause) => Promise<void>} */
export async function repeat(signal, work, pause = usualPause) {
  for (let isFirst = true; !signal.aborted; isFirst = false) {
    const begun = performance.now();
    if (isFirst || document.visibilityState === 'visible') await work();
    await new Promise((resume) => setTimeout(resume, pause(performance.now() - begun)));
  }
}

/** Keeps requesting the JSON at `path`, and passes on each result. @type {(signal: AbortSignal, path: string, show: (result: Result) => void, pause?: Pause) => void} */
export function poll(signal, path, show, pause) {
  /** @returns {Promise<void>} */
  async function request() {
    const result = await get(path, AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT)])).then(
      (data) => ({ data }),
      (failure) => ({ failure: sentence(failure.message), status: failure.status }),
    );
    if (!signal.aborted) show(result);
  }
  repeat(signal, request, pause);
}

/**
 * Keeps drawing the JSON at `path` into what follows in the view, and shows why if that fails.
 * What is drawn is marked while it may be out of date, and removed when the node says that it is gone or forbidden.
 * @type {(view: View, path: string, draw: (data: any) => void) => void}
 */
export function watch({ root, signal }, path, draw) {
  const notice = root.appendChild(element('p', { className: 'notice', role: 'status' }));
  let drawnAt = 0;
  let isGone = false;
  poll(signal, path, ({ data, failure, status }) => {
    if (data && isGone) return go(location.hash); // another thing has the same name now
    isGone ||= status >= 400 && status < 500;
    if (isGone) while (notice.nextSibling) notice.nextSibling.remove();
    notice.classList.toggle('before-stale', !data || Boolean(data.isStale));
    if (!data) return text(notice, failure + (drawnAt && !isGone ? ` This view shows the state of ${moment(drawnAt)}.` : ''));
    text(notice, data.isStale ? 'The cluster has no majority, so this view may be out of date.' : '');
    drawnAt = Date.now();
    draw(data);
  });
}
