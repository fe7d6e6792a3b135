import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import type { HttpAccess } from '@nexus/evidence/packs/fetch'
import { DAY } from '@nexus/kit/time'

export const catalogue = loadCatalogue()

/**
 * A gauge in the form of PEGELONLINE's `measurements.json`, with a reading at each noon: 100 cm on day 0, and one more each day. It keeps 31
 * days, and gives an empty list for older ones. On day 35 it corrects day 30 by 1,000 cm.
 * @param from the start of day 0, and of a cover of 90 days
 */
export async function startForgettingGauge(from: number) {
  const state = { now: from, asked: 0, fault: null as null | { status: number; body: string } }
  const server = createServer((request, response) => {
    state.asked++
    if (state.fault) return void response.writeHead(state.fault.status).end(state.fault.body)
    const query = new URL(request.url ?? '', 'http://gauge').searchParams
    const [start = 0, end = 0] = ['start', 'end'].map(name => Date.parse(query.get(name) ?? '') / 1_000)
    const readings = Array.from({ length: 400 }, (_, n) => ({ day: n - 40, at: from + (n - 39.5) * DAY }))
      .filter(({ at }) => at >= Math.max(start, state.now - 31 * DAY) && at <= Math.min(end, state.now))
      .map(({ day, at }) => ({
        timestamp: new Date(at * 1_000).toISOString().replace('.000Z', '+00:00'),
        value: 100 + day + (day === 30 && state.now >= from + 35 * DAY ? 1_000 : 0),
      }))
    response.end(JSON.stringify(readings))
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const baseUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const address = `${baseUrl}/measurements.json?start={first}T00:00:00Z&end={last}T23:59:59Z`
  const access: HttpAccess = { kind: 'http', baseUrl, licence: 'CC0-1.0', retentionDays: 31 }
  return {
    state,
    access,
    sources: { gauge: access },
    feed: feedSpecFor({
      catalogue,
      model: 'series',
      params: { operation: 'sum' },
      adapter: 'series',
      dataset: 'gauge',
      ...{
        datasetVersion: '1',
        options: { address, time: 'timestamp', value: 'value', unit: 'cm' },
        uncertainty: null,
      },
    }),
    window: { from, to: from + 90 * DAY },
    /** 100 + 101 + … + 189, and the correction. */
    expectedSum: 45 * 289 + 1_000,
    nowSeconds: () => state.now,
    moveTo(day: number) {
      state.now = from + day * DAY
    },
    stop() {
      server.closeAllConnections()
      return new Promise(resolve => server.close(resolve))
    },
  }
}
