import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fetchHistory } from '@nexus/cover/design/named-history'
import { openGrids } from '@nexus/cover/grid/for-operators'
import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { openCollection } from '@nexus/evidence/packs/collection'
import { type VariableSource, variablesSource } from '@nexus/evidence/packs/feed-sources'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { withGrids } from '@nexus/evidence/packs/grid-inputs'
import { bindSource, type Choices, exampleChoices, namedSource } from '@nexus/evidence/packs/named-sources'
import { readNamed } from '@nexus/evidence/packs/read-named'
import { expectedWaitSeconds, longestWaitSeconds } from '@nexus/evidence/packs/source-delay'
import type { Sources } from '@nexus/evidence/packs/sources-config'
import { createCollector } from '@nexus/evidence/scope/collector'
import { feedObjections } from '@nexus/evidence/scope/rules'
import { scopeOf } from '@nexus/evidence/scope/scope'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { silentLog } from '@nexus/runtime/service/log'
import { lateEvidence } from '@nexus/runtime/unpaid/late-evidence'
import { expect } from 'chai'
import { cfGrid } from '../../../../services/cover/src/grid/cf.ts'
import { dayNumber, type Publishers, startPublishers, TOKEN } from '../../../support/publishers.ts'
import { numbers, writeGeoTiff } from '../../cli/grid/made-up.ts'
import { thrownBy } from './support.ts'

const catalogue = loadCatalogue()
const END = dayNumber('2026-04-01')
/** Each day has the number of its day in the month: they add up to 496. */
const MARCH = { from: (END - 31) * DAY, to: END * DAY }
const licence = 'CC-BY-4.0'

function named(name: string, choices: Choices = {}): VariableSource {
  const source = namedSource(catalogue, name)
  const { dataset, options } = bindSource(source, { ...exampleChoices(source.service), ...choices })
  return { adapter: 'series', dataset, options }
}
const simpleFeed = (source: VariableSource, datasetVersion = '1') =>
  feedSpecFor({ catalogue, model: 'rain-sum', params: {}, ...source, datasetVersion, uncertainty: null })
const sheetFeed = (rain: VariableSource, datasetVersion = '1', more = {}) =>
  feedSpecFor({
    catalogue,
    model: 'expression',
    params: { expression: 'sum(rain)', 'rain.quantity': 'rain', 'rain.unit': 'mm', gapDays: 70, ...more },
    ...variablesSource({ rain }),
    datasetVersion,
    uncertainty: null,
  })
const objections = (feed: FeedSpec, sources: Sources, own = catalogue) =>
  feedObjections(scopeOf({ sources, chain: {} }, own), feedIdOf(feed), feed)

