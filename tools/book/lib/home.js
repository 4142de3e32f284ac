// The first page: the root README, with a way in on top.
import { chapters, nameOf, numberOf, placeOf } from './pages.js'

const plain = (text) =>
  text
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/[*`]/g, '')
    .replace(/\s+/g, ' ')
    .trim()

// What a chapter is about, in a line
const ABOUT = {
  1: 'A log in memory that threads share, served over HTTP.',
  3: 'Files that survive power cuts, torn writes and flipped bits.',
  4: 'A typed service that streams both ways, and copes with a slow consumer.',
  5: 'Mutual TLS, then an access list.',
  6: 'A counter, a histogram and a span.',
  7: 'Gossip that tells a slow link from a dead node.',
  8: 'Raft: one order of records that a majority has stored, and that no single failure undoes.',
  9: 'A client that finds the leader, and retries without storing a record twice.',
  10: 'One node from all your parts. Start three, and kill the leader.',
  11: 'Partitions, consumer groups and transactions on your Raft, and a bank that keeps its total.',
}

export function home(text) {
  const [, title, intro, rest] = /^# (.+)\n\n([\s\S]+?)\n\n([\s\S]*)$/.exec(text)
  const [tagline, more] = /^([\s\S]*?\.)(?:\s+([\s\S]*))?$/.exec(intro).slice(1)
  const cards = chapters.map((file) => {
    return {
      title: plain(nameOf(file)),
      details: ABOUT[numberOf(file)],
      link: `/${placeOf(file).replace(/index$/, '')}`,
    }
  })
  const front = {
    layout: 'home',
    title: 'Welcome',
    hero: {
      name: title,
      text: 'A distributed log you build yourself',
      tagline: plain(tagline),
      image: { src: '/log.svg', alt: 'three copies of a log, one record behind the other' },
      actions: [
        { theme: 'brand', text: 'Begin with chapter 1', link: cards[0].link },
        { theme: 'alt', text: 'Use the broker', link: '/docs/tutorial/' },
        { theme: 'alt', text: 'The life of a record', link: '/docs/development/architecture#the-life-of-a-record' },
      ],
    },
    features: cards,
  }
  return `---\n${JSON.stringify(front)}\n---\n\n${more ?? ''}\n\n${rest}`
}
