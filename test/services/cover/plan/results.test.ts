import { readFileSync } from 'node:fs'
import { offerSchema, parseOffer } from '@nexus/cover/onchain/pools/offer-file'
import { parsePays } from '@nexus/cover/plan/results/pays'
import { createResultsPool } from '@nexus/cover/plan/results/pool'
import { readResultsPlan } from '@nexus/cover/plan/results/read'
import { resultsSchema } from '@nexus/cover/plan/results/schema'
import { readSitesTable } from '@nexus/cover/plan/results/template'
import { resultsPlanText } from '@nexus/cover/plan/results/words'
import { createFeedCatalogue } from '@nexus/cover/terms/complete-feed'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { payoutAt } from '@nexus/kit/formula'
import { expect } from 'chai'
import { toHex } from 'viem'
import { z } from 'zod'
import { listCovers } from '../../../../services/cover/src/plan/results/covers.ts'

const catalogue = loadCatalogue()
const template = JSON.parse(readFileSync(catalogue.packFile('water-energy', 'plan.json'), 'utf8'))
const read = (changes: object = {}) =>
  readResultsPlan(JSON.stringify({ ...template, ...changes }, null, 1), 'plan.json')
const siteId = (n: number) => toHex(n + 1, { size: 32 })
const utc = (day: string) => Date.parse(day) / 1_000

describe('the formula of a plan for results', () => {
  /** In millionths, rounded down as the pool does it. */
  const paid = (text: string, results: readonly number[]) => {
    const { formula, maxMicros } = parsePays(text)
    return results.map(x => Number((payoutAt(formula, BigInt(x)).payoutWad * maxMicros) / 10n ** 18n))
  }

  it('pays each step from its threshold on', () => {
    expect(paid('150 nxUSD from 96 %', [0, 9_599, 9_600, 10_000])).to.deep.equal([0, 0, 150e6, 150e6])
    expect(paid('50 nxUSD from 90%;150 nxUSD from 96 %', [8_999, 9_000, 9_599, 9_600])).to.deep.equal([
      0, 50e6, 50e6, 150e6,
    ])
  })

  it('pays a price for each unit exactly, up to its cap', () => {
    const results = [0, 1, 100, 123_457, 699_999, 700_000, 900_000]
    expect(paid('0.27 nxUSD per kWh up to 7000 kWh', results)).to.deep.equal(
      results.map(x => Math.min(x, 700_000) * 2_700),
    )
    expect(paid('25 nxUSD per % above 90 % up to 96 %', [9_000, 9_250, 9_700])).to.deep.equal([0, 62.5e6, 150e6])
    expect(parsePays('1 nxUSD per m³ up to 5 m³').unit).to.equal('m3')
  })

  for (const [text, problem] of [
    ['150 nxUSD from 90 %; 100 nxUSD from 96 %', 'must pay more'],
    ['100 nxUSD from 96 %; 150 nxUSD from 90 %', 'must pay more'],
    ['150 nxUSD from 0 %', 'no result'],
    ['150 nxUSD from 960 %', 'more than 100 %'],
    ['0.25 nxUSD per kWh', 'not understood'],
    ['0.25 nxUSD per kWh up to 12,000 kWh', 'not understood'],
    ['0.25 nxUSD per kWh up to 12.000 kWh', 'not understood'],
    ['0.25 nxUSD per kWh up to 12 m3', 'in kWh'],
    ['1 nxUSD from 5 kWh; 2 nxEUR from 6 kWh', 'write all'],
    ['150 from 96 %', 'with its currency'],
  ] as const)
    it(`refuses "${text}"`, () => {
      expect(() => parsePays(text)).to.throw(problem)
    })
})

