// What the forms that append have in common: one action writes once, and an unknown outcome is called so.
import { ask, sentence, text } from './page.js';

/** @typedef {{path: string, body: object, describe: (response: any) => string}} Append */

const DOUBLE = 500; // milliseconds within which the same append is part of the same action
const TIMEOUT = 20000; // milliseconds; longer than a node tries
const UNKNOWN = 'It is not known whether the record was appended. Send the form again unchanged to find out: it will not be stored twice.';

/** A positive number of up to 18 digits. The log stores only one batch for each. @type {() => string} */
const newId = () => String((crypto.getRandomValues(new BigUint64Array(1))[0] >> 5n) + 1n);

/** Whether the node has said that it did not append. @type {(failure: {status?: number}) => boolean} */
const isRejection = ({ status }) => status < 500 || status === 503;

/**
 * Sends what `read` returns when `form` is submitted, and shows the outcome in `output`.
 * @type {(form: HTMLFormElement, output: HTMLElement, read: () => Append) => void}
 */
export function appendOnSubmit(form, output, read) {
  const submit = form.querySelector('.go');
  const doubtful = new Map(); // the id of each append whose outcome is unknown
  let last = { content: '', at: 0 };

  /** @type {(tone: string, words: string) => void} */
  function show(tone, words) {
    output.className = tone;
    text(output, words);
  }

  // A node may respond between the two clicks of a double click, and before a held key repeats.
  submit.addEventListener('click', (event) => {
    if (event.detail > 1) event.preventDefault();
  });
  form.addEventListener('keydown', (event) => {
    if (event.repeat && event.key === 'Enter' && !event.target.matches('textarea')) event.preventDefault();
  });
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    const { path, body, describe } = read();
    const content = JSON.stringify([path, body]);
    const isDouble = content === last.content && event.timeStamp - last.at < DOUBLE && !doubtful.has(content);
    if (submit.disabled || isDouble) return;
    last = { content, at: event.timeStamp };
    const id = doubtful.get(content) ?? newId();
    submit.disabled = true;
    show('quiet', 'Appending …');
    try {
      const options = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body), signal: AbortSignal.timeout(TIMEOUT) };
      show('', describe(await (await ask(`${path}?id=${id}`, options)).json()));
      doubtful.delete(content);
    } catch (failure) {
      if (!isRejection(failure)) doubtful.set(content, id);
      // A rejected retry says nothing about the attempt before it.
      if (doubtful.has(content)) show('warn', isRejection(failure) ? `${sentence(failure.message)} ${UNKNOWN}` : UNKNOWN);
      else show('bad', `Nothing was appended: ${failure.message}.`);
    }
    submit.disabled = false;
  });
}
