import { formula, payoutAt } from '@nexus/kit/formula'
import { expect } from 'chai'
import * as fc from 'fast-check'
import { run as runFirst } from '../../../../oracles/models/expression/index.ts'
import { clamp, findLowest, formatPayout, readPayout } from '../../../../oracles/models/expression/payout.ts'
import { exactNumber, traceDataset } from '../../../../oracles/models/expression/trace.ts'
import { run } from '../../../../oracles/models/expression/v3/index.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import { dataset, days, firstDays, RAIN } from './support.ts'

const sum = (x: number[]) => x.reduce((a, b) => a + b, 0)
const windows = (x: number[], length: number) => x.slice(length - 1).map((_, n) => x.slice(n, n + length))
const drySpells = (x: number[]) =>
  (
    x
      .map(mm => (mm < 2.5 ? 'd' : ' '))
      .join('')
      .match(/d+/g) ?? []
  ).map(run => run.length)
const descending = (x: number[]) => x.toSorted((a, b) => b - a)

/** Each beside plain arithmetic on 20 days. */
const OF_BOTH_VERSIONS = Object.entries<(rain: number[]) => number>({
  'sum(rain)': sum,
  'mean(abs(rain - 7)) / -3': x => sum(x.map(mm => Math.abs(mm - 7))) / -60,
  'max(runs(rain < 2.5 mm))': x => Math.max(0, ...drySpells(x)),
  'r = runs(rain < 2.5); sum(10 * (r >= 3 days) + 15 * (r >= 5))': x =>
    sum(drySpells(x).map(r => (r >= 5 ? 25 : r >= 3 ? 10 : 0))),
  'r = runs(not rain >= 2.5); count(r == 1 or r == 4)': x => drySpells(x).filter(r => r === 1 || r === 4).length,
  'sum(2 - runs(rain < 2.5))': x => sum(drySpells(x).map(r => 2 - r)),
  'sum(nlargest(runs(rain < 2.5), 2))': x => sum(descending(drySpells(x)).slice(0, 2)),
  'min(rolling(rain, 4, sum))': x => Math.min(...windows(x, 4).map(sum)),
  'max(rolling(rain, 2, min))': x => Math.max(...windows(x, 2).map(pair => Math.min(...pair))),
  'sum(min(resample(rain, dekad, sum), 60) * [0.3, -1.2])': x =>
    0.3 * Math.min(60, sum(x.slice(0, 10))) - 1.2 * Math.min(60, sum(x.slice(10))),
  'mean(nlargest(rain, 3)) - sum(nsmallest(rain, 15))': x =>
    sum(descending(x).slice(0, 3)) / 3 - sum(descending(x).slice(5)),
  'sum(where(rain != 0 and rain <= 20, clip(rain, 1, 9), -rain))': x =>
    sum(x.map(mm => (mm !== 0 && mm <= 20 ? Math.min(9, Math.max(1, mm)) : -mm))),
  'sum((rain - 5) * (3 - rain) / (rain + 1))': x => sum(x.map(mm => ((mm - 5) * (3 - mm)) / (mm + 1))),
  'first(cumsum(rain) > 50)': x => x.findIndex((_, n) => sum(x.slice(0, n + 1)) > 50) + 1,
  's = first(rain >= 25, 7); (s > 0) * sum(slice(rain, s + 3, 5))': x => {
    const start = x.slice(0, 7).findIndex(mm => mm >= 25)
    return start < 0 ? 0 : sum(x.slice(start + 3, start + 8))
  },
  'sum(shortfall(rain - 6, 15))': x => {
    let [store, lack] = [0, 0]
    for (const mm of x) {
      const drawn = Math.min(6, store + mm)
      lack += 6 - drawn
      store = Math.min(15, store + mm - drawn)
    }
    return lack
  },
})

