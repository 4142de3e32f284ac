// Saves listed records as a file. The node writes its lines, with the code of `consume --output readable`.
import { ask, save, text, whole } from './page.js';
import { counted } from './view.js';

const LARGEST = 100; // records in one request
const LINE_FEED = 10;

/** Neighbours from one log share a request. @type {(records: {path: string, offset: number}[]) => string[]} */
function requests(records) {
  const runs = [];
  for (const { path, offset } of records) {
    if (runs.at(-1)?.path !== path || runs.at(-1).query.size === LARGEST) runs.push({ path, query: new URLSearchParams() });
    runs.at(-1).query.append('offset', offset);
  }
  return runs.map(({ path, query }) => `${path}?${query}`);
}

/** @type {(request: string, signal?: AbortSignal) => Promise<Uint8Array>} */
async function lines(request, signal) {
  const response = await ask(request, { signal });
  try {
    return new Uint8Array(await response.arrayBuffer());
  } catch {
    throw new Error('the transfer was interrupted; try again, or use proglog consume');
  }
}

/**
 * Saves all committed `records` or none, and says in `output` what the file lacks.
 * @param {HTMLElement} output
 * @param {object} file
 * @param {string} file.name
 * @param {{path: string, offset: number}[]} file.records each with the route that downloads from its log
 * @param {string[]} file.gaps a sentence for each reason why the list itself is incomplete
 * @param {AbortSignal} [signal]
 */
export async function download(output, { name, records, gaps }, signal) {
  output.className = 'quiet';
  text(output, 'Downloading …');
  try {
    const parts = [];
    for (const request of requests(records)) parts.push(await lines(request, signal));
    let saved = 0;
    for (const part of parts) for (let at = part.indexOf(LINE_FEED); at >= 0; at = part.indexOf(LINE_FEED, at + 1)) saved++;
    if (saved) save(name, parts);
    const left = records.length - saved;
    const notes = [...(left ? [`Left out ${whole.format(left)} whose transaction is aborted or still open.`] : []), ...gaps];
    output.className = notes.length ? 'warn' : '';
    text(output, [`Saved ${counted(saved, 'record')}.`, ...notes].join(' '));
  } catch (failure) {
    output.className = 'bad';
    text(output, `Nothing was saved: ${failure.message}.`);
  }
}
