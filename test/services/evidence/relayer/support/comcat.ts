import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

/** One version of an earthquake at the centre of the circle. Times are in unix seconds. */
export interface Version {
  id: string
  time: number
  publishedAt: number
  mag: number
  /** It has been moved out of the circle. */
  isFar?: boolean
}

export const CENTRE = { lat: '24', lon: '121' }

/** The USGS's event service, for a catalogue of one network. It shows only the versions that are published by its clock. */
export async function startComcat(readNow: () => number) {
  const state = { versions: [] as Version[], isHistoryDown: false, historiesAsked: 0 }
  const listPublished = () => state.versions.filter(({ publishedAt }) => publishedAt <= readNow())

  function listEvents(url: URL) {
    const [from = 0, to = 0] = ['starttime', 'endtime'].map(name => Date.parse(`${url.searchParams.get(name)}`) / 1_000)
    const features = [...new Map(listPublished().map(version => [version.id, version])).values()]
      .filter(({ time, isFar }) => from <= time && time < to && !isFar)
      .map(({ id, time, publishedAt, mag }) => ({
        type: 'Feature',
        id,
        properties: {
          mag,
          magType: 'mww',
          time: time * 1_000,
          updated: publishedAt * 1_000,
          status: 'reviewed',
          type: 'earthquake',
          ids: `,${id},`,
        },
        geometry: { type: 'Point', coordinates: [121, 24, 10] },
      }))
    const metadata = { generated: readNow() * 1_000, url: url.href, count: features.length }
    return { type: 'FeatureCollection', metadata, features }
  }

  function describeEvent(id: string, hasSuperseded: boolean) {
    state.historiesAsked++
    const origin = listPublished()
      .filter(version => version.id === id)
      .slice(hasSuperseded ? 0 : -1)
      .map(({ time, publishedAt, mag, isFar }) => ({
        source: 'us',
        code: id,
        status: 'UPDATE',
        preferredWeight: 158,
        updateTime: publishedAt * 1_000,
        properties: {
          magnitude: `${mag}`,
          'magnitude-type': 'mww',
          'review-status': 'reviewed',
          'event-type': 'earthquake',
          eventtime: new Date(time * 1_000).toISOString(),
          latitude: isFar ? '27' : '24',
          longitude: '121',
          depth: '10',
        },
      }))
    return origin.length > 0 ? { type: 'Feature', id, properties: { ids: `,${id},`, products: { origin } } } : null
  }

  const server = createServer(({ url: path = '' }, response) => {
    const url = new URL(path, baseUrl)
    const id = url.searchParams.get('eventid')
    if (id !== null && state.isHistoryDown) return void response.writeHead(500).end()
    const body = id === null ? listEvents(url) : describeEvent(id, url.searchParams.get('includesuperseded') === 'true')
    response.writeHead(body ? 200 : 404).end(JSON.stringify(body))
  })
  server.keepAliveTimeout = 0
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const baseUrl: string = `http://127.0.0.1:${(server.address() as AddressInfo).port}` // it listens on TCP
  return Object.assign(state, {
    baseUrl,
    close() {
      server.closeAllConnections()
      server.close()
    },
  })
}
