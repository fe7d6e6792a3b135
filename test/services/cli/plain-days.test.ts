import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { parseInputs } from '@nexus/evidence/packs/compute'
import { variablesSource } from '@nexus/evidence/packs/feed-sources'
import { withVersions } from '@nexus/evidence/packs/versions'
import { expect } from 'chai'
import fc from 'fast-check'
import { readStudy } from '../../../services/cli/src/cover/backtest/study.ts'
import { readPlainDays } from '../../../services/cover/src/backtest/history/plain-days.ts'
import { findVariableColumns } from '../../../services/cover/src/backtest/history/rain-columns.ts'
import { measureHistory } from '../../../services/cover/src/backtest/measure.ts'
import { packYears, unpackYears } from '../../../services/cover/src/backtest/packed-years.ts'
import { backtestPlace } from '../../../services/cover/src/backtest/run.ts'
import { rainTables } from './rain-tables.ts'

describe('the quick way to read tables by day', () => {
  const source = loadCatalogue().source('csv')
  const dates = Array.from({ length: 400 }, (_, n) => new Date(Date.UTC(2003, 11, 1 + n)).toISOString().slice(0, 10))
  const rows = dates.map((date, n) => `Say,${date},${(n * 7) % 125 === 3 ? '0' : ((n * 7) % 125) / 10}`)
  const both = async (header: string, lines: readonly string[], end = '\n') => {
    const bytes = Buffer.from(`\ufeff${header}${end}${lines.join(end)}${end}`)
    const asked = { source, options: {}, inputs: [{ name: 'rain.csv', bytes }] }
    return [await readPlainDays(asked), await parseInputs(asked).catch(() => null)]
  }

  const changed = (row: string) => rows.map((own, n) => (n === 300 ? row : own))
  const plain: Record<string, [header: string, lines: readonly string[], end?: string]> = {
    'station, date and rain': ['station,date,rain (mm)', rows],
    'a unit that nobody says': ['station,date,rain', rows],
    'lines that end as on Windows': ['station,date,rain (mm)', rows, '\r\n'],
    'lost days': ['station,date,rain (mm)', rows.filter((_, n) => n < 150 || n % 9 > 0)],
    'more columns that stay the same': [
      'id,date,station,rain (mm),unit',
      rows.map(row => row.replace(/^Say,(.*),(.*)/, '7,$1,Say,$2,mm')),
    ],
    'a missing value': ['station,date,rain (mm)', changed(`Say,${dates[300]},`)],
    'a trace of rain': ['station,date,rain (mm)', changed(`Say,${dates[300]},T`)],
    'decimal commas': ['station;date;rain (mm)', rows.map(row => row.replaceAll(',', ';').replace('.', ','))],
    'quotes and accents': ['station,date,rain (mm)', rows.map(row => row.replace(/^Say,(.*),/, '"Tillabéri","$1",'))],
    months: ['station,date,rain (mm)', rows.map((_, n) => `Say,${1980 + n}-03,${3 * n}.5`)],
    'another delimiter': ['station;date;rain (mm)', rows.map(row => row.replaceAll(',', ';'))],
  }
  for (const [what, table] of Object.entries(plain))
    it(`gives what the adapter gives: ${what}`, async () => {
      const [quick, slow] = await both(...table)
      expect(quick).to.not.equal(null)
      expect(quick).to.deep.equal(slow)
    })

  const others: Record<string, [header: string, lines: readonly string[]]> = {
    'another column that changes late, while the rain never does': [
      'station,date,snow,rain (mm)',
      dates.map((date, n) => `Say,${date},${n === 300 ? 5 : 0},0`),
    ],
    'a code for a missing value': ['station,date,rain (mm)', changed(`Say,${dates[300]},999.9`)],
    'a negative amount': ['station,date,rain (mm)', changed(`Say,${dates[300]},-1`)],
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

  it('reads impossible values of a variable as its adapter does', async () => {
    for (const adapter of ['csv', 'temperature-csv', 'series'])
      for (const every of [50, 5]) {
        const [value, unit] = adapter === 'csv' ? ['rain', 'mm'] : ['tmax', '°C']
        const lines = rows.map((row, n) => (n % every === 4 ? `Say,${dates[n]},${n % 3 ? -999 : 9999}` : row))
        const bytes = Buffer.from(`station,date,${value} (${unit})\n${lines.join('\n')}\n`)
        const { options } = variablesSource({
          x: { adapter, dataset: 'say', options: adapter === 'series' ? { value } : {} },
        })
        const asked = {
          source: withVersions(loadCatalogue()).source('variables'),
          options,
          inputs: [{ name: 'x.txt', bytes }],
        }
        const [quick, slow] = [await readPlainDays(asked), await parseInputs(asked).catch(() => null)]
        expect(quick?.read, adapter).to.deep.equal(slow?.read)
        const values = (one: typeof quick) => one?.dataset.observations.map(({ attributes: _, ...value }) => value)
        expect(values(quick)).to.deep.equal(values(slow))
        expect(quick === null).to.equal(adapter === 'series' && every === 5)
      }
  })

  it('reads overshoots, codes and other units as the exact reader does', async () => {
    const odd = {
      'humidity (%)': ['100.4', '103', '107.5'],
      'rain (in)': ['-0.0', '-999', 'T'],
      'tmax (°F)': ['-999', 'M', '90'],
    }
    for (const [header, cells] of Object.entries(odd)) {
      const [name = ''] = header.split(' ')
      const lines = rows.map((row, n) => (n % 5 === 4 ? `Say,${dates[n]},${cells[n % 3]}` : row))
      const inputs = [{ name: `${name}.txt`, bytes: Buffer.from(`station,date,${header}\n${lines.join('\n')}\n`) }]
      const { options } = variablesSource({ [name]: { adapter: 'csv', dataset: 'say', options: {} } })
      const asked = { source: loadCatalogue().source('variables'), options, inputs }
      const [quick, slow] = [await readPlainDays(asked), await parseInputs(asked)]
      expect(quick?.read).to.deep.equal(slow.read)
      expect(quick?.dataset.observations).to.deep.equal(slow.dataset.observations)
    }
  })

  it('gives what the adapter gives, or nothing, for any table', async () => {
    let quickly = 0
    await fc.assert(
      fc.asyncProperty(rainTables(120), async ({ bytes, options }) => {
        const asked = { source, options: source.normaliseOptions(options), inputs: [{ name: 'rain.csv', bytes }] }
        const quick = await readPlainDays(asked)
        if (quick === null) return
        quickly += 1
        expect(quick).to.deep.equal(await parseInputs(asked))
      }),
      { numRuns: 600 },
    )
    expect(quickly).to.be.within(120, 500)
  })

  it('gives the back-test that the sealed reader gives, for any table', async () => {
    const covers = await Promise.all(
      [
        { season: '01-01..02-29' },
        { season: '11-01..01-31', maxMissingDays: '31' },
        { season: '03-10..04-05', maxMissingDays: '3', pays: 'over 40 mm: 100 %' },
        { season: '01-01..03-31', model: 'rain-sum', maxMissingDays: '2' },
      ].map(options =>
        readStudy('node_modules/vega-datasets/data/seattle-weather.csv', [], {
          pays: '300 mm: 0 %, 50 mm: 100 %',
          limit: '200 USD',
          ...options,
        }),
      ),
    )
    const seen = { paid: 0, stuck: 0 }
    await fc.assert(
      fc.asyncProperty(rainTables(1500), fc.constantFrom(...covers), async ({ bytes, options }, cover) => {
        const settings = Object.entries(options).map(([name, value]) => `${name}=${value}`)
        const study = { ...cover, design: { ...cover.design, settings } }
        const table = { name: 'Say', column: 'station', pieces: [bytes] }
        const asked = { place: { ...study.design, station: 'Say' }, table }
        const quick = await backtestPlace(study, asked)
        expect(quick).to.deep.equal(await backtestPlace({ ...study, sealedReaderOnly: true }, asked))
        const { years = [], paid = 0, stuck = [] } = quick.report ?? {}
        expect(unpackYears(packYears(years))).to.deep.equal(years)
        seen.paid += Math.sign(paid)
        seen.stuck += Math.sign(stuck.length)
      }),
      { numRuns: 150 },
    )
    expect(Math.min(seen.paid, seen.stuck)).to.be.above(15)
  })

  it('gives the back-test of a term sheet that the sealed readers give, for tables of several variables', async () => {
    const temperature = { quantity: 'temperature', unit: '°C' }
    const indexes = ['sum(max(18 - (tmax + tmin) / 2, 0))', 'max(runs(rain < 2.5 and tmin < 0))']
    const design = {
      name: 'Winter',
      station: 'weather.csv',
      limit: '200 USD',
      variables: { rain: { quantity: 'rain', unit: 'mm' }, tmax: temperature, tmin: temperature },
      phases: indexes.map((index, n) => ({
        name: `Peril ${n}`,
        season: '01-01..01-31',
        index,
        pays: { 0: '0 USD', 999: '100 USD' },
      })),
    }
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-plain-'))
    writeFileSync(path.join(folder, 'weather.csv'), 'date,rain\n')
    writeFileSync(path.join(folder, 'winter.json'), JSON.stringify(design))
    const stored = await readStudy(path.join(folder, 'winter.json'), [], {}).finally(() =>
      rmSync(folder, { recursive: true }),
    )

    const tenths = (min: number, max: number) => fc.integer({ min, max }).map(n => `${n / 10}`)
    const weather = fc.array(fc.tuple(tenths(0, 120), tenths(-50, 300), tenths(-300, 90)), {
      minLength: 80,
      maxLength: 80,
    })
    const odd = fc.constantFrom('', 'NA', '-0.0', '-99.9', '-1', '75', '99.99', '1.234567', '04', 'no row')
    const faults = fc.array(fc.tuple(fc.nat(79), fc.nat(2), odd), { maxLength: 3 })
    let quickly = 0
    await fc.assert(
      fc.asyncProperty(weather, faults, fc.constantFrom('1.0.0', '2.0.0'), async (days, changes, variables) => {
        const study = { ...stored, design: { ...stored.design, versions: { sources: { variables } } } }
        const lines = days.map((cells, day) => {
          const own = cells.map((cell, n) => changes.find(([row, column]) => row === day && column === n)?.[2] ?? cell)
          return own.includes('no row') ? '' : `Say,${dates[day]},${own}\n`
        })
        const bytes = Buffer.from(`station,date,rain (mm),tmax (°C),tmin (°C)\n${lines.join('')}`)
        const asked = {
          place: { ...study.design, station: 'Say' },
          table: { name: 'Say', column: 'station', pieces: [bytes] },
        }
        const quick = await backtestPlace(study, asked)
        expect(quick).to.deep.equal(await backtestPlace({ ...study, sealedReaderOnly: true }, asked))
        if (quick.report && findVariableColumns((await measureHistory({ ...study, bytes, station: 'Say' })).dataset))
          quickly++
      }),
      { numRuns: 60 },
    )
    expect(quickly).to.be.above(20)
  })
})
