import { createDownloader } from '@nexus/evidence/packs/downloader'
import type { FetchRules } from '@nexus/evidence/packs/fetch-rules'
import { expect } from 'chai'
import { thrownBy } from './support.ts'

const ROWS = [1, 2, 3, 4, 5]
type Service = (url: URL) => unknown
const offsetOf = (url: URL, name: string) => Number(url.searchParams.get(name))
const from = (offset: number) => ROWS.slice(offset, offset + 2)

/** FHIR R4, RESTful API, "Paging". The links are opaque; these are shaped like those of HAPI, whose proxy has TLS. */
const fhir: Service = url => {
  const offset = offsetOf(url, '_getpagesoffset')
  const next = { relation: 'next', url: `http://data.example/fhir?_getpages=a1&_getpagesoffset=${offset + 2}` }
  const entry = from(offset).map(n => ({ resource: { resourceType: 'MeasureReport', n }, search: { mode: 'match' } }))
  return {
    resourceType: 'Bundle',
    total: 5,
    link: [{ relation: 'self', url: url.href }, ...(offset < 4 ? [next] : [])],
    entry: [...entry, { resource: { resourceType: 'OperationOutcome' }, search: { mode: 'outcome' } }],
  }
}

/** pro.arcgis.com, "Web feature layer query patterns": the flag is false or absent on the last page. */
const arcgis: Service = url => {
  const offset = offsetOf(url, 'resultOffset')
  const flag = offset < 4 ? { exceededTransferLimit: true } : {}
  const features = from(offset).map(n => ({ attributes: { n } }))
  return url.searchParams.get('f') === 'geojson' ? { features, properties: flag } : { features, ...flag }
}

/** OGC API - Features, Part 1: `next` is a link, which may be relative. */
const ogc: Service = url => {
  const offset = offsetOf(url, 'offset')
  const links = offset < 4 ? [{ rel: 'next', type: 'application/geo+json', href: `?offset=${offset + 2}` }] : []
  return { type: 'FeatureCollection', numberMatched: 5, features: from(offset).map(n => ({ n })), links }
}

/** DHIS2's class `Pager` counts from 1. Analytics have it in `metaData`. */
const dhis2: Service = url => {
  const page = offsetOf(url, 'page') || 1
  const [pager, rows] = [{ page, pageCount: 3, total: 5, pageSize: 2 }, from(2 * page - 2).map(n => ({ n }))]
  return url.pathname.includes('analytics') ? { metaData: { pager }, rows } : { pager, dataElements: rows }
}

async function pagesOf(service: Service, path = 'data', rules: FetchRules = {}) {
  const fetch: typeof globalThis.fetch = async url => {
    const answer = service(new URL(`${url}`))
    return answer instanceof Response ? answer : Response.json(answer)
  }
  const pages = await createDownloader({ fetch, rules }).pages(`https://data.example/${path}`)
  const texts = pages.map(({ bytes }) => Buffer.from(bytes).toString()).join()
  return { urls: pages.map(({ url }) => url), rows: [...texts.matchAll(/"n":(\d+)/g)].map(([, n]) => Number(n)) }
}

describe('an answer in pages', () => {
  for (const [name, service, path, last] of [
    ['FHIR', fhir, 'fhir/MeasureReport', 'fhir?_getpages=a1&_getpagesoffset=4'],
    ['ArcGIS', arcgis, 'query?where=a%20%3D1&f=json', 'query?where=a%20%3D1&f=json&resultOffset=4'],
    ['ArcGIS as GeoJSON', arcgis, 'query?f=geojson', 'query?f=geojson&resultOffset=4'],
    ['OGC API', ogc, 'items', 'items?offset=4'],
    ['DHIS2', dhis2, 'api/dataElements', 'api/dataElements?page=3'],
    [
      'DHIS2 analytics',
      dhis2,
      'api/analytics?dimension=dx:a&dimension=pe:b',
      'api/analytics?dimension=dx:a&dimension=pe:b&page=3',
    ],
  ] as const)
    it(`of ${name} is followed to its last page`, async () => {
      const { urls, rows } = await pagesOf(service, path)
      expect(rows).to.deep.equal(ROWS)
      expect([urls.length, urls[2]]).to.deep.equal([3, `https://data.example/${last}`])
    })

  it('of another kind is followed as its description says', async () => {
    const service: Service = url => ({
      data: from(offsetOf(url, 'skip')).map(n => ({ n })),
      more: offsetOf(url, 'skip') < 4,
    })
    expect((await pagesOf(service)).rows).to.deep.equal([1, 2])
    const paging = { kind: 'offset', param: 'skip', rows: 'data', more: 'more' } as const
    expect((await pagesOf(service, 'data', { paging })).rows).to.deep.equal(ROWS)
  })

  it('is tried again later if a page fails, is an error with status 200, or lacks rows', async () => {
    const lastIs =
      (service: Service, last: () => unknown): Service =>
      url =>
        /ffset=4/.test(url.search) ? last() : service(url)
    for (const service of [
      lastIs(fhir, () => new Response('the search has expired', { status: 410 })),
      lastIs(arcgis, () => ({ error: { code: 400, message: 'Unable to perform query' } })),
      lastIs(fhir, () => ({ resourceType: 'Bundle', total: 4 })),
      lastIs(ogc, () => ({ features: [] })),
    ]) {
      const { code, exitCode, details } = await thrownBy(() => pagesOf(service))
      expect([code, exitCode, details['status']]).to.deep.equal(['source-unavailable', 75, undefined])
    }
  })

  it('is refused if it goes in a circle, never ends, or leads to another server', async () => {
    let asked = 0
    const linking =
      (href: () => string): Service =>
      () => ({ features: [asked++], links: [{ rel: 'next', href: href() }] })
    for (const [service, code, requests] of [
      [() => ({ features: [1], exceededTransferLimit: ++asked > 0 }), 'source-refused', 2], // it ignores the offset
      [linking(() => '/data'), 'source-refused', 1],
      [linking(() => 'https://other.example/2'), 'source-refused', 1],
      [linking(() => `?after=${asked}`), 'too-many-pages', 100],
    ] as const) {
      asked = 0
      expect([(await thrownBy(() => pagesOf(service))).code, asked]).to.deep.equal([code, requests])
    }
  })
})
