import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { watchFeedPages } from '@nexus/evidence/observatory/feed-pages'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import { withVersions } from '@nexus/evidence/packs/versions'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { setRepeat } from '@nexus/evidence/relayer/operator/allow'
import { toRepeatSettings } from '@nexus/evidence/scope/repeats'
import { feedObjections } from '@nexus/evidence/scope/rules'
import { scopeOf } from '@nexus/evidence/scope/scope'
import { feedIdOf } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { zeroAddress } from 'viem'
import { compileFeed } from '../../../deploy/apply/feeds/compile.ts'
import { checkDeployedRange } from '../../../deploy/apply/feeds/range.ts'
import { feedsSchema } from '../../../deploy/apply/feeds/schema.ts'

const NOW = Date.UTC(2027, 2, 8, 9) / 1_000
const MARCH_7 = { from: Date.UTC(2027, 2, 7) / 1_000, to: Date.UTC(2027, 2, 7) / 1_000 + DAY }
const clock = { nowSeconds: () => NOW }

/** The last value is that of 7 March. */
const rows = (...values: unknown[]) => values.map((v, n) => ({ date: `2027-03-0${8 - values.length + n}`, v }))
const earlier = rows(5, 6, 7).slice(0, 2)

type Answer = { body: unknown; link?: string }

