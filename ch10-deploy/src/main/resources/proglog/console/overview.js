// The first page: the cluster's health and rates, its busiest topics, lagging groups and missing replicas.
// The nodes come with the console's events. The topics and groups are requested while the page is visible.
import { $, cluster, make, size, text, whole } from './page.js';
import { amount, badge, box, counted, element, link, poll, riskText, sum, terms, update, url, warnings } from './view.js';
import { grid, numbers } from './table.js';
import { NO_TOPICS, TOPIC_COLUMNS, measure, totalSize } from './topics.js';
import { GROUP_COLUMNS } from './groups.js';
import { clientCards, faultsText } from './clients.js';
import { oldText } from './transactions.js';

/** @typedef {import('./topics.js').Topic} Topic */
/** @typedef {{name: string, isReached: boolean, hasVote: boolean, status?: any}} ClusterNode */
/** @typedef {import('./view.js').Result} Result */
/** @typedef {{node: string, differences: string[], isDraining: boolean, unencryptedListeners?: string[]}} Note */
/** @typedef {{name: string, kind: string, words: string}} NodeWarning */
/** @typedef {['good' | 'warn' | 'bad', string]} Finding */

const ROWS = 5; // of topics, and of groups
const WARNINGS = 10;
const MIN_GROUPS_PAUSE = 5000; // milliseconds
const MAX_GROUPS_PAUSE = 30000;
const CATCH_UP = 10000; // milliseconds after which a replica that lacks a record is out of sync

/** The tone of each warning that a node reports, and its words for one node and for several. @type {Record<string, ['warn' | 'bad', string, string]>} */
const KINDS = {
  disk_full: ['bad', 'has a full disk', 'have a full disk'],
  unreachable: ['warn', 'cannot be reached as it advertises', 'cannot be reached as they advertise'],
  disk_filling: ['warn', 'is running out of disk space', 'are running out of disk space'],
  limit_near: ['warn', 'is near a limit', 'are near a limit'],
  overloaded: ['warn', 'is overloaded', 'are overloaded'],
  failed_logins: ['warn', 'rejects many log-ins', 'reject many log-ins'],
  expiry_held: ['warn', 'deletes nothing by age', 'delete nothing by age'],
  zone_missing: ['warn', 'has no zone', 'have no zone'],
  not_ready: ['warn', 'is not ready', 'are not ready'],
};

/** @type {(node: ClusterNode) => boolean} */
const works = (node) => node.isReached && node.status.role !== 'failed';

/** @type {(count: number, noun: string, singular: string, plural: string) => string} */
const clause = (count, noun, singular, plural) => `${counted(count, noun)} ${count === 1 ? singular : plural}`;

/** Names a single node, and counts several. @type {(nodes: {name: string}[], singular: string, plural: string) => string} */
const ofNodes = (nodes, singular, plural) => (nodes.length === 1 ? `${nodes[0].name} ${singular}` : `${nodes.length} nodes ${plural}`);

