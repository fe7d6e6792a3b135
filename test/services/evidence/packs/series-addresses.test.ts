import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import type { Params } from '@nexus/kit/observation'
import { expect } from 'chai'
import { request } from '../../../../oracles/sources/series/request.ts'

const catalogue = loadCatalogue()
const DAY = 86_400
const at = (day: string | null) => Date.parse(day ?? '') / 1000
const window = { from: at('2027-06-01'), to: at('2027-07-01') }
const address = 'https://data.example/v1/archive?start_date={first}&end_date={last}'

describe('a series whose address has {first} and {last}', () => {
  /**
   * What an operator seals so many days after June. As Open-Meteo does, the service gives the days that were asked for and no others, and
   * refuses days to come.
   */
  async function sealed(params: Params, options: Params, step: number, after = 365) {
    const now = window.to + after * DAY
    const feed = feedSpecFor({
      catalogue,
      model: 'series',
      params: { operation: 'mean', ...params },
      adapter: 'series',
      dataset: 'data',
      datasetVersion: '1',
      options: { address, rows: 'rows', value: 'wind', ...options },
      uncertainty: null,
    })
    const fetch = async (url: string | URL | Request) => {
      const { searchParams } = new URL(`${url}`)
      const [from, to] = [at(searchParams.get('start_date')), at(searchParams.get('end_date')) + DAY]
      if (to > now) return Response.json({ error: true, reason: 'end_date is out of range' }, { status: 400 })
      const stamps = Array.from({ length: (to - from) / step }, (_, n) => new Date((from + n * step) * 1000))
      const time = stamps.map(one => one.toISOString().slice(0, step < DAY ? 16 : 10))
      return Response.json({ rows: { time, wind: stamps.map(one => one.getUTCFullYear() - 2022) } })
    }
    const clock = { nowSeconds: () => now }
    const access = { kind: 'http', baseUrl: 'https://data.example/', licence: 'CC-BY-4.0' } as const
    const obtain = async () => (await obtainSource({ catalogue, feed, window, clock, fetch, access })).inputs
    const made = await produceAep({ catalogue, feed, window, sequence: 1, clock, obtain })
    return made.result.index.value ?? made.result.quality.flags.join()
  }

  it('settles by day', async () => {
    expect(await sealed({}, {}, DAY, 0)).to.equal('5.0')
  })

  it('settles with finalAfterDays, and not a day earlier', async () => {
    expect(await sealed({}, { finalAfterDays: 30 }, DAY)).to.equal('5.0')
    expect(await sealed({}, { finalAfterDays: 30 }, DAY, 30)).to.equal('5.0')
    expect(await sealed({}, { finalAfterDays: 30 }, DAY, 29)).to.equal('window-not-covered')
  })

  it('settles by hour', async () => {
    expect(await sealed({ each: 'mean' }, {}, 3_600, 0)).to.equal('5.0')
    expect(await sealed({ each: 'sum' }, { stamp: 'end' }, 3_600, 1)).to.equal('120.0')
  })

  it('settles in per cent of other years', async () => {
    expect(await sealed({ normal: '-1' }, {}, DAY)).to.equal('125.0')
    expect(await sealed({ normal: '2023..2025' }, {}, DAY)).to.equal('250.0')
  })

  it('asks for the days of a forecast, and leaves the name of a file as it is', () => {
    const asked = (template: string, params: Params) =>
      request({
        params,
        options: { address: `https://data.example/${template}` },
        window,
        baseUrl: 'https://data.example',
      }).url
    expect(asked('?a={first}&b={end}', { days: '3..5' })).to.include('?a=2027-06-01&b=2027-07-06')
    expect(asked('{first-year}.csv', { normal: '-1' })).to.include('/2027.csv')
  })
})
