// The form that produces a record to a topic.
import { make, text, whole } from './page.js';
import { box, button, choice, element, labelled, link, partitionChoice, url } from './view.js';
import { appendOnSubmit } from './append.js';
import { topicPath } from './browse.js';

/** @typedef {string | null | {hex: string}} Data */

/**
 * A field with a choice of its format, and what reads it.
 * @type {(label: string, input: HTMLInputElement, nullLabel: string) => [HTMLElement[], () => Data]}
 */
function dataField(label, input, nullLabel) {
  const format = choice(`${input.name}-format`, [['text', 'text'], ['hex', 'hexadecimal'], ['null', nullLabel]]);
  format.onchange = () => (input.disabled = format.value === 'null');
  return [[labelled(label, input), labelled(`${label} format`, format)], () => ({ text: input.value, hex: { hex: input.value }, null: null })[format.value]];
}

/** @type {import('./topics.js').Tab} */
export function produceTab({ root }, topic) {
  const placeholder = topic.isCompacted ? 'A compacted topic requires a key' : 'no key';
  const [keyFields, key] = dataField('Key', element('input', { name: 'key', placeholder }), 'null');
  const [valueFields, value] = dataField('Value', element('textarea', { name: 'value', rows: 7, spellcheck: false }), 'null (tombstone)');
  const partition = partitionChoice(topic.partitions, 'by key');
  const submit = make('button', 'go', 'Produce');
  const status = element('output', { id: 'topic-produced' });
  const result = link('', '');
  const add = Object.assign(button('Add a header', addHeader), { id: 'add-header' });
  /** @type {Set<() => {name: string, value: Data}>} */
  const headers = new Set();

  /** @returns {void} */
  function addHeader() {
    const name = element('input', { name: 'header-name', required: true });
    const [fields, data] = dataField('Header value', element('input', { name: 'header-value' }), 'null');
    /** @returns {{name: string, value: Data}} */
    const read = () => ({ name: name.value, value: data() });
    const remove = button('Remove', () => {
      headers.delete(read);
      remove.parentElement.remove();
      add.focus();
    });
    headers.add(read);
    add.before(box('line', labelled('Header name', name), ...fields, remove));
    name.focus();
  }

  /** @type {(done: {partition: number, offset: number}) => string} */
  function describe(done) {
    result.href = url(['topics', topic.name, 'records', done.partition, done.offset]);
    text(result, 'Show the record');
    return `The record was committed to partition ${done.partition} at offset ${whole.format(done.offset)}.`;
  }

  const lines = [box('line', ...keyFields, labelled('Partition', partition)), box('line', ...valueFields), add, box('submit', submit, status, result)];
  const form = root.appendChild(element('form', { id: 'topic-produce', className: 'card', autocomplete: 'off' }, ...lines));
  appendOnSubmit(form, status, () => ({
    path: `${topicPath(topic.name)}/records`,
    body: {
      key: key() || null,
      value: value(),
      headers: [...headers].map((read) => read()),
      partition: partition.value ? Number(partition.value) : null,
    },
    describe,
  }));
}
