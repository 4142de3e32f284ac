// Builds the book: the repository's own pages → target/pages → VitePress → target/site, which is then checked.
//   node build.js            build it
//   node build.js --serve    and show it on 127.0.0.1:8500 (PROGLOG_PORT)
import { spawnSync } from 'node:child_process'
import { copyFileSync, cpSync, existsSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { check } from './lib/check.js'
import { glossary } from './lib/glossary.js'
import { home } from './lib/home.js'
import { Needed, placeOfSource } from './lib/links.js'
import { convert, relink } from './lib/markdown.js'
import { answerFiles, chapterOf, pages, placeOf, read, root, wide } from './lib/pages.js'

const book = import.meta.dirname
const folder = join(book, 'target', 'pages')
const site = join(book, 'target', 'site')
const base = process.env.BOOK_BASE ?? '/'
const repository = process.env.BOOK_REPOSITORY?.replace(/\/$/, '')
const sourceLines = Number(process.env.BOOK_SOURCE_LINES ?? Infinity) // of each source file

function fail(message) {
  console.error(`book: ${message}`)
  process.exit(1)
}

function run(command, args, options = {}) {
  const ended = spawnSync(command, args, { cwd: book, stdio: 'inherit', ...options })
  if (ended.status !== 0) fail(`${command} ${args.join(' ')} failed`)
}

function install() {
  const marker = join(book, 'node_modules', '.package-lock.json')
  if (existsSync(marker) && statSync(marker).mtimeMs >= statSync(join(book, 'package-lock.json')).mtimeMs) return
  run('npm', ['ci', '--no-audit', '--no-fund', '--loglevel=error'], { shell: process.platform === 'win32' })
}

function write(place, text) {
  const file = join(folder, `${place}.md`)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
}

const LANGUAGES = { '.md': 'md', '.java': 'java', '.proto': 'proto', '.yaml': 'yaml', '.yml': 'yaml', '.json': 'json', '.js': 'js', '.xml': 'xml', '.html': 'html', '.css': 'css', '.sh': 'sh', '.diff': 'diff' }

const SOURCE = ['---', 'outline: false', 'aside: false', 'prev: false', 'next: false', 'pageClass: source', '---'].join('\n')

function codeBlock(file) {
  const text = read(file).replace(/\n$/, '').split('\n').slice(0, sourceLines).join('\n')
  const fence = '`'.repeat(Math.max(3, ...[...text.matchAll(/`+/g)].map((run) => run[0].length + 1)))
  const language = LANGUAGES[extname(file)] ?? (basename(file) === 'Dockerfile' ? 'docker' : 'text')
  return `${fence}${language}\n${text}\n${fence}\n`
}

const sourcePage = (file) => `${SOURCE}\n\n# ${basename(file)}\n\n\`${dirname(file)}\`\n\n${codeBlock(file)}`

// A model answer is short enough to be read on one page.
function answerPage(answer) {
  const files = answerFiles(answer).map((file) => `## ${basename(file)}\n\n${codeBlock(file)}`)
  return `${SOURCE}\n\n# Model answer of ${chapterOf(answer)}\n\n\`${answer}\`\n\n${files.join('\n')}`
}

function collect() {
  rmSync(folder, { recursive: true, force: true })
  const needed = new Needed()
  for (const page of pages) {
    const text = convert(page, needed, repository)
    if (page === 'README.md') write('index', home(text))
    else write(placeOf(page), wide.has(page) ? `---\naside: false\npageClass: wide\n---\n\n${text}` : text)
  }
  write('glossary', glossary((line, file) => relink(line, file, needed, repository)))
  for (const source of needed.sources) write(placeOfSource(source), sourcePage(source))
  for (const answer of needed.answers) write(`source/${answer}`, answerPage(answer))
  cpSync(join(book, 'public'), join(folder, 'public'), { recursive: true })
  for (const image of needed.images) {
    const copy = join(folder, 'public', image)
    mkdirSync(dirname(copy), { recursive: true })
    copyFileSync(join(root, image), copy)
  }
  return needed
}

if (Number(process.versions.node.split('.')[0]) < 26) fail(`Node.js 26 or newer is needed, this is ${process.versions.node}`)
install()
let needed
try {
  needed = collect()
} catch (failure) {
  fail(failure.message)
}
rmSync(site, { recursive: true, force: true })
const vitepress = join(book, 'node_modules', 'vitepress', 'bin', 'vitepress.js')
run(process.execPath, [vitepress, 'build', book], { env: { ...process.env, BOOK_BASE: base } })
const { pages: built, wrong } = check(site, base)
if (wrong.length > 0) fail(`${wrong.length} wrong\n${wrong.join('\n')}`)
console.log(`${built} pages in ${site}, ${needed.sources.size} of them sources; every link leads to a page, a heading or a file`)
if (process.argv.includes('--serve')) {
  run(process.execPath, [vitepress, 'preview', book, '--port', process.env.PROGLOG_PORT ?? '8500', '--host', '127.0.0.1'], { env: { ...process.env, BOOK_BASE: base } })
}
