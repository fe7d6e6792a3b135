import { createHash } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { featuresOf } from '@nexus/actions/rail-features'
import { listDatasets } from '@nexus/evidence/packs/feed-sources'
import { DAY } from '@nexus/kit/time'
import { expect } from 'chai'
import { run } from '../../../../oracles/models/expression/v2/index.ts'
import { merge, parse as parseInput } from '../../../../oracles/sources/variables/v3/parse.ts'
import { createCertificate } from '../../../../services/cover/src/backtest/certificate.ts'
import { loadStudy } from '../../../../services/cover/src/backtest/node/load-study.ts'
import { requireSinglePlace } from '../../../../services/cover/src/backtest/run.ts'
import type { WrittenDesign } from '../../../../services/cover/src/design/schema.ts'
import { createPhaseTerms } from '../../../../services/cover/src/design/to-terms.ts'
import { compileDesign } from '../../../../services/cover/src/playbooks/compile.ts'
import { listOtherDatasets } from '../../../../services/cover/src/playbooks/feed-signals.ts'
import { listModels } from '../../../../services/cover/src/playbooks/models.ts'
import type { Playbooks } from '../../../../services/cover/src/playbooks/schema.ts'
import { findSectorPack, SECTOR_NAMES } from '../../../../services/cover/src/playbooks/sectors.ts'
import { compileStages } from '../../../../services/cover/src/playbooks/stages.ts'
import { describePlaybooks } from '../../../../services/cover/src/playbooks/words.ts'
import { fitSeries } from '../../../../services/cover/src/sheet/fit-series.ts'
import { sheetWording } from '../../../../services/cover/src/sheet/wording.ts'
import { catalogue, context, resolve as resolveFile } from './city.ts'

type Rows = [date: string, value: number | string][]

const dates = (first: string, count: number, step = 1) =>
  Array.from({ length: count }, (_, n) =>
    new Date(Date.parse(first) + n * step * DAY * 1_000).toISOString().slice(0, 10),
  )
const days = dates('2021-01-01', 1095)
const months = dates('2016-01-01', 2922).filter(day => day.endsWith('-01'))
const fever: Rows = dates('2021-01-02', 156, 7).map(day => [day, day.startsWith('2022-05') ? 1100 : 40])
const changed = (rows: Rows, values: Record<string, number | null>): Rows =>
  rows.filter(([day]) => values[day] !== null).map(([day, value]) => [day, values[day] ?? value])

const outbreak = { season: '05-01..08-31', pays: '2000 cases: 0 %, 4000 cases: 100 %', limit: '1000 USD' }
const plan = (signal: unknown, stage: object, season = '05-01..08-31') => ({
  kind: 'plan',
  signal,
  season,
  payees: 'people.csv',
  stages: [{ name: 'act', budget: '1000 USD', ...stage }],
})

const resolve = (packs: unknown[], signals: object, playbooks: object, version = 4): Playbooks =>
  resolveFile({ version, packs, signals, playbooks })