const NORMALS = Array.from({ length: 20 }, (_, n) => n)
const EXPRESSIONS = OF_BOTH_VERSIONS.concat(
  Object.entries<(rain: number[]) => number>({
    'sum(exp(-rain / 7 mm)) + exp(mean(rain) / 9 mm)': x =>
      sum(x.map(mm => Math.exp(-mm / 7))) + Math.exp(sum(x) / 180),
    'last(rain > 20) - first(rain > 20)': x => x.findLastIndex(mm => mm > 20) - x.findIndex(mm => mm > 20),
    'e = last(rain >= 25, 9); sum(slice(rain, e + 1, 4))': x =>
      sum(x.slice(x.slice(0, 9).findLastIndex(mm => mm >= 25) + 1).slice(0, 4)),
    'sum(resample(rain, fortnight, sum) / [40, 20] mm)': x => sum(x.slice(0, 14)) / 40 + sum(x.slice(14)) / 20,
    'max(resample(rain, halfmonth, mean))': x => Math.max(sum(x.slice(0, 15)) / 15, sum(x.slice(15)) / 5),
    [`count(rain > daily([${NORMALS}] mm))`]: x => x.filter((mm, n) => mm > n).length,
  }),
)

const twenty = <T>(item: fc.Arbitrary<T>) => fc.array(item, { minLength: 20, maxLength: 20 })
const rain = twenty(
  fc.oneof(
    fc.constant(0),
    fc.nat(160).map(n => n / 4),
  ),
)
const gaps = fc.uniqueArray(fc.nat(19), { maxLength: 14 })
const hide = (values: number[], hidden: number[]) => values.map((value, n) => (hidden.includes(n) ? null : value))

