/**
 * What GEOGLOWS knows of a river. The answers are those of github.com/geoglows/geoglows-rest-api (2d81610), folder app/v2.
 */
import { Refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { z } from 'zod'
import { parseDay } from '../../../../oracles/shared/calendar.ts'
import type { Coordinates } from '../terms/offer-document.ts'
import { readValues } from './read-values.ts'

export const GEOGLOWS = 'https://geoglows.ecmwf.int/api/v2'

/** The service, or a mirror of it. */
export interface Geoglows {
  baseUrl: string
  get(url: string): Promise<{ bytes: Uint8Array }>
}

const expected = (river: string) => `metadata.river_id=${river}; metadata.units.short=cms`

/** How a plan reads the forecasts of a river. Member 52 is a run of another resolution, and is left out. */
export const forecastOptions = (river: string, baseUrl = GEOGLOWS) => ({
  address: `${baseUrl}/forecastensembles/${river}?format=json&date={issue-compact}`,
  value: 'ensemble_{01..51}',
  expects: expected(river),
  unit: 'm3/s',
})

async function getJson<T>({ baseUrl, get }: Geoglows, path: string, schema: z.ZodType<T>): Promise<T> {
  const url = `${baseUrl}/${path}`
  const text = new TextDecoder().decode((await get(url)).bytes)
  try {
    return schema.parse(JSON.parse(text))
  } catch (cause) {
    throw new Refusal(
      'source-changed',
      `${url} does not answer as GEOGLOWS does`,
      { url },
      { remedies: [byInput('give', ['river', 'flow'])], cause },
    )
  }
}

/** The reach nearest to a point, however far and however small it is. */
export async function findRiver(service: Geoglows, { latitude, longitude }: Coordinates): Promise<string> {
  const schema = z.object({ river_id: z.int().min(100_000_000).max(999_999_999) })
  return `${(await getJson(service, `getriverid/?lat=${latitude}&lon=${longitude}`, schema)).river_id}`
}

/** The flows that the model passes once in so many years, in m3/s, lowest first. */
export async function getReturnPeriods(service: Geoglows, river: string) {
  const schema = z.object({
    river_id: z.literal(Number(river)),
    units: z.object({ short: z.literal('cms') }),
    return_periods: z.record(z.string(), z.number().min(0).max(9_999_999)),
  })
  const answer = await getJson(service, `returnperiods/${river}?format=json`, schema)
  return Object.entries(answer.return_periods)
    .filter(([years]) => /^\d+$/.test(years))
    .map(([years, flow]) => ({ years: Number(years), flow: `${Number(flow.toFixed(3))}` }))
}

/** The days of the forecasts that the service still has: the last 30. */
export async function getIssueDays(service: Geoglows): Promise<readonly string[]> {
  const { dates } = await getJson(
    service,
    'dates/?format=json',
    z.object({ dates: z.array(z.string().regex(/^\d{8,10}$/)) }),
  )
  return [...new Set(dates.map(date => date.replace(/^(\d{4})(\d\d)(\d\d)\d*$/, '$1-$2-$3')))].sort()
}

export const getForecast = async (service: Geoglows, river: string, day: string): Promise<Uint8Array> =>
  (
    await service.get(
      forecastOptions(river, service.baseUrl).address.replace('{issue-compact}', day.replaceAll('-', '')),
    )
  ).bytes

/** The mean flow of each day as the model has it, by days since 1970. */
export async function getSimulatedFlows(service: Geoglows, river: string): Promise<ReadonlyMap<number, number>> {
  const url = `${service.baseUrl}/retrospectivedaily/${river}?format=json`
  const { bytes } = await service.get(url)
  const flows = readValues(bytes, { value: river, expects: expected(river), unit: 'm3/s' }, url)
  return new Map(
    flows.flatMap(({ time, value }) => (value === null ? [] : [[parseDay(time.slice(0, 10)) ?? 0, Number(value)]])),
  )
}