describe('sources of sold covers', () => {
  let publishers: Publishers
  let folder: string
  let mirrors: Sources
  const clock = { nowSeconds: () => publishers.today * DAY, nowMs: () => publishers.today * DAY * 1000 }
  before(async () => {
    publishers = await startPublishers(END + 80)
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-live-'))
    writeFileSync(path.join(folder, 'key'), TOKEN, { mode: 0o600 })
    mirrors = {
      'open-meteo': {
        kind: 'http',
        baseUrl: `${publishers.at('open-meteo')}/key-in-path`,
        licence,
        loginFile: path.join(folder, 'key'),
      },
      'nasa-power': { kind: 'http', baseUrl: publishers.at('nasa-power'), licence },
    }
  })
  beforeEach(() => publishers.reset())
  after(async () => {
    await publishers.close()
    rmSync(folder, { recursive: true })
  })

  async function seal(feed: FeedSpec, sources = mirrors, more = {}) {
    const produced = await produceAep({
      catalogue,
      feed,
      window: MARCH,
      sequence: 1,
      access: sources[feed.source.dataset],
      sources,
      clock,
      ...more,
    })
    if (produced.kind !== 'aep') return expect.fail(`${produced.waitingFor} ${produced.result.quality.flags}`)
    const { files, claims } = produced.pack
    return { files, value: Number(claims.index.value), text: Buffer.concat([...files.values()]).toString() }
  }
  function fail(name: string): void {
    publishers.alter = (reply, url) => (url.pathname.includes(name) ? { status: 500, body: '' } : reply)
  }

  it('are measured at a paid host, whose key enters no pack', async () => {
    const feed = simpleFeed(named('open-meteo'))
    expect(objections(feed, mirrors)).to.deep.equal([])
    const { value, text } = await seal(feed)
    expect([value, publishers.asked[0]?.url.searchParams.get('apikey')]).to.deep.equal([496, TOKEN])
    expect([text.includes(TOKEN), text.includes('key-in-path')]).to.deep.equal([false, false])
  })

  it('follow a move only where the operator says so', async () => {
    const { options } = named('open-meteo')
    const replaces = 'https://old.example.org'
    const feed = simpleFeed({
      adapter: 'series',
      dataset: 'own',
      options: { ...options, address: `${options['address']}`.replace(/https:\/\/[^/]+/, replaces) },
    })
    const own = { kind: 'http', baseUrl: publishers.at('open-meteo'), licence } as const
    expect(objections(feed, { own })[0]?.remedy).to.include('"replaces"')
    expect(objections(feed, { own: { ...own, replaces } })).to.deep.equal([])
    expect((await seal(feed, { own: { ...own, replaces } })).value).to.equal(496)
  })

  it('give way to their fallback only after a long outage, and need no fallback that cannot count', async () => {
    // The fallback has twice the rain.
    const feed = sheetFeed({ ...named('open-meteo'), fallback: named('nasa-power', { latitude: '14' }) })
    fail('open-meteo')
    publishers.today = END + 83
    expect((await thrownBy(() => seal(feed))).code).to.equal('source-unavailable')
    publishers.today = END + longestWaitSeconds(catalogue, feed) / DAY
    const { value, files, text } = await seal(feed)
    expect([publishers.today - END, value, text.includes('key-in-path')]).to.deep.equal([84, 992, false])
    expect(await verifyAndRecompute(files)).to.include({ ok: true })
    fail('nasa-power')
    publishers.today = END + 10
    expect((await seal(feed)).value).to.equal(496)
  })

  it('keep the first final answer of a variable', async () => {
    const [feed, collection] = [sheetFeed(named('nasa-power')), openCollection(folder)]
    publishers.today = END + 65
    const collector = createCollector({ catalogue, sources: mirrors, collection, clock, log: silentLog, retryMs: 1 })
    await collector.collect([{ feedId: feedIdOf(feed), ...MARCH, feed: async () => feed }])
    publishers.alter = ({ body }) => ({ body: body.replace('2026,3,9,9', '2026,3,9,109') })
    expect([(await seal(feed, mirrors, { collection })).value, (await seal(feed)).value]).to.deep.equal([496, 596])
  })

  it('are late a day after their stated delay, and before the deadline whatever they state', () => {
    const firstLateDay = (feed: FeedSpec) => {
      const feedId = feedIdOf(feed)
      const sold = [
        {
          ...MARCH,
          coverId: '1',
          feedId,
          paysAnyReading: false,
          expiresAt: MARCH.to + 210 * DAY,
          waitsSince: MARCH.to,
          soldAssets: 1n,
        },
      ]
      const waits = new Map([[feedId, expectedWaitSeconds(catalogue, feed)]])
      return numbers(210, 0, 1).find(day => lateEvidence(sold, MARCH.to + day * DAY, undefined, waits).length > 0)
    }
    const sources = [
      named('open-meteo'),
      named('nasa-power'),
      named('nasa-power', { variable: 'sun' }),
      named('usgs', { finalAfterDays: '999' }),
    ]
    expect(sources.map(source => firstLateDay(simpleFeed(source)))).to.deep.equal([8, 68, 142, 196])
  })

  it('count the weeks without a row of DHIS2 as 0, also after the last case', async () => {
    const source = namedSource(catalogue, 'dhis2')
    publishers.alter = ({ body }) => ({ body: { ...JSON.parse(body), rows: [['2026W11', '40.0']], height: 1 } })
    const choices = { ...exampleChoices(source.service), server: publishers.at('dhis2'), absent: '0' }
    const { observations, coverage } = await readNamed(source, choices, MARCH, {
      catalogue,
      clock,
      login: path.join(folder, 'key'),
    })
    expect(
      observations.filter(({ time }) => time.startsWith('2026-03')).map(({ value }) => Number(value)),
    ).to.deep.equal([0, 40, 0, 0, 0])
    expect(dayNumber(`${coverage.to}`)).to.be.at.least(END)
  })

  it('do not take a DHIS2 server that has stopped for one without cases', async () => {
    const [server, login] = [publishers.at('dhis2'), path.join(folder, 'key')]
    const cases = named('dhis2', { server, absent: '0' })
    const access = { kind: 'http', baseUrl: server, licence, loginFile: login } as const
    const common = { catalogue, datasetVersion: '1', uncertainty: null }
    const total = feedSpecFor({ ...common, ...cases, model: 'series', params: { by: 'value' } })
    const params = {
      expression: 'sum(cases)',
      'cases.unit': 'cases',
      'cases.min': '0',
      'cases.calendar': 'week',
      payout: '0:1/1/1 100:0/0/0',
    }
    const tooFew = feedSpecFor({ ...common, ...variablesSource({ cases }), model: 'expression', params })
    async function measure(feed: FeedSpec, ...weeks: string[]) {
      publishers.alter = ({ body }) => ({ body: { ...JSON.parse(body), rows: weeks.map(week => [week, '40.0']) } })
      const window = { from: MARCH.from + DAY, to: MARCH.from + 29 * DAY }
      const sources = { [cases.dataset]: access }
      const { kind, result } = await produceAep({ catalogue, feed, window, access, sources, clock, sequence: 1 })
      return kind === 'aep' ? Number(result.index.value) : null
    }
    expect(await measure(total, '2026W11')).to.equal(40)
    expect(await measure(total, '2026W16')).to.equal(0)
    expect(await measure(tooFew, '2026W11', '2026W16')).to.equal(40)
    expect(await measure(tooFew, '2026W11')).to.equal(null)
    expect(await measure(total, '2026W2')).to.equal(null)

    const source = namedSource(catalogue, 'dhis2')
    const place = { name: 'Bo', choices: { ...exampleChoices(source.service), server, absent: '0' } }
    const past = await fetchHistory(source, [place], { catalogue, clock, login, from: '2026-01', column: 'cases' })
    expect([past.last, past.stopped]).to.deep.equal(['2026-01-05', [{ name: 'Bo', last: '2026-01-05' }]])
  })

  it('ask which of two series of a USGS gauge counts', async () => {
    publishers.alter = (reply, url) => {
      const { features, ...rest } = JSON.parse(reply.body)
      return url.searchParams.has('time_series_id')
        ? reply
        : { body: { ...rest, features: [...features, ...features], numberReturned: 2 * features.length } }
    }
    const read = (more = {}) =>
      readNamed(namedSource(catalogue, 'usgs'), { gauge: '05427718', ...more }, MARCH, {
        catalogue,
        clock,
        mirror: publishers.at('usgs'),
      })
    expect(await read().catch(error => error.message)).to.include('add series=')
    expect((await read({ series: 'a'.repeat(32) })).observations[0]?.time).to.equal('2026-03-01')
  })

  it('are cut from their grid by the node, each map once', async () => {
    const file = path.join(folder, 'map.tif')
    writeGeoTiff(
      file,
      {
        name: 'precip',
        unit: 'mm/pentad',
        times: [0],
        since: 'days since 2026-03-01',
        lats: numbers(4, 13.575, -0.05),
        lons: numbers(4, 2.075, 0.05),
        valueAt: (_, row, column) => 10 * row + column,
      },
      null,
    )
    const [map, served] = [readFileSync(file), [] as string[]]
    let absent = /tif/
    const server = createServer(({ url = '' }, response) => {
      if (absent.test(url)) return response.writeHead(404).end()
      served.push(url)
      return response.writeHead(206, { 'content-range': `bytes 0-${map.length - 1}/${map.length}` }).end(map)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    try {
      const baseUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}/key-in-path`
      const sources: Sources = { 'chirps-v3': { kind: 'grid', baseUrl, licence, requestsPerSecond: 1_000 } }
      const edition =
        '2026; product=CHIRPS version=3.0 variable=rain step=pentad size=0.05 place=Niamey cells=13.525,2.125'
      const table = { adapter: 'csv', dataset: 'niamey', options: {} }
      const [feed, node] = [simpleFeed(table, edition), withGrids(catalogue, openGrids, folder)]
      expect([objections(feed, {}, node).length, objections(feed, {}).length]).to.deep.equal([0, 1])
      const measure = (day: number, one = feed) => {
        publishers.today = END + day
        return seal(one, sources, { catalogue: node })
      }
      expect(await measure(2).catch(error => error.message)).to.include('nothing of this window yet')
      absent = /03\.4/
      expect(await measure(20).catch(error => error.message)).to.include('lacks chirps-v3.0.2026.03.4.tif')
      absent = /^$/
      const { value, text } = await measure(21)
      expect([value, text.includes('key-in-path')]).to.deep.equal([6 * 11, false])
      expect((await measure(22, sheetFeed(table, edition, { 'rain.calendar': 'pentad' }))).value).to.equal(66)
      expect(served).to.deep.equal(
        [1, 2, 3, 5, 6, 4].map(n => `/key-in-path/pentads/global/tifs/chirps-v3.0.2026.03.${n}.tif`),
      )
    } finally {
      server.close()
    }
  })

  it("take ERA5's final value, and else the preliminary one", async () => {
    const axes: Record<string, number[]> = { time: [0, 1, 2], expver: [1, 5], latitude: [1, 0], longitude: [0, 1] }
    const layers = [
      [3, -1, -1],
      [8, 9, -1],
    ]
    const variables = Object.entries(axes).map(([name, { length }]) => ({
      name,
      dimensions: [name],
      shape: [length],
      attributes: { units: 'hours since 2026-01-01' },
    }))
    const grid = await cfGrid(
      {
        variables: [
          ...variables,
          { name: 'tp', dimensions: Object.keys(axes), shape: [3, 2, 2, 2], attributes: { _FillValue: -1 } },
        ],
        values: async name => axes[name] ?? [],
        slice: async (_, [, layer = 0]) => layers[layer] ?? [],
        close() {},
      },
      null,
    )
    expect([...(await grid.read([0, 3], { rows: [0, 1], columns: [0, 1] }))]).to.deep.equal([3, 9, Number.NaN])
    expect([...(grid.preliminarySteps ?? [])]).to.deep.equal([1])
  })
})
