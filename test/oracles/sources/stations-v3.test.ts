import { expect } from 'chai'
import type { Station } from '../../../oracles/sources/stations/records.ts'
import { parse as parseV2 } from '../../../oracles/sources/stations/v2/parse.ts'
import { daysOf } from '../../../oracles/sources/stations/v3/days.ts'
import { parse } from '../../../oracles/sources/stations/v3/parse.ts'
import {
  bytesOf,
  gauge,
  levels,
  optionsFor,
  recordsOf,
  station as riverStation,
  signedBy,
} from '../../services/evidence/stations/records/river.ts'

const DAY = 86_400
const FIRST = 20_000
const id = `0x${'11'.repeat(32)}` as const
type Amount = readonly [at: number, value: string | null]

const station = (amounts: readonly Amount[]): Station => ({
  ...{ site: id, owner: `0x${'22'.repeat(20)}`, latitude: 0, longitude: 0, details: id, tests: [] },
  ...{ keys: [{ device: id, key: '0x', signedBy: 'device' }], loggers: [{ at: 0, id }], sensors: [{ at: 0, id }] },
  batches: [
    {
      ...{ device: id, previous: id, signature: '0x' },
      readings: amounts.map(([at, value], i) => ({ sequence: i + 1, at, metric: 'rain', value, unit: 'mm' })),
    },
  ],
})
/** Readings of `days` days, from the midnight before. */
const every = (seconds: number, value: string | null = '0.2', days = 1): Amount[] =>
  Array.from({ length: (days * DAY) / seconds + 1 }, (_, n) => [FIRST * DAY + n * seconds, value])
const daily = (amounts: readonly Amount[], days = 1) =>
  daysOf(station(amounts), 'rain', FIRST, FIRST + days).map(day =>
    day.units === null ? day.reason : Number(day.units) / 1e9,
  )
const changed = (n: number, value: string | null): Amount[] =>
  every(600).map(([at, usual], i) => [at, i === n ? value : usual])
const without = (from: number, to: number) => every(600).filter((_, n) => n < from || n > to)

describe('Signed readings of stations, version 3', () => {
  const gauges = ['upper', 'middle', 'lower'].map(gauge)
  const measured = (values: readonly string[][]) =>
    gauges.flatMap((one, n) => (values[n] ? [riverStation(one, signedBy(one, levels(values[n])))] : []))

  it('are read as by version 2 where nothing was lost', () => {
    const worlds = [
      measured([
        ['2.10', '4.35'],
        ['2.11', '4.31'],
        ['2.1', '9.9'],
      ]),
      measured([['2.10', '4.35']]),
      measured([
        ['2.10', '4.35'],
        ['2.11', '9.35'],
      ]),
    ]
    const [first, ...others] = worlds[0] ?? []
    if (first) worlds.push([{ ...first, batches: [], fork: [] } as Station, ...others])
    for (const stations of worlds) {
      const records = recordsOf(stations, 2, 'level')
      const [before, now] = [parseV2, parse].map(read => read(bytesOf(records), optionsFor(records)))
      expect(now?.observations).to.deep.equal(before?.observations)
      expect(now?.coverage).to.deep.equal(before?.coverage)
    }
  })
})

describe('A day of signed rain', () => {
  it('is the sum of its amounts, whatever the interval and the jitter of the logger', () => {
    expect(daily(every(600))).to.deep.equal([28.8])
    expect(daily(every(3_600, '1.2').map(([at, value], n) => [at + ((3 * n) % 4), value]))).to.deep.equal([28.8])
  })

  it('loses nothing in a pause that a counter has seen, and is missing if readings were lost', () => {
    const counted = (from: number, to: number): Amount[] =>
      without(from, to).map(([at, value]) =>
        at === FIRST * DAY + 600 * (to + 1) ? [at, `${((to - from + 2) * 0.2).toFixed(9)}`] : [at, value],
      )
    expect(daily(counted(60, 64))).to.deep.equal([28.8])
    expect(daily(counted(20, 120))).to.deep.equal([28.8])
    expect(daily(without(60, 64))).to.deep.equal(['silent'])
    expect(daily(without(60, 60))).to.deep.equal(['silent'])
    expect(daily(changed(70, null))).to.deep.equal(['the sensor gave no value'])
  })

  it('is missing if a pause goes over midnight, unless it was dry', () => {
    const two = (value: string) =>
      every(600, '0.2', 2)
        .filter((_, n) => n < 140 || n > 155)
        .map(([at, usual]): Amount => [at, at === FIRST * DAY + 600 * 156 ? value : usual])
    expect(daily(two('3.400000000'), 2)).to.deep.equal(['silent', 'silent'])
    expect(daily(two('0.000000000'), 2)).to.deep.equal([27.8, 26.4])
  })

  it('is missing, never wrong, with amounts that are no rain', () => {
    expect(daily(changed(72, '250.2'))).to.deep.equal(['the sensor gave an impossible value'])
    expect(daily(changed(72, '30.2'))).to.deep.equal(['water was poured in'])
    const total = every(600).map(([at], n): Amount => [at, (n * 0.2).toFixed(1)])
    expect(daily(total)).to.deep.equal(['the sensor gave its total, not amounts'])
    expect(daily(every(600, '30'))).to.deep.equal(['the sensor gave an impossible value'])
    const cloudburst = every(600).map(([at, value], n): Amount => [at, ['8', '30', '12'][n - 70] ?? value])
    expect(daily(cloudburst)).to.deep.equal([78.2])
  })
})
