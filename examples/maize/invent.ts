/** Invented districts, rain and members. `node invent.ts [SEED] [DISTRICTS] [FARMERS]` writes them into the current folder. */
import { hash } from 'node:crypto'
import { writeFileSync } from 'node:fs'

export const COOPERATIVES = ['north', 'south'] as const

export interface District {
  name: string
  latitude: number
  longitude: number
}

export interface Member {
  cooperative: string
  /** Each cooperative counts from 1. */
  id: number
  name: string
  phone: string
  district: string
  /** In shillings. */
  sumInsured: number
}

/** A number from 0 to below 1 that the keys fix. */
export const draw = (...keys: readonly (string | number)[]): number =>
  hash('sha256', keys.join(), 'buffer').readUInt32BE() / 2 ** 32

/** From `first` to `last`, both included. */
export function listDays(first: string, last: string): string[] {
  const days: string[] = []
  for (let ms = Date.parse(first); ms <= Date.parse(last); ms += 86_400_000)
    days.push(new Date(ms).toISOString().slice(0, 10))
  return days
}

export const inventDistricts = (count: number): District[] =>
  Array.from({ length: count }, (_, n) => ({
    name: `District ${`${n + 1}`.padStart(2, '0')}`,
    latitude: -1 - Math.floor(n / 6) / 4,
    longitude: 37 + (n % 6) / 4,
  }))

/** In tenths of a millimetre. All districts share wet and dry years. */
export function inventRain(seed: number, district: string, day: string): number {
  const month = Number(day.slice(5, 7))
  const wetDays = (month >= 3 && month <= 5 ? 0.45 : 0.2) * (0.6 + 0.8 * draw(seed, day.slice(0, 4)))
  if (draw(seed, district, day) >= wetDays) return 0
  return Math.round(-140 * Math.log(1 - draw(seed, district, day, 'depth')))
}

export const inventMembers = (seed: number, districts: readonly District[], count: number): Member[] =>
  Array.from({ length: count }, (_, n) => ({
    cooperative: `${COOPERATIVES[n % 2]}`,
    id: 1 + Math.floor(n / 2),
    name: `Member ${n + 1}`,
    phone: `25471${`${n}`.padStart(5, '0')}50`,
    district: `${districts[n % districts.length]?.name}`,
    sumInsured: 1_000 * (2 + Math.floor(9 * draw(seed, 'sum', n))),
  }))

const formatTable = (header: string, rows: readonly (string | number)[][]) => `${[header, ...rows].join('\n')}\n`

export const formatDistricts = (districts: readonly District[]): string =>
  formatTable(
    'name,lat,lon',
    districts.map(({ name, latitude, longitude }) => [name, latitude, longitude]),
  )

export const formatMembers = (members: readonly Member[]): string =>
  formatTable(
    'id,name,phone,district,amount',
    members.map(one => [one.id, one.name, `+${one.phone}`, one.district, one.sumInsured]),
  )

if (import.meta.main) {
  const [seed = 1, districtCount = 30, farmerCount = 5_000] = process.argv.slice(2).map(Number)
  const districts = inventDistricts(districtCount)
  const members = inventMembers(seed, districts, farmerCount)
  const days = listDays('1987-01-01', '2026-12-31')
  const rain = districts.flatMap(({ name }) => days.map(day => [name, day, inventRain(seed, name, day) / 10]))
  const create = (name: string, text: string) => writeFileSync(name, text, { flag: 'wx' })
  create('districts.csv', formatDistricts(districts))
  create('rain.csv', formatTable('station,date,rain (mm)', rain))
  for (const name of COOPERATIVES) create(`${name}.csv`, formatMembers(members.filter(one => one.cooperative === name)))
}
