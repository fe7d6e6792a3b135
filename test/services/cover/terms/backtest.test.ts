import { fittedLoss } from '@nexus/cover/backtest/fitted'
import { hedgingEffectiveness, relativeBenefit } from '@nexus/cover/backtest/hedge'
import { meanInterval } from '@nexus/cover/backtest/interval'
import { readLosses } from '@nexus/cover/backtest/losses'
import { amountText, type Money, parseMoney } from '@nexus/cover/backtest/money'
import { parsePays } from '@nexus/cover/backtest/pays'
import { parseLoading, premiumOf } from '@nexus/cover/backtest/premium'
import { parseSeason, seasonDays, seasonName, seasonsWithin, seasonText } from '@nexus/cover/backtest/season'
import { seasonTotals } from '@nexus/cover/backtest/season-total'
import { tailAt } from '@nexus/cover/backtest/tail'
import { trendOf } from '@nexus/cover/backtest/trend'
import { payoutAt } from '@nexus/kit/formula'
import { expect } from 'chai'
import { dailyDataset, refusalOf, utf8 } from '../../../oracles/support/data.ts'

const dayNumber = (date: string) => Date.parse(date) / 86_400_000

describe('a season', () => {
  it('is read as people write it', () => {
    for (const text of ['03-01..05-31', '3-1 to 5-31', '1 Mar..31 May', 'March 1 – May 31', '1 mars to 31 mai'])
      expect(seasonText(parseSeason(text)), text).to.equal('03-01..05-31')
    for (const text of ['', '03-01', '03-01..02-30', '01/03..31/05', 'March..May', '03-01..05-31..06-30'])
      expect(() => parseSeason(text), text).to.throw('expected its first and last day')
  })

  it('has both its first and its last day, and belongs to the year in which it begins', () => {
    const season = parseSeason('11-01..02-28')
    expect(seasonDays(season, 2003)).to.deep.equal({
      year: 2003,
      first: dayNumber('2003-11-01'),
      end: dayNumber('2004-02-28') + 1,
    })
    expect(seasonName(season, 2003)).to.equal('2003/2004')
  })

  it('that ends on 29 February ends with the month', () => {
    const season = parseSeason('11-01..02-29')
    expect(seasonDays(season, 2003).end).to.equal(dayNumber('2004-03-01'))
    expect(seasonDays(season, 2004).end).to.equal(dayNumber('2005-03-01'))
  })

  it('comes once for each year that the data touch', () => {
    const years = (season: string, from: string, to: string) =>
      seasonsWithin(parseSeason(season), dayNumber(from), dayNumber(to)).map(({ year }) => year)
    expect(years('03-01..05-31', '2001-05-31', '2004-03-02')).to.deep.equal([2001, 2002, 2003, 2004])
    expect(years('03-01..05-31', '2001-06-01', '2004-03-01')).to.deep.equal([2002, 2003])
    expect(years('11-01..02-28', '2001-02-28', '2002-11-01')).to.deep.equal([2000, 2001])
  })

  it('has no total if more days are missing than allowed, or if the data end before it does', () => {
    const [season] = seasonsWithin(parseSeason('05-02..05-05'), dayNumber('2024-05-02'), dayNumber('2024-05-03'))
    if (season === undefined) throw new Error('there is a season')
    const total = (values: (string | null)[], allowed = 0) =>
      seasonTotals(dailyDataset('2024-05-01', values), allowed)(season)
    expect(total(['9', '1.2', '0', '3', '0.05', '9'])).to.deep.equal({ x: 43n, missingDays: 0, reason: '' })
    expect(total(['9', '1', null, '3', '0', '9'])).to.deep.equal({ x: null, missingDays: 1, reason: '1 day missing' })
    // as wet as the wettest day of the data
    expect(total(['9', '1', null, '3', '0', '9'], 1)).to.deep.equal({ x: 130n, missingDays: 1, reason: '' })
    expect(total(['9', '1', '2'], 4).reason).to.equal('the data end during the season')
  })

  it('is summed from monthly values where it is made of whole months', () => {
    const months = ['2023-11', '2023-12', '2024-01', '2024-02', '2024-03']
    const observations = months.map((time, i) => ({
      ...{ id: time, time, value: `${10 ** i}.5`, unit: 'mm', quality: 'as-given', attributes: {} },
    }))
    const coverage = { from: '2023-11', to: '2024-04', generatedAt: null, truncated: false }
    const totalOf = (season: string) => () =>
      seasonTotals({ observations, coverage }, 0)(seasonDays(parseSeason(season), 2023))
    expect(totalOf('12-01..02-29')()).to.include({ x: 11_115n, missingDays: 0 })
    expect(refusalOf(totalOf('12-01..02-15')).code).to.equal('season-in-month')
  })
})

