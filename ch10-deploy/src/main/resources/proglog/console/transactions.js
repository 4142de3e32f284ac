// What the page says about Kafka's transactions.

import { dayAndClock, whole } from './page.js';
import { badge, riskText } from './view.js';

/** @typedef {{id: string, since: number, lastStable: number}} Holding */

const NOTICES = 5;
const OUTCOMES = {
  aborted: ['bad', 'Its transaction was aborted, so consumers with read_committed skip it.'],
  undecided: ['warn', 'Its transaction is still open, so consumers with read_committed wait here.'],
  unknown: ['', 'The replica did not say whether this record is committed.'],
};

/** The badge of a record that is not committed, and a space. @type {(record: {outcome?: string}) => (Node | string)[]} */
export function mark({ outcome }) {
  if (!outcome) return [];
  const [tone, title] = OUTCOMES[outcome];
  return [Object.assign(badge(outcome === 'unknown' ? 'outcome unknown' : outcome, tone), { title }), ' '];
}

/** @type {(id: string) => string} */
const which = (id) => (id ? `the transaction of "${id}"` : 'a transaction whose id you may not see');

/** A sentence for each of the partitions that are held back longest. @type {(partitions: {heldBy?: Holding}[]) => string[]} */
export function heldBack(partitions) {
  const all = partitions.flatMap(({ heldBy }, number) => (heldBy ? [{ ...heldBy, number }] : [])).sort((a, b) => a.since - b.since);
  const lines = all.slice(0, NOTICES).map(({ id, since, lastStable, number }) => {
    return `Partition ${number}: ${which(id)}, open since ${dayAndClock(since)}, holds the last stable offset at ${whole.format(lastStable)}.`;
  });
  if (all.length > NOTICES) lines.push(`Transactions hold back ${whole.format(all.length)} partitions in all.`);
  return lines;
}

/** The overview's sentence about a transaction that has been open for long. @type {(old: {id: string, since: number, partitions: string[]}) => string} */
export const oldText = ({ id, since, partitions }) =>
  riskText({ partitions, text: `${which(id)}, open since ${dayAndClock(since)}, stalls consumers with read_committed; restart its producer, or abort it with kafka-transactions` });
