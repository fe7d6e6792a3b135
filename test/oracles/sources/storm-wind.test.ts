import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect } from 'chai'
import { parseStorms as parseFirst } from '../../../oracles/sources/variables/storms.ts'
import { merge, parse } from '../../../oracles/sources/variables/v5/parse.ts'
import { listEvents, parseStorms, readStorms } from '../../../oracles/sources/variables/v5/storms/parse.ts'
import { readSite } from '../../../oracles/sources/variables/v5/storms/site.ts'
import { along, direction, distanceKm } from '../../../oracles/sources/variables/v5/storms/sphere.ts'
import { passageAtPoints, windAt } from '../../../oracles/sources/variables/v5/storms/wind.ts'
import { forArchive } from '../../../services/cover/src/sheet/storm-archive.ts'

const bytesOf = (...lines: string[]) => new TextEncoder().encode(`${lines.join('\n')}\n`)
const winds = (bytes: Uint8Array, options: Record<string, string>) =>
  parseStorms(bytes, options).observations.map(({ value }) => value)
const span = (bytes: Uint8Array, options = {}) => {
  const { from, to } = readStorms(bytes, options).coverage
  return [from, to]
}

const TABLE = ['storm,time,lat,lon,wind (kn)', 'Ada,2024-07-01 00:00,15,-60,80', 'Ada,2024-07-01 12:00,15,-62,100']
const HURDAT2 = [
  'AL012024,                ADA,      2,',
  '20240701, 0000,  , HU, 15.0N,  60.0W,  80, -999,',
  '20240701, 1200, L, HU, 15.0N,  62.0W, 100,  960,',
]
const B_DECK = [
  'AL, 01, 2024070100,   , BEST,   0, 150N,  600W,  80,  980, HU,  34, NEQ,',
  'AL, 01, 2024070100,   , BEST,   0, 150N,  600W,  80,  980, HU,  50, NEQ,',
  'AL, 01, 2024070112,   , BEST,   0, 150N,  620W, 100,  960, HU,  34, NEQ,',
]
const IBTRACS = [
  'SID,SEASON,NAME,ISO_TIME,LAT,LON,WMO_WIND,TRACK_TYPE,USA_AGENCY,USA_ATCF_ID,USA_LAT,USA_LON,USA_WIND',
  ' ,Year, , ,degrees_north,degrees_east,kts, , , ,degrees_north,degrees_east,kts',
  'S1,2024,EARLY,2023-12-05 00:00:00,-12,160, ,main,jtwc_sh,SH012024,-12,160,50',
  'N1,2024,ADA,2024-07-01 00:00:00,16,-60, ,PROVISIONAL,tcvitals,AL012024,15,-60,80',
  'N1,2024,ADA,2024-07-01 06:00:00,16,-61, ,PROVISIONAL, ,AL012024,15,-61,150',
  'N1,2024,ADA,2024-07-01 12:00:00,16,-62, ,PROVISIONAL,tcvitals,AL012024,15,-62,100',
  'N2,2024,ADA,2024-07-01 06:00:00,16,-61, ,PROVISIONAL_spur,tcvitals,AL012024,15,-61,90',
  'S2,2025,LATE,2024-12-10 06:00:00,-12,60, ,PROVISIONAL,tcvitals,SH042025,-12,60,50',
]

