import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { backtestPage } from '@nexus/cover/backtest/documents/page'
import { createMemo } from '@nexus/cover/backtest/memo'
import { certificateWarnings, checkCertificate } from '@nexus/cover/backtest/node/check-certificate'
import { openStudy } from '@nexus/cover/backtest/open-study'
import { requireSinglePlace } from '@nexus/cover/backtest/run'
import { findWorstReplay, statedReplayText } from '@nexus/cover/sale/check-price'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { backtestCover, backtestPortfolio, createOffers } from '@nexus/lib/index'
import { expect } from 'chai'
import { exceedanceTable } from '../../../../services/cover/src/backtest/documents/ord.ts'
import { drawHeat, drawRain, seededNormal, trySeeded } from '../../../support/pricing-trial.ts'

const total = (values: readonly number[]) => values.reduce((a, b) => a + b, 0)

/** 1 to 20 June from 2000 on. It gets warmer; the first ten days get drier, and the others wetter. */
function drawRows(seed: number, years = 24, station = 'A'): string[] {
  const normal = seededNormal(seed)
  return Array.from({ length: years }, (_, n) => {
    const [early, late] = [drawRain(normal, 1 - 0.03 * n), drawRain(normal, 0.03 * n)]
    return [...drawHeat(normal, 0.1 * n).subarray(0, 20)].map(
      (tmax, day) =>
        `${station},${2000 + n}-06-${`${day + 1}`.padStart(2, '0')},${tmax},${(day < 10 ? early : late)[day]}`,
    )
  }).flat()
}
const table = (rows: readonly string[]) => ['station,date,tmax (°C),rain (mm)', ...rows, ''].join('\n')
const loseDays = (rows: readonly string[]) => rows.filter((_, n) => n % 37 !== 5)

const dry = { name: 'dry', season: '06-01..06-10', index: 'sum(rain)', pays: '50: 0 USD, 10: 1000 USD' }
const wet = { name: 'wet', season: '06-11..06-20', index: 'max(rain)', pays: '20: 0 USD, 50: 1000 USD' }
const hot = { name: 'hot', season: '06-01..06-20', index: 'count(tmax > 35)', pays: '6: 0 USD, 14: 1000 USD' }
const trailing = { ...dry, name: 'trailing', index: 'sum(rain) - mean(years(sum(rain), -7, -1))' }
type Phase = typeof dry
const sheet = (phases: Phase[]) => ({ name: 'June', limit: `${1000 * phases.length} USD`, phases, pricing: {} })
const price = (phases: Phase[], rows: readonly string[], more = {}) =>
  backtestCover({ design: { ...sheet(phases), ...more }, history: table(rows) })
const loss = async (...input: Parameters<typeof price>) => Number((await price(...input)).expectedLoss.amount)

