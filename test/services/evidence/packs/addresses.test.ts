import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readDocument } from '@nexus/evidence/aep/pack'
import { listStatedSources } from '@nexus/evidence/aep/stated-sources'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { type HttpAccess, obtainSource } from '@nexus/evidence/packs/fetch'
import { editionWithPublishers, findPublisher } from '@nexus/evidence/packs/publishers'
import { planMove } from '@nexus/evidence/relayer/operator/move-source'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { sourcesCheck } from '../../../../services/evidence/src/observatory/source-check.ts'
import { listLeftOut } from '../../../../services/evidence/src/scope/left-out.ts'
import { feedObjections } from '../../../../services/evidence/src/scope/rules.ts'
import { scopeOf } from '../../../../services/evidence/src/scope/scope.ts'

const catalogue = loadCatalogue()
const FROM = Date.UTC(2026, 4, 1) / 1_000
const NOW = FROM + 60 * DAY
/** The window has five of its nine days. */
const table = (value: number) =>
  `date,n\n${[1, 2, 3, 4, 5, 6, 7, 8, 9].map(day => `2026-05-0${day},${value}\n`).join('')}`
const failure = (work: Promise<unknown>) =>
  work.then(
    () => 'no failure',
    error => `${error.message}`,
  )

describe('the address of a sold cover', () => {
  let origin: string
  let folder: string
  let answers: Record<string, string | number>
  let asked: string[]
  const server = createServer(({ url = '' }, reply) => {
    asked.push(url)
    const answer = answers[url] ?? 404
    return typeof answer === 'number' ? reply.writeHead(answer).end() : reply.end(answer)
  })
  const at = (name: string) => `${origin}/${name}/fever.csv`
  const listed = (fields: Partial<HttpAccess> = {}): HttpAccess => ({
    kind: 'http',
    baseUrl: at('first'),
    licence: 'none',
    ...fields,
  })
  const scopeWith = (fever: HttpAccess) => scopeOf({ sources: { fever }, chain: {} }, catalogue)
  const createFeed = (datasetVersion: string, options = {}) =>
    feedSpecFor({
      catalogue,
      model: 'series',
      params: { operation: 'sum' },
      adapter: 'series',
      dataset: 'fever',
      options: { time: 'date', value: 'n', unit: 'cases', ...options },
      datasetVersion,
      uncertainty: null,
    })
  const naming = (name: string) => createFeed(`2026; dataset=fever publisher=Health%20office address=${at(name)}`)

  async function measure(feed: FeedSpec, access: HttpAccess) {
    const window = { from: FROM, to: FROM + 5 * DAY }
    const made = await produceAep({ catalogue, feed, window, access, sequence: 1, clock: { nowSeconds: () => NOW } })
    if (made.kind !== 'aep') expect.fail(`no index: ${made.waitingFor}`)
    const { inputs } = readDocument(made.pack.files, 'inputs.json')
    const { assumptions } = readDocument(made.pack.files, 'assumptions.json')
    return { sum: Number(made.result.index.value), ...listStatedSources(feed, inputs, assumptions)[0] }
  }

  function move(feed: FeedSpec, access: HttpAccess, to: string, { days = 0, published = access, pastFile = '' } = {}) {
    const readPublicScope = async () => scopeWith(published)
    return planMove(
      { catalogue, sources: { fever: access }, now: NOW + days * DAY, readPublicScope },
      { feed, dataset: 'fever', to, pastFile: pastFile || undefined },
    )
  }

  before(async () => {
    const [port] = await freePorts(1)
    await once(server.listen(port, '127.0.0.1'), 'listening')
    origin = `http://127.0.0.1:${port}`
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-addresses-'))
  })
  beforeEach(() => {
    answers = { '/first/fever.csv': table(30), '/new/fever.csv': table(30), '/other/fever.csv': table(10) }
    asked = []
  })
  after(() => {
    server.close()
    rmSync(folder, { recursive: true })
  })

  it("cannot be changed by a publisher's name", () => {
    const publisher = { dataset: 'fever', name: '100 %; dataset=fever publisher=x address=y', url: at('a%20b;c') }
    expect(findPublisher(createFeed(editionWithPublishers('2026', [publisher])), 'fever')).to.deep.equal(publisher)
  })

  it('is that of its terms, or the first one if they name none', async () => {
    const access = listed({ alsoAt: [at('other')] })
    expect(await measure(createFeed('2026'), access)).to.deep.equal({ sum: 150 })
    expect(await measure(naming('first'), access)).to.include({
      sum: 150,
      publisher: 'Health office',
      otherAddress: null,
    })
    expect(await measure(naming('other'), access)).to.include({ sum: 50, firstAddress: at('other') })
    const ofService = createFeed('2026', { address: at('other') })
    expect(await measure(ofService, listed({ alsoAt: [`${origin}/`] }))).to.include({ sum: 50 })
  })

  it('is not fetched by an operator that has not listed it, and sellers learn that', async () => {
    const feed = naming('other')
    const object = (access: HttpAccess) => feedObjections(scopeWith(access), feedIdOf(feed), feed)
    for (const access of [listed(), listed({ alsoAt: [`${origin}/`] }), listed({ replaces: at('other') })]) {
      expect(await failure(measure(feed, access))).to.include('is not listed')
      expect(object(access)[0]?.remedy).to.include('--source fever=URL --also')
    }
    expect(asked).to.deep.equal([])
    expect(object(listed({ alsoAt: [at('other')] }))).to.deep.equal([])
  })

  it('alarms an operator that has only a mirror of it, or lacks its reader', async () => {
    const feed = naming('first')
    const alarms = async (scope: ReturnType<typeof scopeOf>) =>
      (await listLeftOut(scope, [{ feedId: feedIdOf(feed) }], async () => feed)).map(one => one.message).join()
    const scope = scopeWith(listed())
    expect(await alarms(scopeWith(listed({ baseUrl: at('mirror') }))))
      .to.include(at('first'))
      .and.include('--also')
    expect(await alarms({ ...scope, code: [feed.modelCodeHash] })).to.include('upgrade')
    expect([await alarms(scope), await alarms({ ...scope, datasets: [] })]).to.deep.equal(['', ''])
  })

  it('is probed, also while another address of its dataset answers', async () => {
    const check = sourcesCheck({
      catalogue,
      sources: { fever: { kind: 'http', baseUrl: at('first'), alsoAt: [at('gone')], licence: 'none' } },
      chain: { chainId: 31_337, rpcUrls: [origin] },
      listWanted: async () => ['first', 'gone'].map(name => ({ feed: async () => naming(name) })),
    })
    expect((await check.probe()).map(({ found }) => found).join()).to.match(/^fever answers,a cover needs fever: .*404/)
  })

  it("is not that of a rail's table that has the name of its grid", async () => {
    const feed = createFeed(
      '2026; product=CHIRPS version=3.0 variable=rain step=pentad size=0.05 place=Town cells=13.525,2.075',
    )
    const withGrid = { ...catalogue, cutGrid: () => Promise.reject(new Error('the grid was asked')) }
    const obtain = (access: HttpAccess) =>
      failure(
        obtainSource({
          catalogue: withGrid,
          feed,
          window: { from: FROM, to: FROM + DAY },
          access,
          clock: { nowSeconds: () => NOW },
        }),
      )
    expect(await obtain(listed({ ofRail: true }))).to.equal('the grid was asked')
    expect(await obtain(listed())).to.include(at('first'))
  })

  it('does not move to a table with another past, or with less of it', async () => {
    const tryOther = () => failure(move(naming('first'), listed(), at('other')))
    expect(await tryOther())
      .to.include('9 of 9')
      .and.include('was 30 cases, and is 10 cases')
    answers['/other/fever.csv'] = table(30).replace('2026-05-03,30\n', '')
    expect(await tryOther())
      .to.include('1 of 9')
      .and.include('is missing')
  })

  it('is compared by a saved copy only once it is gone', async () => {
    const pastFile = path.join(folder, 'saved.csv')
    writeFileSync(pastFile, table(10))
    expect(await failure(move(naming('first'), listed(), at('other'), { pastFile }))).to.include('9 of 9')
    answers['/first/fever.csv'] = 404
    expect(await failure(move(naming('first'), listed(), at('other')))).to.include('--past')
    expect((await move(naming('first'), listed(), at('other'), { pastFile })).move.isSavedCopy).to.equal(true)
  })

  it('moves to no address with a login, and keeps the query of a service', async () => {
    expect(await failure(move(naming('first'), listed(), `${at('new')}?api_key=sesame`))).to.include('without a login')
    const ofService = createFeed('2026', { address: at('first') })
    expect(await failure(move(ofService, listed(), `${at('new')}?id=7`))).to.include('without one')
    expect(asked).to.deep.equal([])
  })

  for (const kind of ['new terms', 'older terms', 'a service'])
    it(`moves after a week of public notice, and wins while it answers: ${kind}`, async () => {
      const isService = kind === 'a service'
      const feed =
        kind === 'new terms' ? naming('first') : createFeed('2026', isService ? { address: at('first') } : {})
      const query = kind === 'new terms' ? '?format=csv' : ''
      const [baseUrl, to] = isService ? [`${origin}/first/`, `${origin}/new/`] : [at('first'), at('new') + query]
      answers[`/new/fever.csv${query}`] = table(30)
      const announced = listed({ baseUrl, moves: (await move(feed, listed({ baseUrl }), to)).moves })
      expect((await move(feed, announced, to, { days: 6 })).state).to.equal('waiting')
      expect(await failure(move(feed, announced, to, { days: 7, published: listed() }))).to.include('public store')
      const adopted = listed({ baseUrl, moves: (await move(feed, announced, to, { days: 7 })).moves })
      answers[`/new/fever.csv${query}`] = table(7)
      expect(await measure(feed, adopted))
        .to.include({ sum: 150 })
        .and.not.include({ otherAddress: to })
      for (const gone of ['<!DOCTYPE html><p>We have moved.', 404]) {
        answers['/first/fever.csv'] = gone
        expect(await measure(feed, adopted)).to.include({ sum: 35, firstAddress: at('first'), otherAddress: to })
      }
      expect(await failure(measure(feed, announced))).to.include('404')
    })
})
