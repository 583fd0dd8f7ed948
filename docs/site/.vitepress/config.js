// The repository's Markdown as a site. Pages keep their paths, and links between them are written for GitHub.
import { cpSync, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

const here = dirname(fileURLToPath(import.meta.url))
const project = resolve(here, '../../..')
const repository = `https://github.com/${process.env.GITHUB_REPOSITORY ?? 'OWNER/glomers'}`
const base = `${process.env.SITE_BASE ?? '/glomers'}/`.replace(/\/+$/, '/')
const read = (file) => readFileSync(join(project, file), 'utf8')

/** Three nodes that talk to each other. */
const icon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16"><path d="M8 3 3 12h10z" fill="none" stroke="#888"/>
<g fill="#0072b2"><circle cx="8" cy="3" r="2.5"/><circle cx="3" cy="12" r="2.5"/><circle cx="13" cy="12" r="2.5"/></g></svg>`

const published = [...read('results/README.md').matchAll(/\]\(([\w-]+\/\w+)\/report\.md\)/g)].map(([, run]) => `results/${run}`)

/** The Markdown in these directories is no part of the site, so links to it lead to the repository. */
const sources = ['applications', 'bench', 'checkers', 'docker', 'runner', 'simulator']

/** An address of a heading, as GitHub has it. */
const slugify = (heading) =>
  heading
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\p{M} _-]/gu, '')
    .replaceAll(' ', '-')

/** What a link of a page becomes that leads to a file of the repository. */
function linkOnSite(link, page) {
  const [, path, anchor] = link.match(/^([^#]*)(.*)$/)
  const target = join(dirname(page), path)
  if (published.includes(dirname(target)) && path.endsWith('/report.md')) {
    return { href: path.replace(/md$/, 'html'), target: '_self' }
  }
  if (path.endsWith('.md') && !sources.includes(target.split('/')[0])) {
    return { href: path.replace(/README\.md$/, 'index.md') + anchor }
  }
  const file = join(project, target)
  const kind = existsSync(file) && statSync(file).isDirectory() ? 'tree' : 'blob'
  return { href: `${repository}/${kind}/HEAD/${target}${anchor}` }
}

function asGitHubShowsIt(md) {
  md.core.ruler.push('as-github-shows-it', ({ tokens, env }) => {
    // Code that is indented looks like code between fences.
    tokens.filter(({ type }) => type === 'code_block').forEach((block) => (block.type = 'fence'))
    const page = relative(project, env.realPath ?? env.path)
    for (const token of tokens.flatMap((block) => block.children ?? [])) {
      const href = token.type === 'link_open' ? token.attrGet('href') : '#'
      if (!/^([a-z]+:|#)/.test(href)) {
        Object.entries(linkOnSite(href, page)).forEach(([name, value]) => token.attrSet(name, value))
      }
    }
  })
  // Pages become templates, where braces mean something.
  for (const kind of ['text', 'code_inline']) {
    const render = md.renderer.rules[kind]
    md.renderer.rules[kind] = (...token) => render(...token).replaceAll('{{', '&#123;&#123;')
  }
}

/** Each section of a directory's README.md that lists pages. The directory help exists only while docs/site/build runs. */
function sidebar(directory) {
  const index = `${directory}/README.md`
  const sections = existsSync(join(project, index)) ? read(index).split(/^## /m).slice(1) : []
  return sections
    .map((section) => ({
      text: section.split('\n')[0],
      collapsed: false,
      items: [...section.matchAll(/^- \[([^\]]+)\]\(([^)]+)\)/gm)].map(([, text, link]) => ({
        text,
        link: `/${join(directory, link).replace('README.md', '').replace('.md', '')}`,
      })),
    }))
    .filter(({ items }) => items.length > 0)
}

export default {
  title: 'Glomers',
  description: 'Runs experiments on solutions to the Gossip Glomers challenges.',
  lang: 'en',
  head: [['link', { rel: 'icon', href: `data:image/svg+xml,${encodeURIComponent(icon)}` }]],
  base,
  srcDir: project,
  // The reports of runs, in results/EXPERIMENT/RUN, are no pages of VitePress. See docs/site/build.
  srcExclude: [`{.*,${sources.join(',')},store,target}/**`, 'node/{src,target}/**', 'results/!(studies)/*/**/*.md'],
  outDir: join(project, 'target/site'),
  cacheDir: join(here, '../node_modules/.cache'),
  rewrites: (page) => page.replace(/README\.md$/, 'index.md'),
  markdown: { anchor: { slugify }, config: asGitHubShowsIt },
  // Pages outside of this folder find no node_modules above them.
  vite: { resolve: { alias: [{ find: /^vue(?=$|\/)/, replacement: join(here, '../node_modules/vue') }] } },
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/docs/' },
      { text: 'Finds', link: '/results/studies/finds/' },
      { text: 'Reports', link: '/results/' },
      { text: 'Release notes', link: '/CHANGELOG' },
    ],
    sidebar: ['docs', 'help'].flatMap(sidebar),
    outline: [2, 3],
    search: { provider: 'local' },
    socialLinks: [{ icon: 'github', link: repository }],
  },
  buildEnd({ outDir }) {
    cpSync(join(here, '../node_modules/mermaid/dist/mermaid.min.js'), join(outDir, 'mermaid.min.js'))
    for (const run of published) {
      cpSync(join(project, run), join(outDir, run), { recursive: true })
    }
    // The index links to comparisons in Markdown, which are pages here.
    const index = read('results/published.html').replaceAll(/(href="[^"]+)\.md"/g, '$1.html"')
    writeFileSync(join(outDir, 'results/published.html'), index)
  },
}
