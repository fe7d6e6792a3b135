import { readFileSync } from 'node:fs'
import { z } from 'zod'

const days = z.string().transform(text => new Set(text.split(' ')))
const schema = z.object({ countries: z.record(z.string(), z.record(z.string(), days)) })

let known: z.infer<typeof schema>['countries'] | undefined

/** Whether a weekday, such as 2026-05-01, is a public holiday in a country. Days that a state sets anew each year are as expected now. Unknown years have none. */
export function isPublicHoliday(date: string, country: string): boolean {
  known ??= schema.parse(
    JSON.parse(readFileSync(new URL('../../../data/holidays.json', import.meta.url), 'utf8')),
  ).countries
  return known[country]?.[date.slice(0, 4)]?.has(date.slice(5).replace('-', '')) ?? false
}
