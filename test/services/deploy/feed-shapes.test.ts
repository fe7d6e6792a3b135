import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import { withVersions } from '@nexus/evidence/packs/versions'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { setRepeat } from '@nexus/evidence/relayer/operator/allow'
import { toRepeatSettings } from '@nexus/evidence/scope/repeats'
import { feedObjections } from '@nexus/evidence/scope/rules'
import { scopeOf } from '@nexus/evidence/scope/scope'
import { feedIdOf } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { zeroAddress } from 'viem'
import { compileFeed } from '../../../deploy/apply/feeds/compile.ts'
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
