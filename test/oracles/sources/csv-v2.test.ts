import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'chai'
import * as fc from 'fast-check'
import { parse as parseFirst } from '../../../oracles/sources/csv/parse.ts'
import { merge, parse, recognises } from '../../../oracles/sources/csv/v2/parse.ts'
import type { Dataset, Params } from '../../../oracles/types.ts'
import { refusalOf, utf8, vegaFile } from '../support/data.ts'
import { mutations } from '../support/hostile.ts'

const sample = (name: string) => new Uint8Array(readFileSync(join(import.meta.dirname, 'samples', name)))
const read = (text: string, options: Params = {}) => parse(utf8(text), options)
const values = ({ observations }: Dataset) => observations.map(({ value }) => value)
const refuse = (text: string, options: Params = {}) => refusalOf(() => read(text, options))
const messageOf = (text: string, options: Params = {}): string => {
  try {
    read(text, options)
  } catch (error) {
    return error instanceof Error ? error.message : ''
  }
  return ''
}

/** Each sample: what it is taken for, its values in mm, and the quality of each. */
const samples: [file: string, understood: string, values: (string | null)[], qualities: string][] = [
  [
    'ghcn-daily.csv',
    'GHCN-Daily export, PRCP in tenths of mm, 7 days, 3 missing',
    ['7.2', null, null, '0.0', '13.5', '1.8'],
    'passed presumed-zero failed-G synoptic provisional synoptic',
  ],
  [
    'ghcn-by-station.csv',
    'GHCN-Daily export, data_value in tenths of mm, 3 days, 1 missing',
    ['7.2', null, '3.1'],
    'passed presumed-zero passed',
  ],
  [
    'cdo-inches.csv',
    'NOAA Climate Data Online export, PRCP in inches, 4 days, 1 missing',
    ['0.000', '26.670', null, '2.540'],
    'as-given as-given missing as-given',
  ],
  [
    'cdo-metric.csv',
    'NOAA Climate Data Online export, PRCP in mm, 2 days, 0 missing',
    ['0.0', '26.7'],
    'as-given as-given',
  ],
  [
    'gsod.csv',
    'GSOD export, PRCP in inches, 5 days, 3 missing',
    ['5.080', null, null, null, '1.016'],
    'synoptic not-reported missing incomplete synoptic',
  ],
  ['meteostat.csv', 'Meteostat export, prcp in mm, 3 days, 1 missing', ['3.6', null, '0'], 'as-given missing as-given'],
  [
    'open-meteo.csv',
    'Open-Meteo export, precipitation_sum in inches, 2 days, 0 missing',
    ['2.9972', '0.0000'],
    'as-given as-given',
  ],
  [
    'ecad.txt',
    'ECA&D export, RR in tenths of mm, 4 days, 2 missing',
    ['4.7', null, null, '0.5'],
    'valid suspect missing valid',
  ],
  [
    'bom.csv',
    'Bureau of Meteorology export, Rainfall amount in mm, 5 days, 3 missing (3 in a sum of several days)',
    ['3.2', null, null, null, '0.6'],
    'checked accumulated accumulated accumulated provisional',
  ],
  [
    'knmi.txt',
    'KNMI export, RH in tenths of mm, 4 days, 1 missing',
    ['3.8', '0.0', null, '0.0'],
    'as-given trace missing as-given',
  ],
  ['dwd.txt', 'DWD export, RSK in mm, 3 days, 1 missing', ['6.4', null, '0.0'], 'as-given missing as-given'],
  [
    'nwis.rdb',
    'USGS NWIS export, 11111_00045_00006 in inches, 4 days, 2 missing',
    ['7.620', null, '0.508', null],
    'approved missing provisional missing',
  ],
  [
    'power.csv',
    'NASA POWER export, PRECTOTCORR in mm, 3 days, 1 missing',
    ['4.41', null, '0.02'],
    'as-given missing as-given',
  ],
  [
    'canada.csv',
    'Environment Canada export, Total Precip in mm, 4 days, 2 missing (1 in a sum of several days)',
    ['2.4', null, '0', null],
    'as-given missing trace accumulated',
  ],
  ['france.csv', 'Météo-France export, RR in mm, 3 days, 1 missing', ['5.2', null, '0.4'], 'checked missing checked'],
  ['chirps.csv', 'CHIRPS export, CHIRPS in mm, 2 days, 0 missing', ['7.25', '0'], 'as-given as-given'],
  [
    'earth-engine.csv',
    'table, precipitation in mm (not stated; if inches: unit=in), 2 days, 0 missing',
    ['7.25', '0'],
    'as-given as-given',
  ],
  [
    'field-book.csv',
    'table, rain in mm, 5 days, 1 missing',
    ['4.5', '0.0', '12.25', null, '3.0'],
    'as-given as-given as-given missing as-given',
  ],
]

