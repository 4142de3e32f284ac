// What all parts of the page need: elements, numbers as text, and requests to the console whose events are shown.
import { authorization } from './token.js';

export const $ = (id) => document.getElementById(id);
export const home = location.host;
export let at = home; // address of the console whose events are shown

export function switchTo(host) {
  at = host;
}

/** The console's last event, and whether the connection has been lost since. @type {any} */
export let cluster;

/** @type {(state: object, isLost: boolean) => void} */
export function publish(state, isLost) {
  cluster = { ...state, isLost };
  document.dispatchEvent(new Event('cluster'));
}

export let chosen = ''; // the partition whose records and consumers are shown; empty: the default log

export function choose(name) {
  chosen = name;
  document.dispatchEvent(new Event('chosen'));
}

// The path of a route of the chosen log.
export const route = (name) => (chosen ? `/console/logs/${encodeURIComponent(chosen)}/${name}` : `/console/${name}`);

/** Sends a request with this page's credential to the console at `host`. @type {(host: string, path: string, options?: RequestInit) => Promise<Response>} */
export const request = (host, path, options) =>
  fetch((host === home ? '' : location.protocol + '//' + host) + path, {
    ...options,
    headers: { ...options?.headers, ...authorization(host) },
    credentials: host === home ? 'same-origin' : 'include',
  });

export function text(element, value) {
  if (element.textContent !== value) element.textContent = value;
}

export function make(tag, className, value) {
  const element = document.createElement(tag);
  if (className) element.className = className;
  if (value !== undefined) element.textContent = value;
  return element;
}

export function row(...cells) {
  const line = make('tr');
  cells.forEach((cell, i) => line.appendChild(make(i ? 'td' : 'th')).append(cell));
  line.firstElementChild.scope = 'row';
  return line;
}

export const whole = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
export const clock = (millis) => new Date(millis).toLocaleTimeString('en-GB');
// The year comes first, so that the fields for a time read it again.
export const dayAndClock = (millis) => `${new Date(millis).toLocaleDateString('sv-SE')} ${clock(millis)}`;
// A time of the day alone means today.
export const moment = (millis) => (new Date(millis).toDateString() === new Date().toDateString() ? clock(millis) : dayAndClock(millis));
export const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
export const seconds = (millis) => (millis / 1000).toFixed(1) + ' s';

export function bytes(count) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let unit = 0;
  while (count >= 1024 && unit < units.length - 1) {
    count /= 1024;
    unit++;
  }
  return [count >= 100 || unit === 0 ? whole.format(count) : count.toFixed(1), units[unit]];
}

export const size = (count) => bytes(count).join(' ');

/** @type {(disk: {free: number, total: number}) => boolean} */
export const isAlmostFull = (disk) => disk.free < disk.total / 10;

let isHalted = false;

/** Ends the requests of all views, once the console has rejected this page's credential. */
export function halt() {
  isHalted = true;
}

// The response to a request; an Error with a sentence for people if it fails.
// The Error has a `status` only if the node itself has responded.
export async function ask(path, options) {
  if (isHalted) throw new Error('this page has no access');
  let response;
  try {
    response = await request(at, path, options);
  } catch {
    throw new Error('the node does not respond');
  }
  if (response.ok) return response;
  const { error } = await response.json().catch(() => ({}));
  if (typeof error !== 'string') throw new Error(`the response has the status ${response.status}`);
  throw Object.assign(new Error(error), { status: response.status });
}

/** An error of the node as a sentence. @type {(message: string) => string} */
export const sentence = (message) => message.charAt(0).toUpperCase() + message.slice(1) + '.';

/** Whether the user sees the view of the nodes, whose panels poll only then. @type {() => boolean} */
export const showsNodes = () => document.visibilityState === 'visible' && !$('nodes-view').hidden;

// Shows the result of `work` in `output`, or why it failed.
export async function report(output, work) {
  try {
    const words = await work();
    output.className = '';
    text(output, words);
  } catch (failure) {
    output.className = 'bad';
    text(output, failure.message);
  }
}

export function save(name, parts) {
  const link = make('a');
  link.href = URL.createObjectURL(new Blob(parts));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
}