describe('the reader storms of variables 4.0.0', () => {
  it('reads a file once for all sites, and again if its bytes or its columns change', () => {
    const bytes = bytesOf('storm,time,lat,lon,wind (kn),gust (kn)', 'Ada,2024-07-01 00:00,15,-60,80,90')
    const read = (options: object) => readStorms(bytes, { value: 'wind (kn)', ...options }).tracks
    expect(read({ points: '15 -60' })).to.equal(read({ points: '16 -61' }))
    bytes[bytes.length - 6] = '7'.charCodeAt(0)
    expect([read({}), read({ value: 'gust (kn)' })].map(([track]) => track?.fixes[0]?.wind)).to.deep.equal([70, 90])
  })

  it('gives one storm the same wind in a table, HURDAT2, a b-deck and IBTrACS', () => {
    const files = [TABLE, HURDAT2, B_DECK, IBTRACS].map(lines => bytesOf(...lines))
    // A degree of longitude at 15° has 107.406 km, so the centre is in the circle from a quarter of the way to three quarters.
    for (const bytes of files) {
      const [event, ...others] = parseStorms(bytes, { circle: '15 -61 53.7' }).observations
      expect([event?.value, event?.time.slice(0, 16), others]).to.deep.equal(['95.0', '2024-07-01T03:00', []])
    }
    const modelled = files.map(bytes => winds(bytes, { points: '15.2 -61' }).join())
    expect(new Set(modelled).size).to.equal(1)
    expect(Number(modelled[0])).to.be.within(80, 100)
  })

  it('reads a box as the first version does, also in km/h and with a wind left out', () => {
    const box = { south: '14', north: '16', west: '-61.5', east: '-60.5' }
    const table = bytesOf('storm,time,lat,lon,wind (km/h)', ...TABLE.slice(1), 'Ada,2024-07-01 06:00,15,-61,')
    const [now, first] = [parseStorms(table, box), parseFirst(table, box)]
    const facts = ({ time, value, unit }: (typeof now.observations)[number]) => [time, value, unit]
    expect(now.observations.map(facts)).to.deep.equal([['2024-07-01T03:00:00.000Z', '95.0', 'km/h']])
    expect([now.observations.map(facts), now.coverage]).to.deep.equal([first.observations.map(facts), first.coverage])
  })

  it('takes the highest of its points, mirrors the south, and crosses the date line', () => {
    const at = (points: string, lines = TABLE) => winds(bytesOf(...lines), { points })
    const [right, left] = [at('15.3 -61'), at('14.7 -61')]
    expect(Number(right[0])).to.be.greaterThan(Number(left[0]))
    expect(at('14.7 -61, 15.3 -61, 30 0')).to.deep.equal(right)
    expect(
      at(
        '-15.3 -61',
        TABLE.map(line => line.replace(',15,', ',-15,')),
      ),
    ).to.deep.equal(right)
    expect(
      at(
        '15.3 180',
        TABLE.map(line => line.replace('-60', '-179').replace('-62', '179')),
      ),
    ).to.deep.equal(right)
    expect(at('19 -61')).to.deep.equal([])
  })

  it('makes an event unknown by a fix without a wind within reach, and by no other', () => {
    const near = parseStorms(bytesOf(...TABLE, 'Ada,2024-07-01 18:00,15,-63,'), { points: '15.2 -61' }).observations
    const known = winds(bytesOf(...TABLE), { points: '15.2 -61' })
    expect([near[0]?.value, near[0]?.attributes['atLeast']]).to.deep.equal([null, known[0]])
    const far = bytesOf(...TABLE, 'Ada,2024-07-02 18:00,15,-70,100', 'Ada,2024-07-03 00:00,15,-71,')
    expect(winds(far, { points: '15.2 -61' })).to.deep.equal(known)
  })

  it('is complete to the last row or closing row, and a b-deck for no day', () => {
    expect(span(bytesOf(...HURDAT2))).to.deep.equal(['2024-01-01', '2024-07-01'])
    expect(span(bytesOf(...HURDAT2, '# complete until 2024-11-30'))).to.deep.equal(['2024-01-01', '2024-12-01'])
    expect(span(bytesOf(...TABLE, ',2024-12-01,,,'))).to.deep.equal(['2024-01-01', '2024-12-01'])
    expect(span(bytesOf(...IBTRACS), { finalAfterDays: 3 })).to.deep.equal(['2024-01-01', '2024-12-07'])
    expect(span(bytesOf(...IBTRACS.toSpliced(2, 1)))).to.deep.equal(['2024-07-01', '2024-12-10'])
    expect(span(bytesOf(...B_DECK))).to.deep.equal(['2024-07-02', '2024-07-02'])
    const options = { 'wind.reader': 'storms', 'wind.dataset': 'x', 'wind.circle': '15 -61 53.7' }
    const { observations } = merge([parse(bytesOf(...B_DECK), options, 'wind.txt')])
    expect(observations.map(({ id, value }) => [id, value])).to.deep.equal([['wind AL012024', '95.0']])
  })

  it('counts a storm once, under whatever IDs IBTrACS lists it', () => {
    const [header = '', units = '', early = '', first = '', , second = '', , late = ''] = IBTRACS
    const own = [first, second]
    const as = (id: string, type: string, number = 'AL012024') =>
      own.map(row => row.replace('N1', id).replace('PROVISIONAL', type).replace('AL012024', number))
    const read = (...rows: string[]) => winds(bytesOf(header, units, early, ...rows, late), { points: '15.2 -61' })
    const once = read(...own)
    expect(once).to.have.length(1)
    expect(read(...own, ...as('N2', 'PROVISIONAL'))).to.deep.equal(once)
    expect(read(...as('N1', 'spur'), ...as('N2', 'spur'))).to.deep.equal(once)
    expect(read(...as('N0', 'spur', ''), ...own)).to.deep.equal(once)
    expect(read(first, ...as('N2', 'spur')), 'only the spur has the passage').to.deep.equal(once)
  })

  it('takes no cut, mistyped or interpolated rows of IBTrACS for quiet days', () => {
    const last = IBTRACS.at(-1) ?? ''
    expect(() => span(bytesOf(...IBTRACS).subarray(0, -2))).to.throw('cut off')
    expect(() => span(bytesOf(...IBTRACS.with(-1, last.replace('2024-12', '2042-12'))))).to.throw('years after')
    expect(span(bytesOf(...IBTRACS.with(-1, last.replace('tcvitals', ' '))))[1]).to.equal('2024-07-01')
  })

  it('closes no day on which a storm arrived that is still there', () => {
    const stalled = ['11-30', '12-01', '12-02', '12-03', '12-04'].map(day => `Eve,2024-${day} 00:00,15,-60.7,60`)
    const end = (...more: string[]) =>
      parseStorms(bytesOf(TABLE[0] ?? '', ...stalled, ...more), { points: '15 -61', finalAfterDays: 3 }).coverage.to
    expect(end()).to.equal('2024-11-30')
    expect(end('Eve,2024-12-05 00:00,15,-70,60', 'Eve,2024-12-05 06:00,15,-72,60')).to.equal('2024-12-02')
    expect(end(',2024-12-09,,,')).to.equal('2024-12-06')
  })

  it('dates a storm by its first known gale, also after a missing wind', () => {
    const fixes = ['05-31 18:00,15,-57,', '06-01 00:00,15,-58,100', '06-01 12:00,15,-61,120']
    const table = bytesOf(TABLE[0] ?? '', ...fixes.map(fix => `Ada,2024-${fix}`))
    const [event] = parseStorms(table, { points: '15 -61' }).observations
    expect([event?.time.slice(0, 10), event?.value]).to.deep.equal(['2024-06-01', null])
  })

  it('is complete to the end of the year only for the back-test of HURDAT2', () => {
    const past = (lines: string[]) => {
      const bytes = bytesOf(...lines)
      return span(bytes, forArchive({ adapter: 'storms', options: { finalAfterDays: 3 } }, bytes).options)[1]
    }
    expect([past(HURDAT2), past(TABLE)]).to.deep.equal(['2025-01-01', '2024-06-28'])
  })

  it('refuses damaged files and unclear sites, and says why', () => {
    const refuses = (lines: string[], options: Record<string, string>, message: string) =>
      expect(() => parseStorms(bytesOf(...lines), options)).to.throw(message)
    const points = '15 -61'
    refuses(HURDAT2.slice(0, 2), { points }, 'announces 2 rows, but has 1')
    refuses([...HURDAT2, 'oops'], { points }, 'line 4: "oops" is neither')
    refuses(
      B_DECK.map(line => line.replace('BEST', 'OFCL')),
      { points },
      'is not a row of a b-deck',
    )
    refuses([...B_DECK, `${B_DECK[2]}`.replace(' 100,', ' 110,')], { points }, 'comes twice')
    refuses(['a,b', '1,2'], { points }, 'neither HURDAT2, a b-deck nor IBTrACS')
    refuses(IBTRACS, { points, value: 'WMO_WIND' }, 'needs winds of 1 minute')
    refuses(TABLE, { points, circle: '15 -61 50' }, 'in one way')
    refuses(TABLE, { points: Array(17).fill(points).join() }, 'at most 16')
    refuses(TABLE, { points: '15,-61' }, 'is not a latitude and a longitude')
    refuses(TABLE, { circle: points }, 'a radius')
  })
})