describe('expressions, for any data', () => {
  for (const [expression, plain] of EXPRESSIONS)
    it(`${expression} equals plain arithmetic, and lies in its range whatever is hidden`, async () => {
      await fc.assert(
        fc.property(rain, gaps, fc.constantFrom('rain', 'unbounded'), (values, hidden, quantity) => {
          const params = { ...RAIN, 'rain.quantity': quantity, expression, decimals: 6 }
          const index = Number(run(dataset(days(values)), params, firstDays(20)).index.value ?? Number.NaN)
          expect(index).to.be.closeTo(plain(values), 1e-6)
          const { low, high } = run(dataset(days(hide(values, hidden))), params, firstDays(20)).range
          expect(index).to.be.within(Number(low ?? -Infinity), Number(high ?? Infinity))
        }),
        { numRuns: 120 },
      )
    })

  const sources = fc.array(fc.tuple(rain, gaps), { minLength: 2, maxLength: 4 })
  const gauges = (all: [number[], number[]][]) =>
    dataset(all.flatMap(([values, hidden], n) => days(hide(values, hidden), n ? { station: n } : { fallback: true })))
  const day = fc.oneof(fc.constant(20), fc.integer({ min: 1, max: 19 }))

  it('gives the results of the first version', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...OF_BOTH_VERSIONS), sources, day, ([expression], all, until) => {
        const input = [
          gauges(all),
          { ...RAIN, expression, payout: '0:0/0/0 500:1/1/1', lastDay: '06-20' },
          firstDays(until),
        ] as const
        expect(run(...input)).to.deep.equal(runFirst(...input))
      }),
      { numRuns: 200, seed: 1 },
    )
  })

  it('pays by a table what the first version pays by the same knots, with gaps, gauges and early', async () => {
    const knots = '3:0.3/0/0 9:0/0/0.25 60:0.25/0.5/0.5 160:1/1/1'
    const pays = formula('down', 2, readPayout(knots, 2).knots)
    await fc.assert(
      fc.property(fc.constantFrom(...OF_BOTH_VERSIONS), sources, day, ([expression], all, until) => {
        const params = { ...RAIN, expression, lastDay: '06-20', tolerance: 3 }
        const { scaled } = runFirst(gauges(all), { ...params, payout: knots }, firstDays(until)).index
        const { index, range } = run(
          gauges(all),
          { ...params, table: knots, payout: '0:0/0/0 100:1/1/1', decimals: 3 },
          firstDays(until),
        )
        expect(index.scaled && BigInt(index.scaled) * 10n ** 13n).to.equal(
          scaled && payoutAt(pays, BigInt(scaled)).payoutWad,
        )
        expect(Number(index.value)).to.be.within(Number(range.low), Number(range.high))
      }),
      { numRuns: 200, seed: 2 },
    )
  })

  it("traces the model's own range, and counts no hidden day", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...EXPRESSIONS), rain, gaps, ([expression], values, hidden) => {
        const [params, data] = [{ ...RAIN, expression, decimals: 6 }, dataset(days(hide(values, hidden)))]
        const { main } = traceDataset({ modelVersion: '2.1.0', params }, data, firstDays(20))
        const { range } = run(data, params, firstDays(20))
        for (const end of ['low', 'high'] as const)
          if (range[end] === null) expect(exactNumber(main.index[end])).to.equal(end === 'low' ? -Infinity : Infinity)
          else expect(exactNumber(main.index[end])).to.be.closeTo(Number(range[end]), 1e-6)
        for (const { low, spans } of main.columns.values()) expect(spans).to.have.length(low.length)
        for (const { to: time } of hidden.map(firstDays))
          expect(main.counted.filter(({ from, to }) => from <= time && time < to)).to.deep.equal([])
      }),
      { numRuns: 200, seed: 3 },
    )
  })

  it('never takes back what was certain, whatever gauges, gaps and fallback follow', async () => {
    const expressions = fc.constantFrom(...EXPRESSIONS.map(([text]) => text))
    await fc.assert(
      fc.property(expressions, sources, fc.integer({ min: 1, max: 19 }), (expression, all, day) => {
        const params = { ...RAIN, expression, payout: '0:0/0/0 500:1/1/1', lastDay: '06-20', tolerance: 3 }
        const paid = (until: number) => Number(run(gauges(all), params, firstDays(until)).index.value)
        expect(paid(day)).to.be.at.most(paid(20))
      }),
      { numRuns: 200 },
    )
  })

  it('clamps to an index that pays the same by the formula, one for each level stretch', async () => {
    const share = fc.constantFrom(0n, 4n * 10n ** 17n, 10n ** 18n)
    const index = fc.bigInt(-12n, 12n)
    const knot = fc.record({ x: index, below: share, at: share, above: share })
    await fc.assert(
      fc.property(fc.uniqueArray(knot, { minLength: 1, maxLength: 5, selector: ({ x }) => x }), index, (some, low) => {
        const knots = some.toSorted((a, b) => Number(a.x - b.x))
        const pays = (x: bigint) => payoutAt(formula('down', 1, knots), x).payoutWad
        const payout = readPayout(formatPayout(knots, 1), 1)
        for (let x = -16n; x < 16n; x++) {
          expect(pays(clamp(payout, x))).to.equal(pays(x))
          expect(clamp(payout, x) === clamp(payout, x + 1n)).to.equal(pays(x) === pays(x + 1n))
        }
        const all = [0n, 1n, 2n, 3n, 4n].map(n => pays(low + n))
        const lowest = findLowest(payout, { low, high: low + 4n })
        expect(pays(lowest.x)).to.equal(all.toSorted((a, b) => Number(a - b))[0])
        expect(lowest.isLevel).to.equal(new Set(all).size === 1)
      }),
    )
  })

  it('evaluates any text, or refuses it at a place', async () => {
    const texts = EXPRESSIONS.map(([text]) => text.match(/[\w.]+|[<>=!]+|\S/g) ?? [])
    const odd = [
      'years',
      'normal',
      'hours',
      'hour',
      'spi',
      'neg',
      'constructor',
      '__proto__',
      'wind',
      '0',
      '999999999999999',
      '',
    ]
    const token = fc.oneof(fc.constantFrom(...texts.flat()), fc.constantFrom(...odd), fc.string({ unit: 'binary' }))
    const edits = fc.array(fc.tuple(fc.nat(), token), { minLength: 1, maxLength: 2 })
    const data = dataset(days([0, 30, null, 1, 0, 7], { variable: 'rain' }))
    let evaluated = 0
    await fc.assert(
      fc.property(fc.constantFrom(...texts), edits, (tokens, changes) => {
        const expression = changes
          .reduce<string[]>((all, [n, text]) => all.with(n % all.length, text), tokens)
          .join(' ')
        try {
          run(data, { ...RAIN, 'wind.unit': 'kn', 'wind.calendar': 'event', expression }, firstDays(20))
          evaluated++
        } catch (error) {
          if (!(error instanceof Refusal)) throw error
          expect(error.details['column'], error.message).to.be.within(1, expression.length + 1)
        }
      }),
      { numRuns: 4_000 },
    )
    expect(evaluated).to.be.above(50)
  })
})
