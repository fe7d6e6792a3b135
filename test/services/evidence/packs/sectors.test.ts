import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { sectorTemplates } from '@nexus/cover/design/sectors'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { runIndex } from '@nexus/evidence/packs/index-run'
import { expect } from 'chai'
import { mean, rowsOf } from '../../cli/six-sectors/public-data.ts'

const data = path.join(process.env['NEXUS_TEST_DATA'] ?? '', 'series')

describe('covers of six sectors on public data', () => {
  const catalogue = loadCatalogue()
  before(function () {
    if (process.env['NEXUS_TEST_DATA'] && existsSync(data)) return
    console.log('skipped: set NEXUS_TEST_DATA to the folder with files of public services')
    this.skip()
  })

  const read = (name: string) => readFileSync(path.join(data, name))
  /** @param settings of the template, and what a user adds */
  async function indexOf(template: string, file: string, year: number, ...more: string[]) {
    const { settings = {} } = sectorTemplates[template] ?? {}
    const given = new Set(more.map(text => text.slice(0, text.indexOf('='))))
    const own = Object.entries(settings).flatMap(([name, value]) => (given.has(name) ? [] : [`${name}=${value}`]))
    const { result } = await runIndex({
      ...{ catalogue, model: 'series', settings: [...own, ...more], inputs: [{ name: file, bytes: read(file) }] },
      ...{ from: `${year}-01-01`, to: `${year + 1}-01-01` },
    })
    return Number(result.index.value)
  }

  it('energy: wind, and a cold winter', async () => {
    const file = 'nasa-power-wind-2013-2024.csv'
    const days = rowsOf(read(file).toString(), 'YEAR,').filter(({ YEAR }) => YEAR === '2020')
    expect(days).to.have.length(366)
    const wind = await indexOf('little-wind', file, 2020, 'value=WS2M', 'missing=-999')
    expect(wind).to.equal(Math.round(100 * mean(days.map(({ WS2M }) => Number(WS2M)))) / 100)
    const cold = days.map(({ T2M }) => Math.max(0, 24 - Number(T2M))).reduce((sum, one) => sum + one, 0)
    const index = await indexOf('cold-winter', file, 2020, 'value=T2M', 'missing=-999', 'when=< 24')
    expect(index).to.be.closeTo(cold, 0.051)
  })

  it('supply chains: ships through the Suez canal', async () => {
    const file = 'portwatch-canals-daily.csv'
    const all = rowsOf(read(file).toString(), 'date,')
    const suez = all.filter(({ date, chokepoint }) => date?.startsWith('2024') && chokepoint === 'suez')
    const index = await indexOf('few-ships', file, 2024, 'value=n_total', 'where=chokepoint=suez')
    expect(index).to.equal(Math.round(10 * mean(suez.map(({ n_total }) => Number(n_total)))) / 10)
  })

  it('health: cases of a country, and hot days', async () => {
    const file = 'nepal-dengue.csv'
    const country = ['value=dengue_total', 'time=Year', 'where=S_res=Admin0; T_res=Year']
    expect(await indexOf('outbreak', file, 2022, ...country)).to.equal(54_784)
    expect(await indexOf('outbreak', file, 2023, ...country)).to.equal(51_243)
    const weather = 'nasa-power-wind-2013-2024.csv'
    const days = rowsOf(read(weather).toString(), 'YEAR,').filter(({ YEAR }) => YEAR === '2019')
    const hot = await indexOf('work-heat', weather, 2019, 'value=T2M_MAX', 'missing=-999', 'when=>= 32')
    expect(hot).to.equal(days.filter(({ T2M_MAX }) => Number(T2M_MAX) >= 32).length)
  })

  it('finance: beans dearer than a year before', async () => {
    const file = 'wfp-food-prices-managua.csv'
    const beans = ['commodity=Beans (red)', 'currency=NIO', 'pricetype=Wholesale']
    const prices = read(file)
      .toString()
      .split('\n')
      .filter(line => line.includes(',Beans (red),') && line.includes(',Wholesale,NIO,'))
    const of = (year: string) =>
      mean(prices.filter(line => line.startsWith(year)).map(line => Number(line.trim().split(',').at(-2))))
    const index = await indexOf('food-prices', file, 2014, 'value=price', `where=${beans.join('; ')}`)
    expect(index).to.be.closeTo((100 * of('2014')) / of('2013'), 0.051)
  })
})

describe('a cover on an outage', () => {
  it('counts the hours in which half of the probes saw it', async () => {
    const rows = [0, 1, 2, 3].flatMap(hour =>
      ['a', 'b', 'c'].map((probe, n) => `2026-03-01T0${hour}:10:00Z,${probe},${hour > n ? 1 : 0}`),
    )
    const { result, waitingFor } = await runIndex({
      catalogue: loadCatalogue(),
      model: 'series',
      settings: [
        'value=down',
        'place=probe',
        ...Object.entries(sectorTemplates['outage']?.settings ?? {}).map(one => one.join('=')),
      ],
      inputs: [{ name: 'probes.csv', bytes: new TextEncoder().encode(['time,probe,down', ...rows].join('\n')) }],
      ...{ from: '2026-03-01T00:00:00Z', to: '2026-03-01T03:00:00Z' },
    })
    expect([result.index.value, waitingFor]).to.deep.equal(['1.0', []]) // in hour 2, a and b
  })
})
