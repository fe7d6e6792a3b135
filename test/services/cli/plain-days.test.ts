import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { parseInputs } from '@nexus/evidence/packs/compute'
import { expect } from 'chai'
import { readPlainDays } from '../../../services/cover/src/backtest/history/plain-days.ts'

describe('the quick way to read tables by day', () => {
  const source = loadCatalogue().source('csv')
  const dates = Array.from({ length: 400 }, (_, n) => new Date(Date.UTC(2003, 11, 1 + n)).toISOString().slice(0, 10))
  const rows = dates.map((date, n) => `Say,${date},${(n * 7) % 125 === 3 ? '0' : ((n * 7) % 125) / 10}`)
  const both = async (header: string, lines: readonly string[], end = '\n') => {
    const bytes = Buffer.from(`\ufeff${header}${end}${lines.join(end)}${end}`)
    const asked = { source, options: {}, inputs: [{ name: 'rain.csv', bytes }] }
    return [await readPlainDays(asked), await parseInputs(asked).catch(() => null)]
  }

  const plain: Record<string, [header: string, lines: readonly string[], end?: string]> = {
    'station, date and rain': ['station,date,rain (mm)', rows],
    'a unit that nobody says': ['station,date,rain', rows],
    'lines that end as on Windows': ['station,date,rain (mm)', rows, '\r\n'],
    'lost days': ['station,date,rain (mm)', rows.filter((_, n) => n < 150 || n % 9 > 0)],
    'more columns that stay the same': [
      'id,date,station,rain (mm),unit',
      rows.map(row => row.replace(/^Say,(.*),(.*)/, '7,$1,Say,$2,mm')),
    ],
    'another delimiter': ['station;date;rain (mm)', rows.map(row => row.replaceAll(',', ';'))],
  }
  for (const [what, table] of Object.entries(plain))
    it(`gives what the adapter gives: ${what}`, async () => {
      const [quick, slow] = await both(...table)
      expect(quick).to.not.equal(null)
      expect(quick).to.deep.equal(slow)
    })

  const changed = (row: string) => rows.map((own, n) => (n === 300 ? row : own))
  const others: Record<string, [header: string, lines: readonly string[]]> = {
    'a missing value': ['station,date,rain (mm)', changed(`Say,${dates[300]},`)],
    'a code for a missing value': ['station,date,rain (mm)', changed(`Say,${dates[300]},999.9`)],
    'a negative amount': ['station,date,rain (mm)', changed(`Say,${dates[300]},-1`)],
    'a trace of rain': ['station,date,rain (mm)', changed(`Say,${dates[300]},T`)],
    'a day that comes twice': ['station,date,rain (mm)', changed(`Say,${dates[299]},1`)],
    'a day that does not exist': ['station,date,rain (mm)', changed('Say,2004-09-31,1')],
    'another station': ['station,date,rain (mm)', changed(`Kollo,${dates[300]},1`)],
    quotes: ['station,date,rain (mm)', changed(`"Say",${dates[300]},1`)],
    inches: ['station,date,rain (in)', rows],
    "NOAA's column without a unit": ['station,date,prcp', rows],
    'a short table': ['station,date,rain (mm)', rows.slice(0, 20)],
  }
  for (const [what, table] of Object.entries(others))
    it(`leaves the table to the adapter: ${what}`, async () => {
      expect((await both(...table))[0]).to.equal(null)
    })
})