/** What is wrong with the cluster, the worst first. @type {(topics: Result, groups: Result, behind: ClusterNode[], notes: Note[], warned: NodeWarning[]) => Finding[]} */
function findings(topics, groups, behind, notes, warned) {
  if (cluster.isLost) return [['bad', 'No connection to the cluster']];
  const voters = cluster.nodes.filter((node) => node.hasVote);
  const hasMajority = 2 * voters.filter(works).length > voters.length;
  const down = cluster.nodes.filter((node) => !works(node));
  const old = topics.data?.oldTransactions?.length;
  const leaderless = sum(topics.data?.topics ?? [], 'leaderless');
  const lacking = sum(topics.data?.topics ?? [], 'underReplicated');
  const atRisk = new Set(topics.data?.risks?.flatMap((one) => one.partitions)).size - lacking - Number(topics.data?.groupsLackReplica ?? false);
  const differing = notes.filter((one) => one.differences.length).map((one) => ({ name: one.node }));
  return [
    !hasMajority && ['bad', 'No majority of the nodes'],
    leaderless && ['bad', `${clause(leaderless, 'partition', 'has', 'have')} no leader`],
    down.length && ['warn', ofNodes(down, 'is down', 'are down')],
    hasMajority && !cluster.leader && ['warn', 'The default log has no leader'],
    lacking && ['warn', `${clause(lacking, 'partition', 'lacks', 'lack')} a replica`],
    atRisk > 0 && ['warn', `${clause(atRisk, 'partition', 'is', 'are')} at risk`],
    differing.length && ['warn', ofNodes(differing, 'differs from the other nodes', 'differ from the others')],
    old && ['warn', `${clause(old, 'transaction', 'holds', 'hold')} consumers back`],
    ...Object.entries(KINDS).map(([kind, [tone, singular, plural]]) => {
      const nodes = warned.filter((one) => one.kind === kind);
      return nodes.length && [tone, ofNodes(nodes, singular, plural)];
    }),
    behind.length && ['warn', ofNodes(behind, 'lags in the default log', 'lag in the default log')],
    topics.data?.groupsLackReplica && !down.length && ['warn', "The groups' offsets lack a replica"],
    topics.data?.isStale && ['warn', 'The list of topics may be out of date'],
    (topics.failure || groups.failure) && ['warn', `The ${topics.failure ? 'topics' : 'groups'} cannot be read`],
  ].filter(Boolean).sort(([a], [b]) => Number(b === 'bad') - Number(a === 'bad'));
}

/** The default log as a topic of one partition, by the node that has most of it. @type {(behind: ClusterNode[]) => Topic} */
function defaultLog(behind) {
  const [most] = cluster.nodes.filter((node) => node.status).map((node) => node.status).sort((a, b) => b.next - a.next);
  return {
    name: '',
    partitions: 1,
    records: most.next - most.first,
    appended: most.next,
    bytes: sum(most.segments, 'bytes'),
    isCompacted: false,
    leaderless: cluster.leader ? 0 : 1,
    underReplicated: behind.length || !cluster.nodes.every(works) ? 1 : 0,
  };
}

/** @type {import('./table.js').Column[]} */
const LACKING_COLUMNS = [
  { name: 'topic', cell: (one) => box('name', link(url(['topics', one.topic, 'partitions']), one.topic)) },
  numbers('partition', 'partition'),
  { name: 'in sync', cell: (one) => (one.hasLeader ? badge(`${one.inSync} of ${one.wanted}`, 'warn') : badge(`${one.inSync} of ${one.wanted}, no leader`, 'bad')) },
  { name: 'missing', cell: (one) => box('', ...one.missing.map(({ node, note }) => box('', `${node}: ${note}`))) },
];

/** @type {import('./table.js').Column[]} */
const NODE_COLUMNS = [
  { name: 'node', cell: (one) => box('', one.name, ' ', works(one) ? badge('up', 'good') : badge(one.isReached ? 'failed' : 'down', 'bad'), ...one.marks) },
  numbers('replicas', 'replicas'),
  numbers('leaders', 'leaders'),
  numbers('free disk', 'free', (one) => (one.isReached && one.status.disk.total ? size(one.status.disk.free) : '–')),
];

/** @type {import('./table.js').Column[]} */
const LISTENER_COLUMNS = [
  { name: 'node', cell: (one) => box('', one.node) },
  { name: 'listener', cell: (one) => box('name', one.listener) },
];

/**
 * Adds a card with a table to `parent`, and returns what fills the table and the note below it.
 * @type {(parent: HTMLElement, id: string, title: string, more: HTMLElement, columns: import('./table.js').Column[]) => (items: any[], note?: string) => void}
 */
function panel(parent, id, title, more, columns) {
  const [frame, fill] = grid(id, columns);
  const note = element('p', { id: `${id}-note`, className: 'empty' });
  parent.append(element('section', { className: 'card', ariaLabel: title }, box('tools', make('h3', '', title), more), frame, note));
  return (items, words = '') => {
    fill(items);
    text(note, words);
  };
}

/** The graph belongs to the view of the nodes, and returns there. @type {(signal: AbortSignal) => HTMLElement} */
function borrowPace(signal) {
  const pace = $('pace');
  const owner = pace.parentElement;
  signal.addEventListener('abort', () => owner.append(pace));
  return pace;
}

