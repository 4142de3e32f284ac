// The list of topics, and one topic with its tabs.
import { make, size, whole } from './page.js';
import { amount, atLeast, badge, box, element, figures, heading, link, riskText, sum, url, warnings, watch } from './view.js';
import { numbers, table } from './table.js';
import { recordsTab, topicPath } from './browse.js';
import { clientCards } from './clients.js';
import { consumersTab } from './groups.js';
import { produceTab } from './produce.js';
import { heldBack } from './transactions.js';

/** @typedef {import('./view.js').View} View */
/** @typedef {{name: string, partitions: number, records: number, appended: number, bytes: number, isCompacted: boolean, mayCountMarkers?: boolean, leaderless: number, underReplicated: number, atRisk?: number}} Topic */
/** @typedef {{topic: Topic, partitions: object[], risks?: object[], settings: object[]}} Details */
/** @typedef {(view: View, topic: Topic) => ((details: Details) => void) | void} Tab may return what refreshes it */

const RATE_WINDOW = 10000; // milliseconds

/** @type {Record<string, Tab>} */
export const TABS = { records: recordsTab, partitions: partitionsTab, consumers: consumersTab, settings: settingsTab, produce: produceTab };

/** @type {Map<string, {at: number, appended: number}[]>} */
const samples = new Map();

/** Records appended per second, by the growth of the end offsets; -1 until there are two samples. @type {(topic: Topic) => number} */
export function measure({ name, appended }) {
  const at = performance.now();
  const recent = (samples.get(name) ?? []).filter((one) => at - one.at < RATE_WINDOW && one.appended <= appended);
  samples.set(name, appended < 0 ? [] : [...recent, { at, appended }]);
  return recent.length && at - recent[0].at > 500 ? (1000 * (appended - recent[0].appended)) / (at - recent[0].at) : -1;
}

/** @type {(rate: number) => string} */
const perSecond = (rate) => (rate > 0 && rate < 10 ? rate.toFixed(1) : amount(rate));

/** After compaction, or a trim among markers, a count is only an upper bound. @type {(count: number, topic: Topic) => string} */
const records = (count, topic) => ((topic.isCompacted || topic.mayCountMarkers) && count > 0 ? '≤ ' : '') + amount(count);

/** @type {(topic: Topic) => HTMLElement} */
function health({ leaderless, underReplicated, atRisk }) {
  if (leaderless) return badge(`${leaderless} without a leader`, 'bad');
  if (underReplicated) return badge(`${underReplicated} under-replicated`, 'warn');
  return atRisk ? badge(`${atRisk} at risk`, 'warn') : badge('in sync', 'good');
}

/** @type {(topics: Topic[]) => string} */
export const totalSize = (topics) => atLeast(size(sum(topics, 'bytes')), topics.some((one) => one.records < 0));

export const NO_TOPICS = 'There are no topics that you may read. Create one with "proglog topic create orders" or with a Kafka client.';

/** The default log has the empty name. @type {import('./table.js').Column[]} */
export const TOPIC_COLUMNS = [
  {
    name: 'name',
    value: (one) => one.name,
    cell: (one) => box('name', one.name ? link(url(['topics', one.name]), one.name) : link(url(['nodes']), 'the default log', 'default'), ' ', one.isCompacted ? badge('compacted') : ''),
  },
  { name: 'replicas', cell: health },
  numbers('partitions', 'partitions'),
  numbers('records', 'records', (one) => records(one.records, one)),
  numbers('size', 'bytes', (one) => (one.records < 0 ? '–' : size(one.bytes))),
  numbers('records/s', 'rate', (one) => perSecond(one.rate)),
];

/** @param {View} view */
export function topicList(view) {
  view.root.append(heading('Topics'));
  watch(view, '/console/topics', (all) => {
    const topics = all.topics.map((one) => ({ ...one, rate: measure(one) }));
    summary({
      topics: whole.format(topics.length),
      partitions: whole.format(sum(topics, 'partitions')),
      size: totalSize(topics),
      'records/s': topics.some((one) => one.rate >= 0) ? atLeast(perSecond(sum(topics, 'rate')), topics.some((one) => one.rate < 0)) : '–',
    });
    fill(topics);
  });
  const summary = figures(view.root);
  const fill = table(view, { id: 'topics', filter: 'Filter by name', empty: NO_TOPICS, columns: TOPIC_COLUMNS });
}

