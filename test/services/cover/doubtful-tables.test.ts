import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { createStudy } from '@nexus/cover/backtest/from-data'
import { backtestEveryPlace, requireSinglePlace } from '@nexus/cover/backtest/run'
import { NO_QUESTIONS } from '@nexus/cover/design/questions'
import { planUpgrade } from '@nexus/cover/design/upgrade'
import { fitToHistory } from '@nexus/cover/sheet/fit-history'
import { askForWeeks } from '@nexus/cover/sheet/weeks'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { expect } from 'chai'
import { openHistory } from '../../../dapp/src/studio/engine/pricing.ts'
import { readStudy } from '../../../services/cli/src/cover/backtest/study.ts'
import { newDesign } from '../../../services/cli/src/cover/design/new.ts'
import { draftFor, ownFile, phase } from './studio/drafts.ts'

const catalogue = loadCatalogue()
const TODAY = { models: { expression: '2.0.0' }, sources: { variables: '3.0.0' } }
const COVER = {
  name: 'April',
  station: 'rain.csv',
  limit: '100 USD',
  season: '04-01..04-30',
  pays: '90 mm: 0 %, 30 mm: 100 %',
}
const YEARS = Array.from({ length: 12 }, (_, n) => 2010 + n)
const two = (n: number) => `${n}`.padStart(2, '0')

/** One row for each year and number from 1 to the count. */
const table = (header: string, count: number, row: (year: number, n: number) => string) =>
  `${header}\n${YEARS.flatMap(year => Array.from({ length: count }, (_, n) => `${row(year, n + 1)}\n`)).join('')}`
const april = (cell: (year: number, day: number) => unknown, header = 'rain (mm)') =>
  table(`date,${header}`, 30, (year, day) => `${year}-04-${two(day)},${cell(year, day)}`)

const study = (design: object, history: string) => createStudy(catalogue, { design: { ...COVER, ...design }, history })
const answering = (answer: string) => ({ ask: async (_, { read }) => read(answer), close() {} })
const draft = async (design: object, history: string, questions?: object) =>
  (await fitToHistory({ ...COVER, ...design }, { ...study(design, history), questions })).design
async function paid(design: object, history: string) {
  const { years } = await requireSinglePlace(study(design, history))
  return years.flatMap(({ year, payout }) => (payout?.wad ? `${year} ${payout.wad / 10n ** 16n} %` : [])).join()
}

describe('a new design with gaps in its history', () => {
  const drought = (gaps: number) => april((year, day) => (year !== 2015 ? 5 : day <= gaps ? '' : 0))

  it('pays a drought that lacks a tenth of its days, and none that lacks more', async () => {
    const design = { ...(await draft({}, drought(3))), versions: TODAY }
    expect([await paid(design, drought(3)), await paid(design, drought(4))]).to.deep.equal(['2015 100 %', ''])
    expect(await paid({ ...design, gaps: {} }, drought(3)), 'a stored design').to.equal('')
  })

  it('fills a tenth of each phase, and never fewer than the default', async () => {
    const phases = ['04-01..04-10', '04-11..04-30'].map(season => ({ season, pays: COVER.pays }))
    const design = await draft({ season: undefined, pays: undefined, phases }, drought(0))
    const report = await requireSinglePlace(study({ ...design, versions: TODAY }, drought(0)))
    expect(report.design.phases.map(({ params }) => params['maxFilled'])).to.deep.equal(['1', '2'])
  })
})