/** @param {import('./view.js').View} view */
export function overview(view) {
  const { root, signal } = view;
  const headline = element('p', { id: 'health', className: 'headline', role: 'status' }, 'Checking');
  const others = element('ul', { id: 'findings', className: 'badges' });
  const totals = element('dl', { id: 'totals', className: 'figures' });
  const panels = box('panels');
  const health = box('', make('h2', '', 'Health'), headline, others, totals);
  root.append(element('section', { className: 'summary card', ariaLabel: 'Health and rates' }, health, borrowPace(signal)));
  const warn = warnings(root);
  /** @type {import('./clients.js').Fault[]} */
  let faults = [];
  clientCards(view, '', (live) => {
    faults = live;
    draw();
  });
  root.append(panels);
  const fillTopics = panel(panels, 'busiest', 'Busiest topics', link(url(['topics']), 'All topics'), TOPIC_COLUMNS);
  const fillGroups = panel(panels, 'lagging', 'Lagging groups', link(url(['groups']), 'All groups'), GROUP_COLUMNS.filter(({ name }) => name !== 'topics' && name !== 'partitions'));
  const fillLacking = panel(panels, 'lacking', 'Partitions that lack a replica', make('a'), LACKING_COLUMNS);
  const fillNodes = panel(panels, 'shares', 'Nodes', link(url(['nodes']), 'Elections and settings'), NODE_COLUMNS);
  /** @type {ReturnType<typeof panel> | undefined} */
  let fillListeners;

  /** @type {Result} */
  let topics = {};
  /** @type {Result} */
  let groups = {};
  /** The lag of the groups comes from the end offsets of the topics. @type {() => Result} */
  const knownGroups = () => (topics.failure ? topics : groups);
  const isDoubtful = () => cluster.isLost || Boolean(topics.data?.isStale);
  /** @type {Note[]} */
  let notes = [];
  /** @type {Result | undefined} */
  let notesResult;
  /** @type {NodeWarning[]} */
  let warned = [];
  let busiest = [];
  let defaultRate = -1;
  const ends = []; // of the default log: the first is the newest that every node should have reached

  /** @returns {ClusterNode[]} */
  function lagging() {
    const at = performance.now();
    ends.push({ at, next: defaultLog([]).appended });
    while (at - ends[1]?.at > CATCH_UP) ends.shift();
    return at - ends[0].at > CATCH_UP ? cluster.nodes.filter((node) => works(node) && node.status.next < ends[0].next) : [];
  }

  /** @param {Finding[]} found */
  function drawHealth(found) {
    const [tone, words] = found[0] ?? (topics.data && notesResult ? ['good', 'Healthy'] : ['', 'Checking']);
    headline.dataset.tone = tone;
    text(headline, words);
    document.title = `${words} · Proglog`;
    const reason = tone === 'good' ? [make('li', 'quiet', 'All nodes are up, and all replicas are in sync.')] : [];
    update(others, [...reason, ...found.slice(1).map(([kind, more]) => element('li', {}, badge(more, kind)))]);
    const all = topics.data?.topics;
    const figures = {
      nodes: cluster.isLost ? '–' : `${cluster.nodes.filter(works).length} of ${cluster.nodes.length}`,
      topics: amount(all?.length ?? -1),
      partitions: amount(all ? sum(all, 'partitions') : -1),
      groups: amount(knownGroups().data?.groups.length ?? -1),
      size: all ? totalSize(all) : '–',
    };
    update(totals, terms(figures));
  }

  /** @param {ClusterNode[]} behind */
  function drawTopics(behind) {
    const { data, failure = '' } = topics;
    const none = data?.areSupported === false ? 'Only a cluster with the engine jraft has topics.' : NO_TOPICS;
    const own = cluster.isLost ? [] : [{ ...defaultLog(behind), rate: defaultRate }];
    fillTopics([...busiest, ...own], !data ? failure : data.topics.length ? '' : none);
    const { lacking = [], lackingCount = 0, nodes } = data?.replicas ?? {};
    const more = lackingCount > lacking.length ? `and ${whole.format(lackingCount - lacking.length)} more` : '';
    fillLacking(lacking, !nodes ? failure : lackingCount ? more : isDoubtful() ? 'It is not known whether a partition lacks a replica.' : 'No partition lacks a replica.');
    const share = (name) => (nodes ? (nodes[name] ?? { replicas: 0, leaders: 0 }) : { replicas: -1, leaders: -1 });
    fillNodes(cluster.isLost ? [] : cluster.nodes.map((node) => ({ ...node, ...share(node.name), marks: marks(node.name) })));
  }

  /** @type {(name: string) => (HTMLElement | string)[]} */
  function marks(name) {
    const note = notes.find((one) => one.node === name);
    const badges = [note?.differences.length && badge('differs', 'warn'), note?.isDraining && badge('draining'), note?.unencryptedListeners?.length && badge('unencrypted', 'warn')];
    return badges.filter(Boolean).flatMap((mark) => [' ', mark]);
  }

  /** The card appears with the first such listener. @returns {void} */
  function drawListeners() {
    const all = notes.flatMap(({ node, unencryptedListeners }) => unencryptedListeners.map((listener) => ({ node, listener })));
    if (all.length) fillListeners ??= panel(panels, 'unencrypted', 'Kafka listeners without encryption', make('a'), LISTENER_COLUMNS);
    fillListeners?.(all, all.length ? '' : (notesResult.failure ?? 'All listeners have TLS.'));
  }

  /** @returns {void} */
  function drawWarnings() {
    const all = [
      ...warned.map(({ name, words }) => `${name} ${words}.`),
      ...notes.flatMap((one) => one.differences).map((words) => `${words}.`),
      ...(topics.data?.risks ?? []).map(riskText),
      ...(topics.data?.oldTransactions ?? []).map(oldText),
    ];
    warn(cluster.isLost ? [] : all.length > WARNINGS ? [...all.slice(0, WARNINGS), `and ${whole.format(all.length - WARNINGS)} more`] : all);
  }

  /** @returns {void} */
  function drawGroups() {
    const { data, failure = '' } = knownGroups();
    const late = (data?.groups ?? []).filter((one) => one.lag > 0 || one.isPartial).sort((a, b) => b.lag - a.lag);
    const none = data?.groups.length ? (isDoubtful() || data.isStale ? 'It is not known whether a group lags.' : 'No group lags.') : 'There are no consumer groups that you may see.';
    fillGroups(late.slice(0, ROWS), !data ? failure : late.length > ROWS ? `and ${whole.format(late.length - ROWS)} more` : late.length ? '' : none);
  }

  /** @returns {void} */
  function draw() {
    if (!cluster) return;
    const behind = lagging();
    const unread = notesResult?.failure && !topics.failure ? [['warn', "The nodes' warnings cannot be read"]] : [];
    const injected = faults.length ? [['warn', faultsText(faults)]] : [];
    drawHealth([...findings(topics, groups, behind, notes, warned), ...injected, ...unread]);
    $('busiest').classList.toggle('stale', isDoubtful());
    drawWarnings();
    drawTopics(behind);
    drawGroups();
    drawListeners();
  }

  /** @param {Result} result */
  function showTopics(result) {
    topics = result;
    const all = (result.data?.topics ?? []).map((one) => ({ ...one, rate: measure(one) }));
    busiest = all.sort((a, b) => b.rate - a.rate || b.bytes - a.bytes).slice(0, ROWS);
    if (cluster) defaultRate = measure(defaultLog([]));
    draw();
  }

  /** @param {Result} result */
  function showGroups(result) {
    groups = result;
    draw();
  }

  /** @param {Result} result */
  function showNotes(result) {
    notesResult = result;
    notes = result.data?.nodes ?? [];
    warned = Object.entries(result.data?.warnings ?? {}).flatMap(([name, own]) => Object.entries(own).map(([kind, words]) => ({ name, kind, words })));
    draw();
  }

  document.addEventListener('cluster', draw, { signal });
  poll(signal, '/console/topics', showTopics);
  poll(signal, '/console/notes', showNotes);
  // The coordinator sends every committed offset, so many groups are requested less often.
  poll(signal, '/console/groups', showGroups, (took) => Math.max(MIN_GROUPS_PAUSE, groups.failure ? 0 : Math.min(MAX_GROUPS_PAUSE, 20 * took)));
  draw();
}
