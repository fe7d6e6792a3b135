import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'

const read = (file: string) => readFileSync(file, 'utf8')
const page = read('docs/where.md')
const folders = globSync('{services/*,dapp,deploy,subgraph}/package.json').map(file => path.dirname(file))

type Arrow = readonly [from: string, to: string]

function reachable(arrows: readonly Arrow[], start: string): string[] {
  const found = new Set([start])
  for (const name of found) for (const [from, to] of arrows) if (from === name) found.add(to)
  return [...found].sort()
}

describe('the map of the architecture', () => {
  it('lists every package', () => {
    expect(folders).to.have.length.above(10)
    for (const folder of folders) expect(page).to.include(`| [${path.basename(folder)}](../${folder}) |`)
  })

  it('draws what each package depends on, and no more', () => {
    const drawn = (page.match(/^.* --> .*$/gm) ?? []).flatMap(line => {
      // `subgraph` is a keyword of Mermaid, so the page capitalises it
      const steps = line
        .toLowerCase()
        .split('-->')
        .map(step => step.trim().split(' & '))
      return steps.flatMap((step, n) => step.flatMap(from => (steps[n + 1] ?? []).map((to): Arrow => [from, to])))
    })
    // core.test.ts compares these with the imports
    const declared = folders.flatMap(folder =>
      Object.keys(JSON.parse(read(`${folder}/package.json`)).dependencies ?? {})
        .filter(name => name.startsWith('@nexus/'))
        .map((name): Arrow => [path.basename(folder), path.basename(name)]),
    )
    for (const name of folders.map(folder => path.basename(folder)))
      expect(reachable(drawn, name), name).to.deep.equal(reachable(declared, name))
  })

  it('links each function and contract to the file that defines it', () => {
    const links = [...page.matchAll(/\[`([\w.]+)`\]\(\.\.\/([^)]+)\)/g)]
    expect(links).to.have.length.above(40)
    const wrong = links.filter(([, names = '', file = '']) => {
      const keyword = file.endsWith('.sol') ? '(contract|library|function)' : 'export (async )?(function\\*?|const)'
      return names.split('.').some(name => !new RegExp(`${keyword} ${name}\\b`).test(read(file)))
    })
    expect(wrong.map(([link]) => link)).to.deep.equal([])
  })
})
