import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createCertificate } from '@nexus/cover/backtest/certificate'
import { createStudy } from '@nexus/cover/backtest/from-data'
import { checkCertificate } from '@nexus/cover/backtest/node/check-certificate'
import { backtestInThreads } from '@nexus/cover/backtest/node/threads'
import { backtestEveryPlace, backtestReports } from '@nexus/cover/backtest/run'
import { offerDesign } from '@nexus/cover/design/offers'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { expect } from 'chai'
import { readPlaces } from '../../../../dapp/src/studio/engine/places.ts'
import { openHistory } from '../../../../dapp/src/studio/engine/pricing.ts'
import { examineDesigns } from '../../../../services/cli/src/doctor/designs.ts'
import { draftFor, ownFile, phase } from '../studio/drafts.ts'
import { HITS, offersOnOneFeed, QUAKES, TRACKS } from './events.ts'

const catalogue = loadCatalogue()
const FILES = { 'tracks.csv': TRACKS, 'quakes.geojson': QUAKES }
const NORTH_BOX = { south: 16.8, north: 17.8, west: -63.2, east: -62.2 }
const BOXES =
  'place,south,north,west,east,lat,lon,people\nNorth,16.8,17.8,-63.2,-62.2,17.3,-62.7,9\nSouth,12.7,13.7,-60,-59,13.2,-59.5,7\n'
const COORDINATES = 'place,lat,lon\nNorth,17.3,-62.7\nSouth,13.2,-59.5\n'
const withColumn = (table: string, name: string, ...cells: string[]) =>
  table.replace(/.+/g, (row, at) => `${row},${at === 0 ? name : (cells.shift() ?? '')}`)

const base = { name: 'Islands', limit: '1000 USD', places: 'places.csv', season: '06-01..11-30' }
const wind = {
  ...base,
  station: 'tracks.csv',
  variables: { wind: { unit: 'kn', calendar: 'event' } },
  closingRows: true,
  index: 'sum(100 * (wind >= 96))',
  pays: '0: 0 %, 100: 100 %',
  versions: { models: { expression: '2.0.0' }, sources: { variables: '3.0.0' } },
}
const pressure = {
  ...base,
  station: 'tracks.csv',
  closingRows: true,
  index: 'storm-pressure',
  pays: '980 hPa: 0 %, 930 hPa: 100 %',
}
const quake = { ...base, station: 'quakes.geojson', index: 'quake-max-magnitude', pays: 'from 6.5: 100 %' }

const study = (design: object, places: string) =>
  createStudy(catalogue, { design: JSON.stringify(design), files: { ...FILES, 'places.csv': places } })

async function paidYears(design: object, places: string) {
  const found = await backtestEveryPlace(study(design, places))
  return Object.fromEntries(
    found.map(({ name, report, problem }) => {
      expect(report?.counted, problem).to.equal(20)
      return [name, report?.years.flatMap(({ year, payout }) => (payout?.assets ? year : []))]
    }),
  )
}