describe('a plan for results', () => {
  it('has calendar quarters, and starts a week before the first', () => {
    const { periods, startsAt } = read()
    expect([startsAt, ...periods.map(({ from }) => from), periods.at(-1)?.to]).to.deep.equal(
      ['2026-12-25', '2027-01-01', '2027-04-01', '2027-07-01', '2027-10-01', '2028-01-01'].map(utc),
    )
  })

  it('speaks of payments, and expects them from past results', () => {
    const [pump, grid] = template.sites
    expect(resultsPlanText(read({ past: [99] })).at(-1), "a pump's past says nothing of a grid").to.include('unknown')
    const text = resultsPlanText(
      read({ past: [99, 95.999, 96, 80], sites: [pump, { ...grid, past: [4_000, 20_000] }] }),
    )
    // a year: the pump earns in two quarters of four, and the grid 1,000 or its cap of 3,000
    expect(text.slice(-2)).to.deep.equal([
      'Maximum payment: 12600 nxUSD',
      'Expected payment: 8300 nxUSD, if results are as in the past',
    ])
    expect(text.join()).to.not.match(/loss|premium|insured/)
  })

  it('names all its mistakes, with their lines', () => {
    const [pump, grid] = template.sites
    const sites = [
      pump,
      { ...grid, rated: '30 W' },
      { ...pump, name: 'twin' },
      { name: 'x', site: siteId(0), rated: '3 kW' },
    ]
    const wrong = () => read({ sites, depositBy: '2027-02-01', periods: { ...template.periods, from: '2027-01-15' } })
    for (const problem of [
      /line 9: periods.from must be the first day/,
      /depositBy must be before/,
      /mutomo-grid is paid per kWh, so it needs a rating in kW/,
      /twin has the name or ID of kanyonyoo/,
      /x is paid for uptime/,
    ])
      expect(wrong).to.throw(problem)
  })

  it('becomes baskets whose documents fit, however many sites it has', () => {
    const funder = template.payee
    const context = { asset: funder, manager: funder, catalogue: createFeedCatalogue(catalogue), version: 2 } as const
    const sites = Array.from({ length: 45 }, (_, n) => ({ name: `${n}`.padEnd(60, 'é'), site: siteId(n) }))
    const pays = '10 nxUSD from 80 %; 70 nxUSD from 90 %; 150 nxUSD from 96 %'
    const plan = read({
      sites,
      pays,
      name: '水'.repeat(150),
      place: '水'.repeat(200),
      periods: { ...template.periods, count: 1 },
    })
    const { offers } = createResultsPool(plan, catalogue, { funder, register: funder })
    const baskets = offers.map(offer => parseOffer(offerSchema.parse(offer), context).planned.basket)
    expect(baskets.flatMap(basket => basket?.parts)).to.have.length(45)
    expect(baskets.reduce((sum, basket) => sum + (basket?.limit ?? 0n), 0n)).to.equal(45n * 150_000_000n)
    const long = read({ sites, periods: { ...template.periods, count: 60 } })
    expect(() => createResultsPool(long, catalogue, { funder, register: funder })).to.throw('several plans')
  })

  it('gives each payee of a table its own covers, up to 100 in a pool', () => {
    const [ana, ben] = [toHex(1, { size: 20 }), toHex(2, { size: 20 })]
    const rows = [ana, ben, '', ana].map((payee, n) => `roof${n};${siteId(n)};${payee};x`)
    const ignored: string[] = []
    const sites = readSitesTable(Buffer.from(['Name;Site;Payee account;Owner', ...rows].join('\n')), undefined, one =>
      ignored.push(one),
    )
    expect(ignored).to.deep.equal(['Owner'])
    const planOf = (count: number) => read({ sites, periods: { ...template.periods, count } })
    expect(listCovers(planOf(1)).map(({ payee, sites: own }) => [payee, ...own.map(({ name }) => name)])).to.deep.equal(
      [
        [ana, 'roof0', 'roof3'],
        [ben, 'roof1'],
        [template.payee, 'roof2'],
      ],
    )
    expect(resultsPlanText(planOf(33)).join())
      .to.include(`${ben} is paid for roof1`)
      .and.include('This plan has 99')
    expect(resultsPlanText(planOf(34)).join()).to.include('102 in all')
    expect(() => read({ sites, payee: undefined })).to.throw('roof2 needs "payee"')
    expect(() => readSitesTable(Buffer.from(`name,site,payee\na,${siteId(0)},Ana\n`))).to.throw('line 2: invalid payee')
  })

  it('takes its sites from a table as people save it', () => {
    const rows = `Name;Site ID;Rated\r\nMwingi é;${siteId(0)};\r\nGrid;${siteId(1)};30 kW\r\n`
    for (const encoding of ['utf-8', 'utf-16le'] as const)
      expect(readSitesTable(Buffer.from(`\ufeff${rows}`, encoding), encoding)).to.deep.equal([
        { name: 'Mwingi é', site: siteId(0) },
        { name: 'Grid', site: siteId(1), rated: '30 kW' },
      ])
    expect(() => readSitesTable(Buffer.from('name,site\na,1.2E+76\n'))).to.throw('line 2')
    const meter = (max: string) =>
      readSitesTable(Buffer.from(`name,site,Step,Rolls over at\na,${siteId(0)},10,${max}\n`))
    expect(meter('100000')[0]).to.include({ step: 10, rollsOverAt: 100_000 })
    expect(() => meter('100.000')).to.throw('line 2: invalid rollsOverAt')
    expect(() => readSitesTable(Buffer.from('pump,id\na,b\n'))).to.throw('"name" and "site"')
  })

  it('is described by standards/results-plan.schema.json', () => {
    const file = new URL('../../../../standards/results-plan.schema.json', import.meta.url)
    const { $id, title, description, ...published } = JSON.parse(readFileSync(file, 'utf8'))
    expect([$id, title, description]).to.not.include(undefined)
    expect(published).to.deep.equal(JSON.parse(JSON.stringify(z.toJSONSchema(resultsSchema, { io: 'input' }))))
  })
})
