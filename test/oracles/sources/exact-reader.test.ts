import { readdirSync, readFileSync } from 'node:fs'
import { variablesSource } from '@nexus/evidence/packs/feed-sources'
import { expect } from 'chai'
import * as fc from 'fast-check'
import { parse as parseFirst } from '../../../oracles/sources/variables/parse.ts'
import { merge, parse } from '../../../oracles/sources/variables/v2/parse.ts'
import type { Params } from '../../../oracles/types.ts'
import { rainTables } from '../../services/cli/rain-tables.ts'

function read(name: string, table: string | Uint8Array, options: Params = {}, adapter = 'csv', parser = parse) {
  const source = variablesSource({ [name]: { adapter, dataset: 'weather', options } })
  const input = parser(Buffer.from(table), source.options, `${name}.txt`)
  return { ...merge([input]), understood: input.understood }
}
const texts = (...asked: Parameters<typeof read>) =>
  read(...asked)
    .observations.map(({ value, unit }) => (value === null ? '?' : `${value} ${unit}`))
    .join()
const daily = (header: string, ...cells: unknown[]) =>
  [`date,${header}`, ...cells.map((cell, n) => `2024-03-${`${n + 1}`.padStart(2, '0')},${cell}`)].join('\n')

describe('the exact reader of variables', () => {
  for (const layout of ['csv', 'series']) {
    const column = (name: string, unit: string, header: string, ...cells: unknown[]) =>
      texts(name, daily(header, ...cells), layout === 'series' ? { value: name, unit } : {}, layout)

    it(`keeps the published unit (${layout})`, () => {
      expect(column('tmax', '°C', 'tmax (°F)', 90, '89.9 °F')).to.equal('90 °F,89.9 °F')
      expect(column('tmin', '°F', 'tmin (0.1 °C)', -99, 5)).to.equal('-9.9 °C,0.5 °C')
      expect(column('level', 'm', 'level,unit', '3.12345,ft', '95,cm')).to.equal('3.12345 ft,95 cm')
      expect(column('rain', 'mm', 'rain,unit', '0.07,in', 'T,in')).to.equal('0.07 in,0 in')
    })

    it(`repairs -0.0 and saturated air, and nothing else (${layout})`, () => {
      expect(column('rain', 'mm', 'rain', '-0.0', '-0.1', '-0', 1, '-3e-17')).to.equal('0.0 mm,?,0 mm,1 mm,0 mm')
      expect(column('humidity', '%', 'humidity', 100.4, 103, 103.1, -1, 99)).to.equal('100 %,100 %,?,?,99 %')
      expect(column('wind', 'm/s', 'wind (km/h)', 432, 433, 'ERR', 1, 2)).to.equal('432 km/h,?,?,1 km/h,2 km/h')
      expect(column('tmin', '°C', 'tmin,tmin_attributes', '1,",I,7"', '2,",,7"')).to.equal('?,2 °C')
    })

    it(`refuses a unit that cannot be right (${layout})`, () => {
      expect(() => column('tmin', '°C', 'tmin', 280, 281, 282)).to.throw('3 values are impossible in °C (not stated)')
      expect(() => column('tmin', '°C', 'tmin (mm)', 1)).to.throw('cannot be converted to °C')
      expect(() => column('wind', 'm/s', 'wind (ft/min)', 1)).to.throw('name a known unit')
    })
  }

  const exports: [name: string, table: string, expected: string][] = [
    ['wind', daily('tavg,wspd,wpgt', '3,11.2,'), '11.2 km/h'],
    ['tmin', daily('STATION,PRCP,TMIN', 'USC00000001,0.25,41'), '41 °F'],
    ['tmin', daily('STATION,TMIN', 'USC00000001,4.4'), '4.4 °C'],
    ['tmin', daily('STATION,TMAX,TMIN', 'USC00000001,211,41'), '4.1 °C'],
    ['tmax', daily('MAX,FRSHTT', '9999.9,0', '41.0,0'), '?,41.0 °F'],
    ['tmin', '# TN = Minimum temperature\n# STN,YYYYMMDD,   TN\n  260,20240301,  -12', '-1.2 °C'],
    ['tmax', 'SOUID, DATE, TX, Q_TX\n1,20240301,55,1\n1,20240302,55,0', '?,5.5 °C'],
    ['tmean', 'STATIONS_ID;MESS_DATUM; TMK;eor\n1;20240301;-999;eor\n1;20240302;2.1;eor', '?,2.1 °C'],
    ['tmax', '-BEGIN HEADER-\nT2M_MAX  Maximum (F)\n-END HEADER-\nYEAR,DOY,T2M_MAX\n2024,61,50.5', '50.5 °F'],
    ['tmax', 'date,Max TemperatureF\n2024-03-01,50', '50 °F'],
    ['tmax', 'date,tmax\n,°F\n2024-03-01,50\n,50', '50 °F'],
    ['level', 'datetime,1_00065\n2024-03-01 01:00,3.5\n2024-03-01 02:00,3.1\n2024-03-02 01:00,9', '3.5 ft'],
    ['rain', daily('STATION,PRCP', '99999900001,0.20', '99999900001,99.99'), '0.20 in,?'],
  ]
  it('knows the units, codes and flags of exports', () => {
    for (const [name, table, expected] of exports) expect(texts(name, table), table).to.equal(expected)
  })

  it("asks where NOAA's digits do not tell, and refuses a unit that the file contradicts", () => {
    const table = daily('STATION,TMIN', 'USC00000001,41')
    expect(() => read('tmin', table)).to.throw('can be in °F, °C or tenths of °C')
    expect(texts('tmin', table, { unit: 'F' })).to.equal('41 °F')
    expect(() => read('tmin', daily('tmin (°C)', 4), { unit: 'F' })).to.throw('the settings say F')
  })

  const MM: Record<string, number> = { mm: 1, cm: 10, m: 1_000, in: 25.4 }
  function rain(bytes: Uint8Array, options: Params, parser: typeof parse) {
    const { observations, coverage } = read('rain', bytes, options, 'csv', parser)
    const known = observations.filter(({ value }) => value !== null)
    return [coverage, known.map(({ value, unit, ...one }) => [one, (Number(value) * Number(MM[unit])).toFixed(6)])]
  }

  it('reads the rain of every known export as the first version does', () => {
    const folder = new URL('samples/', import.meta.url)
    for (const file of readdirSync(folder)) {
      const bytes = readFileSync(new URL(file, folder))
      expect(rain(bytes, {}, parse), file).to.deep.equal(rain(bytes, {}, parseFirst))
    }
  })

  it('reads any table of rain that the first version reads, apart from -0.0 and nines that stand alone', async () => {
    const compare = ({ bytes, options }: { bytes: Uint8Array; options: Params }) => {
      fc.pre(!/[,;|\s"](?:-(?:0?[.,])?0+(?![.,]?\d)|999|99[.,]99)/.test(Buffer.from(bytes).toString()))
      let first: unknown
      try {
        first = rain(bytes, options, parseFirst)
      } catch {
        fc.pre(false)
      }
      expect(rain(bytes, options, parse)).to.deep.equal(first)
    }
    await fc.assert(fc.property(rainTables(60), compare), { seed: 1, numRuns: 200 })
  })
})