describe('csv source, version 2', () => {
  for (const [file, understood, expected, qualities] of samples)
    it(`reads ${file} and says: ${understood}`, () => {
      const bytes = sample(file)
      const dataset = parse(bytes, {})
      expect(dataset.understood).to.equal(understood)
      expect(values(dataset)).to.deep.equal(expected)
      expect(dataset.observations.map(({ quality }) => quality).join(' ')).to.equal(qualities)
      expect(dataset.observations[0]).to.include({ id: '2021-05-28', time: '2021-05-28', unit: 'mm' })
      expect(recognises(bytes.subarray(0, 2_000))).to.equal(true)
    })

  it('marks readings of synoptic reports in GHCN-Daily as weak', () => {
    const weak = parse(sample('ghcn-daily.csv'), {}).observations.map(({ attributes }) => attributes['weak'] === true)
    expect(weak).to.deep.equal([false, false, false, true, false, true])
  })

  it('takes one station of several, and asks which where nobody says', () => {
    const table = 'station,date,rain (mm)\nA,2021-05-28,1\nB,2021-05-28,2\nA,2021-05-29,3\n'
    expect(refuse(table)).to.deep.equal({ code: 'several-stations', line: 3 })
    expect(messageOf(table)).to.include('station=A or station=B')
    expect(values(read(table, { station: 'a' }))).to.deep.equal(['1', '3'])
    expect(refuse(table, { station: 'C' }).code).to.equal('no-station')
  })

  describe('dates', () => {
    const days = (...dates: string[]) =>
      read(`date;rain (mm)\n${dates.map(date => `${date};1`).join('\n')}`).observations.map(({ time }) => time)
    for (const [name, ...dates] of [
      ['ISO with slashes', '2021/5/30', '2021/05/31'],
      ['compact', '20210530', '20210531'],
      ['day first, which the 30 shows', '30/05/2021', '31/05/2021'],
      ['month first, which the 30 shows', '5/30/2021', '5/31/2021'],
      ['German', '30.05.2021', '31.5.2021'],
      ['written out', '30 May 2021', '31 May 2021'],
      ['American, written out', 'May 30, 2021', 'Monday, May 31, 2021'],
      ['as Excel shows them', '30-May-2021', '31-May-2021'],
      ['in other languages', '30 de mayo de 2021', '31. Mai 2021'],
      ['with a time of day', '2021-05-30T00:00:00Z', '2021-05-31 00:00'],
    ])
      it(`are read ${name}`, () => {
        expect(days(...dates)).to.deep.equal(['2021-05-30', '2021-05-31'])
      })

    it('that can be two days get a message with the choices', () => {
      const table = 'date,rain (mm)\n01/03/2023,1\n02/03/2023,4\n'
      expect(refuse(table)).to.deep.equal({ code: 'ambiguous-date', line: 2 })
      expect(messageOf(table)).to.include('can be 2023-03-01 or 2023-01-03; add dates=dmy')
      expect(read(table, { dates: 'dmy' }).coverage.to).to.equal('2023-03-03')
      expect(read(table, { dates: 'mdy' }).coverage.to).to.equal('2023-02-04')
    })

    it('may begin with the newest, and are refused out of order, twice or not of the calendar', () => {
      expect(days('2021-05-31', '2021-05-30', '2021-05-28')).to.deep.equal(['2021-05-28', '2021-05-30', '2021-05-31'])
      for (const [code, last] of [
        ['out-of-order', '2021-05-29'],
        ['duplicate-date', '2021-05-31'],
        ['duplicate-date', '2021-05-31 06:00'],
        ['bad-date', '2021-02-29'],
        ['bad-date', '31/05/21'],
        ['mixed-dates', '2021-06'],
      ] as const)
        expect(refuse(`date,rain\n2021-05-30,1\n2021-05-31,1\n${last},1\n`), last).to.deep.equal({ code, line: 4 })
    })
  })

  describe('values', () => {
    const one = (value: string, options: Params = {}) =>
      values(read(`date;rain (mm)\n2021-05-30;${value}\n`, options))[0]
    for (const [text, value] of [
      ['12,4', '12.4'],
      ['1.024,5', '1024.5'],
      ['1,024.5', '1024.5'],
      ['.5', '0.5'],
      ['+3.0', '3.0'],
      ['" 3.0 "', '3.0'],
      ['4,5 mm', '4.5'],
      ['1.2E+01', '12'],
      ['T', '0'],
      ['n/a', null],
    ] as const)
      it(`${text} is ${value}`, () => {
        expect(one(text)).to.equal(value)
      })

    it('1,024 can be two numbers, and the others of its column tell which', () => {
      const column = (...cells: string[]) =>
        `date;rain (mm)\n${cells.map((cell, i) => `2021-05-0${i + 1};${cell}`).join('\n')}`
      expect(refuse(column('1,024'))).to.deep.equal({ code: 'ambiguous-number', line: 2 })
      expect(values(read(column('1,024', '0,5')))).to.deep.equal(['1.024', '0.5'])
      expect(values(read(column('1,024', '0.5')))).to.deep.equal(['1024', '0.5'])
    })

    it('are converted exactly from the unit in the header or in the options', () => {
      expect(values(read('date,rain_in\n2021-05-30,0.88\n'))).to.deep.equal(['22.352'])
      expect(one('0.88', {})).to.equal('0.88')
      expect(values(read('date,rain\n2021-05-30,0.88\n', { unit: 'in' }))).to.deep.equal(['22.352'])
      expect(values(read('date,rain\n2021-05-30,124\n', { unit: '0.1mm' }))).to.deep.equal(['12.4'])
      expect(refuse('date,rain (mm)\n2021-05-30,1\n', { unit: 'in' }).code).to.equal('wrong-unit')
    })

    it('that nobody ever measured are refused, with what to add if they stand for missing ones', () => {
      for (const code of ['9999', '999.9', '-9999', '1825.1', '72.5in'])
        expect(refuse(`date,rain\n2021-05-30,1\n2021-05-31,${code}\n`).line, code).to.equal(3)
      expect(messageOf('date,rain\n2021-05-30,9999\n')).to.include('add missing=9999')
      expect(values(read('date,rain\n2021-05-30,9999.0\n2021-05-31,x\n', { missing: '9999,x' }))).to.deep.equal([
        null,
        null,
      ])
      expect(values(read('date,rain\n2021-05-30,1825\n'))).to.deep.equal(['1825'])
      expect(values(read('date,rain\n2021-05,2400\n'))).to.deep.equal(['2400'])
    })

    it('of NOAA whose digits do not tell the unit get a message with the choices', () => {
      const table = 'STATION,DATE,PRCP\nX,2021-05-30,3\n'
      expect(messageOf(table)).to.include('add unit=mm, unit=in or unit=0.1mm')
      expect(values(read(table, { unit: '0.1mm' }))).to.deep.equal(['0.3'])
    })

    it('of NOAA can be whole numbers that a program has saved with a point, also without the station', () => {
      const days = (amounts: readonly string[], flags = '') =>
        amounts.map((amount, n) => `2021-05-0${n + 1},${amount}${flags}`).join('\n')
      const whole = ['58.0', '0.0', '3.0', '', '120.0']
      const full = `DATE,PRCP,PRCP_ATTRIBUTES,STATION\n${days(whole, ',",,W",X')}`
      expect(values(read(full))).to.deep.equal(['5.80', '0.00', '0.30', null, '12.00'])
      const cut = `DATE,PRCP\n${days(whole)}`
      expect(messageOf(cut)).to.include('add unit=mm or unit=0.1mm')
      expect(values(read(cut, { unit: '0.1mm' }))[0]).to.equal('5.80')
      expect(values(read(`DATE,PRCP\n${days(['5.8', '0.0', '0.3', '12.0'])}`))).to.deep.equal([
        '5.8',
        '0.0',
        '0.3',
        '12.0',
      ])
    })
  })

  it('takes sums over several days from all of their days, and a column that numbers the rows for what it is', () => {
    const table = (...periods: number[]) =>
      `date,rain (mm),days\n${periods.map((days, i) => `2021-05-0${i + 1},${i},${days || ''}`).join('\n')}`
    expect(values(read(table(1, 0, 0, 3, 1)))).to.deep.equal(['0', null, null, null, '4'])
    expect(values(read(table(1, 2, 3, 4)))).to.deep.equal(['0', '1', '2', '3'])
  })

  it('takes the unit from a row below the header, and knows columns that were named again', () => {
    expect(values(read('date,rain\n,inches\n2021-05-30,0.88\n'))).to.deep.equal(['22.352'])
    const renamed = 'Station,Date,Prcp,Prcp Attributes\nX,2021-05-30,124,",,W"\n'
    expect(read(renamed).understood).to.equal('GHCN-Daily export, Prcp in tenths of mm, 1 day, 0 missing')
    expect(values(read('Year,Month,Day,Rain （mm）\n2021.0,5.0,30.0,2\n'))).to.deep.equal(['2'])
    expect(messageOf('date,rain\n44344,1\n')).to.include('format the column as dates')
  })

  it('finds the table below titles, and asks where several columns can be the rain', () => {
    const table = '"Rain at the mill, 2021"\n\n# made by hand\nDATE ; Rain [mm]\n\n2021-05-30;1,5\n;\n'
    expect(values(read(table))).to.deep.equal(['1.5'])
    const two = 'date,rain north,rain south\n2021-05-30,1,2\n'
    expect(refuse(two)).to.deep.equal({ code: 'ambiguous-column', line: 1 })
    expect(refuse('date,rain,rain\n2021-05-30,1,2\n')).to.deep.equal({ code: 'duplicate-column', line: 1 })
    expect(messageOf(two)).to.include('add value="rain north" or value="rain south"')
    expect(values(read(two, { value: 'Rain South' }))).to.deep.equal(['2'])
    expect(refuse('a,b\n1,2\n')).to.deep.equal({ code: 'no-column', line: 1 })
  })

  it('reads whatever version 1 reads as version 1 does, but for what nobody can have measured', async () => {
    const valid = utf8('date,precipitation\n2020-01-01,1.0\r\n2020-01-02,\n2020-01-03,"3"\n2020-01-04,0.4\n')
    let compared = 0
    await fc.assert(
      fc.property(mutations(valid, 1), bytes => {
        let first: Dataset
        try {
          first = parseFirst(bytes, {})
        } catch {
          return
        }
        if (first.observations.some(({ value }) => Number(value) > 1825 || /^999(\.9*0*)?$/.test(value ?? ''))) return
        compared += 1
        const { understood, ...second } = parse(bytes, {})
        expect(second).to.deep.equal(first)
        expect(understood).to.be.a('string')
      }),
      { numRuns: 2000, seed: 7 },
    )
    expect(compared).to.be.greaterThan(50)
    const { understood: _, ...seattle } = parse(vegaFile('seattle-weather.csv'), {})
    expect(seattle).to.deep.equal(parseFirst(vegaFile('seattle-weather.csv'), {}))
  })

  it('either reads or refuses whatever comes', async () => {
    for (const [file] of samples)
      await fc.assert(
        fc.property(mutations(sample(file)), bytes => {
          expect(refusalOf(() => parse(bytes, {})).code).to.be.a('string')
        }),
        { numRuns: 20, seed: 3 },
      )
  })

  it('refuses hostile files, however large', () => {
    const size = 64 * 1024 * 1024
    for (const character of ['a', '"', ',', '\n', '\0'])
      expect(refusalOf(() => parse(new Uint8Array(size).fill(character.charCodeAt(0)), {})).code).to.not.equal('none')
    const header = utf8('date,rain\n2021-05-30,"')
    const endless = new Uint8Array(size).fill(0x61)
    endless.set(header)
    expect(refusalOf(() => parse(endless, {}))).to.deep.equal({ code: 'line-too-long', line: 2 })
  })

  it('merges files into the same dataset as the whole', () => {
    const whole = 'date,rain (mm)\n2021-05-30,1\n2021-05-31,2\n'
    const parts = [whole.slice(0, -13), whole.replace('2021-05-30,1\n', '')].map(text => read(text))
    expect(merge(parts)).to.deep.equal(merge([read(whole)]))
  })
})
