import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'

const readme = readFileSync('contracts/README.md', 'utf8')
const isInterface = (file: string) => /^I[A-Z]/.test(path.basename(file))

/** A contract's file, and those of its bases and libraries. */
function addSources(file: string, found: Set<string>): void {
  if (found.has(file) || isInterface(file)) return
  found.add(file)
  for (const [, imported = ''] of readFileSync(file, 'utf8').matchAll(/from "(\.[^"]+)"/g))
    addSources(path.join(path.dirname(file), imported), found)
}

const countCode = (file: string) =>
  readFileSync(file, 'utf8')
    .split('\n')
    .filter(line => !/^\s*(\/\/|$)/.test(line)).length

describe('the scope of an audit', () => {
  const sections = readme.split(/^## /m)
  const sources = new Set<string>()

  for (const [heading, count] of [
    ['The core', 11],
    ['What decides', 15],
  ] as const) {
    const section = sections.find(one => one.startsWith(heading)) ?? ''
    const listed = [...section.matchAll(/^\| \[`\w+`\]\(([\w/]+\.sol)\)/gm)].map(([, file]) => `contracts/${file}`)
    const before = sources.size
    for (const file of listed) addSources(file, sources)
    const added = [...sources].slice(before)
    const lines = added.reduce((sum, file) => sum + countCode(file), 0)

    it(`has ${lines} lines in ${added.map(file => path.basename(file, '.sol')).join(', ')}`, () => {
      expect(listed).to.have.length(count)
      const stated = Number(/about ([\d,]+) lines/.exec(section)?.[1]?.replace(',', ''))
      expect(lines, `the figure under "${heading}" in contracts/README.md`).to.be.closeTo(stated, 100)
    })
  }

  it('cites only invariants that exist', () => {
    const invariants = readFileSync('docs/reference/invariants.md', 'utf8')
    const unknown = readme.match(/INV-[A-Z]+-\d+/g)?.filter(number => !invariants.includes(`| ${number} |`))
    expect(unknown).to.deep.equal([])
  })
})
