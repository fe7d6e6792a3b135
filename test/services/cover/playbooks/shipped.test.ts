import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { featuresOf } from '@nexus/actions/rail-features'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { listDatasets } from '@nexus/evidence/packs/feed-sources'
import { payoutAt } from '@nexus/kit/formula'
import { expect } from 'chai'
import { CALENDARS } from '../../../../oracles/models/expression/calendars.ts'
import { backtestHistory } from '../../../../services/cover/src/backtest/backtest-history.ts'
import { createStudy } from '../../../../services/cover/src/backtest/from-data.ts'
import { seasonText } from '../../../../services/cover/src/backtest/season.ts'
import type { WrittenDesign } from '../../../../services/cover/src/design/schema.ts'
import { modelTemplates, type Template, templates } from '../../../../services/cover/src/design/templates.ts'
import { createPhaseTerms } from '../../../../services/cover/src/design/to-terms.ts'
import { compileDesign } from '../../../../services/cover/src/playbooks/compile.ts'
import { replayPlaybooks } from '../../../../services/cover/src/playbooks/replay.ts'
import { findSectorPack, SECTOR_NAMES } from '../../../../services/cover/src/playbooks/sectors.ts'
import { explainUnreachable } from '../../../../services/cover/src/sale/check-payout.ts'
import { seededRandom } from '../../../support/power-cut/random.ts'
import { catalogue, context, resolve } from './city.ts'
import { REFERENCES, type Reference, simple, sum } from './references.ts'
import { inventHistory, SEVERITY, type SeededHistory } from './seeded-history.ts'

const SEED = Number(BigInt(process.env['NEXUS_FUZZ_SEED'] ?? 0) % 1_000_000n)
/** The references compute in floating point. */
const EPSILON = 1e-9
/** Every wait for late rows is over by then. */
const RETRIEVED_AT = '2028-01-01T00:00:00Z'

/** The pack of each cover. */
const PACKS = new Map(
  SECTOR_NAMES.flatMap(pack =>
    Object.entries(findSectorPack(pack, { features: featuresOf(4) })?.playbooks ?? {}).flatMap(([name, { kind }]) =>
      kind === 'cover' ? [[name, pack] as const] : [],
    ),
  ),
)
const OTHER_TEMPLATES: [string, Template][] = [
  ...Object.entries(templates).filter(([name]) => !PACKS.has(name)),
  ...Object.entries(modelTemplates).filter(([, one]) => !Object.values(templates).includes(one)),
]

