import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect } from 'chai'
import * as fc from 'fast-check'
import { parse as parseFirst } from '../../../oracles/sources/usgs-geojson/parse.ts'
import { request, tooMany } from '../../../oracles/sources/usgs-geojson/request.ts'
import { merge, parse, recognises } from '../../../oracles/sources/usgs-geojson/v2/parse.ts'
import type { Coverage } from '../../../oracles/types.ts'
import { refusalOf, utf8, vegaFile, windowOf } from '../support/data.ts'
import { mutations } from '../support/hostile.ts'

const GENERATED = Date.parse('2021-05-20T12:00:00Z')
const SERVICE = 'https://earthquake.usgs.gov/fdsnws/event/1/query'
const FEEDS = 'https://earthquake.usgs.gov/earthquakes/feed/v1.0/summary'

const properties = {
  mag: 5.6,
  place: '12 km W of Sampletown',
  time: Date.parse('2021-05-10T03:04:05.678Z'),
  updated: Date.parse('2021-05-11T00:00:00Z'),
  status: 'reviewed',
  ids: ',us9000zz,ci77,',
  magType: 'mww',
  type: 'earthquake',
}
const feature = (change: object = {}, outer: object = {}) => ({
  type: 'Feature',
  properties: { ...properties, ...change },
  geometry: { type: 'Point', coordinates: [-10.25, 45.5, 33.1] },
  id: 'us9000zz',
  ...outer,
})
const collection = (features: unknown[], metadata: object = {}) =>
  JSON.stringify({
    type: 'FeatureCollection',
    metadata: { generated: GENERATED, url: `${FEEDS}/all_week.geojson`, count: features.length, ...metadata },
    features,
  })
const read = (text: string, options = {}) => parse(utf8(text), options)
const refuse = (text: string) => refusalOf(() => read(text)).code
const coverageOf = (url: string): Coverage => read(collection([], { url })).coverage
const asked = (query: string): Coverage => coverageOf(`${SERVICE}?${query}`)

const HEADER = `time,latitude,longitude,depth,mag,magType,nst,gap,dmin,rms,net,id,updated,place,type,horizontalError,depthError,magError,magNst,status,locationSource,magSource`
const row = (change: Record<string, string> = {}) => {
  const cells: Record<string, string> = {
    ...{ time: '2021-05-10T03:04:05.678Z', latitude: '45.50', longitude: '-10.25', depth: '33.1', mag: '5.60' },
    ...{ magType: 'mww', net: 'us', id: 'us9000zz', updated: '2021-05-11T00:00:00.000Z' },
    ...{ place: '"12 km W of ""Old"" Sampletown, Nowhere"', type: 'earthquake', status: 'reviewed', ...change },
  }
  return HEADER.split(',')
    .map(name => cells[name] ?? '')
    .join(',')
}
const csv = (...rows: string[]) => `${[HEADER, ...rows].join('\n')}\n`

