import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { codeOfFeed } from '@nexus/evidence/aep/catalogued'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import type { Sources } from '@nexus/evidence/packs/sources-config'
import { obtainFrom } from '@nexus/evidence/relayer/own-reading'
import type { Params } from '@nexus/kit/observation'
import { systemClock } from '@nexus/runtime/service/clock'
import { expect } from 'chai'
import { thrownBy } from './support.ts'

const catalogue = loadCatalogue()
const window = { from: Date.UTC(2026, 2, 1) / 1_000, to: Date.UTC(2026, 2, 4) / 1_000 }

describe('a source that somebody has described', () => {
  const asked: string[] = []
  let document: object = {}
  const server = createServer((request, response) => {
    asked.push(request.url ?? '')
    response.end(JSON.stringify(document))
  })
  let base = ''
  before(async () => {
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
    base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  })
  after(() => server.close())
  beforeEach(() => {
    asked.length = 0
  })

  const described = (more: Params = {}) => ({
    ...{ rows: 'days', value: 'level', unit: 'cm', expects: 'units.level=cm; more!=true' },
    address: `${base}/gauge?from={first}&to={last}`,
    ...more,
  })
  const feedOf = (options: Params, uncertainty: { value: string; source: string } | null = null) =>
    feedSpecFor({
      ...{ catalogue, model: 'series', params: { operation: 'mean' }, adapter: 'series', dataset: 'gauge' },
      ...{ datasetVersion: '2026', options, uncertainty },
    })
  /** As an operator with these sources does. */
  async function indexFor(sources: Sources, options = described()) {
    const feed = feedOf(options)
    const inputs = await obtainFrom(catalogue, sources, systemClock)(feed, window)
    return (await computeIndex({ catalogue, feed, window, inputs })).result.index.value
  }
  const http = (baseUrl: string): Sources => ({ gauge: { kind: 'http', baseUrl, licence: 'CC-BY-4.0' } })

  const levels = [10, 20, 60].map((level, n) => ({ date: `2026-03-0${n + 1}`, level }))
  const good = { units: { level: 'cm' }, more: false, days: levels }

  it('is asked by operators that have listed its address, and by no others', async () => {
    document = good
    expect(await indexFor(http(`${base}/gauge`))).to.equal('30.0')
    expect(asked).to.deep.equal(['/gauge?from=2026-03-01&to=2026-03-03'])
    expect((await thrownBy(() => indexFor({}))).code).to.equal('unknown-dataset')
    for (const other of [`${base}/other`, 'https://data.example'])
      expect((await thrownBy(() => indexFor(http(other)))).code, other).to.equal('not-listed')
    expect(asked).to.have.length(1)
  })

  for (const [what, code, changed] of [
    ['another unit', 'source-changed', { ...good, units: { level: 'm' } }],
    ['a unit that is gone', 'source-changed', { ...good, units: {} }],
    ['further pages', 'source-changed', { ...good, more: true }],
    [
      'another name of the field',
      'no-field',
      { ...good, days: levels.map(({ level, ...day }) => ({ ...day, height: level })) },
    ],
    ['another place of the list', 'no-rows', { units: good.units, list: levels }],
    ['words instead of numbers', 'bad-value', { ...good, days: levels.map(day => ({ ...day, level: 'high' })) }],
    [
      'several values a day',
      'several-values',
      { ...good, days: levels.map(({ level }, n) => ({ date: `2026-03-01T0${n}:00Z`, level })) },
    ],
  ] as const)
    it(`is refused after it has changed: ${what}`, async () => {
      document = changed
      expect((await thrownBy(() => indexFor(http(base)))).code).to.equal(code)
    })

  it('gives no index while days of the window are on a page that nobody asked for', async () => {
    document = { ...good, days: levels.slice(0, 2) }
    expect(await indexFor(http(base))).to.equal(null)
  })

  it('is vouched for by nobody, unless a pack lists it as it is', () => {
    const uncertainty = { value: '1 cm', source: 'the owner of the gauge' }
    const feed = feedOf(described(), uncertainty)
    expect(codeOfFeed(catalogue, feed).catalogue).to.equal(null)
    const listing = (options: Params) => {
      const entry = { id: 'gauge', adapter: 'series', options, uncertainty }
      return { ...catalogue, packs: () => catalogue.packs().map(pack => ({ ...pack, datasets: [entry] })) }
    }
    expect(codeOfFeed(listing(feed.source.options), feed).catalogue).to.include({ pack: 'series' })
    expect(codeOfFeed(listing(described({ address: `${base}/mine` })), feed).catalogue).to.equal(null)
  })
})