describe('a payout rule', () => {
  const mm = { unit: 'mm', decimals: 1 }
  /** Shares in per cent at index values in mm. */
  const paid = (rule: string, ...values: number[]) =>
    values.map(value => Number(payoutAt(parsePays(rule, mm), BigInt(Math.round(value * 10))).payoutWad) / 1e16)

  it('is a line between points, and level beyond them, for too little rain and for too much', () => {
    expect(paid('60 mm: 0 %, 20 mm: 100 %', 0, 20, 30, 59.9, 60, 500)).to.deep.equal([100, 100, 75, 0.25, 0, 0])
    expect(paid('200: 0%; 300: 50%; 400: 100%', 200, 250, 350, 400.1)).to.deep.equal([0, 25, 75, 100])
    expect(paid('trigger 60 mm, exit 20 mm', 20, 40, 60)).to.deep.equal([100, 50, 0])
    expect(paid('12,5 mm: 0 %, 10 mm: 50,5 %', 10, 12.5)).to.deep.equal([50.5, 0])
  })

  it('jumps where a value comes twice, and pays the higher share there', () => {
    const rule = '60 mm: 0 %, 60 mm: 20 %, 20 mm: 100 %'
    expect(paid(rule, 20, 40, 60, 60.1)).to.deep.equal([100, 60, 20, 0])
    expect(paid('200: 0 %, 200: 20 %, 400: 100 %', 199.9, 200, 300)).to.deep.equal([0, 20, 60])
  })

  it('has steps from either side, whose words say whether the value itself pays', () => {
    expect(paid('under 60 mm: 50 %, under 30 mm: 100 %', 0, 29.9, 30, 59.9, 60)).to.deep.equal([100, 100, 50, 50, 0])
    expect(paid('up to 60 mm: 50 %, 30 mm or less: 100 %', 30, 30.1, 60, 60.1)).to.deep.equal([100, 50, 50, 0])
    expect(paid('over 300 mm: 50 %, from 400 mm: 100 %', 300, 300.1, 399.9, 400)).to.deep.equal([0, 50, 50, 100])
    expect(paid('< 20 mm: 100 %, >= 400 mm: 30 %', 19.9, 20, 399.9, 400)).to.deep.equal([100, 0, 0, 30])
  })

  for (const [rule, problem] of [
    ['', 'give at least two index values'],
    ['60 mm: 100 %', 'give at least two index values'],
    ['60 mm: 0 %, 20 mm: 100', '"20 mm: 100" must say how many per cent'],
    ['60 mm: 0 %, 20 mm: 120 %', 'the most is 100 %'],
    ['60 mm: 0 %, 20 in: 100 %', 'the index is in mm'],
    ['60.25 mm: 0 %, 20 mm: 100 %', '60.25 has more than 1 decimal'],
    ['1,200 mm: 0 %, 20 mm: 100 %', '"1,200" can be 1200 or 1.200'],
    ['1.200 mm: 0 %, 20 mm: 100 %', '"1.200" can be 1200 or 1.2'],
    ['60 mm: 0 %, 20 mm: 50 %, 40 mm: 100 %', 'in the order of their index values'],
    ['60 mm: 0 %, 40 mm: 0 %', 'never pays'],
    ['under 60 mm: 50 %, 20 mm: 100 %', 'both points and steps'],
    ['under 60 mm: 50 %, over 40 mm: 100 %', 'two steps from different sides'],
    ['under 60 mm: 50 %, up to 60 mm: 100 %', 'two steps begin at the same'],
    ['beneath 60 mm: 50 %', 'cannot read "beneath 60 mm: 50 %"'],
  ] as const)
    it(`is refused if it is "${rule}"`, () => expect(() => parsePays(rule, mm)).to.throw(problem))
})

