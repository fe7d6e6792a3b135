import { isDeepStrictEqual } from 'node:util'
import { expect } from 'chai'
import * as fc from 'fast-check'
import { Refusal } from '../../../oracles/shared/refusal.ts'
import { findColumns } from '../../../oracles/shared/table/v3/columns.ts'
import * as earlierCsv from '../../../oracles/sources/csv/v6/parse.ts'
import * as csv from '../../../oracles/sources/csv/v7/parse.ts'
import * as earlierVariables from '../../../oracles/sources/variables/v4/parse.ts'
import * as variables from '../../../oracles/sources/variables/v5/parse.ts'
import { DATE_FORMS, weatherTable } from './weather-tables.ts'

const RUNS = Number(process.env['NEXUS_TABLE_RUNS'] ?? 1_000)

/** All that a caller can see of a reading, or of its refusal. */
function outcome(reader, bytes: Uint8Array, options) {
  try {
    const input = reader.parse(bytes, options, `${Object.keys(options)[0]?.split('.')[0]}.txt`)
    const dataset = reader.merge([input])
    const columns = findColumns(dataset)
    // Only the scanner gives several rows one reading.
    const isScanned = columns !== undefined && columns.readings.length < columns.positions.length
    return { isScanned, seen: { understood: input.understood, rows: input.observations, ...dataset } }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return { isScanned: false, seen: { code: error.code, message: error.message, details: error.details } }
  }
}

const named = (part: string, options: object) =>
  Object.fromEntries(Object.entries({ reader: 'csv', ...options }).map(([key, value]) => [`${part}.${key}`, value]))

const READERS = [
  { name: 'csv', reader: csv, earlier: earlierCsv, optionsOf: (_: string, options: object) => options },
  { name: 'variables', reader: variables, earlier: earlierVariables, optionsOf: named },
]

for (const { name, reader, earlier, optionsOf } of READERS)
  describe(`the scanner of ${name}`, () => {
    function compare(bytes: Uint8Array, options: object) {
      const [own, expected] = [reader, earlier].map(one => outcome(one, bytes, options))
      if (!isDeepStrictEqual(own.seen, expected.seen))
        expect(own.seen, `${JSON.stringify(options)}\n${Buffer.from(bytes)}`).to.deep.equal(expected.seen)
      return own
    }

    it('reads and refuses any table as the version before does', async () => {
      const codes = new Set<string>()
      let scanned = 0
      await fc.assert(
        fc.property(fc.noShrink(fc.noBias(fc.nat())), seed => {
          const { variable, bytes, options } = weatherTable(seed)
          if (name === 'csv' && variable !== 'rain' && seed % 8 > 0) return
          const own = name === 'variables' && variable === 'tmax' && seed % 3 === 0 && { reader: 'temperature-csv' }
          const { isScanned, seen } = compare(bytes, optionsOf(variable, { ...options, ...own }))
          if (isScanned) scanned++
          if ('code' in seen) codes.add(seen.code)
          if (name === 'csv') expect(csv.recognises(bytes)).to.equal(earlierCsv.recognises(bytes))
        }),
        { numRuns: RUNS },
      )
      expect(scanned).to.be.above(RUNS / 10)
      expect(codes.size).to.be.above(10)
    })

    const days = Array.from({ length: 3_000 }, (_, n) => new Date(Date.UTC(1999, 0, 1 + n)))
    const table = (header: string, row: (y: number, m: number, d: number, n: number) => string) => [
      header,
      ...days.map((day, n) => row(day.getUTCFullYear(), day.getUTCMonth() + 1, day.getUTCDate(), n)),
    ]
    const rain = (n: number) => `${((n * 7) % 125) / 10}`
    const iso = DATE_FORMS['1984-01-31']
    const plain = table('station,date,rain (mm)', (y, m, d, n) => `Say,${iso(y, m, d)},${rain(n)}`)
    const ordinary: Record<string, readonly string[]> = {
      ...Object.fromEntries(
        Object.entries(DATE_FORMS).map(([form, write]) => [
          `dates such as ${form}`,
          table('date,rain', (y, m, d, n) => `${write(y, m, d)},${rain(n)}`),
        ]),
      ),
      'columns for year, month and day': table('year,month,day,rain', (y, m, d, n) => `${y},${m},${d},${rain(n)}`),
      'another column that varies': plain.map((row, n) => `${row},${n === 0 ? 'observer' : `Aïssa ${n}`}`),
      'semicolons and decimal commas': plain.map(row => row.replaceAll(',', ';').replace('.', ',')),
      quotes: plain.map(row => row.replace(/[^,]+/g, '"$&"')),
      'the newest row first': [plain[0], ...plain.slice(1).reverse()],
      'a long title': [...Array.from({ length: 40 }, (_, n) => `# Remark ${n}`), ...plain],
      'thousands of different values': table('date,rain', (y, m, d, n) => `${iso(y, m, d)},${(n % 2_500) / 100}`),
    }
    for (const [form, lines] of Object.entries(ordinary))
      it(`scans a table with ${form}`, () => {
        expect(compare(Buffer.from(lines.join('\r\n')), optionsOf('rain', {})).isScanned).to.equal(true)
      })

    if (name === 'variables')
      it("names the file's own line of a flag that it does not know", () => {
        const lines = table('date,level,quality', (y, m, d, n) => `${iso(y, m, d)},2,${n === 90 ? 'Odd' : 'Good'}`)
        const { seen } = compare(Buffer.from(lines.join('\n')), optionsOf('level', {}))
        expect(seen).to.include({ message: 'level: line 92: unknown quality "odd"' })
      })

    it('gives a changed copy of a dataset no columns', () => {
      const dataset = reader.merge([reader.parse(Buffer.from(plain.join('\n')), optionsOf('rain', {}), 'rain.txt')])
      expect(findColumns(dataset)?.positions).to.have.length(days.length)
      expect(findColumns({ ...dataset, observations: [] })).to.equal(undefined)
    })
  })
