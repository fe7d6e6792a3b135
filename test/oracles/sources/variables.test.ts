import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { type VariableSource, variablesSource } from '@nexus/evidence/packs/feed-sources'
import { runIndex } from '@nexus/evidence/packs/index-run'
import { expect } from 'chai'
import { findLasting } from '../../../oracles/shared/guards/lasting.ts'
import { parse as parseRain } from '../../../oracles/sources/csv/v6/parse.ts'
import { readSeries } from '../../../oracles/sources/series/v5/parse.ts'
import { parse as parseHeat } from '../../../oracles/sources/temperature-csv/v4/parse.ts'
import { parseGauges } from '../../../oracles/sources/variables/gauges.ts'
import { merge, parse } from '../../../oracles/sources/variables/parse.ts'
import { parseStorms } from '../../../oracles/sources/variables/storms.ts'
import { parse as parseYields } from '../../../oracles/sources/yield-csv/v4/parse.ts'
import type { Dataset, Params } from '../../../oracles/types.ts'

const table = (...lines: string[]) => new TextEncoder().encode(lines.map(line => `${line}\n`).join(''))
const values = ({ observations }: Dataset) => observations.map(({ value }) => (value === null ? null : Number(value)))
const daily = (header: string, cells: readonly unknown[]) =>
  table(`date,${header}`, ...cells.map((cell, n) => `2024-03-${`${n + 1}`.padStart(2, '0')},${cell}`))

describe('tables in more forms', () => {
  const regions = table(
    'Woreda,date,rain',
    'Ada,2024-03-01,1',
    'Ada,2024-03-02,2',
    'Bora,2024-03-01,3',
    'Bora,2024-03-02,4',
  )

  it('have a column of places with any name', () => {
    expect(() => parseRain(regions, {})).to.throw('add station=Ada or station=Bora')
    expect(values(parseRain(regions, { station: 'bora' }))).to.deep.equal([3, 4])
    const yields = table('Yields by year', 'adm2;year;yield', '7;2020;1,5', '8;2020;2,5', '7;2021;1,6', '8;2021;2,6')
    expect(values(parseYields(yields, { station: '8' }))).to.deep.equal([2.5, 2.6])
  })

  it('ask if two columns can be it, and take no element for a place', () => {
    const two = table('a,b,date,rain', 'x,p,2024-03-01,1', 'x,q,2024-03-02,2', 'y,q,2024-03-01,3', 'y,p,2024-03-02,4')
    expect(() => parseRain(two, {})).to.throw('placeColumn="a" or placeColumn="b"')
    expect(values(parseRain(two, { placeColumn: 'b', station: 'p' }))).to.deep.equal([1, 4])
    const elements = table(new TextDecoder().decode(regions).replace('Woreda', 'element'))
    expect(() => parseRain(elements, {})).to.throw('name it with placeColumn=')
  })

  it('have a unit that is joined to a name', () => {
    const inches = daily('PrecipitationIn,Max TemperatureF', ['0.50,212', '1.00,32'])
    expect(values(parseRain(inches, {}))).to.deep.equal([12.7, 25.4])
    expect(() => parseRain(inches, { unit: 'mm' })).to.throw('leave unit=mm out')
    expect(values(readSeries(inches, { value: 'Max TemperatureF', unit: '°C' }))).to.deep.equal([100, 0])
  })

  it('have the form of RClimDex', () => {
    const rows = ['1981 1 1 4.5 30.1 18.0', '1981  1  2 -99.9 31.0 -99.9', '1981\t1\t3\t0\t-99.9\t-2']
    expect(values(parseRain(table(...rows), {}))).to.deep.equal([4.5, null, 0])
    expect(values(parseHeat(table(...rows), {}))).to.deep.equal([30.1, 31, null])
    expect(values(readSeries(table(...rows), { value: 'tmin', unit: '°C' }))).to.deep.equal([18, null, -2])
    expect(() => parseRain(table(...rows, '1981 1 4 x 1 1'), {})).to.throw('line 4')
  })

  it('have dekads, of which some are absent or not final', () => {
    const final = ['01-01', '01-11', '01-21', '02-11', '02-21'].map(day => `2024-${day},5,final`)
    const dekads = table('date,rain,version', ...final, '2024-03-01,6,prelim', '2024-03-11,7,forecast')
    const [series, rain] = [readSeries(dekads, { value: 'rain' }), parseRain(dekads, {})]
    expect(values(series)).to.deep.equal([5, 5, 5, null, 5, 5, 6, 7])
    expect(rain.observations.map(({ unit }) => unit)).to.deep.equal(['mm/10d', 'mm/10d', 'mm/11d', 'mm/10d', 'mm/9d'])
    for (const { coverage, understood } of [series, rain]) {
      expect(coverage.to).to.equal('2024-03-01')
      expect(understood).to.include(', 1 missing')
    }
  })

  it('have events, and say how far they are complete', () => {
    const read = (...lines: string[]) => readSeries(table('date,pgv', ...lines), { value: 'pgv', step: 'events' })
    const twice = read('2020-05-02,3', '2020-05-02,41')
    expect(values(twice)).to.deep.equal([41, 3])
    expect(twice.coverage).to.include({ from: '2020-01-01', to: '2020-05-03' })
    expect(read('# complete from 2019-01-01 until 2022-12-31').coverage).to.include({
      from: '2019-01-01',
      to: '2023-01-01',
    })
    expect(read().coverage).to.include({ from: null, to: null })
  })

  it('have a wild value, but not many', () => {
    const read = (...cells: unknown[]) => values(readSeries(daily('level', cells), { value: 'level', max: '30' }))
    expect(read(1, 999, 2, 'ERR', 3)).to.deep.equal([1, null, 2, null, 3])
    expect(() => read(1, 2, 1, 2, 1, 110, 120, 130, 140)).to.throw('110 is beyond max=30')
  })
})

