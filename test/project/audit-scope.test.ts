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
  const core = [...readme.matchAll(/^\| \[`\w+`\]\(([\w/]+\.sol)\)/gm)].map(([, file]) => `contracts/${file}`)
  const sources = new Set<string>()
  for (const file of core) addSources(file, sources)
  const lines = [...sources].reduce((sum, file) => sum + countCode(file), 0)

  it(`has ${lines} lines in ${[...sources].map(file => path.basename(file, '.sol')).join(', ')}`, () => {
    expect(core).to.have.length(11)
    const stated = Number(/about ([\d,]+) lines/.exec(readme)?.[1]?.replace(',', ''))
    expect(lines, 'the figure in contracts/README.md').to.be.closeTo(stated, 100)
  })

  it('cites only invariants that exist', () => {
    const invariants = readFileSync('docs/reference/invariants.md', 'utf8')
    const unknown = readme.match(/INV-[A-Z]+-\d+/g)?.filter(number => !invariants.includes(`| ${number} |`))
    expect(unknown).to.deep.equal([])
  })
})
