import type { Dataset, Observation, Params } from '../../../../oracles/types.ts'

export const DAY = 86_400
export const seconds = (date: string): number => Date.parse(date) / 1_000
export const between = (first: string, end: string) => ({ from: seconds(first), to: seconds(end) })
export const JUNE = seconds('2023-06-01')
export const firstDays = (count: number) => ({ from: JUNE, to: JUNE + count * DAY })
export const RAIN: Params = { 'rain.unit': 'mm' }

type Attributes = Observation['attributes']

export const row = (time: string, value: number | null, attributes: Attributes = {}, unit = ''): Observation => ({
  id: `${Object.values(attributes).join()} ${time}`,
  time,
  value: value === null ? null : `${value}`,
  unit,
  quality: 'as-given',
  attributes,
})

export const days = (values: readonly (number | null)[], attributes: Attributes = {}, from = JUNE): Observation[] =>
  values.map((value, n) => row(new Date((from + n * DAY) * 1_000).toISOString().slice(0, 10), value, attributes))

export const dataset = (
  observations: Observation[],
  from: string | null = null,
  to: string | null = null,
): Dataset => ({
  observations,
  coverage: { from, to, generatedAt: null, truncated: false },
})