describe('places in one table of events', () => {
  const eachNamesTable = withColumn(BOXES, 'station', 'tracks.csv', 'tracks.csv')

  it("measures each place in its own box, before the design's, wherever the table is named", async () => {
    const boxed = { ...wind, settings: NORTH_BOX }
    expect(await paidYears(wind, BOXES)).to.deep.equal(HITS)
    expect(await paidYears(boxed, eachNamesTable)).to.deep.equal(HITS)
    expect(await paidYears({ ...boxed, station: undefined }, eachNamesTable)).to.deep.equal(HITS)
    const variables = { wind: { ...wind.variables.wind, settings: { area: '17 -63, 18 -63, 18 -62' } } }
    expect(await paidYears({ ...wind, variables }, BOXES)).to.deep.equal(HITS)
    expect(await paidYears({ ...pressure, settings: NORTH_BOX }, BOXES)).to.deep.equal(HITS)
  })

  it('measures storms in a circle, at points, or at the coordinates of each place', async () => {
    const tracks = { ...wind, versions: undefined, variables: { wind: { ...wind.variables.wind, format: 'storms' } } }
    const circles = withColumn(COORDINATES, 'radiusKm', '60', '60')
    expect(await paidYears(tracks, circles)).to.deep.equal(HITS)
    // The eye of each storm goes over the coordinates, and its wall before and after it.
    expect(await paidYears(tracks, COORDINATES)).to.deep.equal(HITS)
    const points = withColumn(COORDINATES, 'points', '"30 -80"', '"17.4 -62.7, 13.3 -59.5"')
    const both = [...HITS.North, ...HITS.South].sort()
    expect(await paidYears({ ...tracks, settings: NORTH_BOX }, points)).to.deep.equal({ North: [], South: both })
    expect(() => study(wind, circles)).to.throw(/a circle or points need a newer reader/)
  })

  it('measures earthquakes in a circle around each place', async () => {
    expect(await paidYears({ ...quake, settings: { radiusKm: 50 } }, COORDINATES)).to.deep.equal(HITS)
    const settings = { lat: 17.3, lon: -62.7, radiusKm: 50 }
    const radii = withColumn(COORDINATES, 'Radius (km)', '5', '30')
    expect(await paidYears({ ...quake, settings }, radii)).to.deep.equal({ ...HITS, North: [] })
  })

  it('sells each place on a feed with its own region', async () => {
    const sold = async (design: object, places: string) =>
      (await offerDesign(study(design, places), { year: 2030 })).offers.map(({ terms }) => terms?.feed)
    const storms = await sold({ ...wind, settings: NORTH_BOX }, BOXES)
    expect(storms.map(feed => feed?.source.options['wind.south'])).to.deep.equal(['16.8', '12.7'])
    const quakes = await sold({ ...quake, settings: { radiusKm: 50 } }, COORDINATES)
    expect(quakes.map(feed => Number(feed?.params['lat']))).to.deep.equal([17.3, 13.2])
  })

  it('keeps the regions of so many places that they go to threads', async () => {
    const rows = Array.from({ length: 24 }, (_, n) => `P${n},${n === 23 ? '13.2,-59.5' : '17.3,-62.7'}`)
    const many = study({ ...quake, settings: { radiusKm: 50 } }, ['place,lat,lon', ...rows].join('\n'))
    const reports = await backtestReports({ ...many, host: { ...many.host, backtestInParallel: backtestInThreads } })
    expect(reports.slice(-2).map(({ paid, design }) => [paid, design.region?.['lat']])).to.deep.equal([
      [2, '17.3'],
      [3, '13.2'],
    ])
  })

  it('refuses one region for places that have only coordinates, with both choices', async () => {
    const refused = (design: object, message: RegExp, places = COORDINATES) =>
      assert.rejects(paidYears(design, places), { code: 'shared-region', message })
    await refused({ ...wind, settings: NORTH_BOX }, /Either give each place its own box .*, or remove south, north/)
    await refused({ ...pressure, settings: NORTH_BOX }, /Either give each place its own south/)
    const settings = { lat: 17.3, lon: -62.7, radiusKm: 50 }
    await refused({ ...quake, settings }, /Either give each place its own radiusKm, or remove lat, lon/)
    const sameFile = withColumn(COORDINATES, 'station', 'tracks.csv', 'tracks.csv')
    await refused({ ...wind, station: undefined }, /North and South would both be paid for all events/, sameFile)
  })

  it('refuses a column that could place the cover, but would not', () => {
    const rain = { ...base, station: 'tracks.csv', pays: '60 mm: 0 %, 20 mm: 100 %' }
    const cases: [object, string, RegExp][] = [
      [wind, withColumn(COORDINATES, 'radius', '50', '50'), /line 2: the column "radius" would not place/],
      [wind, withColumn(BOXES, 'area', '"17.1 -63.0, 18.1 -63.0"'), /the column "area"/],
      [wind, withColumn(BOXES, 'radiusKm', '50'), /a place has one region/],
      [wind, BOXES.replace('12.7,', ','), /line 3: write south, north, west and east/],
      [wind, BOXES.replace('12.7,13.7', '13.7,12.7'), /south below north/],
      [wind, withColumn(COORDINATES, 'points', '95 10'), /write up to 16 points/],
      [wind, COORDINATES.replace('13.2', '13°12N'), /line 3: write lat and lon in decimal degrees/],
      [wind, 'place,radiusKm\nNorth,50\n', /North: lat and lon are missing/],
      [wind, withColumn(BOXES, 'station', 'other.csv'), /all places read tracks.csv/],
      [{ ...wind, settings: NORTH_BOX }, `${BOXES}Far,,,,,20,-70,1\n`, /Far: other places have their own region/],
      [quake, BOXES, /earthquakes count in a circle/],
      [quake, COORDINATES, /radiusKm is missing/],
      [pressure, withColumn(COORDINATES, 'radiusKm', '50', '50'), /needs a box/],
      [rain, BOXES, /south, north, west, east would have no effect/],
    ]
    for (const [design, places, message] of cases) expect(() => study(design, places)).to.throw(message)
    expect(study(wind, withColumn(BOXES, 'area', '750', '344')).design.places).to.have.length(2)
    expect(study(rain, 'place,north,points,account\nA,9981200,12,0012-77\n').design.places).to.have.length(1)
  })

  it("keeps a member's account, and refuses one with a wrong checksum", () => {
    const account = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8'
    const read = (cell: string) => study(wind, withColumn(BOXES, 'account', cell)).design.places
    expect(read(account.toLowerCase()).map(one => one.account)).to.deep.equal([account, undefined])
    for (const wrong of [account.replace('C5', 'c5'), 'treasury', `0x${'0'.repeat(40)}`])
      expect(() => read(wrong)).to.throw(/line 2: the account of North must be an address/)
  })

  it('repeats a certificate, also an earlier one whose places shared a region', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'nexus-regions-'))
    try {
      writeFileSync(join(folder, 'tracks.csv'), TRACKS)
      const earlier = withColumn(COORDINATES, 'station', 'tracks.csv', 'tracks.csv')
      for (const [places, paid] of [
        [eachNamesTable, [2, 3]],
        [earlier, [2, 2]],
      ] as const) {
        const made = study({ ...wind, settings: NORTH_BOX, station: undefined }, places)
        const reports = await backtestReports({ ...made, isCertified: true })
        expect(reports.map(report => report.paid)).to.deep.equal(paid)
        const stored = JSON.parse(JSON.stringify(createCertificate(made.design.written, reports)))
        await checkCertificate(stored, join(folder, 'certificate.json'))
      }
    } finally {
      rmSync(folder, { recursive: true })
    }
  })

  it('lets the doctor name the designs and pool files whose places share a feed', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'nexus-regions-'))
    try {
      const write = (name: string, json: object) => writeFileSync(join(folder, name), JSON.stringify(json))
      writeFileSync(join(folder, 'places.csv'), COORDINATES)
      write('design.json', { ...wind, settings: NORTH_BOX })
      write('own-pool.json', await offerDesign(study(wind, BOXES), { year: 2030 }).then(({ offers }) => ({ offers })))
      write('shared-pool.json', { offers: await offersOnOneFeed(2030) })
      const [design, pool, ...others] = (await examineDesigns(folder)).map(({ found }) => found)
      expect(design).to.include('design.json: North has only coordinates')
      expect(pool).to.include('shared-pool.json: "North", "South" share one feed')
      expect(others).to.deep.equal([])
    } finally {
      rmSync(folder, { recursive: true })
    }
  })

  it("prices the places of the user's table in the studio", async () => {
    const draft = draftFor('storm', { dataset: 'tracks', phases: [phase('06-01', '11-30', '980', '930')] })
    const opened = readPlaces(draft, { name: 'places.csv', bytes: Buffer.from(eachNamesTable) })
    const { places } = await openHistory(ownFile(TRACKS))({ ...draft, ...opened })
    expect(places.map(({ name, price }) => [name, price?.paid])).to.deep.equal([
      ['North', 2],
      ['South', 3],
    ])
  })
})
