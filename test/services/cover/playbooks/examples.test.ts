/** The three small rails of examples/, without a chain. test/deep/examples.test.ts types their pages. */
import { globSync, readFileSync } from 'node:fs'
import { RAIL_FILE_VERSION } from '@nexus/actions/rail-features'
import { listDatasets } from '@nexus/evidence/packs/feed-sources'
import { railSchema } from '@nexus/governance/rail/file/schema'
import { WAD } from '@nexus/kit/bigint'
import { payoutAt } from '@nexus/kit/formula'
import { expect } from 'chai'
import { run } from '../../../../oracles/models/expression/v2/index.ts'
import { merge, parse } from '../../../../oracles/sources/variables/v3/parse.ts'
import { loadStudy } from '../../../../services/cover/src/backtest/node/load-study.ts'
import { requireSinglePlace } from '../../../../services/cover/src/backtest/run.ts'
import type { WrittenDesign } from '../../../../services/cover/src/design/schema.ts'
import { createPhaseTerms } from '../../../../services/cover/src/design/to-terms.ts'
import { compileDesign } from '../../../../services/cover/src/playbooks/compile.ts'
import { replayPlaybooks } from '../../../../services/cover/src/playbooks/replay.ts'
import { compileResults } from '../../../../services/cover/src/playbooks/results.ts'
import { compileStages } from '../../../../services/cover/src/playbooks/stages.ts'
import { owedAsEdited, owedAsSold, RAILS, type Rail, yieldInMarch } from '../../../support/example-amounts.ts'
import { catalogue, context, resolve, site } from './city.ts'

const PEOPLE = ['CLERK', 'MAYOR', 'DEPUTY', 'ANA', 'BEN']
const SHELL = Object.fromEntries(PEOPLE.map((name, n) => [name, `0x${`${n + 1}`.repeat(40)}`]))
const SITES: Record<string, string> = { school: site(1), clinic: site(2) }

const read = (rail: Rail, file: string) => readFileSync(`examples/${rail}/${file}`, 'utf8')
const partOf = (cents: number, wad: bigint) => Number((BigInt(cents) * wad) / WAD)

/** The wallet's name and the number after it, for each row of a table of people. */
const readPeople = (rail: Rail, file: string) =>
  [...read(rail, file).matchAll(/"\$(\w+)",(\d+)/g)].map(([, name = '', value]) => ({ name, value: Number(value) }))

function readBook(rail: Rail) {
  const filled = read(rail, 'rail.json').replace(/\$(\w+)/g, (_, name) => SHELL[name] ?? `https://data.example/${name}`)
  const { version, packs, signals, playbooks } = railSchema.parse(
    JSON.parse(filled, (key, value) => (key === 'site' ? SITES[value] : value)),
  )
  return resolve({ version, packs, signals, playbooks })
}

/** Measures the season of 2027 as operators do, and returns the share of the sum insured that it pays. */
async function measure(rail: Rail, design: WrittenDesign): Promise<bigint> {
  const text = JSON.stringify({ ...design, pricing: undefined })
  const report = await requireSinglePlace(await loadStudy(text, `examples/${rail}/rail.json`))
  const phase = report.design.phases[0] ?? expect.fail('the design has no phase')
  const sale = { year: 2027, edition: '1', minEql: 1, waitingDays: 14 }
  const { feed, formula, terms } = createPhaseTerms(catalogue, report, phase, sale)
  if (!feed) expect.fail('the terms have no feed')
  const inputs = listDatasets(feed).map(({ dataset, part }) =>
    parse(Buffer.from(read(rail, `${dataset}-2027.csv`)), feed.source.options, `${part}.txt`),
  )
  const { index } = run(merge(inputs), feed.params, { from: terms.from, to: terms.to })
  return payoutAt(formula, BigInt(index.scaled ?? expect.fail('there is no index'))).payoutWad
}

describe("the rails' files of the examples and the manual", () => {
  /** A rail's file begins with its version, and goes on with one of these fields. */
  const BEGINNING = /"?version"?: (\d+),(?=[^{}]*?\b(?:charter|founders|packs|signals|playbooks)"?:)/g

  it('have the current version, which is the newest that Nexus reads', () => {
    const files = globSync(['examples/**/*.{json,ts,tsx,md}', 'docs/**/*.md', 'README.md'], {
      exclude: ['**/node_modules', 'docs/released'],
    })
    const found = files.flatMap(file =>
      [...readFileSync(file, 'utf8').matchAll(BEGINNING)].map(([, version]) => ({ file, version: Number(version) })),
    )
    expect(found.map(({ file }) => file)).to.include.members([
      ...globSync('examples/{*,*/region}/rail.json'),
      'examples/delta/hill-town.json',
      'examples/react/local/network.ts',
      'docs/how-to/rails.md',
      'docs/reference/playbooks.md',
    ])
    expect(found.filter(({ version }) => version !== RAIL_FILE_VERSION)).to.deep.equal([])
    expect(Math.max(...railSchema.shape.version.values)).to.equal(RAIL_FILE_VERSION)
  })
})

describe('the small rails of examples/', () => {
  it('pay a clinic and its nurses, although a weekly report is missing', async () => {
    const book = readBook('health')
    const cover = await measure('health', compileDesign(book, 'outbreak', context))
    let budget = 0
    for (const { written } of compileStages(book, 'response', context))
      budget += partOf(Number.parseInt(`${written.limit}`, 10) * 100, await measure('health', written))
    const nurses = readPeople('health', 'nurses.csv')
    const weights = nurses.reduce((total, { value }) => total + value, 0)
    const shares = Object.fromEntries(nurses.map(({ name, value }) => [name, (budget * value) / weights]))
    expect({ ANA: partOf(2_000_00, cover), ...shares }).to.deep.equal(owedAsSold.health)
  })

  it('pay households for too little rain and dear maize, although a price is missing', async () => {
    const wad = await measure('food', compileDesign(readBook('food'), 'hunger', context))
    const paid = readPeople('food', 'households.csv').map(({ name, value }) => [name, partOf(value * 100, wad)])
    expect(Object.fromEntries(paid)).to.deep.equal(owedAsSold.food)
  })

  it('pay the owner of each roof for its yield', () => {
    const paid = compileResults(readBook('energy'), 'feed-in', context).plan.sites.map(({ payee, rated, pays }) => {
      const { payoutWad } = payoutAt(pays.formula, BigInt(100 * yieldInMarch(Number(rated))))
      return [PEOPLE.find(name => SHELL[name] === payee), partOf(Number(pays.maxMicros / 10_000n), payoutWad)]
    })
    expect(Object.fromEntries(paid)).to.deep.equal(owedAsSold.energy)
  })

  it('replay their past without a warning', async () => {
    for (const rail of RAILS) {
      const replays = await replayPlaybooks(readBook(rail), { ...context, catalogue, folder: `examples/${rail}` })
      expect(
        replays.flatMap(({ warnings }) => warnings),
        rail,
      ).to.deep.equal([])
    }
  })

  it('state those amounts on their pages, and make edits that would change each of them', () => {
    for (const rail of RAILS) {
      const rows = [...read(rail, 'README.md').matchAll(/^\| (\w+) \| ([\d.]+) \|/gm)]
      const stated = rows.map(
        ([, name = '', dollars]) => [name.toUpperCase(), Math.round(Number(dollars) * 100)] as const,
      )
      expect(Object.fromEntries(stated), rail).to.deep.equal(owedAsSold[rail])
      for (const [name, cents] of stated) expect(owedAsEdited[rail][name], `${rail}: ${name}`).to.not.equal(cents)
    }
  })
})