describe("the shapes of a feed's API", () => {
  const catalogue = loadCatalogue()
  let serve: (path: string) => Answer
  let [url, folder] = ['', '']
  const asked: { path: string; login: string | undefined }[] = []
  const api = createServer((request, response) => {
    asked.push({ path: request.url ?? '', login: request.headers.authorization })
    const { body, link } = serve(request.url ?? '')
    response.writeHead(200, link ? { link } : {}).end(typeof body === 'string' ? body : JSON.stringify(body))
  })
  const rateLimit = process.env['NEXUS_LOCAL_RATE_LIMIT'] ?? ''

  before(async () => {
    process.env['NEXUS_LOCAL_RATE_LIMIT'] = 'off'
    const [port] = await freePorts(1)
    await once(api.listen(port, '127.0.0.1'), 'listening')
    url = `http://127.0.0.1:${port}/v`
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-shapes-'))
  })
  after(() => {
    process.env['NEXUS_LOCAL_RATE_LIMIT'] = rateLimit
    api.close()
    rmSync(folder, { recursive: true })
  })

  function compile(served: typeof serve, fields: object = {}, code = catalogue) {
    serve = served
    asked.length = 0
    return compileFeed(code, 'meter', feedsSchema.valueType.parse({ url, period: 'day', column: 'v', ...fields }), NOW)
  }
  const outcome = (...input: Parameters<typeof compile>) =>
    compile(...input).then(
      ({ sample, request }) => `${sample} on ${request.firstDay.slice(5)}`,
      (error: Error) => error.message,
    )
  const always = (body: unknown) => () => ({ body })
  function write(name: string, text: string): string {
    writeFileSync(path.join(folder, name), text, { mode: 0o600 })
    return path.join(folder, name)
  }

  const paged = (first: Answer, second: Answer) => (at: string) => (at.includes('page=2') ? second : first)
  const inHeader = (link: string) => paged({ body: earlier, link }, { body: rows(7) })
  const inBody = (about: object) => paged({ body: { ...about, data: earlier } }, { body: { data: rows(7) } })

  it('follows the next page, wherever the answer names it', async () => {
    const servers = [
      inBody({ next: `${url}?page=2` }),
      inBody({ next_page_url: '/v?page=2' }),
      inBody({ links: { next: '?page=2' } }),
      inBody({ _links: { next: { href: '/v?page=2' } } }),
      inBody({ '@odata.nextLink': `${url}?page=2` }),
      inHeader(`<${url}?page=9>; rel="last", <${url}?page=2&ids=1,2>; title="a, b"; rel="next"`),
      inHeader('</v?page=2>; rel=next'),
      paged({ body: 'date,v\n2027-03-06,6\n', link: '<?page=2>; rel="next"' }, { body: 'date,v\n2027-03-07,7\n' }),
    ]
    for (const [n, server] of servers.entries()) expect(await outcome(server), `${n}`).to.equal('7 on 03-07')
  })

  it('refuses pages without end, on another server, behind a cursor, or with the login in their address', async () => {
    const endless = (at: string) => {
      const page = Number(/\d+$/.exec(at)?.[0] ?? 1)
      return { body: { page, data: earlier }, link: `<?page=${page + 1}>; rel="next"` }
    }
    expect(await outcome(endless)).to.include('more than 100 pages')
    // The same test server, under another name.
    const elsewhere = `${url.replace('127.0.0.1', 'localhost')}?page=2`
    for (const server of [inBody({ next: elsewhere }), inHeader(`<${elsewhere}>; rel="next"`)]) {
      expect(await outcome(server)).to.include('on another server')
      expect(asked).to.have.length(1)
    }
    expect(await outcome(inBody({ next: 'abc123' }))).to.include('only a part of the data')
    const loginFile = write('login', 'sesame-1234')
    const echoed = await outcome(inHeader('<?page=2&key=sesame-1234>; rel="next"'), { loginFile })
    expect(echoed).to.include('repeats your login').and.not.include('sesame')
  })

  describe('with a long history in pages', () => {
    /** The row of 7 March has 1000, and each day before it one more. */
    const history = (days: number) =>
      Array.from({ length: days }, (_, n) => ({
        date: new Date((MARCH_7.from - n * DAY) * 1_000).toISOString().slice(0, 10),
        v: 1_000 + n,
      }))
    const inPages = (all: object[], size: number) => (at: string) => {
      const page = Number(/page=(\d+)/.exec(at)?.[1] ?? 1)
      const next = page * size < all.length ? `/v?page=${page + 1}` : null
      return { body: { count: all.length, next, results: all.slice((page - 1) * size, page * size) } }
    }
    type Request = Awaited<ReturnType<typeof compile>>['request']
    async function obtain(request: Request, served: typeof serve, window = MARCH_7) {
      serve = served
      asked.length = 0
      const { sources } = toRepeatSettings(request)
      return (await obtainSource({ catalogue, feed: request.feed, sources, clock, window })).inputs
    }
    const readValue = ({ feed }: Request, inputs: Awaited<ReturnType<typeof obtain>>, window = MARCH_7) =>
      computeIndex({ catalogue, feed, window, inputs }).then(
        ({ result }) => result.index.value && Number(result.index.value),
        (error: Error) => error.message,
      )

    it('asks as often for a period of an old API as of a young one, if the newest rows come first', async () => {
      const { request } = await compile(inPages(history(3), 10))
      for (const days of [25, 115, 3_000]) {
        const inputs = await obtain(request, inPages(history(days), 10))
        expect([asked.length, await readValue(request, inputs)]).to.deep.equal([2, 1_000])
      }
      const late = { from: MARCH_7.from - 30 * DAY, to: MARCH_7.to - 30 * DAY }
      expect(await readValue(request, await obtain(request, inPages(history(3_000), 10), late), late)).to.equal(1_030)
      const old = await compile(inPages(history(3_000), 1))
      expect([old.sample, old.pagesWarning]).to.deep.equal(['1000', undefined])
    })

    it('gives no value from pages that leave out a row of the period', async () => {
      const served = inPages(history(200), 2)
      const { request } = await compile(served, { period: 'week', calendar: 'day', aggregate: 'sum' })
      const week = { from: MARCH_7.from - 6 * DAY, to: MARCH_7.to }
      const pages = await obtain(request, served, week)
      expect([pages.length, await readValue(request, pages, week)]).to.deep.equal([5, 7_021])
      const renumber = (kept: typeof pages) => kept.map((page, n) => ({ ...page, name: pages[n]?.name ?? '' }))
      for (const without of [0, 1, 2, 3]) {
        const kept = pages.toSpliced(without, 1)
        expect(await readValue(request, kept, week)).to.include('only a part of the data')
        expect(await readValue(request, renumber(kept), week), `${without}`).to.equal(null)
      }
      expect(await readValue(request, pages.slice(0, 3), week)).to.equal(null)
      expect(await readValue(request, renumber(pages.toReversed()), week)).to.include('only a part of the data')
    })

    it('reads to the end an API that turns its order round, and events', async () => {
      const { request } = await compile(inPages(history(30), 10))
      const inputs = await obtain(request, inPages(history(50).reverse(), 10))
      expect([asked.length, await readValue(request, inputs)]).to.deep.equal([5, 1_000])
      const events = await compile(inPages(history(50), 10), { calendar: 'event', aggregate: 'sum' })
      expect(await obtain(events.request, inPages(history(50), 10))).to.have.length(5)
    })

    it('warns from page 80 of any other API, until its pages are larger', async () => {
      const oldestFirst = (days: number, size = 1) => inPages(history(days).reverse(), size)
      expect((await compile(oldestFirst(79))).pagesWarning).to.equal(undefined)
      const { request, pagesWarning } = await compile(oldestFirst(80))
      expect(pagesWarning).to.include('answers in 80 pages').and.include('larger pages')
      const counts: number[] = []
      const entry = feedsSchema.valueType.parse({ url, period: 'day', column: 'v' })
      await checkDeployedRange(catalogue, entry, request, NOW, pages => counts.push(pages))
      expect(counts).to.deep.equal([80])
      const note = watchFeedPages()
      const job = { name: 'meter', feedId: feedIdOf(request.feed), window: MARCH_7, repeats: {} }
      async function alarmsWith(served: typeof serve) {
        await note(job as never, obtain(request, served)).catch(() => {})
        return listAlarms().flatMap(({ code, message }) => (code === 'feed-many-pages' ? message : []))
      }
      expect((await alarmsWith(oldestFirst(80)))[0]).to.include('meter: its API answers in 80 pages')
      expect((await alarmsWith(oldestFirst(101)))[0]).to.include('more than 100 pages')
      expect(await alarmsWith(oldestFirst(101, 10))).to.deep.equal([])
    })
  })

  it('asks for no such page for a feed of the earlier adapter', async () => {
    const { request } = await compile(always(rows(6, 7)))
    const { codeHash } = withVersions(catalogue, { sources: { variables: '2.1.0' } }).source('variables')
    const feed = { ...request.feed, source: { ...request.feed.source, codeHash } }
    for (const server of [inHeader('<?page=2>; rel="next"'), inBody({ next: '?page=2' })]) {
      serve = server
      const { sources } = toRepeatSettings(request)
      expect((await obtainSource({ catalogue, feed, sources, clock, window: MARCH_7 })).inputs).to.have.length(1)
    }
  })

  const wei = { settings: { factor: '0.000000000000000001' } }
  const readable: [string, unknown, object, string][] = [
    ['a record under each date', { base: 'EUR', rates: { '2027-03-07': { v: 7 }, '2027-03-06': { v: 6 } } }, {}, '7'],
    ['wei in quotes', rows('1000000000000000001', '1234567894999999999'), { ...wei, min: 0 }, '1.23456789'],
    ['wei as a number', '[{"date":"2027-03-07","v":98765432109876543210987}]', wei, '98765.43210988'],
    ['wei with an exponent', '[{"date":"2027-03-07","v":1.5e+21}]', { settings: { factor: 1e-18 } }, '1500'],
    ['18 whole digits', rows('123456789012345678'), { settings: { factor: '0.000000001' } }, '123456789.01234568'],
    ['a long small number', rows('4.6912345678901e-9'), { settings: { factor: '1000000' } }, '0.00469123'],
    ['999 within a stated bound', rows(30, 20, 25, 999), { max: 5000 }, '999'],
    ['-999 within a stated bound', rows(30, 20, 25, -999), { min: -5000 }, '-999'],
    ['999 among its like', rows(950, 1020, 999), {}, '999'],
    ['-999 among its like', rows(-400, 20, -999), {}, '-999'],
    ['the heat of a furnace', rows(880, 900), { unit: '°C' }, '900 °C'],
  ]
  for (const [what, body, fields, value] of readable)
    it(`reads ${what}`, async () => expect(await outcome(always(body), fields)).to.equal(`${value} on 03-07`))

  it('takes 999 for a code if the entry says so, and names the factor for too many digits', async () => {
    expect(await outcome(always(rows(30, 25, 999)), { settings: { missing: '999' } })).to.equal('25 on 03-06')
    expect(await outcome(always(rows('123456789012345678')))).to.include('"settings": { "factor": "1e-9" }')
  })

  it('lists the usual codes that lie far from its history, and signs none of them later', async () => {
    const measure = async ({ request }: Awaited<ReturnType<typeof compile>>, value: unknown) => {
      serve = always(rows(31, 30, value))
      const { sources } = toRepeatSettings(request)
      const produced = await produceAep({ catalogue, feed: request.feed, sources, clock, window: MARCH_7, sequence: 1 })
      return produced.kind === 'aep' ? Number(produced.result.index.value) : null
    }
    const heat = await compile(always(rows(31, 30, 32)), { unit: '°C', settings: { missing: '-1' } })
    expect(heat.codes).to.include.members(['-99', '-999', '-9999', '999.9', '9999'])
    for (const code of [-999, '-999.0', -99.9, 9999, -1]) expect(await measure(heat, code), `${code}`).to.equal(null)
    for (const value of [-12, 998]) expect(await measure(heat, value)).to.equal(value)
    expect(await outcome(always(rows(30, 25, -999))), 'a code in the history').to.equal('25 on 03-06')

    const tenths = await compile(always(rows(310, 300, 320)), { settings: { factor: '0.1' } })
    expect([await measure(tenths, 999), await measure(tenths, 9999)]).to.deep.equal([99.9, null])

    const { source } = heat.request.feed
    const options = Object.fromEntries(Object.entries(source.options).filter(([name]) => !name.endsWith('.missing')))
    const feed = { ...heat.request.feed, source: { ...source, options } }
    const entry = feedsSchema.valueType.parse({
      url,
      period: 'day',
      column: 'v',
      unit: '°C',
      settings: { missing: '-1' },
    })
    serve = always(rows(31, 30, -999))
    const deployed = await compileFeed(catalogue, 'meter', entry, NOW, { feed })
    expect([deployed.request.feed, deployed.codes, deployed.sample]).to.deep.equal([feed, [], '-999 °C'])
  })

  it('takes the last value of a period, and no earlier one in its place', async () => {
    const hours = Array.from({ length: 50 }, (_, n) => ({ time: new Date(Date.UTC(2027, 2, 6, n)), v: 100 - n }))
    const without = (hour: number) => always(hours.filter((_, n) => n !== hour))
    const last = { calendar: 'hour', aggregate: 'last' }
    expect(await outcome(without(30), last)).to.equal('53 on 03-07')
    expect(await outcome(without(47), last)).to.equal('77 on 03-06')
    const days = Array.from({ length: 40 }, (_, n) => ({ date: new Date(Date.UTC(2027, 0, 26 + n)), v: n }))
    expect(await outcome(always(days), { period: 'month', calendar: 'day', aggregate: 'last' })).to.equal('33 on 02-01')
  })

  it('is the median of exactly three addresses, each with its own layout', async () => {
    const three = [`${url}/a`, { url: `${url}/b`, column: 'usd' }, `${url}/c`]
    const values = (a: unknown, b: unknown, c: unknown) => (at: string) => ({
      body: { a: rows(1, a), b: `date,usd\n2027-03-06,1\n2027-03-07,${b}\n`, c: { data: rows(1, c) } }[at.slice(-1)],
    })
    for (const [a, b, c] of [
      [7, 8, 900],
      [900, 7, 8],
      [8, 900, 7],
      [8, 7, 900],
      [7, 900, 8],
      [900, 8, 7],
    ])
      expect(await outcome(values(a, b, c), { url: three })).to.equal('8 on 03-07')
    expect(await outcome(values(7, 8, null), { url: three }), 'two that are far apart').to.equal('1 on 03-06')
    for (const others of [three.slice(1), [...three, url]])
      expect(feedsSchema.valueType.safeParse({ url: others, period: 'day' }).error?.message).to.include('exactly three')

    const { request } = await compile(values(7, 8, 900), { url: three, loginFile: write('login', 'sesame-1234') })
    expect(asked.flatMap(({ path, login }) => (login ? path : []))).to.deep.equal(['/v/a'])
    const chain = { chainId: 31337, rpcUrls: [url], registry: zeroAddress }
    const operator = { keystoreFile: 'key', passphraseFile: 'passphrase', pqKeyFile: 'pq' }
    const service = { chain, operator, peers: [], listen: { port: 1 }, storeDir: 'packs', databaseFile: 'db' }
    const file = write('relayer.json', JSON.stringify(service))
    await setRepeat(file, request, true)
    const [config, { feed }] = [readRelayerConfig(file), request]
    expect(feedObjections(scopeOf(config, catalogue), feedIdOf(feed), feed)).to.deep.equal([])
    const produced = await produceAep({ catalogue, feed, sources: config.sources, clock, window: MARCH_7, sequence: 1 })
    expect([produced.kind, produced.result.index.scaled]).to.deep.equal(['aep', '800000000'])
    await setRepeat(file, request, false)
    expect(readRelayerConfig(file).sources).to.deep.equal({})
  })
})
