import type { RequestListener } from 'node:http'
import { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { feedSpecOfDataset } from '@nexus/evidence/packs/feed-spec'
import { type ObtainOptions, obtainSource } from '@nexus/evidence/packs/fetch'
import { retryAfterMs } from '@nexus/evidence/packs/retry-after'
import type { NexusError } from '@nexus/kit/errors'
import { expect } from 'chai'
import { vegaFile, windowOf } from '../../../oracles/support/data.ts'
import { serving } from './support.ts'

const catalogue = loadCatalogue()
const window = windowOf('2018-02-01', '2018-02-07')
const now = Date.parse('2026-01-02T03:04:05Z') / 1000
const place = { lat: '23.9769', lon: '121.6044', radiusKm: '50' }
const feed = feedSpecOfDataset(catalogue, 'usgs-comcat', 'quake-max-magnitude', place)

const over = async (baseUrl: string, more: Partial<ObtainOptions> = {}) => {
  const access = { kind: 'http', baseUrl, licence: 'public-domain' } as const
  const { inputs } = await obtainSource({ catalogue, feed, window, access, clock: { nowSeconds: () => now }, ...more })
  return inputs
}
/** The error that a source's answer leads to. */
const refusalOf = (listener: RequestListener, more: Partial<ObtainOptions> = {}): Promise<NexusError> =>
  serving(listener, baseUrl =>
    over(baseUrl, more).then(
      () => expect.fail('the answer was taken'),
      error => error,
    ),
  )

describe('compressed answers', () => {
  const body = vegaFile('earthquakes.json')
  const compressed = { gzip: gzipSync(body), deflate: deflateSync(body), br: brotliCompressSync(body) }

  for (const [encoding, bytes] of Object.entries(compressed))
    it(`asks for ${encoding} and keeps the document itself`, () =>
      serving(
        (request, response) => {
          expect(request.headers['accept-encoding']).to.match(new RegExp(`\\b${encoding}\\b`))
          response.writeHead(200, { 'content-encoding': encoding, 'content-length': bytes.length }).end(bytes)
        },
        async baseUrl => expect((await over(baseUrl))[0]?.bytes).to.deep.equal(body),
      ))

  it('gives up early on a small answer that unpacks to a huge one', async () => {
    const bomb = gzipSync(Buffer.alloc(2 ** 26))
    expect(bomb.length).to.be.lessThan(100_000)
    const error = await refusalOf(
      (_, response) => response.writeHead(200, { 'content-encoding': 'gzip', 'content-length': bomb.length }).end(bomb),
      { maxBytes: 100_000 },
    )
    expect(error).to.include({ code: 'input-too-large', exitCode: 2 })
    expect(error.details['bytes']).to.be.within(100_001, 400_000)
  })

  it('takes no half of a compressed answer', async () => {
    const { gzip } = compressed
    const error = await refusalOf((_, response) => {
      response.writeHead(200, { 'content-encoding': 'gzip', 'content-length': gzip.length })
      response.write(gzip.subarray(0, gzip.length / 2), () => response.destroy())
    })
    expect(error).to.include({ code: 'source-unavailable', exitCode: 75 })
  })

  it('refuses a compression it did not ask for', async () => {
    const error = await refusalOf((_, response) => response.writeHead(200, { 'content-encoding': 'zip' }).end(body))
    expect(error).to.include({ code: 'source-refused', exitCode: 2 })
    expect(error.message).to.include('"zip"')
  })
})

describe('redirects', () => {
  /** Sends on from /hop/1 to /hop/2 and so on, and has the document at the last. */
  const hops =
    (last: number): RequestListener =>
    ({ url = '' }, response) => {
      const hop = Number(/^\/hop\/(\d+)$/.exec(url)?.[1] ?? 0)
      if (hop === last) response.end(`hop ${hop}`)
      else response.writeHead([301, 302, 303, 307, 308][hop % 5] ?? 0, { location: `/hop/${hop + 1}` }).end('moved')
    }

  it('are followed five times on the same host; the evidence names the address that was asked', () =>
    serving(hops(5), async baseUrl => {
      const [input] = await over(baseUrl)
      expect(Buffer.from(input?.bytes ?? []).toString()).to.equal('hop 5')
      expect(input?.url).to.match(/^http:\/\/127\.0\.0\.1:\d+\/fdsnws\/event\/1\/query\?/)
    }))

  it('are given up after five', async () => {
    const error = await refusalOf(hops(6))
    expect(error).to.include({ code: 'source-refused', exitCode: 2 })
    expect(error.message).to.include('redirects more than 5 times')
  })

  it('to another host are refused with its name, and it is never asked', async () => {
    let asked = 0
    await serving(
      (_, response) => response.end(String(asked++)),
      async elsewhere => {
        const error = await refusalOf((_, response) =>
          response.writeHead(302, { location: `${elsewhere}/moved` }).end(),
        )
        expect(error).to.include({ code: 'source-refused', exitCode: 2 })
        expect(error.message).to.include(`${elsewhere}/moved`)
        expect(error.details).to.include({ status: 302, location: `${elsewhere}/moved` })
      },
    )
    expect(asked).to.equal(0)
  })
})

describe('what a service says when it refuses', () => {
  const saying = (status: number, body: string, headers = {}) =>
    refusalOf((_, response) => response.writeHead(status, headers).end(body))

  it('stands in the message and the details, as one line of plain text', async () => {
    const page = `<!DOCTYPE html><html><head><style>p > a { color: red }</style><script>track("<p>")</script></head>
      <body><!-- <b>draft</b> --><h1>Bad&nbsp;Request</h1>\r\n<p class="x">latitude must be
      < 90\u0007\u202e</p></body></html>`
    const error = await saying(400, page)
    expect(error).to.include({ code: 'source-refused', exitCode: 2 })
    expect(error.message).to.match(/^http:\S+ answered 400: Bad Request latitude must be < 90$/)
    expect(error.details).to.include({ status: 400, answer: 'Bad Request latitude must be < 90' })
  })

  it('is cut after 300 characters, and read no further than it is needed', async () => {
    const error = await refusalOf((_, response) => {
      response.writeHead(503)
      const more = () => !response.destroyed && response.write('🌍'.repeat(1000), () => setImmediate(more))
      more() // endless
    })
    expect(error).to.include({ code: 'source-unavailable', exitCode: 75 })
    expect(error.details['answer']).to.equal(`${'🌍'.repeat(300)}…`)
  })

  it('is missing where it sent nothing: then the status says what is wrong', async () => {
    expect((await saying(404, '')).message).to.match(/ answered 404$/)
    expect((await saying(204, '')).message).to.match(/ answered 204: no document, and evidence needs one$/)
  })

  it('includes how long to wait', async () => {
    for (const [header, ms] of [
      ['120', 120_000],
      ['0', 0],
      ['Fri, 02 Jan 2026 03:05:05 GMT', 60_000],
      ['Fri, 02 Jan 2026 03:00:00 GMT', 0], // over
      ['Fri, 01 Jan 2027 00:00:00 GMT', 86_400_000],
      ['999999999999', 86_400_000],
      ['soon', null],
      ['-5', null],
    ] as const)
      expect(retryAfterMs(await saying(429, 'busy', { 'retry-after': header })), header).to.equal(ms)
    expect(retryAfterMs(await saying(503, 'down'))).to.equal(null)
    expect(retryAfterMs(new Error('something else'))).to.equal(null)
  })
})

describe('more events than the service gives at once', () => {
  interface Feature {
    id: string
    properties: { time: number }
  }
  const { features } = JSON.parse(Buffer.from(vegaFile('earthquakes.json')).toString()) as { features: Feature[] }
  features.sort((a, b) => a.properties.time - b.properties.time) // as `orderby=time-asc` has them

  /** Answers like the event service, which includes both ends of a window. */
  const eventService =
    (limit: number, asked: string[] = []): RequestListener =>
    (request, response) => {
      const url = new URL(request.url ?? '', 'https://earthquake.usgs.gov')
      asked.push(url.pathname + url.search)
      const [from, to] = ['starttime', 'endtime'].map(name => Date.parse(url.searchParams.get(name) ?? ''))
      const found = features.filter(({ properties: { time } }) => time >= Number(from) && time <= Number(to))
      if (found.length > limit)
        response
          .writeHead(400)
          .end(
            `Error 400: Bad Request\n\n${found.length} matching events exceeds search limit of ${limit}. Modify the search to match fewer events.\n`,
          )
      else {
        const metadata = { generated: now * 1000, url: url.href, status: 200, count: found.length }
        response.end(JSON.stringify({ type: 'FeatureCollection', metadata, features: found }))
      }
    }

  it('are asked for in shorter windows, whose names are in the order of time', async () => {
    const asked: string[] = []
    const [parts, whole] = [
      await serving(eventService(150, asked), baseUrl => over(baseUrl)),
      await serving(eventService(20_000), baseUrl => over(baseUrl)),
    ]
    expect(parts.length).to.be.within(10, 99)
    expect(parts[0]?.name).to.equal('usgs-comcat-01.geojson')
    expect(parts.map(({ name }) => name)).to.deep.equal(parts.map(({ name }) => name).sort())
    const urls = parts.map(({ url }) => new URL(url))
    expect(asked).to.include.members(urls.map(url => url.pathname + url.search))
    const starts = urls.map(url => url.searchParams.get('starttime'))
    const ends = urls.map(url => url.searchParams.get('endtime'))
    expect(starts).to.deep.equal(['2018-02-01T00:00:00.000Z', ...ends.slice(0, -1)])
    expect(ends.at(-1)).to.equal(new Date(window.to * 1000).toISOString())

    const [ofParts, ofWhole] = [
      await computeIndex({ catalogue, feed, window, inputs: parts }),
      await computeIndex({ catalogue, feed, window, inputs: whole }),
    ]
    expect(whole.map(({ name }) => name)).to.deep.equal(['usgs-comcat.geojson'])
    expect(ofWhole.dataset.observations.length).to.be.greaterThan(1000)
    expect(ofParts.result).to.deep.equal(ofWhole.result)
    expect(ofParts.dataset.observations).to.deep.equal(ofWhole.dataset.observations)
    expect(ofParts.dataset.coverage).to.deep.equal(ofWhole.dataset.coverage)
  })

  it("are given up with the service's own advice when even an hour has too many", async () => {
    const asked: string[] = []
    const error = await refusalOf(eventService(0, asked))
    expect(error).to.include({ code: 'source-refused', exitCode: 2 })
    expect(error.message).to.include('Modify the search to match fewer events.')
    expect(asked.length).to.be.lessThan(10) // six days are halved seven times
  })

  it('cost at most 64 requests', async () => {
    const asked: string[] = []
    const error = await refusalOf(eventService(20, asked))
    expect(error.message).to.include('more than 64 requests')
    expect(asked.length).to.be.within(32, 64)
  })

  it('count together towards the size limit', async () => {
    const largest = Math.max(
      ...(await serving(eventService(150), baseUrl => over(baseUrl))).map(({ bytes }) => bytes.length),
    )
    const error = await refusalOf(eventService(150), { maxBytes: 3 * largest })
    expect(error).to.include({ code: 'input-too-large', exitCode: 2 })
  })

  it('are no reason to split what the service refuses for another reason', async () => {
    let asked = 0
    const error = await refusalOf((_, response) => {
      asked++
      response.writeHead(400).end('Error 400: Bad Request\n\nBad starttime value')
    })
    expect(error.message).to.match(/: Error 400: Bad Request Bad starttime value$/)
    expect(asked).to.equal(1)
  })
})