describe('a new design on a table with flags', () => {
  const flood = { index: 'max(rain)', pays: 'from 100 mm: 100 %' }
  const odd = { 2012: '150,estimated', 2018: '300,wrong' }
  const flagged = (header: string) => april((year, day) => (day === 9 && odd[year]) || '5,ok', header)
  const history = flagged('rain (mm),QC')

  it('is refused until it says which are good, also with a simple model', async () => {
    for (const design of [flood, {}]) await assert.rejects(draft(design, history), /missingIf=QC!=ok/)
    const results = []
    for (const answer of ['OK', 'ok, estimated', 'ok,estimated,wrong'])
      results.push(await paid({ ...(await draft(flood, history, answering(answer))), versions: TODAY }, history))
    expect(results).to.deep.equal(['', '2012 100 %', '2012 100 %,2018 100 %'])
  })

  it('is asked about ordinary headers, and about any column that calls a value missing', async () => {
    const zeros = (header: string, good: string, bad: string) =>
      april(year => (year === 2015 ? `0,${bad}` : `5,${good}`), `rain (mm),${header}`)
    const columns = [
      ['Status', 'ok', 'missing'],
      ['Qualité', 'bonne', 'mauvaise'],
      ['Validated', 'Y', 'N'],
      ['Remarks', 'ok', 'gauge faulty'],
      ['Hali', 'ok', 'missing'],
    ] as const
    for (const [header, good, bad] of columns) {
      const history = zeros(header, good, bad)
      await assert.rejects(draft({}, history), { message: new RegExp(`missingIf=${header}!=${good}`) })
      expect(await paid({ ...(await draft({}, history, answering(good))), versions: TODAY }, history)).to.equal('')
    }
    const harmless = [zeros('Remarks', '', 'dry'), zeros('http_status', '200', '304'), zeros('wind', '3', 'missing')]
    for (const history of harmless) expect((await draft({}, history)).settings).to.equal(undefined)
  })

  it('keeps the values whose remarks raise no doubt', async () => {
    const history = april(
      (year, day) => (day === 9 && { 2012: '150,storm', 2018: '300,suspect' }[year]) || '5,',
      'rain (mm),Notes',
    )
    expect(await paid({ ...(await draft(flood, history, answering('(empty)'))), versions: TODAY }, history)).to.equal(
      '2012 100 %',
    )
  })

  it('is told by an upgrade which field takes the answer', async () => {
    await assert.rejects(planUpgrade(study(flood, history)), /"settings": { "missingIf": "QC!=ok" }/)
  })

  it('needs no answer for the flags of a column that it does not read', async () => {
    const other = april((_, day) => `5,3,${day === 9 ? 'wrong' : 'ok'}`, 'rain (mm),wind,wind_flag')
    expect((await draft(flood, other)).settings).to.equal(undefined)
  })

  it('is refused by the studio, which takes the answer as an option', async () => {
    const price = openHistory(ownFile(history))
    const cover = draftFor('drought', {
      hasGapRule: true,
      phases: [{ ...phase('04-01', '04-30', '', ''), rule: null }],
    })
    await assert.rejects(price(cover), /missingIf=/)
    const { design } = await price({ ...cover, options: 'missingIf=QC!=ok' })
    expect(design.settings).to.deep.equal({ missingIf: 'QC!=ok' })
  })
})

describe('a new design on numbered periods', () => {
  const numbered = (header: string) => Buffer.from(table(`${header},cases`, 12, (year, n) => `${year}${two(n)},7`))
  const ask = (header: string, questions: object) =>
    askForWeeks(numbered(header), { value: 'cases', time: header }, questions)

  it('asks whether they are weeks or months, unless the header says so', async () => {
    await assert.rejects(ask('zeitraum', NO_QUESTIONS), /202112 a week or a month/)
    expect(await ask('zeitraum', answering('month'))).to.deep.equal({ step: '1month' })
    expect(await ask('zeitraum', answering('weeks=mmwr'))).to.deep.equal({ weeks: 'mmwr' })
    expect(await ask('month', NO_QUESTIONS)).to.deep.equal({})
  })

  const weekly = table('year,week,cases', 52, (year, n) => `${year},${n},${year - 2000}`)

  it('is told by an upgrade which field takes the calendar', async () => {
    const design = { index: 'sum(cases)', variables: { cases: { calendar: 'week' } }, pays: '50: 0 %, 90: 100 %' }
    await assert.rejects(planUpgrade(study(design, weekly)), /"settings": { "weeks": "iso" }/)
    expect(await planUpgrade(study({ ...design, settings: { weeks: 'iso' } }, weekly))).to.have.property('versions')
  })

  it('gets the suggestion of its lengthened season', async () => {
    const rulesUntil = async (last: string) => {
      const phases = [{ ...phase('03-01', last, '', ''), rule: null }]
      const cover = draftFor('outbreak', { hasSectorSheet: true, needs: { value: 'cases' }, phases })
      return (await openHistory(ownFile(weekly))({ ...cover, options: 'weeks=iso' })).rules
    }
    expect(await rulesUntil('05-31')).to.deep.equal(await rulesUntil('06-06'))
  })

  it('is refused by the studio until its options name the calendar', async () => {
    const price = openHistory(ownFile(table('year,week,cases', 20, (year, n) => `${year},${n},${year - 2000}`)))
    const phases = [phase('02-01', '02-28', '60', '80')]
    const cover = draftFor('outbreak', { hasSectorSheet: true, needs: { value: 'cases' }, phases })
    await assert.rejects(price(cover), /weeks=iso.*weeks=mmwr/)
    expect((await price({ ...cover, options: 'weeks=mmwr' })).design.settings).to.include({ weeks: 'mmwr' })
  })
})