describe('the variables of a feed', () => {
  const from = (adapter: string, options: Params = {}) => ({ adapter, dataset: 'weather', options })
  function read(variables: Record<string, VariableSource>, inputs: Record<string, Uint8Array>) {
    const { options } = variablesSource(variables)
    return merge(Object.entries(inputs).map(([part, bytes]) => parse(bytes, options, `${part}.txt`)))
  }

  it('are told apart, and end where they are no longer final', () => {
    const bytes = daily('rain,tmax', ['1,31', '2,32'])
    const { observations, series } = read(
      { rain: from('csv'), tmax: from('series', { value: 'tmax', finalAfterDays: 1 }) },
      { rain: bytes, tmax: bytes },
    )
    expect(observations.map(({ attributes, value }) => `${attributes['variable']} ${value}`)).to.deep.equal([
      'rain 1',
      'tmax 31',
      'rain 2',
    ])
    expect(series.map(({ coverage }) => coverage.to)).to.deep.equal(['2024-03-03', '2024-03-02'])
  })

  for (const [reader, column, wild] of [
    ['csv', 'rain', 5000],
    ['csv', 'rain', -3],
    ['temperature-csv', 'tmax', 412],
    ['river-csv', 'level (m)', 99999],
  ] as const)
    it(`survive ${wild} in ${reader}`, () => {
      expect(values(read({ x: from(reader) }, { x: daily(column, [21, wild, 23]) }))).to.deep.equal([21, null, 23])
    })

  it('take an error page for a gap only if a fallback stands in', () => {
    const page = table('<html>Back soon</html>')
    expect(() => read({ rain: from('csv') }, { rain: page })).to.throw('rain: ')
    const both = { rain: { ...from('csv'), fallback: from('csv') } }
    expect(() => read(both, { rain: page, 'rain-fallback': page })).to.throw('rain: ')
    expect(() => read(both, { rain: daily('rain', [1]) })).to.throw('no input for rain-fallback')
    expect(read(both, { rain: page, 'rain-fallback': daily('rain', [1]) }).observations[0]?.attributes).to.include({
      variable: 'rain',
      fallback: true,
    })
  })

  it("give a storm's highest wind inside a region, also between two reports", () => {
    const tracks = table(
      'SID,ISO_TIME,LAT,LON,USA_WIND',
      ',,degrees_north,degrees_east,kts',
      'A,2020-10-07 00:00:00,20.5,-85,140',
      'A,2020-10-07 06:00:00,20.5,-89,100',
      'B,2020-10-20 00:00:00,30,-86.5,160',
      'C,2020-10-27 00:00:00,20.5,-86.5,-999',
      '# complete until 2020-12-31',
    )
    const storms = parseStorms(tracks, { south: '20', north: '21', west: '-87', east: '-86' })
    // A enters after a quarter of its way.
    expect(values(storms)).to.deep.equal([130, null])
    expect(storms.observations[0]).to.include({ time: '2020-10-07T01:30:00.000Z', unit: 'kn' })
    expect(storms.coverage).to.include({ from: '2020-01-01', to: '2021-01-01' })
  })
})