describe('usgs-geojson source, version 2', () => {
  describe('GeoJSON', () => {
    it('reads a real week as version 1 does', () => {
      const bytes = vegaFile('earthquakes.json')
      const { observations, coverage, understood } = parse(bytes, { service: 'all_week' })
      expect({ observations, coverage }).to.deep.equal(parseFirst(bytes, {}))
      expect(understood).to.equal('USGS summary feed, 1,707 earthquakes, 2018-01-31 to 2018-02-07')
    })

    it('reads events without status, type, magnitude, depth or place', () => {
      const bare = { status: null, type: null, mag: null, magType: null, place: null, ids: null, updated: null }
      const geometry = { type: 'Point', coordinates: [1, 2, null] }
      const [event] = read(collection([feature(bare, { geometry })])).observations
      expect(event).to.deep.equal({
        id: 'us9000zz',
        time: '2021-05-10T03:04:05.678Z',
        value: null,
        unit: 'magnitude',
        quality: 'unknown',
        attributes: {
          ...{ type: null, status: null, magType: null, lat: '2', lon: '1', depthKm: null },
          ...{ updated: null, ids: ',us9000zz,', place: null },
        },
      })
    })

    it('keeps the digits of numbers', () => {
      const text = collection([feature()]).replace('"mag":5.6', '"mag":5.60').replace('45.5', '0.012300000000000000467')
      const [event] = read(text).observations
      expect([event?.value, event?.attributes['lat']]).to.deep.equal(['5.60', '0.012300000000000000467'])
    })

    it('reads a file that begins with a byte order mark, or is written over many lines', () => {
      expect(read(`\uFEFF${collection([feature()])}`).observations).to.have.length(1)
      const pretty = JSON.stringify(JSON.parse(collection([feature(), feature({}, { id: 'b' })])), null, 2)
      expect(read(pretty.replaceAll('\n', '\r\n')).observations.map(({ id }) => id)).to.deep.equal(['us9000zz', 'b'])
      expect(read(pretty.replace('"features": [', '"features" : [ ')).observations).to.have.length(2)
    })
  })

  describe('what an answer covers', () => {
    it('reads the times that the search page writes', () => {
      const span = { from: '2021-05-01T00:00:00.000Z', to: '2021-05-07T23:59:59.000Z' }
      for (const space of ['%20', '+', 'T'])
        expect(
          coverageOf(`${SERVICE}.geojson?starttime=2021-05-01${space}00:00:00&endtime=2021-05-07${space}23:59:59`),
          space,
        ).to.include(span)
      expect(asked('starttime=2021-05-01T00:00:00+00:00&endtime=2021-05-07T23:59:59Z')).to.include(span)
    })

    it('takes a parameter twice with one value, and none that is empty', () => {
      const { from, limits } = asked(
        'starttime=2021-05-01&orderby=time&endtime=2021-05-07&orderby=time&minmagnitude=&maxmagnitude=9&',
      )
      expect([from, limits]).to.deep.equal(['2021-05-01T00:00:00.000Z', { maxmagnitude: '9' }])
      expect(asked('starttime=2021-05-01&starttime=2021-05-02&endtime=2021-05-07').from).to.equal(null)
    })

    it('knows the defaults of the service: 30 days up to the answer', () => {
      expect(asked('format=geojson')).to.include({ from: '2021-04-20T12:00:00.000Z', to: '2021-05-20T12:00:00.000Z' })
      expect(asked('starttime=2021-05-01&endtime=2021-06-01').to).to.equal('2021-05-20T12:00:00.000Z')
      for (const query of ['starttime=yesterday', 'starttime=%zz', '=5'])
        expect(asked(query).from, query).to.equal(null)
    })

    it('covers what a summary feed spans, from its least magnitude', () => {
      const week = { from: '2021-05-13T12:00:00.000Z', to: '2021-05-20T12:00:00.000Z' }
      expect(coverageOf(`${FEEDS}/all_week.geojson`))
        .to.include(week)
        .and.not.to.have.property('limits')
      expect(coverageOf(`${FEEDS}/4.5_week.geojson`)).to.deep.include({ ...week, limits: { minmagnitude: '4.5' } })
      expect(coverageOf(`${FEEDS}/significant_week.geojson`).limits).to.deep.equal({ feed: 'significant' })
      for (const name of ['all_year', 'constructor', '__proto___week'])
        expect(coverageOf(`${FEEDS}/${name}.geojson`).from, name).to.equal(null)
    })

    it('says in one line what it took the file for', () => {
      const url = `${SERVICE}?starttime=2021-05-01&endtime=2021-05-08&minmagnitude=4.5`
      expect(read(collection([feature()], { url })).understood).to.equal(
        'USGS event query, 1 earthquake, 2021-05-01 to 2021-05-08, from M 4.5',
      )
    })

    it('knows when an answer was cut off', () => {
      const truncated = (metadata: object, query = '') =>
        read(collection([feature()], { url: `${SERVICE}?${query}`, ...metadata })).coverage.truncated
      expect(truncated({})).to.equal(false)
      expect(truncated({}, 'limit=2&offset=1')).to.equal(false)
      for (const metadata of [{ count: 2 }, { limit: 1 }, { offset: 2 }])
        expect(truncated(metadata), JSON.stringify(metadata)).to.equal(true)
      for (const query of ['limit=1', 'limit=x', 'offset=2']) expect(truncated({}, query), query).to.equal(true)
    })
  })

  describe('catalogue CSV', () => {
    it('reads an event with the digits that it was printed with', () => {
      const { observations, coverage, understood } = read(csv(row()))
      expect(observations).to.deep.equal([
        {
          id: 'us9000zz',
          time: '2021-05-10T03:04:05.678Z',
          value: '5.60',
          unit: 'magnitude',
          quality: 'reviewed',
          attributes: {
            ...{ type: 'earthquake', status: 'reviewed', magType: 'mww', lat: '45.50', lon: '-10.25', depthKm: '33.1' },
            ...{ updated: Date.parse('2021-05-11'), ids: ',us9000zz,', place: '12 km W of "Old" Sampletown, Nowhere' },
          },
        },
      ])
      expect(coverage).to.deep.equal({ from: null, to: null, generatedAt: null, truncated: false })
      expect(understood).to.equal('USGS catalogue CSV, 1 earthquake, time covered not stated')
    })

    it('covers the time that its options state', () => {
      const { from, to } = read(csv(row()), { from: '2021-05-01', to: '2021-06-01' }).coverage
      expect([from, to]).to.deep.equal(['2021-05-01T00:00:00.000Z', '2021-06-01T00:00:00.000Z'])
      expect(refusalOf(() => read(csv(row()), { to: '2021-05-01' })).code).to.equal('missing-param')
      for (const options of [
        { from: '2021-05-02', to: '2021-05-01' },
        { from: 'May', to: '' },
      ])
        expect(refusalOf(() => read(csv(row()), options)).code, JSON.stringify(options)).to.equal('bad-param')
    })

    it('leaves open what an empty cell or a missing column does not say', () => {
      const [event] = read(csv(row({ mag: '', depth: '', status: '', type: '' }))).observations
      expect(event).to.include({ value: null, quality: 'unknown' })
      expect(event?.attributes).to.include({ depthKm: null, status: null, type: null })
      const short = 'id,mag,depth,longitude,latitude,time\nus1,4,10,2,1,2021-05-10 03:04:05\n'
      expect(read(short).observations[0]).to.include({ id: 'us1', value: '4', time: '2021-05-10T03:04:05.000Z' })
    })

    it('reads several answers put together, and a sheet saved by a spreadsheet', () => {
      expect(read(csv(row(), HEADER, row({ id: 'b' }))).observations).to.have.length(2)
      const semicolons =
        '\uFEFFtime;latitude;longitude;depth;mag;id\r\n2021-05-10T03:04:05Z;1;2;10;4.1;us1\r\n;;;;;\r\n'
      expect(read(semicolons).observations.map(({ value }) => value)).to.deep.equal(['4.1'])
    })

    it('takes exactly 20,000 events for an answer that was cut off', () => {
      const rows = Array.from({ length: 20_000 }, (_, i) => `2021-05-10,1,2,3,4,us${i}`)
      const truncated = (lines: readonly string[]) =>
        read(['time,latitude,longitude,depth,mag,id', ...lines].join('\n')).coverage.truncated
      expect(truncated(rows)).to.equal(true)
      expect(truncated(rows.slice(1))).to.equal(false)
    })

    it('refuses what is no number, time or place on Earth, with its line', () => {
      for (const [change, code] of [
        [{ mag: '5,6x' }, 'bad-field'],
        [{ mag: 'NaN' }, 'bad-field'],
        [{ time: '10/05/2021' }, 'bad-field'],
        [{ time: '' }, 'bad-field'],
        [{ id: '' }, 'bad-field'],
        [{ latitude: '' }, 'bad-field'],
        [{ latitude: '91' }, 'out-of-range'],
        [{ mag: '11' }, 'out-of-range'],
      ] as const)
        expect(
          refusalOf(() => read(csv(row({ id: 'a' }), row(change)))),
          JSON.stringify(change),
        ).to.deep.equal({ code, line: 3 })
      expect(refuse(csv(row(), row()))).to.equal('duplicate-id')
      expect(refuse('date,rain\n2021-05-10,4\n')).to.equal('not-usgs')
    })
  })

  describe('recognition', () => {
    const start = (bytes: Uint8Array) => recognises(bytes.subarray(0, 4096))

    it('knows its files by their first bytes', () => {
      expect(start(vegaFile('earthquakes.json'))).to.equal(true)
      expect(start(utf8(`\uFEFF \n${collection([feature()])}`))).to.equal(true)
      expect(start(utf8(csv(row({ place: 'é'.repeat(5000) }))))).to.equal(true)
      expect(start(new Uint8Array(Buffer.from(`\uFEFF${csv(row())}`, 'utf16le')))).to.equal(true)
    })

    it('takes nothing else', () => {
      for (const text of [
        '',
        '{}',
        '[1]',
        'date,rain\n2021-05-10,4\n',
        '{"type":"FeatureCollection","features":[]}',
        'PK\x03\x04',
      ])
        expect(start(utf8(text)), text).to.equal(false)
      expect(start(vegaFile('seattle-weather.csv'))).to.equal(false)
    })
  })

  describe('hostile input', () => {
    it('is refused where it is no JSON or no GeoJSON of events', () => {
      for (const text of ['{', '{"a":NaN}', '{"a":1,}', "{'a':1}", '{"a":01}', '{"features":[1', '{"features":[}'])
        expect(refuse(text), text).to.match(/^not-(json|geojson)$/)
      const one = JSON.stringify(feature())
      for (const list of [`[,${one}]`, `[${one},]`, `[${one} ${one}]`, `[${one}}`, `[${one}`, '[,]'])
        expect(refuse(`{"type":"FeatureCollection","features":${list}}`), list.slice(-20)).to.equal('not-json')
      for (const text of ['[]', '{}', '{"type":"FeatureCollection"}', '{"type":"FeatureCollection","features":{}}'])
        expect(refuse(text), text).to.equal('not-geojson')
      for (const text of ['', 'null', '1', '"x"']) expect(refuse(text), text).to.equal('not-usgs')
      expect(refuse(collection([null]))).to.equal('not-geojson')
      expect(refusalOf(() => parse(new Uint8Array([0x7b, 0xff, 0x7d]), {})).code).to.equal('not-utf8')
    })

    it('finds the list of events only where it belongs', () => {
      const decoy = collection([feature()]).replace('{', '{"a":{"features":[1,2]},"b":"\\"features\\":[",')
      expect(read(decoy).observations).to.have.length(1)
    })

    it('is refused for nesting, keys and strings that could mislead a reader', () => {
      expect(refuse('['.repeat(5_000_000))).to.equal('too-deep')
      expect(refuse('{"a":1,"a":2}')).to.equal('duplicate-key')
      expect(refuse('{"m\\u0061g":1}')).to.equal('escaped-key')
      expect(refuse('{"__proto__":{}}')).to.equal('forbidden-key')
      expect(refuse(collection([feature()]).replace('"12 km', '"\\ud83d'))).to.equal('lone-surrogate')
      expect(refuse(collection([feature(), feature()]))).to.equal('duplicate-id')
    })

    it('is refused for fields of another kind or out of range', () => {
      for (const change of [
        { time: '1' },
        { time: null },
        { time: 1e15 },
        { mag: '6.4' },
        { status: 1 },
        { status: '' },
      ])
        expect(refuse(collection([feature(change)])), JSON.stringify(change)).to.equal('bad-field')
      for (const coordinates of [
        [1, 2],
        ['1', 2, 3],
        [null, 2, 3],
      ])
        expect(refuse(collection([feature({}, { geometry: { type: 'Point', coordinates } })]))).to.equal('bad-field')
      for (const coordinates of [
        [181, 0, 0],
        [0, -91, 0],
        [0, 0, 1001],
      ])
        expect(refuse(collection([feature({}, { geometry: { type: 'Point', coordinates } })]))).to.equal('out-of-range')
      for (const mag of ['1e999', '1e16', `6.${'4'.repeat(50)}`])
        expect(refuse(collection([feature()]).replace('"mag":5.6', `"mag":${mag}`)), mag).to.equal('bad-number')
    })

    it('is read or refused, never anything else', async () => {
      const samples = [collection([feature(), feature({ mag: null }, { id: 'b' })]), csv(row(), row({ id: 'b' }))]
      for (const sample of samples)
        await fc.assert(
          fc.property(mutations(utf8(sample)), bytes => {
            expect(refusalOf(() => parse(bytes, {})).code).to.be.a('string')
            expect(recognises(bytes)).to.be.a('boolean')
          }),
          { numRuns: 500, seed: 20 },
        )
    })
  })

  it('reads 200,000 earthquakes, and their index is computed, in a heap of 256 MiB (long)', async () => {
    const program = `
      import { parse } from './oracles/sources/usgs-geojson/v2/parse.ts'
      import { run } from './oracles/models/quake-max-magnitude/v2/index.ts'
      const [header, row] = ${JSON.stringify([HEADER, row()])}
      const rows = Array.from({ length: 200_000 }, (_, i) => Buffer.from('\\n' + row.replace('us9000zz', 'us' + i)))
      const bytes = Buffer.concat([Buffer.from(header), ...rows.splice(0)])
      const { observations, coverage } = parse(bytes, { from: '2021-05-01', to: '2021-06-01' })
      const window = { from: Date.parse('2021-05-01') / 1000, to: Date.parse('2021-06-01') / 1000 }
      const { index, quality } = run({ observations, coverage }, { lat: 45, lon: -10, radiusKm: 100 }, window)
      console.log(index.value, quality.used)`
    const flags = ['--max-old-space-size=256', '--no-warnings', '--input-type=module']
    const { stdout } = await promisify(execFile)(process.execPath, [...flags, '--eval', program])
    expect(stdout).to.equal('5.60 200000\n')
  })

  it('joins the answers of a window that was asked for in parts', () => {
    const part = (from: string, to: string, id: string) =>
      read(collection([feature({}, { id })], { url: `${SERVICE}?starttime=${from}&endtime=${to}&latitude=1` }))
    const { observations, coverage } = merge([
      part('2021-05-01', '2021-05-04', 'a'),
      part('2021-05-04', '2021-05-08', 'b'),
    ])
    expect(observations.map(({ id }) => id)).to.deep.equal(['a', 'b'])
    expect(coverage).to.include({ from: '2021-05-01T00:00:00.000Z', to: '2021-05-08T00:00:00.000Z' })
  })

  describe('request', () => {
    it('knows the answer that there are too many events', () => {
      const body =
        'Error 400: Bad Request\n\n31415 matching events exceeds search limit of 20000. Modify the search to match fewer events.'
      expect(tooMany(400, body)).to.equal(true)
      expect(tooMany(400, 'Error 400: Bad Request\n\nBad starttime value "x".')).to.equal(false)
      expect(tooMany(200, body)).to.equal(false)
    })

    it('asks for the events service also with the options of this version', () => {
      const window = windowOf('2021-05-01', '2021-05-08')
      const input = { params: { lat: '1', lon: '2', radiusKm: '100' }, window, baseUrl: null }
      const { url } = request({ ...input, options: { service: 'fdsn', from: '2021-05-01', to: '2021-05-08' } })
      expect(new URL(url).searchParams.get('maxradiuskm')).to.equal('123')
    })
  })
})