describe('monthly totals of rain with dates', () => {
  const monthly = (day: string) =>
    table('date,rain (mm)', 12, (year, month) => `${year}-${two(month)}${day},${100 + 3 * (year - 2010)}`)
  const cover = draftFor('drought', { hasGapRule: true, phases: [{ ...phase('03-01', '05-31', '', ''), rule: null }] })

  it('get the suggestion and the payouts of the same totals by month', async () => {
    const results = []
    for (const day of ['', '-01', '-15']) {
      const { rules, backtest } = await openHistory(ownFile(monthly(day)))(cover)
      expect(backtest.understood).to.include('144 months, 0 missing')
      results.push([rules, backtest.years.map(({ payout }) => payout)])
    }
    expect(Number(results[0][0][0].trigger)).to.be.within(300, 330)
    expect(results.slice(1)).to.deep.equal([results[0], results[0]])
  })

  it('are refused by a cover that reads days', async () => {
    await assert.rejects(paid({}, monthly('-01')), { code: 'wrong-calendar' })
    const spell = { index: 'dry-spell', settings: { days: 10 } }
    await assert.rejects(draft(spell, monthly('-01')), { code: 'wrong-calendar' })
  })
})

describe('a design without versions', () => {
  const drought = (zero: string) => april(year => (year === 2015 ? zero : 5))
  // 89.595 °F are just below 32 °C, and the earlier reader rounds them up to it.
  const heat = (high: string) => april(year => (year === 2015 ? high : 70), 'tmax (°F)')
  const hotDays = { index: 'hot-days', settings: { atLeast: 32 }, pays: 'from 5 days: 100 %' }
  const cases = [
    ['a term sheet', { index: 'sum(rain)' }, drought('0.0'), drought('-0.0'), ['', '2015 100 %']],
    ['a simple model', hotDays, heat('95'), heat('89.595'), ['2015 100 %', '']],
  ] as const

  for (const [name, design, clear, misread, results] of cases) {
    it(`is refused as ${name} only where today's reader pays differently, and both remedies work`, async () => {
      expect(await paid(design, clear)).to.equal('2015 100 %')
      const error = await paid(design, misread).catch(cause => cause)
      expect(error.message).to.match(/another payout for 2015\..*--upgrade.*"versions"/)
      const remedies = [{ versions: error.details.versions }, { gaps: {}, versions: TODAY }]
      expect(await Promise.all(remedies.map(one => paid({ ...design, ...one }, misread)))).to.deep.equal(results)
    })

    it(`is refused as ${name} for all its places if one is misread`, async () => {
      const rows = (place: string, text: string) => text.replace(/^.*\n/, '').replace(/^(?=\d)/gm, `${place},`)
      const history = `station,${clear.split('\n')[0]}\n${rows('Hill', clear)}${rows('Lake', misread)}`
      const places = ['Hill', 'Lake'].map(place => ({ name: place, pays: { ...COVER, ...design }.pays }))
      await assert.rejects(backtestEveryPlace(study({ ...design, pays: undefined, places }, history)), {
        code: 'earlier-reader',
        message: /^Lake/,
      })
    })
  }
})

