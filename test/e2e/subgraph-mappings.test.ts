import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { findPrograms } from '@nexus/practice/indexer/platform'
import { withAddresses } from '@nexus/subgraph/addresses'
import { builtFolder } from '@nexus/subgraph/sources'
import { parse, stringify } from 'yaml'
import { type Case, deployment, cases as evidenceCases } from '../subgraph/cases.ts'
import { coverCases } from '../subgraph/cover-cases.ts'
import { fundingCases } from '../subgraph/funding-cases.ts'
import { governanceCases } from '../subgraph/governance-cases.ts'
import { grievanceCases } from '../subgraph/grievance-cases.ts'
import { hearingCases } from '../subgraph/hearing-cases.ts'
import { operatorCases } from '../subgraph/operator-cases.ts'

const groups = [evidenceCases, operatorCases, coverCases, governanceCases, fundingCases, grievanceCases, hearingCases]

/** Writes the subgraph with its cases. It follows only the contracts that these hear from: the runner compiles each mapping for each case. */
function writeSubgraph(folder: string, cases: Case[]): void {
  const built = fileURLToPath(builtFolder)
  const heard = cases.flatMap(({ blocks }) => blocks.flatMap(({ events }) => events.map(({ address }) => address)))
  const whole = parse(withAddresses(readFileSync(path.join(built, 'subgraph.yaml'), 'utf8'), deployment, 'nexus'))
  const sources: { source: { address: string } }[] = whole.dataSources
  const dataSources = sources.filter(({ source }) => heard.includes(source.address))
  const manifest = stringify({ ...whole, dataSources }, { lineWidth: 0, defaultStringType: 'QUOTE_DOUBLE' })
  cpSync(built, path.join(folder, 'build'), { recursive: true })
  for (const place of ['subgraph.yaml', 'build/subgraph.yaml']) writeFileSync(path.join(folder, place), manifest)
  mkdirSync(path.join(folder, 'cases'))
  for (const [i, one] of cases.entries())
    writeFileSync(path.join(folder, 'cases', `${i}.test.json`), JSON.stringify(one))
}

describe('the subgraph’s mappings, in graph-node’s own test runner', () => {
  let folder: string
  let gnd: string

  before(function () {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-mappings-'))
    chmodSync(folder, 0o711) // where tests run as root, PostgreSQL runs as somebody else
    const programs = findPrograms({ platform: process.platform, arch: process.arch, uid: process.getuid?.() }, folder)
    if (programs.kind === 'unavailable') {
      console.log(`skipped: ${programs.reason}`)
      this.skip()
    }
    gnd = programs.gnd
  })
  after(() => rmSync(folder, { recursive: true, force: true }))

  function run(tried: Case[][]) {
    const subgraphs = tried.map(cases => {
      const subgraph = mkdtempSync(path.join(folder, 'subgraph-'))
      writeSubgraph(subgraph, cases)
      return subgraph
    })
    const database = mkdtempSync(path.join(folder, 'database-'))
    chmodSync(database, 0o711)
    const script = fileURLToPath(new URL('../subgraph/run-cases.ts', import.meta.url))
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      ['--disable-warning=ExperimentalWarning', script, database, gnd, ...subgraphs],
      { encoding: 'utf8' },
    )
    const output = `${stdout}${stderr}`
    return { status, output, counts: output.match(/\d+ passed, \d+ failed/g) }
  }

  it(`pass: ${groups.flatMap(cases => cases.map(({ name }) => name)).join('; ')}`, () => {
    const { status, output, counts } = run(groups)
    assert.equal(status, 0, output.slice(-8_000))
    assert.deepEqual(
      counts,
      groups.map(cases => `${cases.length} passed, 0 failed`),
    )
  })

  it('fail when an entity is not as expected', () => {
    const [first] = evidenceCases
    assert.ok(first)
    const wrong = { ...first, assertions: [{ query: '{feeds(first:1){decimals}}', expected: { feeds: [] } }] }
    const { status, counts } = run([[wrong]])
    assert.deepEqual({ status, counts }, { status: 1, counts: ['0 passed, 1 failed'] })
  })
})