describe(`the replay equals the operators' evidence, and no missing row cancels a certain payout (seed ${SEED})`, () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'nexus-shipped-'))
  })
  after(() => rmSync(folder, { recursive: true }))

  function prepare(name: string, reference = REFERENCES[name] ?? expect.fail(`add ${name} to references.ts`)) {
    const history = inventHistory(reference, seededRandom(SEED * 1_999 + sum([...Buffer.from(name)])))
    const file = history.table.startsWith('{') ? 'past.geojson' : 'past.csv'
    writeFileSync(join(folder, file), history.table)
    return {
      reference,
      history,
      file,
      terms: { season: reference.phases[0]?.[0], limit: '1000 USD', ...reference.terms },
    }
  }

  /** Seals the evidence of each phase and season, and compares it with the back-test. A season without evidence pays nothing. */
  async function measure(written: WrittenDesign, history: SeededHistory) {
    const report = await backtestHistory(
      createStudy(catalogue, { design: { ...written, pricing: undefined }, history: history.table }),
    )
    expect(report.sparseSource).to.equal(undefined)
    const access = {
      kind: 'pinned',
      path: join(folder, 'served'),
      url: 'file:past',
      licence: 'none',
      retrievedAt: RETRIEVED_AT,
    } as const
    const seasons = []
    for (const [n, phase] of report.design.phases.entries())
      for (const year of SEVERITY.keys()) {
        const { feed, formula, terms } = createPhaseTerms(catalogue, report, phase, {
          year,
          edition: '1',
          minEql: 1,
          waitingDays: 14,
        })
        if (!feed) return expect.fail('the terms have no feed')
        const window = { from: terms.from, to: terms.to }
        expect(explainUnreachable({ feed, formula, window })).to.equal(null)
        writeFileSync(access.path, history.served(seasonText(phase.season), year))
        const produced = await produceAep({
          catalogue,
          feed,
          window,
          sequence: 1,
          access,
          sources: Object.fromEntries(listDatasets(feed).map(({ dataset }) => [dataset, access])),
          clock: { nowSeconds: () => Date.parse(RETRIEVED_AT) / 1_000 },
        })
        const claims = produced.kind === 'aep' && !produced.pack.claims.provisional ? produced.pack.claims : undefined
        const wad = claims && payoutAt(formula, BigInt(claims.index.scaled)).payoutWad
        const replayed = report.years.find(one => one.year === year)?.phases[n]?.payout?.wad
        expect(wad, `operators against the replay, ${phase.name} ${year}`).to.equal(replayed)
        seasons.push({ phase: n, year, share: Number(wad ?? 0n) / 1e18 })
      }
    return seasons
  }

  /** Without gaps, the certain share is the only possible one. */
  async function check(written: WrittenDesign, { phases }: Reference, history: SeededHistory) {
    const seasons = await measure(written, history)
    expect(seasons).to.have.length(phases.length * SEVERITY.size)
    for (const { phase, year, share } of seasons) {
      const { certain, possible } = history.shares(phases[phase] ?? expect.fail('no phase'), year)
      expect(share, `phase ${phase + 1} of ${year}`).to.be.within(certain - EPSILON, possible + EPSILON)
    }
    expect(sum(seasons.map(({ share }) => share)), 'some season pays').to.be.above(0)
    return seasons
  }

  for (const [name, pack] of PACKS)
    it(`in the cover ${name} of the pack ${pack}, which also pays whenever its earlier form did`, async () => {
      const { reference, history, file, terms } = prepare(name)
      const { signal, index } = findSectorPack(pack)?.playbooks[name] ?? {}
      const settings =
        index === 'series'
          ? { value: reference.columns[0]?.[0], ...(signal === 'probes' && { place: 'probe', minPlaces: 2 }) }
          : {}
      const rail = {
        packs: [pack],
        signals: { [`${signal}`]: { history: file, settings } },
        playbooks: { [name]: terms },
      }
      const design = (version: number) => compileDesign(resolve({ ...rail, version }), name, context)
      const seasons = await check(design(4), reference, history)
      if (index !== 'series') return
      for (const [n, { year, share }] of (await measure(design(3), history)).entries())
        if (share > 0) expect(seasons[n]?.share, `${year}, where the model series pays ${share}`).to.be.above(0)
    })

  for (const [name, { namedDesign, design, index }] of OTHER_TEMPLATES)
    it(`in the template ${name}`, async () => {
      const { reference, history, file, terms } = prepare(name)
      await check(
        { ...(namedDesign ?? design ?? { index, gaps: {}, ...terms }), name, station: file },
        reference,
        history,
      )
    })

  for (const calendar of CALENDARS)
    it(`on the calendar ${calendar}`, async () => {
      const total = simple(calendar, ['load', 10, 90, 0, 100], [10, 9_000], sum)
      const { reference, history, file, terms } = prepare(calendar, total)
      const book = resolve({
        version: 4,
        signals: { load: { history: file, calendar, min: 0, max: 100 } },
        playbooks: { total: { kind: 'cover', signal: 'load', index: 'sum(load)', utcOffset: '+00:00', ...terms } },
      })
      const seasons = await check(compileDesign(book, 'total', context), reference, history)
      // The replay's words need a price, which is slow, so one calendar stands for all.
      if (calendar !== 'week') return
      const [replay] = await replayPlaybooks(book, { ...context, folder, catalogue })
      for (const { year, share } of seasons)
        expect(replay?.text).to.include(`${year} ${Math.floor(1_000 * share + EPSILON) / 10} %`)
    })
})
