import { inputError } from '@nexus/kit/errors'
import { DAY_MS } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import { businessDays, executionDate, weekendOf } from '../formats/iso20022/business-days.ts'
import { isBank, type Template } from '../formats/template.ts'
import { personal } from './encryption/personal.ts'

/** People of one place, who are paid on one day. */
export interface Wave {
  place: string
  /** Such as 2026-05-04. */
  day: string
  people: number
}

export const wavesMigration = `
  CREATE TABLE waves (payment TEXT PRIMARY KEY, place TEXT NOT NULL, day TEXT NOT NULL) STRICT`

/**
 * Gives each place a day, in the order of the spreadsheet: if everybody is paid at once, agents run out of cash.
 * @throws NexusError `no-place`, `bad-day`
 */
export function planWaves(
  people: readonly { place?: string; row: number }[],
  firstDay: string,
  template: Template,
): Wave[] {
  if (!/^\d{4}-\d\d-\d\d$/.test(firstDay) || Number.isNaN(Date.parse(firstDay)))
    throw inputError('bad-day', `"${firstDay}" is no day such as 2026-05-04`, { firstDay })
  const lost = people.find(({ place }) => !place)
  if (lost)
    throw inputError(
      'no-place',
      `row ${lost.row} has no place: add a column "place", such as the village, to pay by place`,
      {
        row: lost.row,
      },
    )
  const open = isBank(template)
    ? template.businessDays
    : businessDays.parse({ country: template.country, weekend: weekendOf(template.country) })
  let from = firstDay
  return [...Map.groupBy(people, ({ place = '' }) => place)].map(([place, { length }]) => {
    const day = executionDate(`${from}T00:00:00Z`, template.currency, { ...open, timeZone: 'UTC' })
    from = new Date(Date.parse(day) + DAY_MS).toISOString().slice(0, 10)
    return { place, day, people: length }
  })
}

export function keepWaves(
  store: Store,
  waves: readonly Wave[],
  payments: readonly { id: string; place?: string }[],
): void {
  const days = new Map(waves.map(({ place, day }) => [place, day]))
  for (const { id, place = '' } of payments)
    store.run(
      'INSERT INTO waves (payment, place, day) VALUES (?, ?, ?)',
      id,
      personal(store, place),
      days.get(place) ?? '',
    )
}

export const wavesOf = (store: Store, number: number): Wave[] =>
  store.all<Wave>(
    `SELECT place, day, count(*) AS people FROM waves JOIN payments ON id = payment WHERE import = ?
     GROUP BY place, day ORDER BY day`,
    number,
  )

/** The day of each payment that has one. */
export const daysOf = (store: Store, number: number): Map<string, string> =>
  new Map(
    store
      .all<{ payment: string; day: string }>(
        'SELECT payment, day FROM waves JOIN payments ON id = payment WHERE import = ?',
        number,
      )
      .map(({ payment, day }) => [payment, day]),
  )

/** Files of a wave have its day in their name. Spreadsheets are paid as soon as they arrive, so they wait for it. */
export const dayOfFile = (name: string): string | undefined => /-on-(\d{4}-\d\d-\d\d)\.csv$/.exec(name)?.[1]
