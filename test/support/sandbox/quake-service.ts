import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { gzipSync } from 'node:zlib'
import { distanceMetres } from '../../../oracles/models/math/haversine.ts'

/** The report of an event from some seconds after it happened, until the next entry. */
export interface QuakeReport {
  afterSeconds: number
  magnitude: number
  status: 'automatic' | 'reviewed'
}

export interface Quake {
  id: string
  /** Unix seconds. */
  at: number
  lat: number
  lon: number
  depthKm: number
  /** In order of time. Before the first one, nobody knows of the event. */
  reports: readonly QuakeReport[]
}

export interface QuakeServiceOptions {
  quakes: readonly Quake[]
  /** The service's own clock, in unix seconds. */
  now: () => Promise<number>
  /** Every n-th answer is a 503 that asks for a second of patience. */
  busyEvery?: number
}

/**
 * An earthquake catalogue as the real ones are, in the form of the USGS event service: events come late, are revised, and show
 * another `updated` in every answer. On this machine only.
 */
export async function startQuakeService({ quakes, now, busyEvery = 0 }: QuakeServiceOptions) {
  let asked = 0
  const answer = async (request: IncomingMessage, response: ServerResponse) => {
    asked += 1
    if (busyEvery > 0 && asked % busyEvery === 0) {
      response.writeHead(503, { 'retry-after': '1', 'content-type': 'text/plain' })
      return response.end('Service Temporarily Unavailable')
    }
    const url = new URL(request.url ?? '/', 'http://localhost')
    const document = catalogueOf(quakes, url, await now())
    response.writeHead(200, { 'content-type': 'application/json', 'content-encoding': 'gzip' })
    return response.end(gzipSync(JSON.stringify(document)))
  }
  const server = createServer((request, response) => {
    answer(request, response).catch(() => response.destroy())
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, // it listens on a port
    async close() {
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    },
  }
}

function catalogueOf(quakes: readonly Quake[], url: URL, now: number) {
  const asked = (name: string) => url.searchParams.get(name) ?? ''
  const [from, to] = [Date.parse(asked('starttime')) / 1000, Date.parse(asked('endtime')) / 1000]
  const centre = { lat: Number(asked('latitude')), lon: Number(asked('longitude')) }
  const isAsked = ({ at, lat, lon }: Quake) =>
    at >= from && at <= to && distanceMetres(centre, { lat, lon }) <= Number(asked('maxradiuskm')) * 1000
  const features = quakes.filter(isAsked).flatMap(quake => {
    const report = quake.reports.findLast(({ afterSeconds }) => now >= quake.at + afterSeconds)
    return report ? [featureOf(quake, report, now)] : []
  })
  const metadata = {
    generated: now * 1000,
    url: url.href,
    title: 'USGS Earthquakes',
    status: 200,
    api: '1.14.1',
    limit: 20_000,
    offset: 1,
    count: features.length,
  }
  return { type: 'FeatureCollection', metadata, features }
}

const featureOf = ({ id, at, lat, lon, depthKm }: Quake, { magnitude, status }: QuakeReport, now: number) => ({
  type: 'Feature',
  properties: {
    mag: magnitude,
    place: 'near the coast',
    time: at * 1000,
    updated: now * 1000, // somebody who felt it reports all the time
    felt: now % 1000,
    status,
    ids: `,${id},`,
    type: 'earthquake',
    magType: 'mww',
  },
  geometry: { type: 'Point', coordinates: [lon, lat, depthKm] },
  id,
})