describe('a limit', () => {
  it('is money in the smallest unit of its currency', () => {
    const units = (text: string) => {
      const { assets, currency } = parseMoney(text)
      return `${assets} ${currency}`
    }
    expect(
      ['200 USD', '$1,500.50', 'KES 200,000', '1.234,50 EUR', '5000 JPY', '1.5 KWD', '2.000000 USDC'].map(units),
    ).to.deep.equal(['20000 USD', '150050 $', '20000000 KES', '123450 EUR', '5000 JPY', '1500 KWD', '2000000 USDC'])
    const money: Money = parseMoney('1234567.50 USD')
    expect([money.assets, 100n, 123_456n].map(assets => amountText(assets, money))).to.deep.equal([
      '1,234,567.50',
      '1',
      '1,234.56',
    ])
  })

  it('is refused without a currency, if it can be two amounts, and if it is nothing', () => {
    for (const [text, problem] of [
      ['200', 'with its currency'],
      ['200.000 EUR', 'can be 200000 or 200'],
      ['0 USD', 'is nothing'],
      ['-5 USD', 'with its currency'],
    ] as const)
      expect(() => parseMoney(text), text).to.throw(problem)
  })
})

describe('the figures of a backtest', () => {
  const repeat = (value: number, times: number) => Array.from({ length: times }, () => value)

  it('have the exact interval of Clopper and Pearson for years that pay all or nothing', () => {
    // from scipy.stats.binomtest(k, n).proportion_ci(0.9, 'exact')
    for (const [paid, years, low, high] of [
      [0, 20, 0, 0.1391],
      [6, 42, 0.0641, 0.2626],
      [5, 5, 0.5493, 1],
    ] as const) {
      const interval = meanInterval([...repeat(1, paid), ...repeat(0, years - paid)])
      expect(interval.low, `${paid} of ${years}`).to.be.closeTo(low, 0.004)
      expect(interval.high, `${paid} of ${years}`).to.be.closeTo(high, 0.004)
    }
  })

  it('have the worst years only where there are enough, and never a shortfall below the value at risk', () => {
    const payouts = (...worst: number[]) => [...repeat(0, 42 - worst.length), ...worst].map(BigInt)
    // 5 % of 42 years are 2.1 years: (1000 + 700 + 0.1 · 300) / 2.1
    expect(tailAt(95, payouts(300, 1000, 700))).to.include({ valueAtRisk: 300n, expectedShortfall: 823n })
    expect(tailAt(99, payouts(300))).to.include({ oneInYears: 100, valueAtRisk: null, expectedShortfall: null })
    expect(tailAt(95, repeat(7, 20).map(BigInt))).to.include({ valueAtRisk: 7n, expectedShortfall: 7n })
    expect(tailAt(95, repeat(7, 19).map(BigInt)).valueAtRisk).to.equal(null)
  })

  it('have a second opinion from a fitted distribution', () => {
    const rain = `3490 4516 4112 1041 2890 3163 2255 4287 3466 445 2010 2288 3146 1993 3822 2526 1760 2328 540 2449
      4725 2376 3899 4177 899 2543 1903 1962 6533 2471 3091 1588 4533 1119 1500 3437 2456 3168 2380 1426`
    const limit = parseMoney('200 USD')
    const seasons = rain.split(/\s+/).map((x, n) => ({
      ...{ year: 1980 + n, first: 0, end: 1, x: BigInt(x), missingDays: 0, reason: '' },
    }))
    const phase = {
      name: '',
      formula: parsePays('260 mm: 0 %, 120 mm: 100 %', { unit: 'mm', decimals: 1 }),
      limit,
      seasons,
    }
    const cover = { phases: [phase], combination: 'largest', limit, losses: null } as const
    // the integral of payout and density of the gamma distribution that fits by Thom's formula, in Python
    expect(fittedLoss(cover)).to.be.closeTo(0.31234, 0.001)
    // with 6 of 22 years without rain; the same integral, beside the chance of none
    const dry = [
      ...Array(6).fill(0),
      400,
      1200,
      900,
      300,
      2100,
      1500,
      800,
      650,
      1100,
      1700,
      500,
      950,
      1300,
      720,
      1010,
      600,
    ]
    const dryPhase = {
      ...phase,
      formula: parsePays('100 mm: 0 %, 20 mm: 100 %', { unit: 'mm', decimals: 1 }),
      seasons: dry.map((x, n) => ({
        ...{ year: 1980 + n, first: 0, end: 1, x: BigInt(x), missingDays: 0, reason: '' },
      })),
    }
    expect(fittedLoss({ ...cover, phases: [dryPhase] })).to.be.closeTo(0.45107, 0.002)
    // phases that are always wet and dry together pay no more than one of them
    expect(fittedLoss({ ...cover, phases: [phase, phase] })).to.be.closeTo(0.31234, 0.01)
    expect(fittedLoss({ ...cover, phases: [{ ...phase, seasons: seasons.slice(21) }] })).to.equal(null)
    expect(fittedLoss({ ...cover, phases: [{ ...phase, seasons: seasons.map(one => ({ ...one, x: 0n })) }] })).to.equal(
      null,
    )
  })

  it('show a trend by the test of Mann and Kendall', () => {
    const series = (values: number[]) => values.map((value, i) => ({ year: 2000 + i, value }))
    const falling = trendOf(series([412, 380, 395, 401, 350, 366, 380, 340, 355, 321, 330, 298]))
    // from scipy.stats.theilslopes and kendalltau, with the correction for continuity
    expect(falling?.perDecade).to.be.closeTo(-92, 1e-9)
    expect(falling?.z).to.be.closeTo(-3.16178, 1e-5)
    expect(falling?.isSignificant).to.equal(true)
    expect(trendOf(series([3, 1, 4, 1, 5, 9, 2, 6, 5, 3, 5]))?.isSignificant).to.equal(false)
    expect(trendOf(series(repeat(5, 12)))).to.deep.equal({ perDecade: 0, z: 0, isSignificant: false })
    expect(trendOf(series(repeat(5, 9)))).to.equal(null)
  })
})

