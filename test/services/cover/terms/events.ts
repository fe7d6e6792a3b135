/** Invented tables of events from 2001 to 2020, at two islands. */
import { createOffers } from '@nexus/lib/index'

export const NORTH = { lat: 17.3, lon: -62.7 }
export const SOUTH = { lat: 13.2, lon: -59.5 }
export const HITS = { North: [2004, 2017], South: [2002, 2010, 2019] }
export const YEARS = Array.from({ length: 20 }, (_, n) => 2001 + n)

/** A storm that goes west through a point, a degree in six hours. */
export const storm = (name: string, day: string, { lat, lon }: typeof NORTH, knots: number): string[] =>
  [0, 1, 2, 3, 4].map(n => {
    const time = new Date(Date.parse(day) + n * 21_600_000).toISOString()
    return `${name},${time},${lat},${(lon + 2 - n).toFixed(1)},${knots},${1040 - knots}`
  })

const hits = (year: number) => [
  ...(HITS.North.includes(year) ? [NORTH] : []),
  ...(HITS.South.includes(year) ? [SOUTH] : []),
]

export const TRACKS_HEADER = 'storm,time,lat,lon,wind (kn),pressure'
export const TRACKS = [
  TRACKS_HEADER,
  ...YEARS.flatMap(year => [
    ...storm(`First ${year}`, `${year}-05-10`, { lat: 33, lon: -40 }, 45),
    ...hits(year).flatMap(at => storm(`Strong ${year}`, `${year}-09-05`, at, 130)),
    ...storm(`Last ${year}`, `${year}-12-10`, { lat: 33, lon: -40 }, 45),
  ]),
  '',
].join('\n')

const features = YEARS.flatMap(year =>
  hits(year).map(({ lat, lon }) => ({
    type: 'Feature',
    id: `q${year}`,
    properties: { mag: 7.1, time: Date.UTC(year, 8, 5), status: 'reviewed', type: 'earthquake', magType: 'mww' },
    geometry: { type: 'Point', coordinates: [lon, lat + 0.1, 10] },
  })),
)
export const QUAKES = JSON.stringify({
  type: 'FeatureCollection',
  metadata: {
    generated: Date.UTC(2022, 0, 1),
    url: 'https://earthquake.usgs.gov/fdsnws/event/1/query?format=geojson&starttime=2001-01-01&endtime=2021-01-01',
    status: 200,
    count: features.length,
  },
  features,
})

/** The offers of both islands, with the box of the northern one. */
export async function offersOnOneFeed(year: number) {
  const design = {
    name: 'Islands',
    limit: '1000 USD',
    index: 'storm-pressure',
    closingRows: true,
    settings: { south: 16.8, north: 17.8, west: -63.2, east: -62.2 },
    season: '06-01..11-30',
    pays: '980 hPa: 0 %, 930 hPa: 100 %',
    places: ['North', 'South'].map(name => ({ name, station: 'tracks.csv' })),
  }
  return (await createOffers({ design, files: { 'tracks.csv': TRACKS }, year })).offers
}