describe('gauges, judged by the period', () => {
  const FROM = 20_000 * 86_400
  const word = (n: number, bytes = 32) => `0x${`${n + 1}`.padStart(2 * bytes, '0')}`
  type Gauge = (hour: number) => number | null

  /** Three days of hourly readings. Parsers check no signature. */
  function record(metric: string, gauges: readonly Gauge[], findDevice = word) {
    const stations = gauges.map((gauge, n) => {
      const device = findDevice(n)
      const readings = Array.from({ length: 73 }, (_, hour) => ({
        sequence: hour + 1,
        at: FROM + hour * 3_600,
        metric,
        value: gauge(hour)?.toFixed(2) ?? null,
        unit: metric === 'rain' ? 'mm' : 'm',
      }))
      return {
        site: word(n),
        owner: word(n, 20),
        latitude: 0,
        longitude: 0,
        details: word(n),
        keys: [{ device, key: word(n, 64), signedBy: 'device' }],
        loggers: [{ at: 0, id: device }],
        sensors: [{ at: 0, id: device }],
        tests: [],
        batches: [{ device, previous: word(0), signature: word(0, 64), readings }],
      }
    })
    const [register, to] = [word(0, 20), FROM + 3 * 86_400]
    const bytes = table(
      JSON.stringify({ version: 1, register, block: 1, asOf: to + 400_000, from: FROM, to, metric, stations }),
    )
    return { bytes, options: { register, metric, sites: stations.map(({ site }) => site).join() } }
  }
  const catalogue = loadCatalogue()
  async function index(model: string, { bytes, options }: ReturnType<typeof record>, ...more: string[]) {
    const settings = [...Object.entries(options).map(pair => pair.join('=')), ...more]
    return (
      await runIndex({ catalogue, model, adapter: 'stations', settings, inputs: [{ name: 'records.json', bytes }] })
    ).result.index.value
  }
  const shower =
    (day: number, mm: number): Gauge =>
    hour =>
      hour === 24 * day + 12 ? mm : 0

  it('keep showers that fall on other days, and deny the drought of a clogged gauge', async () => {
    expect(await index('rain-sum', record('rain', [shower(0, 18), shower(1, 30), shower(2, 20)]))).to.equal('20.0')
    expect(await index('rain-sum', record('rain', [shower(0, 18), () => 0]))).to.equal('18.0')
    expect(await index('rain-sum', record('rain', [() => 0, () => null]))).to.equal(null)
  })

  it('count a level only if it lasts', async () => {
    const river = record('level', [hour => (hour === 30 ? 9.99 : hour === 50 || hour === 51 ? 4 : 2)])
    const found = [
      await index('river-level', river),
      await index('river-level', river, 'lastsMinutes=61'),
      await index('river-level', river, 'lastsMinutes=0'),
    ]
    expect(found).to.deep.equal(['4.00', '2.00', '9.99'])
  })

  it('keep what a gauge had caught before it broke, and count a copied device once', () => {
    const broken = record('rain', [hour => (hour > 53 ? null : hour > 50 ? 40 : 0)])
    const last = parseGauges(broken.bytes, broken.options).observations[2]
    expect([last?.value, last?.attributes['atLeast']]).to.deep.equal([null, '120'])
    const copied = record('rain', [shower(0, 5), shower(0, 5)], () => word(7))
    expect(values(parseGauges(copied.bytes, copied.options))).to.deep.equal([5, 0, 0, null, null, null])
  })

  it('find the lasting level as a plain search does', () => {
    let [seed, at] = [7, 0]
    const random = (below: number) => {
      seed = (seed * 48_271) % 2_147_483_647
      return seed % below
    }
    const readings = Array.from({ length: 300 }, () => {
      at += 1 + random(9)
      return { at, units: BigInt(random(20)) }
    })
    for (const seconds of [0, 1, 7, 40]) {
      const found = findLasting(readings, seconds)
      for (const [n, reading] of readings.entries()) {
        const first = readings.findLastIndex(one => one.at <= reading.at - seconds)
        if (first >= 0)
          expect(Number(found[n]?.units)).to.equal(
            Math.min(...readings.slice(first, n + 1).map(({ units }) => Number(units))),
          )
      }
    }
  })
})
