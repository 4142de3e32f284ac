// Consumer groups: their state, members and lag.
import { clock, make, report, whole } from './page.js';
import { amount, badge, box, figures, get, heading, link, sum, url, watch } from './view.js';
import { numbers, table } from './table.js';
import { topicPath } from './browse.js';

/** @typedef {import('./view.js').View} View */
/** @typedef {{topic: string, partition: number, committed: number, end: number, lag: number, member: string}} Offset */

const SHOWN_TOPICS = 4; // in a row of the list

/** @type {(group: {state: string}) => HTMLElement} */
const state = (group) => badge(group.state, group.state === 'Stable' ? 'good' : group.state === 'Empty' ? '' : 'warn');

/** A total that lacks an unavailable partition is a lower bound. @type {(of: {lag: number, isPartial?: boolean}) => HTMLElement} */
const lag = (of) => make('span', of.lag > 0 ? 'behind' : '', (of.isPartial && of.lag >= 0 ? '≥ ' : '') + amount(of.lag));

/** @type {(offsets: Offset[]) => {lag: number, isPartial: boolean}} */
const total = (offsets) => ({ lag: offsets.some((one) => one.lag >= 0) ? sum(offsets, 'lag') : -1, isPartial: offsets.some((one) => one.end < 0) });

/** @type {(topic: string) => HTMLElement} */
const topicLink = (topic) => link(url(['topics', topic]), topic);

/** @type {(offsets: Offset[]) => [string, Offset[]][]} */
const byTopic = (offsets) => [...Map.groupBy(offsets, (one) => one.topic)];

/** Sorted partitions as ranges, such as "0–49, 60". @type {(offsets: Offset[]) => string} */
function ranges(offsets) {
  const runs = [];
  for (const { partition } of offsets) {
    if (runs.at(-1)?.[1] === partition - 1) runs.at(-1)[1] = partition;
    else runs.push([partition, partition]);
  }
  return runs.map(([first, last]) => (first === last ? first : `${first}–${last}`)).join(', ');
}

/** @type {import('./table.js').Column[]} */
export const GROUP_COLUMNS = [
  { name: 'group', value: (one) => one.name, cell: (one) => box('name', link(url(['groups', one.name]), one.name || '(no name)')) },
  { name: 'state', value: (one) => one.state, cell: state },
  {
    name: 'topics',
    value: (one) => one.topics.join(' '),
    cell: ({ topics }) => box('badges name', ...topics.slice(0, SHOWN_TOPICS).map(topicLink), topics.length > SHOWN_TOPICS ? `and ${topics.length - SHOWN_TOPICS} more` : ''),
  },
  numbers('members', 'members'),
  numbers('partitions', 'partitions'),
  numbers('lag', 'lag', lag),
];

/** @param {View} view */
export function groupList(view) {
  view.root.append(heading('Consumer groups'));
  watch(view, '/console/groups', ({ groups }) => {
    summary({
      groups: whole.format(groups.length),
      stable: whole.format(groups.filter((one) => one.state === 'Stable').length),
      members: whole.format(sum(groups, 'members')),
      'total lag': lag({ lag: sum(groups, 'lag'), isPartial: groups.some((one) => one.isPartial) }),
    });
    fill(groups);
  });
  const summary = figures(view.root);
  const empty = 'There are no consumer groups that you may see. A group appears when a Kafka consumer joins it.';
  const fill = table(view, { id: 'groups', filter: 'Filter by group, state or topic', empty, columns: GROUP_COLUMNS });
}

/** @type {import('./topics.js').Tab} */
export function consumersTab(view, topic) {
  watch(view, `/console/groups?topic=${topic.name}`, ({ groups }) => fill(groups));
  const columns = GROUP_COLUMNS.filter((one) => one.name !== 'topics');
  const fill = table(view, { id: 'groups', title: 'Consumer groups', empty: 'No consumer group reads this topic.', columns });
  const fillPositions = table(view, {
    id: 'topic-positions',
    title: 'Positions saved by Proglog clients',
    sortParameter: 'sort-positions',
    empty: '',
    columns: [{ name: 'consumer', value: (one) => one.name }, { name: 'owner', value: (one) => one.owner || '–' }, numbers('partitions', 'partitions'), numbers('lag', 'lag', lag)],
  });
  report(view.root.appendChild(make('output')), async () => {
    const { consumers, isPartial, count } = await get(`${topicPath(topic.name)}/positions`, view.signal);
    if (consumers.length) fillPositions(consumers.map((one) => ({ ...one, isPartial })));
    if (isPartial) throw new Error('The saved positions of some partitions could not be read.');
    const which = count > consumers.length ? `These ${consumers.length} of ${whole.format(count)} consumers have the highest lag. ` : '';
    return count ? `${which}The positions were read at ${clock(Date.now())}.` : '';
  });
}

/** @type {(view: View, name: string) => void} */
export function groupView(view, name) {
  view.root.append(heading(name, link(url(['groups']), 'Consumer groups')));
  watch(view, `/console/group?${new URLSearchParams({ name })}`, ({ group, members, offsets }) => {
    const owned = Map.groupBy(offsets, (one) => one.member);
    const clients = new Map(members.map((one) => [one.id, one.client || one.id]));
    summary({ state: state(group), members: amount(group.members), topics: amount(group.topics.length), partitions: amount(group.partitions), 'total lag': lag(group) });
    fillMembers(members.map((one) => ({ ...one, offsets: owned.get(one.id) ?? [], ...total(owned.get(one.id) ?? []) })));
    if (group.topics.length > 1) fillTopics(byTopic(offsets).map(([topic, own]) => ({ topic, partitions: own.length, ...total(own) })));
    fillOffsets(offsets.map((one) => ({ ...one, client: clients.get(one.member) ?? '–' })));
  });
  const summary = figures(view.root);
  const topic = { name: 'topic', value: (one) => one.topic, cell: (one) => box('name', topicLink(one.topic)) };
  const fillMembers = table(view, {
    id: 'members',
    title: 'Members',
    sortParameter: 'sort-members',
    empty: 'The group has no members.',
    columns: [
      { name: 'client ID', value: (one) => one.client, cell: (one) => box('badges', one.client, one.instance && badge(`static: ${one.instance}`)) },
      { name: 'member ID', value: (one) => one.id, className: 'quiet name' },
      { name: 'host', value: (one) => one.host },
      { name: 'assignment', cell: (one) => box('name', ...byTopic(one.offsets).map(([assigned, own]) => box('', `${assigned}: ${ranges(own)}`))) },
      numbers('lag', 'lag', lag),
    ],
  });
  const fillTopics = table(view, {
    id: 'group-topics',
    title: 'Lag by topic',
    sortParameter: 'sort-topics',
    empty: '',
    columns: [topic, numbers('partitions', 'partitions'), numbers('lag', 'lag', lag)],
  });
  const fillOffsets = table(view, {
    id: 'offsets',
    title: 'Lag by partition',
    filter: 'Filter by topic or client ID',
    empty: 'The group has no subscription and no committed offset in a topic that you may see.',
    columns: [
      topic,
      numbers('partition', 'partition', (one) => link(url(['topics', one.topic], { partition: one.partition }), String(one.partition))),
      { name: 'client ID', value: (one) => one.client, cell: (one) => Object.assign(box('', one.client), { title: one.member }) },
      numbers('committed offset', 'committed'),
      numbers('end offset', 'end'),
      numbers('lag', 'lag', lag),
    ],
  });
}
