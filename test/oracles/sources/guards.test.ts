import { expect } from 'chai'
import { parse as parseRain } from '../../../oracles/sources/csv/v5/parse.ts'
import { parse as parseEither } from '../../../oracles/sources/csv-or-fallback/v3/parse.ts'
import { parse as parseLevels } from '../../../oracles/sources/river-csv/v3/parse.ts'
import { parse as parseStorms } from '../../../oracles/sources/storm-csv/v2/parse.ts'
import { parse as parseHeat } from '../../../oracles/sources/temperature-csv/v3/parse.ts'
import { parse as parseYields } from '../../../oracles/sources/yield-csv/v3/parse.ts'
import type { Dataset, Params } from '../../../oracles/types.ts'
import { refusalOf, utf8 } from '../support/data.ts'

type Parse = (bytes: Uint8Array, options: Params) => Dataset

/** The values of a table, or why it is refused. */
function read(parse: Parse, lines: readonly string[], options: Params = {}) {
  const work = () => parse(utf8(lines.join('\n')), options).observations.map(({ value }) => value && Number(value))
  const { code, line } = refusalOf(work)
  return code === 'none' ? work() : `${code}${line === null ? '' : ` in line ${line}`}`
}
const days = (column: string, ...values: string[]) => [
  `date,${column}`,
  ...values.map((value, n) => `2024-01-0${n + 1},${value}`),
]

describe("NOAA's Global Summary of the Day with some of its columns", () => {
  const rows = [' 0.00","I', ' 1.10","G', '99.99"," '].map((rest, n) => `"61052099999","2022-08-0${n + 1}","${rest}"`)
  const table = ['"STATION","DATE","PRCP","PRCP_ATTRIBUTES"', ...rows]

  it('is in inches, and a day without a report is missing', () => {
    const withoutStation = table.map(line => line.slice(line.indexOf(',') + 1))
    const withoutFlags = table.map(line => line.slice(0, line.lastIndexOf(',')))
    expect(read(parseRain, table)).to.deep.equal([null, 27.94, null])
    expect(read(parseEither, table)).to.deep.equal([null, 27.94, null])
    expect(read(parseRain, withoutStation)).to.deep.equal([null, 27.94, null])
    expect(read(parseRain, withoutFlags)).to.deep.equal([0, 27.94, null])
  })

  it('is not taken for GHCN-Daily, nor the other way round', () => {
    const ghcn = ['STATION,DATE,PRCP,PRCP_ATTRIBUTES', 'NG000061052,2022-08-01,110,",,I"']
    expect(read(parseRain, ghcn)).to.deep.equal([11])
    expect(
      read(parseRain, ['station,date,prcp', '61052099999,2022-08-01,0.0', '61052099999,2022-08-02,1.1']),
    ).to.deep.equal([0, 1.1])
  })
})

describe('the guards of rain in the other readers', () => {
  it('river levels: a code for missing is no flood', () => {
    for (const code of ['9999', '-999', '-777'])
      expect(read(parseLevels, days('level (cm)', '120', code)), code).to.equal('implausible in line 3')
    expect(read(parseLevels, days('level (cm)', '120', '9999.0'), { missing: '9999' })).to.deep.equal([1.2, null])
    expect(read(parseLevels, ['# no data: -99.9', ...days('level', '1.2', '-99.90')])).to.deep.equal([1.2, null])
    expect(read(parseLevels, days('level (cm)', '820', '999'))).to.deep.equal([8.2, 9.99])
  })

  it('river levels: the unit is the one that the table states', () => {
    expect(read(parseLevels, days('h (mm)', '1200'), { value: 'h (mm)' })).to.deep.equal([1.2])
    expect(read(parseLevels, days('level,unit', '10,ft'))).to.deep.equal([3.048])
    expect(read(parseLevels, ['date,level', ',cm', '2024-01-01,120'])).to.deep.equal([1.2])
    expect(read(parseLevels, days('level (cm)', '120'), { unit: 'm' })).to.equal('wrong-unit')
    for (const value of ['flow (m3/s)', '01_00060_00003'])
      expect(read(parseLevels, days(value, '120'), { value }), value).to.equal('wrong-unit')
  })

  it('temperatures: codes, failed checks and units', () => {
    expect(read(parseHeat, days('tmax (°F)', '95', '-99'))).to.equal('implausible in line 3')
    expect(read(parseHeat, days('TMAX,TMAX_ATTRIBUTES', '31.0,",,S"', '55.0,",X,S"'))).to.deep.equal([31, null])
    expect(read(parseHeat, days('TX,Q_TX', '310,0', '550,1'), { unit: '0.1C' })).to.deep.equal([31, null])
    expect(read(parseHeat, days('tmax,unit', '50,°F'))).to.deep.equal([10])
    expect(read(parseHeat, days('tmax (°F)', '50'), { unit: 'C' })).to.equal('wrong-unit')
    expect(read(parseHeat, days('tasmax', '300.15'))).to.deep.equal([27])
  })

  it('yields: codes, and one unit', () => {
    const table = ['year,yield', '2022,2.1', '2023,9999']
    expect(read(parseYields, table)).to.equal('implausible in line 3')
    expect(read(parseYields, table, { missing: '9999' })).to.deep.equal([2.1, null])
    expect(read(parseYields, ['year,yield (t/ha),expected yield (kg/ha)', '2023,2.1,2000'])).to.equal('wrong-unit')
    expect(read(parseYields, ['year,yield,unit', '2022,21000,hg/ha', '2023,2100,kg/ha'])).to.equal('wrong-unit')
  })

  it('storms: codes and other units are outside of what a storm can have', () => {
    for (const pressure of ['-999', '9999', '0', '95900', '28.3'])
      expect(read(parseStorms, ['time,lat,lon,pressure', `2024-07-03 18:00,17,-77,${pressure}`])).to.equal(
        'implausible in line 2',
      )
  })
})
