import { readFileSync } from 'node:fs'
import type { Formula } from '@nexus/kit/formula'
import { expect } from 'chai'
import { seasonsOf } from '../../dapp/src/pictures/seasons.ts'
import * as rainSum from '../../oracles/models/rain-sum/v2/index.ts'
import { parse } from '../../oracles/sources/csv/v2/parse.ts'

const WAD = 10n ** 18n
const seconds = (day: string) => Date.parse(day) / 1_000
const between = (from: string, to: string) => ({ from: seconds(from), to: seconds(to) })

describe('the rain of a season beside other years', () => {
  const csv = readFileSync(new URL('../../node_modules/vega-datasets/data/seattle-weather.csv', import.meta.url))
  const dataset = parse(csv, { date: 'date', value: 'precipitation', unit: 'mm' })
  const rows = `${csv}`.split('\n').map(line => line.split(','))
  /** In tenths of a millimetre, straight from the table. */
  const rain = (from: string, to: string) =>
    rows.reduce((sum, [day = '', mm]) => (day >= from && day < to ? sum + Math.round(Number(mm) * 10) : sum), 0)
  const given = { feed: { model: 'rain-sum', params: {} }, dataset, model: rainSum }
  const season = between('2015-03-01', '2015-06-01')
  const paysBelow = (x: number) => ({ knots: [{ x: BigInt(x), below: WAD, at: 0n, above: 0n }] }) as unknown as Formula
  const years = [2012, 2013, 2014]

  it('adds up each year on the days of this season', () => {
    const found = seasonsOf({ ...given, season, measured: season, formula: null })
    const ends = [found?.line, ...(found?.others ?? [])].map(line => line?.at(-1) ?? [])
    expect(ends.map(([, mm]) => Math.round(Number(mm) * 10))).to.deep.equal(
      [2015, 2014, 2013, 2012].map(year => rain(`${year}-03-01`, `${year}-06-01`)),
    )
    expect(new Set(ends.map(([at]) => at))).to.deep.equal(new Set([seconds('2015-05-31')]))
  })

  it('counts all 40 other years of a long history', () => {
    const days = Array.from({ length: 41 }, (_, n) => [1, 2, 3].map(day => `${1975 + n}-03-0${day},${n < 7 ? 1 : 9}`))
    const long = parse(Buffer.from(['date,mm', ...days.flat()].join('\n')), { date: 'date', value: 'mm', unit: 'mm' })
    const march = between('2015-03-01', '2015-03-04')
    const found = seasonsOf({ ...given, dataset: long, season: march, measured: march, formula: paysBelow(100) })
    expect([found?.others.length, found?.paid]).to.deep.equal([40, 7])
  })

  it('counts the years whose rest would make the cover pay after this start, exactly at the trigger', () => {
    const measured = between('2015-03-01', '2015-04-21')
    const totals = years.map(year => rain('2015-03-01', '2015-04-21') + rain(`${year}-04-21`, `${year}-06-01`))
    for (const trigger of totals.flatMap(total => [total, total + 1]))
      expect(seasonsOf({ ...given, season, measured, formula: paysBelow(trigger) })).to.include({
        isAfterStart: true,
        paid: totals.filter(total => total < trigger).length,
      })
  })
})