describe('a history with cells that are no numbers', () => {
  const withCells = (...cells: string[]) => april((year, day) => (year === 2015 && cells[day - 1]) || 5.5)
  const sold = { gaps: {}, versions: TODAY }

  it('is refused for full-width digits, also behind codes and for a design that names its code', async () => {
    const histories = [withCells('１２'), withCells('-999', 'err', '9999', '１２'), april((_, day) => `１${day}`)]
    for (const history of histories) await assert.rejects(paid(sold, history), /"１[２1]" has digits .* 0 to 9/)
    await assert.rejects(draft({}, histories[0]), /"１２" has digits/)
  })

  it('is refused for a new design until each word is named as a gap', async () => {
    await assert.rejects(draft({}, withCells('-999', '1O')), /at 2015-04-02: "1O" is not a number.*missing=1O/)
    const design = { ...(await draft({}, withCells())), versions: TODAY }
    await assert.rejects(paid(design, withCells('about 4')), /"about 4" is not a number/)
    await draft({ settings: { missing: '1O' } }, withCells('-999', '1O', 'NA'))
  })

  it('keeps the gaps of a stored design and of a certificate', async () => {
    const countGaps = async one => (await requireSinglePlace(one)).years.find(({ year }) => year === 2015).missingDays
    expect(await countGaps(study(sold, withCells('err', 'x')))).to.equal(2)
    expect(await countGaps({ ...study(sold, withCells('１２')), isCertified: true })).to.equal(1)
  })
})

describe('the commands, on a table of the seller', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-doubts-'))
  })
  after(() => rmSync(folder, { recursive: true }))
  function save(history: string): string {
    writeFileSync(path.join(folder, 'table.csv'), history)
    return path.join(folder, 'table.csv')
  }
  const { season, pays, limit } = COVER
  async function paidYears(history: string, words: string[], options: object, questions?: object) {
    const one = await readStudy(save(history), words, { season, pays, limit, ...options }, {}, questions)
    return (await requireSinglePlace(one)).years.flatMap(({ year, payout }) => (payout?.wad ? year : []))
  }

  it('back-test no flagged value until the good flags are named', async () => {
    const history = april(year => (year === 2015 ? '0,bad' : '5,ok'), 'rain (mm),QC')
    for (const options of [{}, { model: 'sum(rain)' }]) {
      await assert.rejects(paidYears(history, [], options), /missingIf= is missing/)
      expect(await paidYears(history, ['missingIf=QC!=ok'], options)).to.deep.equal([])
      expect(await paidYears(history, [], options, answering('ok'))).to.deep.equal([])
      expect(await paidYears(history, [], options, answering('ok, bad'))).to.deep.equal([2015])
    }
  })

  it('back-test no numbered weeks until their calendar is named', async () => {
    const history = table('year,week,cases', 52, (year, week) => `${year},${week},${year === 2015 ? 100 : 1}`)
    const options = { model: 'series', season: '01-01..03-31', pays: '500: 0 %, 900: 100 %' }
    const words = ['value=cases', 'unit=cases', 'aggregate=sum']
    await assert.rejects(paidYears(history, words, options), /weeks= is missing/)
    const { design } = await readStudy(save(history), words, { limit, ...options }, {}, answering('mmwr'))
    expect(design.settings).to.include('weeks=mmwr')
  })

  it('let no trend by chance take the expected loss out of a new design', async () => {
    // Only the first two years are dry, and the others have no order.
    const daily = [1, 1.2, 6, 5.4, 6.2, 5.2, 5.9, 5.5, 6.1, 5.3, 5.8, 5.6]
    const station = save(april(year => daily[year - 2010]))
    const file = path.join(folder, 'chance.json')
    await newDesign(file, [], {
      template: 'drought',
      station,
      season: [season],
      pays,
      limit,
      source: 'table',
      json: true,
    })
    const design = JSON.parse(readFileSync(file, 'utf8'))
    const loss = async (changes: object) =>
      (await requireSinglePlace(study({ ...design, ...changes }, readFileSync(station, 'utf8')))).expectedLoss.share
    expect(await loss({ detrend: undefined }), 'a stored design').to.be.below(0.06)
    expect(await loss({})).to.be.above(0.12)
  })
})