describe('losses', () => {
  const usd = parseMoney('200 USD')
  const read = (text: string) => Object.fromEntries(readLosses(utf8(text), usd).years)

  it('are amounts, marks, or a list of bad years', () => {
    expect(read('Title\n\nYear;Loss (USD)\n1984;1.200,50\n1985;\n1986;?\n')).to.deep.equal({
      1984: 120_050n,
      1985: 0n,
      1986: null,
    })
    expect(read('loss,season\n"1,200 USD",1984/85\n0,1985/86\n')).to.deep.equal({ 1984: 120_000n, 1985: 0n })
    expect(read('year,bad year?,\n1984,x\n1985,\n1986,No\n')).to.deep.equal({ 1984: true, 1985: false, 1986: false })
    expect(read('year,drought\n1984,1\n1985,0\n')).to.deep.equal({ 1984: true, 1985: false })
    expect(read('Année;Perte\n1984;90 000\n')).to.deep.equal({ 1984: 9_000_000n })
    expect(read('bad years\n1984\n2000\n')).to.deep.equal({ 1984: true, 2000: true })
    expect(read('year\tloss\n1984.0\t150\nTotal\t150\n')).to.deep.equal({ 1984: 15_000n })
  })

  it('say how good the cover is, beside none and beside a perfect one', () => {
    const losses = [150, 0, 0, 260, 0, 90, 0, 0, 240, 200]
    const years = (payouts: number[]) => losses.map((loss, n) => ({ loss, payout: payouts[n] ?? 0 }))
    const paid = years([147.6, 0, 38.4, 200, 0, 0, 0, 0, 200, 200])
    // computed with Python's statistics module, from the definitions
    expect(hedgingEffectiveness(paid)).to.be.closeTo(0.8845055845, 1e-9)
    expect(relativeBenefit(paid, 520, 200)).to.be.closeTo(0.9255792931, 1e-9)
    const benefit = (payouts: number[]) => relativeBenefit(years(payouts), 520, 200)
    expect([benefit([]), benefit(losses.map(loss => Math.min(loss, 200)))]).to.deep.equal([0, 1])
    expect(benefit([0, 200, 200, 0, 200])).to.be.below(0)
    expect([relativeBenefit(paid, 250, 200), hedgingEffectiveness([{ loss: 5, payout: 1 }])]).to.deep.equal([
      null,
      null,
    ])
  })

  for (const [text, code] of [
    ['1984\n2000\n', 'no-column'],
    ['year,loss\n', 'no-rows'],
    ['year,loss,damage\n1984,1,2\n', 'which-column'],
    ['year,loss\n84,5\n', 'bad-year'],
    ['year,loss\n1984,50\n1984,60\n', 'duplicate-year'],
    ['year,loss\n1984,50\n1985,so so\n', 'bad-loss'],
    ['year,loss\n1984,50\n1985,60 KES\n', 'bad-loss'],
    ['year,bad\n1984,x\n1985,so so\n', 'bad-mark'],
  ] as const)
    it(`are refused with ${code}: ${JSON.stringify(text)}`, () =>
      expect(refusalOf(() => readLosses(utf8(text), usd)).code).to.equal(code))
})