/** The topic that was shown last, with which another of its tabs is drawn at once. @type {{details: Details, rate: number, at: number} | undefined} */
let last;

/** @type {(view: View, name: string, tab: string) => void} */
export function topicView(view, name, tab) {
  let refresh;
  view.root.append(heading(name, link(url(['topics']), 'Topics')));
  watch(view, topicPath(name), (details) => {
    last = { details, rate: measure(details.topic), at: performance.now() };
    draw(last);
  });
  const summary = figures(view.root);
  const warn = warnings(view.root);
  clientCards(view, name);
  if (last?.details.topic.name === name && performance.now() - last.at < 3000) draw(last);

  /** @param {{details: Details, rate: number}} known */
  function draw({ details, rate }) {
    const { topic } = details;
    summary({
      partitions: whole.format(topic.partitions),
      records: records(topic.records, topic),
      size: topic.records < 0 ? '–' : size(topic.bytes),
      'records/s': perSecond(rate),
      'cleanup policy': details.settings.find((one) => one.name === 'cleanup.policy')?.value ?? '–',
      replicas: health(topic),
    });
    warn([...(details.risks ?? []).map(riskText), ...heldBack(details.partitions)]);
    if (!refresh) {
      const links = Object.keys(TABS).map((one) => element('a', { href: url(['topics', name, one]), ariaCurrent: one === tab ? 'page' : null }, one));
      view.root.append(element('nav', { className: 'tabs', ariaLabel: 'Views of this topic' }, ...links));
      refresh = TABS[tab](view, topic) ?? (() => {});
    }
    refresh(details);
  }
}

/** @type {Tab} */
function partitionsTab(view, topic) {
  /** @type {(replica: {node: string, note: string}) => HTMLElement} */
  const replica = ({ node, note }) => (note ? badge(`${node}: ${note}`, 'warn') : badge(node));
  const fill = table(view, {
    id: 'partitions',
    empty: '',
    columns: [
      numbers('partition', 'number', (one) => link(url(['topics', topic.name], { partition: one.number }), String(one.number))),
      { name: 'leader', value: (one) => one.leader, cell: (one) => one.leader || badge('none', 'bad') },
      { name: 'replicas', value: (one) => one.replicas.map(({ node, note }) => (note ? `! ${node}` : node)).sort().join(' '), cell: (one) => box('badges', ...one.replicas.map(replica)) },
      numbers('start offset', 'first'),
      numbers('last stable offset', 'stable'),
      numbers('end offset', 'next'),
      numbers('records', 'records', (one) => records(one.records, topic)),
      numbers('size', 'bytes', (one) => (one.next < 0 ? '–' : size(one.bytes))),
    ],
  });
  return (details) => fill(details.partitions.map((one, number) => ({ ...one, number, stable: one.heldBy?.lastStable ?? one.next })));
}

/** A size or a duration in a unit that people read. @type {(setting: {name: string, value: string}) => string} */
function inUnits({ name, value }) {
  const number = Number(value);
  if (number > Number.MAX_SAFE_INTEGER || (number === -1 && name.startsWith('retention.'))) return 'no limit';
  if (name.endsWith('.bytes') && number >= 1024) return size(number);
  const unit = Object.entries({ d: 86400000, h: 3600000, min: 60000, s: 1000 }).find(([, millis]) => number >= millis);
  return name.endsWith('.ms') && unit ? `${Number((number / unit[1]).toFixed(1))} ${unit[0]}` : '';
}

/** @type {Tab} */
function settingsTab(view) {
  const fill = table(view, {
    id: 'topic-settings',
    filter: 'Filter the settings',
    empty: 'You may not see the settings of this topic.',
    columns: [
      { name: 'setting', value: (one) => one.name },
      { name: 'value', value: (one) => one.value, cell: (one) => box('badges', make('code', '', one.value), make('span', 'quiet', inUnits(one))) },
      { name: 'source', value: (one) => one.origin, cell: (one) => badge(one.origin, one.origin === 'topic' ? 'own' : '') },
    ],
  });
  return (details) => fill(details.settings.toSorted((a, b) => (b.origin === 'topic') - (a.origin === 'topic')));
}