describe('the signals of a rail file of version 4', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'nexus-signals-'))
  })
  after(() => rmSync(folder, { recursive: true }))

  function table(name: string, column: string, rows: Rows) {
    writeFileSync(join(folder, `${name}.csv`), [`date,${column}`, ...rows.map(row => row.join()), ''].join('\n'))
    return { history: `${name}.csv`, url: `https://${name}.example/table.csv` }
  }
  const cases = (rows: Rows, more = {}) => ({ cases: { ...table('fever', 'n', rows), column: 'n', ...more } })

  async function sell(book: Playbooks, name: string) {
    const written: WrittenDesign | undefined =
      book.playbooks[name]?.kind === 'plan'
        ? compileStages(book, name, context)[0]?.written
        : compileDesign(book, name, context)
    const text = JSON.stringify({ ...written, pricing: undefined, detrend: false })
    const report = await requireSinglePlace(await loadStudy(text, join(folder, 'design.json')))
    const sale = { year: 2027, edition: '1', minEql: 1, waitingDays: 14 }
    const [feed] = report.design.phases.map(phase => createPhaseTerms(catalogue, report, phase, sale).feed)
    if (!feed) throw new Error('the design has no feed')
    const percents = report.years.map(({ year, payout }) => [year, payout && Number(payout.wad / 10n ** 14n) / 100])
    /** As operators do: from the feed and the tables alone. */
    const measure = (from: string, to: string) => {
      const inputs = listDatasets(feed).map(({ dataset, part }) =>
        parseInput(readFileSync(join(folder, `${dataset}.csv`)), feed.source.options, `${part}.txt`),
      )
      return run(merge(inputs), feed.params, { from: Date.parse(from) / 1_000, to: Date.parse(to) / 1_000 }).index.value
    }
    return { report, feed, measure, paid: Object.fromEntries(percents) }
  }
  const refusal = (work: Promise<unknown>) =>
    work.then(
      () => 'accepted',
      (error: Error) => error.message,
    )

  it('pay an outbreak and its plan on one signal, despite a gap, a negative count or a doubled row', async () => {
    for (const rows of [
      changed(fever, { '2022-08-13': null }),
      changed(fever, { '2022-08-13': -3600 }),
      [...fever, ...fever.slice(70, 72)],
    ]) {
      const book = resolve(['health'], cases(rows), { outbreak, surge: plan('cases', { is: '>= 800' }) })
      const cover = await sell(book, 'outbreak')
      expect(cover.paid).to.deep.equal({ 2021: 0, 2022: 100, 2023: 0 })
      expect(cover.measure('2022-05-01', '2022-05-22'), 'three reports are certain early').to.equal('3300.0')
      expect((await sell(book, 'surge')).paid).to.deep.equal(cover.paid)
    }
  })

  it('give a split week to the season in which it begins, and say which values count', async () => {
    const book = resolve(['health'], cases(changed(fever, { '2021-08-28': 2320 }), { delayDays: 3 }), { outbreak })
    expect(book.playbooks['outbreak']).to.include({ season: '05-01..09-03' })
    expect(resolve(book.packs, book.signals, book.playbooks), 'the published file').to.deep.equal(book)
    const { paid, report, measure } = await sell(book, 'outbreak')
    expect(paid[2021], '17 × 40 + 2320').to.equal(50)
    cases(fever.filter(([day]) => day <= '2022-05-21'))
    expect(measure('2022-05-01', '2022-05-22'), 'the newest report is not final').to.equal('2200.0')
    for (const text of [describePlaybooks(book), sheetWording(report)])
      expect(text.join(' '))
        .to.include('above 1000000000')
        .and.include('7 days further')
        .and.include('the week that holds its date')
  })

  it('lose no report between two phases', async () => {
    const { pays, limit } = outbreak
    const phases = ['05-01..05-31', '06-01..06-30'].map(season => ({ season, pays }))
    const book = resolve(['health'], cases(changed(fever, { '2021-05-29': 2840 })), { outbreak: { limit, phases } })
    expect(JSON.stringify(book.playbooks)).to.match(/05-01\.\.06-04.*06-05\.\.07-02/)
    expect(resolve(book.packs, book.signals, book.playbooks), 'the published file').to.deep.equal(book)
    expect((await sell(book, 'outbreak')).paid[2021], '4 × 40 + 2840').to.equal(50)
  })

  it('pay what the model series pays on complete data, with each sector cover', async () => {
    const daily: Rows = days.map((day, n) => [day, ((n * n) % 131) / 10])
    const monthly: Rows = months.map((day, n) => [day, 50 + ((n * n) % 31)])
    for (const [pack, name, signal, pays, when] of [
      ['energy', 'little-wind', 'wind', '9 m/s: 0 %, 1 m/s: 100 %'],
      ['energy', 'little-sun', 'sun', '9 kWh/m²: 0 %, 1 kWh/m²: 100 %'],
      ['energy', 'cold-winter', 'mean-temperature', '0 °C: 0 %, 900 °C: 100 %'],
      ['supply-chain', 'few-ships', 'ships', '9 ships: 0 %, 1 ships: 100 %'],
      ['supply-chain', 'low-river', 'waterway', '0 days: 0 %, 60 days: 100 %', '< 4'],
      ['supply-chain', 'high-flow', 'flow', '1 m³/s: 0 %, 20 m³/s: 100 %'],
      ['supply-chain', 'low-flow', 'flow', '9 m³/s: 0 %, 1 m³/s: 100 %'],
      ['health', 'work-heat', 'daily-high', '0 days: 0 %, 60 days: 100 %', '>= 8'],
      ['finance', 'food-prices', 'prices', '50 percent: 0 %, 200 percent: 100 %'],
      ['finance', 'crop-price', 'prices', '200 percent: 0 %, 50 percent: 100 %'],
    ] as const) {
      const signals = {
        [signal]: { ...table('any', 'x', pack === 'finance' ? monthly : daily), settings: { value: 'x' } },
      }
      const playbooks = { [name]: { season: '05-01..06-30', pays, limit: '1000 USD', settings: when ? { when } : {} } }
      const was = await sell(resolve([pack], signals, playbooks, 3), name)
      const now = await sell(resolve([pack], signals, playbooks), name)
      expect([was.feed.model, now.feed.model], name).to.deep.equal(['series', 'expression'])
      expect(now.paid, name).to.deep.equal(was.paid)
      expect(now.paid[2023], name).to.be.within(1, 99)
      expect(
        Object.keys(now.feed.params).filter(key => /\.(min|max)$/.test(key)),
        name,
      ).to.have.length(2)
    }
  })

  it('let the three missing days of a mean neither cancel a narrow payout nor start one', async () => {
    const rows: Rows = days
      .filter(day => !/^202[23]-05-0[2-4]/.test(day))
      .map(day => [day, { 2022: 3.99, 2023: 4 }[day.slice(0, 4)] ?? 9])
    const cover = { season: '05-01..05-10', pays: 'under 4 m/s: 100 %', limit: '1000 USD' }
    const { paid, report } = await sell(
      resolve(['energy'], { wind: table('wind', 'wind', rows) }, { 'little-wind': cover }),
      'little-wind',
    )
    expect(paid).to.deep.equal({ 2021: 0, 2022: 100, 2023: 0 })
    expect(sheetWording(report).join(' ')).to.include('at most 3, then count as the value at which payment begins')
  })

  it('keep the model series for a mean with more gaps than a term sheet can fill', async () => {
    const rows: Rows = days
      .filter(day => !/^2022-05-0[2-6]/.test(day))
      .map(day => [day, day.startsWith('2022') ? 3 : 9])
    const signals = { wind: table('wind', 'wind', rows) }
    const terms = { season: '05-01..05-10', pays: 'under 4 m/s: 100 %', limit: '1000 USD' }
    const on = (maxMissing: number) =>
      resolve(['energy'], signals, { 'little-wind': { ...terms, settings: { maxMissing } } })
    expect([4, 5].map(count => listModels(catalogue, on(count))[0]?.id)).to.deep.equal(['expression', 'series'])
    const book = on(5)
    expect(resolve(book.packs, book.signals, book.playbooks), 'the published file').to.deep.equal(book)
    expect((await sell(book, 'little-wind')).paid).to.deep.equal({ 2021: 0, 2022: 100, 2023: 0 })

    const design = compileDesign(book, 'little-wind', context)
    const study = await loadStudy(JSON.stringify(design), join(folder, 'design.json'))
    const fitted = await fitSeries(design, 'wind', study)
    expect(fitted.design, 'as `cover new` and the studio make it').to.equal(design)
    expect(`${fitted.notes}`).to.include('half of a season')
  })

  it('pay an observed outage although a probe has died and an hour is missing', async () => {
    const rows = Array.from({ length: 49 }, (_, hour) => hour).flatMap(hour =>
      (hour === 30 ? [] : hour < 5 ? ['a', 'b', 'c'] : ['a', 'b']).map((probe): Rows[number] => [
        new Date(Date.UTC(2023, 4, 1, hour)).toISOString(),
        `${probe},${hour < 10 ? 1 : 0}`,
      ]),
    )
    const outage = { season: '05-01..05-02', pays: '0 hours: 0 %, 20 hours: 100 %', limit: '1000 USD' }
    const on = (settings: object) =>
      resolve(['cyber'], { probes: { ...table('probes', 'probe,down', rows), column: 'down', settings } }, { outage })
    expect(() => on({ place: 'probe' })).to.throw('minPlaces is missing')
    expect((await sell(on({ place: 'probe', minPlaces: 2 }), 'outage')).paid).to.deep.equal({ 2023: 50 })
  })

  const rain = (column = 'rain (mm)') =>
    table(
      'monthly',
      column,
      months.map(day => [day, /^20(18|22|23)/.test(day) ? 20 : 75]),
    )

  it('are read in their calendar and unit, or refused', async () => {
    const drought = { season: '10-01..11-30', pays: '110: 0 %, 10: 100 %', limit: '200 USD' }
    const on = (signal: object) => sell(resolve(['climate'], { rain: signal }, { drought }), 'drought')
    const coded = table(
      'coded',
      'rain (mm)',
      months.map(day => [day, day === '2022-10-01' ? 9999 : 20]),
    )
    expect((await on({ ...coded, calendar: 'month' })).paid, 'a code is no rain').to.include({ 2022: null })
    expect(await refusal(on(rain()))).to.include('"calendar": "month"')
    expect((await on({ ...rain(), calendar: 'month', delayDays: 10 })).paid).to.include({ 2021: 0, 2022: 70 })
    expect((await on({ ...rain('rain'), calendar: 'month', unit: 'cm' })).paid).to.include({ 2021: 0, 2022: 70 })
  })

  it('join tables of different calendars in a cover and in a stage', async () => {
    const signals = { ...cases(fever), rain: { ...rain(), calendar: 'month' } }
    const book = resolve(['health', 'climate'], signals, {
      both: { ...outbreak, kind: 'cover', signal: ['cases', 'rain'], index: '(sum(rain) < 110) * sum(cases)' },
      stage: plan(['rain', 'cases'], { when: 'sum(rain) < 110 and max(cases) > 800' }),
    })
    for (const [name, index] of Object.entries({ both: '4000.00', stage: '1' })) {
      const { paid, feed, measure, report } = await sell(book, name)
      const certificate = JSON.stringify(createCertificate(report.design.written, [report]))
      for (const file of ['fever.csv', 'monthly.csv'])
        expect(certificate, file).to.include(
          createHash('sha256')
            .update(readFileSync(join(folder, file)))
            .digest('hex'),
        )
      expect(paid, 'only the years that both tables have').to.deep.equal({ 2021: 0, 2022: 100, 2023: 0 })
      expect(measure('2022-05-01', '2022-09-01')).to.equal(index)
      const others = (own: Playbooks) =>
        listOtherDatasets({ catalogue, register: null }, own, feed).map(one => one.dataset)
      expect(others(book)).to.deep.equal([])
      expect(
        others(resolve(['health', 'climate'], { ...signals, ...cases(fever, { column: 'm' }) }, {})),
      ).to.deep.equal(['fever'])
    }
  })

  it('let a stage ask for several days in a row, so that a lone zero pays nothing', async () => {
    const low = {
      '2021-06-09': 0,
      '2022-06-09': 11,
      '2022-06-10': 12,
      '2022-06-11': 11,
      '2023-06-09': 9,
      '2023-06-10': 9,
      '2023-06-12': 9,
    }
    const river = table(
      'river',
      'level (m)',
      changed(
        days.map(day => [day, 21]),
        low,
      ),
    )
    const book = resolve(['flood'], { river }, { low: plan('river', { is: '<= 12', days: 3 }) })
    const { paid, measure } = await sell(book, 'low')
    expect(paid).to.deep.equal({ 2021: 0, 2022: 100, 2023: 0 })
    expect(['11', '12'].map(day => measure('2022-05-01', `2022-06-${day}`))).to.deep.equal(['12.001', '12.000'])
  })

  it('pay a stage by its threshold, and not by a value that rounds to it', async () => {
    const rows = changed(
      days.map(day => [day, 0.6]),
      { '2021-06-09': 0.2504, '2022-06-09': 0.2496, '2023-06-09': 0.0049 },
    )
    const signals = { green: { ...table('green', 'green', rows), min: -1, max: 1 } }
    const paid = async (is: string) => (await sell(resolve([], signals, { low: plan('green', { is }) }), 'low')).paid
    expect(await paid('< 0.25')).to.deep.equal({ 2021: 0, 2022: 100, 2023: 100 })
    expect(await paid('<= 0.25')).to.deep.equal({ 2021: 0, 2022: 100, 2023: 100 })
    expect(await paid('< 0.005')).to.deep.equal({ 2021: 0, 2022: 0, 2023: 100 })
    // Members have voted on the stages of earlier files.
    const river = { history: 'river.csv' }
    const [earlier] = compileStages(
      resolve(['flood'], { river }, { low: plan('river', { is: '< 0.25' }) }, 3),
      'low',
      context,
    )
    expect(earlier?.written).to.include({ pays: '< 0.25: 100 %' }).and.not.have.property('phases')
  })

  it('keep the model series for earlier files, pinned packs, and settings that the language lacks', () => {
    const signals = { cases: { history: 'fever.csv', settings: { value: 'n' } } }
    const earlier = resolve(['health'], signals, { outbreak }, 3)
    const books = [
      earlier,
      resolve(earlier.packs, signals, { outbreak }),
      resolve(['health'], signals, { outbreak: { ...outbreak, settings: { maxMissing: 52, missingAs: 0 } } }),
      resolve(['health'], signals, { outbreak }),
    ]
    expect(books.map(book => listModels(catalogue, book)[0]?.id)).to.deep.equal([
      'series',
      'series',
      'series',
      'expression',
    ])
    const [first, pinned] = books.map(book => compileDesign(book, 'outbreak', context))
    expect(pinned).to.deep.equal(first)
    // Rails pin these.
    expect(
      SECTOR_NAMES.map(name => findSectorPack(name, { features: featuresOf(4) })?.hash.slice(2, 10)).join(' '),
    ).to.equal('41207b1b bdc2c206 5c9909ef 49d01a9c a8876d89 dacf7b58 3f71b759 fc812a53')
  })

  it('name each mistake of a description', () => {
    const own = { history: 'own.csv', min: 0, max: 9 }
    const above = plan('own', { is: '> 1' })
    for (const [signal, playbook, problem, version] of [
      [{ calendar: 'weekly' }, above, 'signals.own.calendar must be one of'],
      [{ min: 10 }, above, 'signals.own.min must be below its max'],
      [{ max: undefined }, above, 'needs "min" and "max"'],
      [{ variable: 'a b' }, above, 'an index cannot call it'],
      [{}, above, 'signals.own.min needs "version": 5', 3],
      [{ calendar: 'week' }, plan('own', { is: '> 1', days: 3 }), 'a multiple of 7'],
      [{}, plan('own', { when: 'sum(own)' }), 'compare it'],
      [{}, plan('own', { when: 'sum(rain) > 1' }), 'its signals are called: own'],
      [{}, { ...outbreak, kind: 'cover', signal: 'own', index: 'sum(rain)' }, 'does not use the signal'],
    ] as const)
      expect(() => resolve([], { own: { ...own, ...signal } }, { playbook }, version)).to.throw(problem)
  })
})
