/** Every address here is a server of this test on loopback. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { SoldFeed } from '@nexus/cover/rehearsal/sold-feeds'
import { askNode } from '@nexus/cover/studio/client'
import { listSources } from '@nexus/cover/studio/listed'
import { compareSeasons, rehearseOnNode } from '@nexus/cover/studio/rehearse'
import { createStudioServer, type StudioDeps } from '@nexus/cover/studio/server'
import { parseTerms } from '@nexus/cover/terms/terms'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import type { SourceSpec } from '@nexus/kit/feed'
import { createLog } from '@nexus/runtime/log'
import { type FastifyInstance, listen } from '@nexus/runtime/server'
import { expect } from 'chai'
import type { HistoryFile } from '../../../dapp/src/studio/engine/draft.ts'
import { draftCoverPool } from '../../../dapp/src/studio/engine/pools.ts'
import { openHistory } from '../../../dapp/src/studio/engine/pricing.ts'
import { dayNumber, type Publishers, startPublishers } from '../../support/publishers.ts'
import { rainHistory } from '../../support/rain-history.ts'
import { draftFor, ownFile } from './drafts.ts'

const at = (day: string) => Date.parse(day) / 1_000
const TODAY = '2026-12-20'
const coordinates = { latitude: -0.1, longitude: 34.75 }
const drought = { index: 'rain-sum', variable: 'rain', settings: {} }
const nasaRain = { title: 'NASA', feed: { source: 'nasa-power', variable: 'rain' }, settings: {}, hasStopped: false }

async function sell(history: HistoryFile) {
  const draft = draftFor('drought', { coordinates })
  const priced = await openHistory(history)(draft)
  const sale = { year: 2027, startsAt: 1, waitingDays: 14, complaintBond: 0n, agent: null, sponsor: null }
  const { pool, seasons } = await draftCoverPool({ draft, history, priced }, sale)
  const { feed, terms } = parseTerms(pool.offers[0]?.terms)
  assert(feed)
  const product = { minEql: 1, acceptsProvisional: false }
  const sold: SoldFeed = { feed, product, from: terms.from, to: terms.to, windows: null }
  return { sold, feed, priced, seasons: seasons.flat() }
}

const withSource = (sold: SoldFeed, changes: Partial<SourceSpec>): SoldFeed => ({
  ...sold,
  feed: { ...sold.feed, source: { ...sold.feed.source, ...changes } },
})

describe('a node for the studio', () => {
  const rain = rainHistory(2023, 2026)
  const servers: FastifyInstance[] = []
  let folder = ''
  let nodes: string[] = []
  let publishers: Publishers
  let unlisted: Publishers

  function startNode(changes: Partial<StudioDeps> = {}): Promise<string> {
    const file = (name: string) =>
      ({ kind: 'pinned', path: path.join(folder, name), url: 'file:x', licence: 'none' }) as const
    const server = createStudioServer({
      catalogue: loadCatalogue(),
      listed: {
        rain: file('rain.csv'),
        lost: file('lost.csv'),
        'nasa-power': { kind: 'http', baseUrl: publishers.at('nasa-power'), licence: 'public-domain' },
      },
      log: createLog('studio', 'error'),
      clock: { nowSeconds: () => at(TODAY) },
      chainTime: async () => at(TODAY),
      readStations: () => expect.fail('no feed here reads field stations'),
      maxRequestsPerMinute: 100,
      ...changes,
    })
    servers.push(server)
    return listen(server, { host: '127.0.0.1', port: 0 })
  }

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-studio-'))
    writeFileSync(path.join(folder, 'rain.csv'), rain.csv.slice(0, rain.csv.indexOf('2026-12-11')))
    publishers = await startPublishers(dayNumber(TODAY))
    unlisted = await startPublishers(dayNumber(TODAY))
    nodes = [await startNode()]
  })
  after(async () => {
    await Promise.all([...servers, publishers, unlisted].map(server => server.close()))
    rmSync(folder, { recursive: true })
  })

  it("rehearses on the operators' copy, and agrees with the same file in every season", async () => {
    const { sold, feed, seasons } = await sell(ownFile(rain.csv))
    const [rehearsal] = await rehearseOnNode(nodes, [[sold]])
    const [result] = rehearsal?.feeds ?? []
    assert(result?.status === 'passed')
    expect(Number(result.value)).to.equal(rain.total('2026-03-01', '2026-05-31'))
    expect(await compareSeasons(nodes, feed, seasons)).to.equal(4)
  })

  it('shows that a file differs in one day of an old season', async () => {
    const { feed, seasons } = await sell(ownFile(rain.csv.replace(/2023-04-02.*/, '2023-04-02,99.0')))
    await assert.rejects(compareSeasons(nodes, feed, seasons), { code: 'history-differs', message: /1 of 4 seasons/ })
  })

  it('gives the rain so far, and no figure where it has no data', async () => {
    const { feed } = await sell(ownFile(rain.csv))
    const since = (day: string) => askNode(nodes, 'progress', { feed, window: { from: at(day), to: at(TODAY) } })
    const progress = await since('2026-11-01')
    expect([Number(progress?.value), progress?.to]).to.deep.equal([
      rain.total('2026-11-01', '2026-12-10'),
      at('2026-12-11'),
    ])
    expect(await since('2026-12-15')).to.equal(null)
  })

  it('fetches 40 years of a place from a listed publisher, and rehearses a cover on them (long)', async () => {
    const { table } = await askNode(nodes, 'history', {
      source: 'nasa-power',
      template: drought,
      coordinates,
      choices: {},
    })
    const { sold, feed, priced } = await sell({ ...ownFile(table), publisher: nasaRain })
    // The stand-in measures the day of the month: 496 + 465 + 496.
    expect(priced.backtest.years.map(({ phases }) => Number(phases[0]?.index))).to.deep.equal(Array(41).fill(1_457))
    expect((await rehearseOnNode(nodes, [[sold]]))[0]?.feeds[0]).to.include({ status: 'passed', data: 'service' })
    const progress = await askNode(nodes, 'progress', {
      feed,
      window: { from: at('2026-12-01'), to: at('2026-12-05') },
    })
    expect(Number(progress?.value)).to.equal(10)
  })

  it('asks no address that a request names', async () => {
    const { sold } = await sell({ ...ownFile(rain.csv), publisher: nasaRain })
    const options = { ...sold.feed.source.options, address: `${unlisted.at('nasa-power')}/rain.csv` }
    const window = { from: at('2026-03-01'), to: at('2026-06-01') }
    for (const dataset of ['nasa-power', 'mine', 'constructor']) {
      const changed = withSource(sold, { dataset, options })
      const { feed } = changed
      await assert.rejects(askNode(nodes, 'progress', { feed, window }), { code: 'not-listed' })
      await assert.rejects(askNode(nodes, 'seasons', { feed, windows: [window] }), { code: 'not-listed' })
      const rehearsing = rehearseOnNode(nodes, [[changed]])
      if (dataset === 'nasa-power') expect((await rehearsing)[0]?.feeds[0]).to.include({ cause: 'not-listed' })
      else await assert.rejects(rehearsing, { code: 'not-listed' })
    }
    const request = { template: drought, coordinates, choices: { server: unlisted.at('fhir') } }
    await assert.rejects(askNode(nodes, 'history', { ...request, source: 'fhir' }), { code: 'not-listed' })
    await assert.rejects(askNode(nodes, 'history', { ...request, source: 'nasa-power' }), { code: 'bad-param' })
    expect(unlisted.asked).to.deep.equal([])
  })

  it("lends no operator's login unless its dataset is named", () => {
    const open = { kind: 'http', baseUrl: publishers.at('open'), licence: 'none' } as const
    const config = { sources: { open, paid: { ...open, loginFile: 'token' } }, usesCatalogue: false }
    const studio = { listen: { host: '127.0.0.1', port: 0 }, maxRequestsPerMinute: 1 }
    const listed = (datasets?: string[]) => listSources(loadCatalogue(), { ...config, studio: { ...studio, datasets } })
    expect(listed()).to.have.all.keys('open')
    expect(listed(['paid'])).to.have.all.keys('paid')
    expect(() => listed(['piad'])).to.throw('unknown "piad"')
  })

  it('keeps its paths out of failures', async () => {
    const lost = withSource((await sell(ownFile(rain.csv))).sold, { dataset: 'lost' })
    const refusal = await askNode(nodes, 'progress', { feed: lost.feed, window: lost }).catch(error => error.message)
    for (const told of [refusal, JSON.stringify(await rehearseOnNode(nodes, [[lost]]))])
      expect(told).to.include('[lost]').and.not.include(folder)
  })

  it('refuses too much work, and the studio then asks the next node', async () => {
    const { sold, feed } = await sell(ownFile(rain.csv))
    await assert.rejects(rehearseOnNode(nodes, [Array(9).fill(sold)]), { code: 'bad-request' })
    await assert.rejects(rehearseOnNode(nodes, [[{ ...sold, from: 0 }]]), { code: 'bad-request' })
    const busy = await startNode({ maxRequestsPerMinute: 1 })
    const request = { feed, window: { from: at('2026-11-01'), to: at(TODAY) } }
    const answer = await askNode([busy], 'progress', request)
    await assert.rejects(askNode([busy], 'progress', request), { code: 'busy' })
    expect(await askNode([busy, ...nodes], 'progress', request)).to.deep.equal(answer)
  })
})
