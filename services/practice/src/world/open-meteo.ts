/** The archive of Open-Meteo, as far as the named source asks it, with invented weather. */
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { z } from 'zod'
import { inventWeather, type Outlook, type Weather } from './weather.ts'

const DELAY_DAYS = 6

const variable = z.enum([
  'precipitation_sum',
  'temperature_2m_max',
  'temperature_2m_min',
  'temperature_2m_mean',
  'wind_speed_10m_mean',
  'shortwave_radiation_sum',
])
const VARIABLES: Record<z.infer<typeof variable>, [field: keyof Weather, unit: string]> = {
  precipitation_sum: ['rainMm', 'mm'],
  temperature_2m_max: ['maxCelsius', '°C'],
  temperature_2m_min: ['minCelsius', '°C'],
  temperature_2m_mean: ['meanCelsius', '°C'],
  wind_speed_10m_mean: ['windMetresPerSecond', 'm/s'],
  shortwave_radiation_sum: ['sunMegajoules', 'MJ/m²'],
}

const date = z.iso
  .date()
  .refine(text => text >= '1940' && text < '2100', 'expected a day from 1940 to 2099')
  .transform(text => Date.parse(text) / 1_000)

export const archiveQuery = z.object({
  latitude: z.coerce.number().min(-90).max(90),
  longitude: z.coerce.number().min(-180).max(180),
  start_date: date,
  end_date: date,
  daily: variable,
})

/** It holds for the days that begin after `chosenAt`, so a published day never changes. */
export interface Choice {
  chosenAt: number
  outlook: Outlook
}

type ArchiveQuery = z.infer<typeof archiveQuery>

export function readArchive(query: ArchiveQuery, now: number, choices: readonly Choice[]) {
  const { latitude, longitude, daily } = query
  const [field, unit] = VARIABLES[daily]
  const time: string[] = []
  const values: (number | null)[] = []
  for (let at = query.start_date; at <= query.end_date; at += DAY) {
    const day = formatUtcSeconds(at).slice(0, 10)
    const outlook = choices.findLast(({ chosenAt }) => chosenAt < at)?.outlook ?? 'usual'
    const value = inventWeather(`${latitude},${longitude}`, day, outlook)[field]
    time.push(day)
    values.push(at + DELAY_DAYS * DAY <= now ? Number(value.toFixed(1)) : null)
  }
  return {
    latitude,
    longitude,
    utc_offset_seconds: 0,
    timezone: 'GMT',
    daily_units: { time: 'iso8601', [daily]: unit },
    daily: { time, [daily]: values },
  }
}

/** The archive of somebody who wants a drought cover to pay: it never rains. */
export function readForgedArchive(query: ArchiveQuery, now: number, choices: readonly Choice[]) {
  const archive = readArchive(query, now, choices)
  if (query.daily !== 'precipitation_sum') return archive
  const values = archive.daily[query.daily]?.map(value => (value === null ? null : 0))
  return { ...archive, daily: { ...archive.daily, [query.daily]: values } }
}