describe('a premium', () => {
  const limit = parseMoney('200 USD')
  const premium = (loss: bigint, ...loadings: string[]) =>
    premiumOf(
      loss,
      limit.assets,
      loadings.map(text => parseLoading(text, limit)),
    )

  it('is the sum of its parts; shares of it are in it themselves', () => {
    const found = premium(1_784n, 'capital: 5 % of limit', 'Office: 2 USD', 'commission: 15 % of premium')
    // (17.84 + 10 + 2) / 0.85 = 35.106
    expect(found).to.deep.equal({
      assets: 3_511n,
      loadings: [
        { name: 'capital', assets: 1_000n },
        { name: 'Office', assets: 200n },
        { name: 'commission', assets: 527n },
      ],
    })
    expect(premium(1_001n, 'uncertainty: 12,5 % of expected loss').assets).to.equal(1_127n)
    expect(premium(1_784n)).to.deep.equal({ assets: 1_784n, loadings: [] })
  })

  for (const [loading, problem] of [
    ['15 % of premium', 'expected a name and an amount'],
    ['commission: 15 %', 'expected a name and an amount'],
    ['commission: 15 % of profit', 'expected a name and an amount'],
    ['office: 2', 'must be an amount with its currency'],
    ['office: 2 KES', 'the limit is in USD'],
    ['office: 2.005 USD', 'can be 2005 or 2.005'],
    ['office: 2.0050 USD', 'at most 2 decimals'],
    ['commission: 100 % of premium', 'leaves nothing for losses'],
  ] as const)
    it(`refuses "${loading}"`, () => expect(() => premium(1n, loading)).to.throw(problem))
})
