/** A table of events says nothing of a quiet time, unless it is known to be complete for it. */
import { spanOf } from '../../../models/series/periods.ts'
import { formatDay, formatInstant, parseDay, SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import { tableText } from '../../../shared/intake/table-text.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Coverage, Observation, Params } from '../../../types.ts'

/** Days that the table or the options state, as day numbers. Both ends count. */
export interface Completeness {
  from: readonly number[]
  until: readonly number[]
}

const STATEMENT = /^"?# *complete (?:from|until) [^\n]*/gim

/** Takes lines such as `# complete from 1980-01-01 until 2030-12-31` out of a table. @throws Refusal */
export function readCompleteness(bytes: Uint8Array, options: Params): { table: Uint8Array; stated: Completeness } {
  const text = tableText(bytes)
  const lines = text.match(STATEMENT) ?? []
  const days = (pattern: RegExp, option: string) =>
    [...lines.flatMap(line => pattern.exec(line)?.[1] ?? []), options[option] ?? []].flat().map(date => {
      const day = parseDay(`${date}`)
      if (day !== null) return day
      throw new Refusal('bad-date', `complete: "${excerpt(`${date}`)}" is not a date such as 2030-12-31`)
    })
  return {
    table: lines.length === 0 ? bytes : new TextEncoder().encode(text.replace(STATEMENT, '')),
    stated: { from: days(/from +([^\s",;]+)/i, 'completeFrom'), until: days(/until +([^\s",;]+)/i, 'completeUntil') },
  }
}

/** Unless more is stated, from the start of the first event's year to the last event. @param events in order of time */
export function coverEvents(
  events: readonly Pick<Observation, 'time'>[],
  stated: Completeness,
  openDays: number,
): Coverage {
  const [first, last] = [events[0], events.at(-1)]
  const ends = stated.until.map(day => (day + 1) * SECONDS_PER_DAY)
  if (last) ends.push(Math.max(spanOf(last.time).to, Math.floor(spanOf(last.time).from) + 1))
  const firstYear = first ? `${first.time.slice(0, 4)}-01-01` : null
  const end = Math.max(...ends) - openDays * SECONDS_PER_DAY
  const format = (at: number) =>
    at % SECONDS_PER_DAY === 0 ? formatDay(at / SECONDS_PER_DAY) : formatInstant(at * 1000)
  return {
    from: stated.from.length > 0 ? formatDay(Math.min(...stated.from)) : firstYear,
    to: ends.length === 0 ? null : format(end),
    generatedAt: null,
    truncated: false,
  }
}

/** Two events can have one date. They are numbered by size, so the order of the rows does not matter. */
export const numberEvents = (events: readonly Observation[]): Observation[] =>
  [...Map.groupBy(events, ({ id }) => id).values()].flatMap(same =>
    same
      .sort((a, b) => Number(b.value) - Number(a.value))
      .map((event, n) => (n === 0 ? event : { ...event, id: `${event.id} #${n + 1}` })),
  )
