/** A list of wards, and a mirror of Open-Meteo that is cheap enough for thousands of them. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

const DAY_MS = 86_400_000

export const listWards = (count: number) =>
  Array.from({ length: count }, (_, n) => ({
    name: `Ward ${n + 1}`,
    latitude: -1 - Math.floor(n / 20) / 4,
    longitude: 35 + (n % 20) / 4,
  }))
export type Ward = ReturnType<typeof listWards>[number]

export const wardsTable = (wards: readonly Ward[]): string =>
  `name,lat,lon\n${wards.map(({ name, latitude, longitude }) => `"${name}",${latitude},${longitude}\n`).join('')}`

/** From 0 to below 1. */
const draw = (seed: number) => Math.abs(Math.sin(seed) * 43_758.5453) % 1

/** All places share wet and dry years. @param day since 1970 */
export function rainMm({ latitude, longitude }: Omit<Ward, 'name'>, day: number): number {
  const seed = day * 12.9898 + latitude * 78.233 + longitude * 37.719
  const isWet = draw(seed) < 0.25 + 0.35 * draw(Math.floor(day / 365.25))
  return isWet ? Math.round(-110 * Math.log(1 - draw(seed + 0.5))) / 10 : 0
}

const dates: string[] = []
export function dateOf(day: number): string {
  dates[day] ??= new Date(day * DAY_MS).toISOString().slice(0, 10)
  return dates[day]
}

/** @param statusFor sees each request, and can refuse it */
export async function serveRain(statusFor: (place: Omit<Ward, 'name'>) => number = () => 200) {
  const server = createServer((request, response) => {
    const query = new URLSearchParams(request.url?.split('?')[1])
    const place = { latitude: Number(query.get('latitude')), longitude: Number(query.get('longitude')) }
    const dayAt = (name: string) => Date.parse(`${query.get(name)}`) / DAY_MS
    const first = dayAt('start_date')
    const days = Array.from({ length: dayAt('end_date') - first + 1 }, (_, n) => first + n)
    const archive = {
      ...place,
      utc_offset_seconds: 0,
      daily_units: { time: 'iso8601', precipitation_sum: 'mm' },
      daily: { time: days.map(dateOf), precipitation_sum: days.map(day => rainMm(place, day)) },
    }
    const status = statusFor(place)
    response.writeHead(status, { 'content-type': 'application/json' })
    response.end(JSON.stringify(status === 200 ? archive : { error: true }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo // it listens on TCP
  return { url: `http://127.0.0.1:${port}`, close: () => void server.close().closeAllConnections() }
}