describe('the expected loss', () => {
  for (const seed of [1, 2, 3]) {
    it(`of summed phases is the sum of theirs, whatever their trends, gaps and years (seed ${seed})`, async () => {
      const rows = loseDays(drawRows(seed, 14))
      const phases = [dry, hot, trailing, wet]
      const alone = await Promise.all(phases.map(phase => loss([phase], rows)))
      expect(await loss(phases, rows)).to.be.closeTo(total(alone), 0.05)
      expect(await loss(phases, rows, { limit: '1000 USD' })).to.be.at.least(Math.max(...alone))
    })

    it(`grows with a richer trigger, and that of the neighbours stays (seed ${seed})`, async () => {
      const names = ['A', 'B', 'C', 'D', 'E']
      const history = table(loseDays(names.flatMap((name, n) => drawRows(10 * seed + n, 14, name))))
      const losses = async (pays: string) => {
        const places = names.map(name => ({ name, pays: name === 'A' ? pays : dry.pays }))
        const design = { ...dry, station: 'june.csv', limit: '1000 USD', pricing: {}, detrend: false, places }
        return (await backtestPortfolio({ design, history })).places.map(one =>
          'problem' in one ? 0 : one.expectedLoss.shareOfLimit,
        )
      }
      const [[usual = 0, ...others], [richer, ...same]] = [
        await losses(dry.pays),
        await losses('55: 0 USD, 11: 1000 USD'),
      ]
      expect(richer).to.be.above(1.05 * usual)
      expect(same).to.deep.equal(others)
    })
  }

  it('moves a season, and leaves its fixed base period as it was', async () => {
    const rows = drawRows(4, 14)
    const normal = total(rows.slice(0, 200).map(row => Number(row.split(',')[2]))) / 200
    const anomaly = (index: string) =>
      loss([{ ...hot, index, pays: '0: 0 USD, 3: 1000 USD' }], rows, { climateChange: '+1 °C' })
    const written = await anomaly(`mean(tmax) - ${normal.toFixed(4)}`)
    expect(await anomaly('mean(tmax) - mean(years(mean(tmax), 2000, 2009))')).to.equal(written)
    expect(await anomaly('mean(tmax - normal(tmax, 2000, 2009))')).to.equal(written)
  })

  for (const index of ['sum(rain)', 'rain-sum'])
    it(`of ${index} is the same after an edit, with what the studio has kept`, async () => {
      const [memo, history] = [createMemo(), table(loseDays(drawRows(9, 16)))]
      for (const edit of [{}, { pays: '70: 0 %, 20: 100 %' }, { season: wet.season }, { climateChange: '-10 %' }]) {
        const design = { ...dry, index, pays: '50: 0 %, 10: 100 %', limit: '1000 USD', pricing: {}, ...edit }
        const study = await openStudy(loadCatalogue(), { design, history })
        expect((await requireSinglePlace({ ...study, memo })).price).to.deep.equal(
          (await requireSinglePlace(study)).price,
        )
      }
    })

  it('is the same for thresholds that count the same days, in whatever unit the readings are published', async () => {
    const lossOf = async (column: string, publish: (tmax: number) => string, index: string) => {
      const rows = drawRows(3, 14).map(row => `${row.split(',')[1]},${publish(Number(row.split(',')[2]))}`)
      const design = { ...sheet([{ ...hot, index, pays: '0: 0 USD, 20: 1000 USD' }]), detrend: true }
      const history = [`date,${column}`, ...rows].join('\n')
      return Number((await backtestCover({ design, history })).expectedLoss.amount)
    }
    for (const [name, unit, step, above, from] of [
      ['tmax', '°C', 5 / 9, 32.2, 32.8],
      ['wind', 'm/s', 1852 / 3600, 32.4, 32.9],
      ['rain', 'mm', 0.254, 32.5, 32.8],
    ] as const) {
      const inTenths = (value: number) => (step * Math.round(value / step)).toFixed(1)
      const count = (rule: string) => lossOf(`${name} (${unit})`, inTenths, `count(${name} ${rule})`)
      const published = await count(`> ${above}`)
      expect(await count(`>= ${from}`), name).to.equal(published)
      if (name !== 'tmax') continue
      const asRead = await lossOf('tmax (°F)', value => `${Math.round(1.8 * value) + 32}`, 'count(tmax > 32.5)')
      expect(published).to.be.closeTo(asRead, 5)
    }
  })

  it('keeps the years that lie together on a step', async () => {
    const rows = Array.from({ length: 36 }, (_, n) => `A,${1990 + n}-06-01,30,${n % 5 ? 5 + ((n * 7) % 31) / 10 : 72}`)
    const storm = { ...wet, season: '06-01..06-01', pays: 'from 72 mm: 1000 USD' }
    for (const more of [{}, { climateChange: '+0.1 %' }])
      expect(await loss([storm], rows, more)).to.be.closeTo((1000 * 8) / 36, 0.02)
  })

  it('keeps the dry seasons that lost a day', async () => {
    const [rows, more] = [drawRows(5, 60), { detrend: false }]
    const whole = await loss([dry], rows, more)
    const lost = await price(
      [dry],
      rows.filter((_, n) => n % 40 !== 5),
      { ...more, gaps: { maxFilled: 0 } },
    )
    expect(lost.technicalPrice).to.include({ pastYears: 60, filledYears: 30 })
    expect(Number(lost.expectedLoss.amount) / whole).to.be.within(0.93, 1.07)
  })

  it('is the same in a large design, which reads its weather twice, as in one of its regions', async () => {
    const stations = Array.from({ length: 24 }, (_, n) => loseDays(drawRows(n, 15, `P${10 + n}`)))
    const first = async (some: string[][]) => {
      const { places } = await backtestPortfolio({ design: sheet([dry]), history: table(some.flat()) })
      const place = places.find(one => one.place === 'P10')
      assert(place && !('problem' in place) && place.replayedYears?.length === 5)
      return [place.premium, place.replayedYears]
    }
    expect(await first(stations.toReversed())).to.deep.equal(await first(stations.slice(0, 12)))
  })

  for (const [cover, perDecade, tier] of [
    ['drought', -0.03, ''],
    ['drought', 0, ' (deep)'],
    ['dry spell', 0, ' (deep)'],
    ['heat', 0, ' (deep)'],
    ['heat', 0.4, ' (deep)'],
  ] as const)
    it(`of ${cover} with a trend of ${perDecade} is within 15 % of the truth, also with lost days${tier}`, async () => {
      const trial = { cover, perDecade, places: 1, runs: 200, seed: 7 }
      const [whole, lost] = [await trySeeded(trial), await trySeeded({ ...trial, losesDays: true })]
      expect(whole.technical.ratio).to.be.within(0.85, 1.15)
      expect(lost.technical.ratio).to.be.closeTo(whole.technical.ratio, 0.07)
    })
})