describe('the reader storms on real tracks', () => {
  const folder = join(process.env['NEXUS_TEST_DATA'] ?? '', 'storms')
  const file = (name: string) => readFileSync(join(folder, name))
  let tracks: ReturnType<typeof readStorms>['tracks']
  before(function () {
    if (!existsSync(folder)) {
      console.log('skipped: set NEXUS_TEST_DATA to the folder with tracks of storms')
      this.skip()
    }
    tracks = readStorms(gunzipSync(file('hurdat2-atlantic-1851-2024.txt.gz'))).tracks
  })
  const windOf = (id: string, site: Record<string, string>) =>
    Number(
      listEvents(
        tracks.filter(track => track.id === id),
        readSite(site),
      )[0]?.value,
    )

  it('meets the 180 winds of the R package stormwindmodel within 1.1 kn', () => {
    const rows = file('reference-winds.csv').toString().trim().split('\n').slice(1)
    expect([tracks.length, rows.length]).to.deep.equal([1991, 180])
    for (const row of rows) {
      const [id = '', , , lat, lon, expected] = row.split(',')
      const tenths = Math.round(10 * Math.abs(windOf(id, { points: `${lat} ${lon}` }) - Number(expected)))
      expect(tenths, row).to.be.at.most(11)
    }
  })

  it('skips no part of a track that would change an event', () => {
    const place = { lat: 18.22, lon: -63.05 }
    for (const { id, fixes } of tracks.filter(track => Number(track.id.slice(-4)) >= 1995)) {
      let [arrivalMs, wind] = [Infinity, 0]
      for (const [n, b] of fixes.slice(1).entries()) {
        const a = fixes[n] ?? b
        if (distanceKm(a, place) > 1200) continue
        const [speed, { east, north }] = [(1e6 * distanceKm(a, b)) / (b.ms - a.ms), direction(a, b)]
        for (let ms = a.ms; ms < b.ms + 900_000; ms += 900_000) {
          const share = Math.min(1, (ms - a.ms) / (b.ms - a.ms))
          const motion = { east: east * speed, north: north * speed }
          const now = windAt(place, along(a, b, share), Number(a.wind) * (1 - share) + Number(b.wind) * share, motion)
          if (now >= 34) [arrivalMs, wind] = [Math.min(arrivalMs, ms, b.ms), Math.max(wind, now)]
        }
      }
      const passage = passageAtPoints(fixes, [place])
      expect(passage?.arrivalMs ?? Infinity, id).to.equal(arrivalMs)
      expect(passage?.wind ?? 0, id).to.be.closeTo(wind, 1e-6)
    }
  })

  it('finds the winds of Ivan, Maria and Tomas in circles, and none of Beryl', () => {
    expect(windOf('AL092004', { circle: '12.05 -61.75 50' })).to.be.closeTo(112, 1.1)
    expect(windOf('AL092004', { circle: '19.29 -81.37 50' })).to.be.closeTo(132.8, 1.3)
    expect(windOf('AL152017', { circle: '15.3 -61.39 50' })).to.be.closeTo(145, 1.4)
    expect(windOf('AL212010', { circle: '13.1 -59.62 50' })).to.be.closeTo(64.6, 0.6)
    expect(windOf('AL022024', { circle: '12.05 -61.75 50' })).to.be.NaN
  })

  it("reads Beryl's working track, and Tapah's provisional rows", () => {
    const [beryl, active] = [file('bal022024.dat'), file('ibtracs-active-2025-09-11.csv')]
    const capitals = ['12.05 -61.75', '13.16 -61.22', '17.97 -76.79']
    expect(capitals.flatMap(points => winds(beryl, { points }))).to.deep.equal(['73.0', '64.8', '70.0'])
    expect(readStorms(beryl).tracks.map(({ id, name }) => `${id} ${name}`)).to.deep.equal(['AL022024 BERYL'])
    expect(winds(active, { south: '20', north: '23', west: '110', east: '114' })).to.deep.equal(['64.0'])
    expect(winds(active, { points: '22.2 113.55' })).to.deep.equal(['45.7'])
  })
})
