/** The meters of three solar roofs. */
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'
import { DAY, formatUtcSeconds, HOUR } from '@nexus/kit/time'
import { FIRST_READING_AT, openDevices } from './devices.ts'

const RATED_KW = new Map([
  ['school', 10],
  ['clinic', 6],
  ['market', 4],
])
const SUNRISE_HOUR = 4
const SUN_HOURS = 10

interface Silence {
  name: string
  from: number
  to: number
}

/** Each kW yields 3 kWh on a Friday, and a quarter more on each day until Thursday. The first day is a Friday. */
function inventWhPerKw(at: number): number {
  const dayWh = (day: number) => 3_000 + 250 * (day % 7)
  const days = Math.floor((at - FIRST_READING_AT) / DAY)
  const hours = Math.min(SUN_HOURS, Math.max(0, (at % DAY) / HOUR - SUNRISE_HOUR))
  let total = (dayWh(days) * hours) / SUN_HOURS
  for (let day = 0; day < days; day++) total += dayWh(day)
  return total
}

/** Takes one call at a time. */
export async function openMeters(folder: string) {
  const file = path.join(folder, 'silences.json')
  const silences: Silence[] = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : []
  const names = [...RATED_KW.keys()]
  const devices = await openDevices(folder, {
    names,
    metric: 'energy',
    intervalSeconds: HOUR,
    read: (name, at) =>
      silences.some(one => one.name === name && one.from < at && at < one.to)
        ? null
        : (((RATED_KW.get(name) ?? 0) * inventWhPerKw(at)) / 1_000).toFixed(3),
  })
  return {
    ...devices,
    /** A meter reports no value for some days from tomorrow on, while its register counts on. */
    async silence(at: number, name: string, days: string): Promise<[status: number, text: string]> {
      if (!RATED_KW.has(name)) return [400, `unknown meter "${name}"; use one of: ${names.join(', ')}`]
      if (!/^[1-9]\d{0,2}$/.test(days)) return [400, `invalid number of days "${days}": expected 1 to 999`]
      const from = (Math.floor(at / DAY) + 1) * DAY
      const silence = { name, from, to: from + Number(days) * DAY }
      await writeFileDurably(file, Buffer.from(JSON.stringify([...silences, silence])))
      silences.push(silence)
      return [200, `The meter ${name} reports nothing from tomorrow until ${formatUtcSeconds(silence.to)}.`]
    },
  }
}
export type Meters = Awaited<ReturnType<typeof openMeters>>