describe('the walk-forward test', () => {
  it('gives each year the price of a history that ends before it', async () => {
    const rows = loseDays(drawRows(6, 17))
    const { replayedYears = [], technicalPrice } = await price([dry, hot], rows)
    expect(replayedYears.map(({ year }) => year)).to.deep.equal([2010, 2011, 2012, 2013, 2014, 2015, 2016])
    for (const { year, expectedLoss, premium } of replayedYears) {
      const then = await price(
        [dry, hot],
        rows.filter(row => row < `A,${year}`),
      )
      expect(expectedLoss, `${year}`).to.equal(then.expectedLoss.shareOfLimit)
      expect(2000 * premium).to.be.closeTo(Number(then.premium?.amount), 0.005)
    }
    const ratio = total(replayedYears.map(({ paid }) => paid)) / total(replayedYears.map(({ premium }) => premium))
    expect(technicalPrice?.replay?.lossRatio?.value).to.be.closeTo(ratio, 1e-6)
  })

  it('warns the seller and the investor above a loss ratio of 1, and only then', async () => {
    for (const [phase, isLosing] of [
      [hot, true],
      [{ ...hot, index: 'count(tmax < 32)' }, false],
    ] as const) {
      const design = { ...sheet([phase]), detrend: false }
      const { basis, offers } = await createOffers({ design, history: table(drawRows(7, 40)), year: 2040 })
      const stated = findWorstReplay(offers.map(({ document }) => ({ untrustedDocument: document })))
      assert(stated && stated.lowPpm < stated.lossRatioPpm && stated.lossRatioPpm < stated.highPpm)
      for (const text of [`${basis[0]?.doubts}`, statedReplayText(stated)])
        expect(text.includes('would have lost money'), text).to.equal(isLosing)
    }
  })
})

describe('the documents of a price', () => {
  it('state one 1-in-20 loss', async () => {
    const data = { design: sheet([dry, { ...wet, name: '<b>wet' }]), history: table(drawRows(8)) }
    const report = await requireSinglePlace(await openStudy(loadCatalogue(), data))
    const amount = Number(report.tails[0]?.valueAtRisk) / 100
    expect(amount).to.be.closeTo(2000 * Number(report.price?.oneIn20), 0.011)
    expect(exceedanceTable([report])).to.include(`,AEP,20,${amount.toFixed(2)}`)
    expect(backtestPage(report))
      .to.include(`>${amount.toLocaleString('en')}`)
      .and.not.include('<b>wet')
  })

  it('count the filled years, also in the second opinion, and say if that lacks the trend', async () => {
    const rows = drawRows(5, 60)
    const read = async (some: string[], more: object) => {
      const design = { ...sheet([dry]), gaps: { maxFilled: 0 }, ...more }
      return requireSinglePlace(await openStudy(loadCatalogue(), { design, history: table(some) }))
    }
    const whole = await read(rows, {})
    const lost = await read(
      rows.filter((_, n) => n % 40 !== 5),
      { detrend: false },
    )
    expect(lost.counted).to.be.below(55)
    expect(Number(lost.fittedLoss) / Number(whole.fittedLoss)).to.be.within(0.9, 1.1)
    expect(backtestPage(lost)).to.include('of the limit, from 60 years').and.not.include('without the trend')
    expect(backtestPage(whole)).to.include('as it fell, without the trend')
  })

  it('still check if the first method wrote them', async () => {
    const file = fileURLToPath(new URL('first-method/certificate.json', import.meta.url))
    const known = await checkCertificate(JSON.parse(readFileSync(file, 'utf8')), file)
    expect(certificateWarnings(known).join()).to.include('an earlier method')
  })
})
