// Which pages the book has, in the order in which they are read. Everything comes from files that are there anyway.
import { existsSync, readFileSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'

export const root = join(import.meta.dirname, '..', '..', '..')

const files = (folder, pattern) =>
  readdirSync(join(root, folder))
    .filter((name) => pattern.test(name))
    .sort()
    .map((name) => (folder === '.' ? name : `${folder}/${name}`))
    .filter((file) => existsSync(join(root, file)))

const readmes = (folder, pattern) =>
  files(folder, pattern)
    .map((path) => `${path}/README.md`)
    .filter((file) => existsSync(join(root, file)))

export const read = (file) => readFileSync(join(root, file), 'utf8')

export function titleOf(file) {
  const heading = /^# +(.+)$/m.exec(read(file))
  if (!heading) throw new Error(`${file}: no title (# …)`)
  return heading[1]
}

const LAST_PART = 'broker/lesson/'
const chapters = [...readmes('.', /^ch\d\d-/), `${LAST_PART}README.md`]

/** The number by which ./learn knows the chapter of a file. */
export const numberOf = (file) => (file.startsWith(LAST_PART) ? 11 : Number(file.slice(2, 4)))

/** What a sentence calls the chapter of a file. */
export const chapterOf = (file) => (file.startsWith(LAST_PART) ? 'the last part' : `chapter ${numberOf(file)}`)

const decisions = files('docs/decisions', /^\d{4}-.*\.md$/)

// The manual's front page links to each of its pages, and so gives their order.
const MANUAL = 'docs/README.md'
const inManual = (kind) => [
  ...new Set([...read(MANUAL).matchAll(new RegExp(`\\]\\((${kind}/[^)#]+)`, 'g'))].map((link) => `docs/${link[1]}`)),
]
const KIND = 'ch10-deploy/kind/README.md'

// A chapter's pages: the main road (README.md, 2-…, 3-…), the exam, the full road, the side trips, and the production version.
const RANKS = { exam: -2, 'full-road': -1, production: 1 }
const rank = (page) => (/\/\d-/.test(page) ? -3 : (RANKS[page.split('/')[1]] ?? 0))
export const lessons = chapters.flatMap((file) => [
  file,
  ...readmes(dirname(file), /^(?!target$|packaging$)/)
    .filter((page) => page !== KIND)
    .sort((a, b) => rank(a) - rank(b)),
])

// A group of the navigation: a title and pages, which are files of the repository or made by the build ("/glossary").
export const groups = [
  { text: 'Begin', pages: ['README.md', '/glossary'] },
  { text: 'Chapters', pages: lessons },
  { text: 'Examples', pages: readmes('examples', /./) },
  { text: 'The manual', isManual: true, pages: [MANUAL, ...inManual('tutorial')] },
  { text: 'Guides', isManual: true, collapsed: true, pages: [...inManual('guides'), KIND] },
  { text: 'Explanations', isManual: true, collapsed: true, pages: inManual('explanations') },
  { text: 'Reference', isManual: true, collapsed: true, pages: [...inManual('reference'), '.github/SECURITY.md', 'CHANGELOG.md'] },
  {
    text: 'How it is made',
    collapsed: true,
    pages: [
      ...files('docs/development', /\.md$/),
      'ch08-consensus/engines/jraft/README.md',
      'broker/README.md',
      '.github/CONTRIBUTING.md',
      'course/README.md',
      'course/workbook/README.md',
      'tools/README.md',
      'tools/launcher/README.md',
      'tools/laptop/README.md',
      'ch10-deploy/packaging/README.md',
      'ch10-deploy/THIRD-PARTY.md',
    ],
  },
  { text: 'Decisions', collapsed: true, pages: ['docs/decisions/README.md', ...decisions] },
].map((group) => ({ ...group, pages: group.pages.filter((page) => page.startsWith('/') || existsSync(join(root, page))) }))

export const made = { '/glossary': 'Glossary' }

export { chapters }

/** Pages of wide tables: they get the room of the outline. */
export const wide = new Set([
  'docs/development/architecture.md',
  'docs/explanations/performance.md',
  ...['alerts', 'limits', 'metrics', 'settings'].map((name) => `docs/reference/${name}.md`),
])

/** The pages that are files of the repository. */
export const pages = groups.flatMap((group) => group.pages).filter((page) => !page.startsWith('/'))

/** The files of a folder of a model answer, the one that tells its design first. */
export function answerFiles(folder) {
  const all = readdirSync(join(root, folder), { withFileTypes: true })
    .sort((a, b) => a.name.localeCompare(b.name, 'en'))
    .flatMap((entry) => (entry.isDirectory() ? answerFiles(`${folder}/${entry.name}`) : [`${folder}/${entry.name}`]))
  const isDesign = (file) => file.endsWith('/package-info.java')
  return [...all.filter(isDesign), ...all.filter((file) => !isDesign(file))]
}

/** Where a file's page is in the site, without `.html`. */
export function placeOf(file) {
  return file === 'README.md' ? 'index' : file.replace(/^\.github\//, '').replace(/README\.md$/, 'index').replace(/\.md$/, '')
}

/** What the navigation calls a page. */
export function nameOf(page) {
  if (made[page]) return made[page]
  if (page === 'README.md') return 'Welcome'
  if (page === MANUAL) return 'Contents'
  if (page === 'docs/decisions/README.md') return 'All decisions'
  return titleOf(page)
    .replace(/^(Chapter \d+|The last part): /, `${numberOf(page)} · `)
    .replace(/^Example: /, '')
    .replaceAll('`', '')
}

const address = (page) => (page.startsWith('/') ? page : `/${placeOf(page)}`.replace(/\/index$/, '/'))

export function sidebar() {
  return groups.map(({ text, collapsed, pages: listed }) => ({
    text,
    collapsed,
    items: listed.map((page) => ({ text: nameOf(page), link: address(page) })),
  }))
}

/** The navigation by the beginning of an address: the manual's pages show only the manual. */
export function sidebars() {
  const all = sidebar()
  const manual = all.filter((_, place) => groups[place].isManual)
  const parts = ['index', 'tutorial', 'guides', 'explanations', 'reference']
  return { '/': all, ...Object.fromEntries(parts.map((part) => [`/docs/${part}`, manual])) }
}
