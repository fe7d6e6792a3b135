import { type Computed, type NamedInput, parseInputs } from '@nexus/evidence/packs/compute'
import { NexusError } from '@nexus/kit/errors'
import type { Observation } from '@nexus/kit/observation'
import { formatDay, parseDay } from '../../../../../oracles/shared/calendar.ts'
import { thousands } from '../../../../../oracles/shared/intake/describe.ts'

type Asked = Parameters<typeof parseInputs>[0]
type Reading = Omit<Computed, 'result'>

/** So many lines show how the adapter reads a table. */
const SAMPLE = 100
/** How the adapter describes such a sample. The unit of a column `prcp` depends on all rows. */
const UNDERSTOOD = /^(table, (?!.*prcp).* in mm(?: \(not stated[^)]*\))?), \d+ days, 0 missing$/i
/** Text that can only be an amount in mm: 999 often means a missing value. */
const AMOUNT = /^(?!999)(?:0|[1-9]\d{0,2})(?:\.\d{1,3})?$/
const DATE = 'YYYY-MM-DD'.length

/**
 * Reads a table of the commonest form in a tenth of the time that its adapter needs, for files with 1,000 stations: amounts of mm by day, in
 * rows that differ in nothing but date and amount. The adapter reads the first rows, and these tell how. Null for any other table: then the
 * adapter has to read it.
 */
export async function readPlainDays({ source, options, inputs }: Asked): Promise<Reading | null> {
  const [input, ...others] = inputs
  if (input === undefined || others.length > 0 || source.adapter !== 'csv' || Object.keys(options).length > 0)
    return null
  const text = new TextDecoder().decode(input.bytes) // without its byte-order mark
  if (/[\u0080-\uffff]/.test(text)) return null
  const sample = text.split('\n', SAMPLE)
  const bytes = new TextEncoder().encode(sample.join('\n'))
  const known = await readSample({ source, options, inputs: [{ ...input, bytes }] })
  const [, understood] = UNDERSTOOD.exec(known?.read[0]?.understood ?? '') ?? []
  if (known === null || understood === undefined) return null
  const { observations: first, coverage } = known.dataset
  const header = sample.slice(0, SAMPLE - first.length).reduce((length, line) => length + line.length + 1, 0)
  const days = first[0] ? daysFrom(text, header, first[0]) : null
  if (days === null || !first.every((one, n) => one.time === days[n]?.time && one.value === days[n]?.value)) return null
  const [begin, last] = [days[0], days.at(-1)].map(day => parseDay(day?.time ?? '') ?? 0) as [number, number]
  const span = last - begin + 1
  return {
    dataset: { observations: days, coverage: { ...coverage, to: formatDay(last + 1) } },
    read: [
      {
        name: input.name,
        understood: `${understood}, ${thousands(span)} days, ${thousands(span - days.length)} missing`,
      },
    ],
  }
}

async function readSample(asked: Asked & { inputs: readonly [NamedInput] }): Promise<Reading | null> {
  try {
    return await parseInputs(asked)
  } catch (error) {
    if (error instanceof NexusError) return null
    throw error
  }
}

/** The rows from `from` on, all of which are the first one with another date and amount. Null if one is not. */
function daysFrom(text: string, from: number, { time, value, ...same }: Observation): Observation[] | null {
  const end = text.indexOf('\n', from)
  const row = text.slice(from, end)
  const dateAt = row.indexOf(time)
  const valueAt = row.indexOf(value ?? '', dateAt + DATE)
  if (end < 0 || value === null || dateAt < 0 || valueAt < 0) return null
  const [before, between] = [row.slice(0, dateAt), row.slice(dateAt + DATE, valueAt)]
  const after = text.slice(from + valueAt + value.length, end + 1)
  const found: Observation[] = []
  let last = Number.NEGATIVE_INFINITY
  for (let at = from; at < text.length; ) {
    const date = at + before.length
    const amount = date + DATE + between.length
    const next = text.indexOf(after, amount)
    if (next < 0 || !text.startsWith(before, at) || !text.startsWith(between, date + DATE)) return null
    const [day, depth] = [text.slice(date, date + DATE), text.slice(amount, next)]
    const position = dayNumber(day)
    if (position === null || position <= last || !AMOUNT.test(depth)) return null
    found.push({ ...same, id: day, time: day, value: depth })
    last = position
    at = next + after.length
  }
  return found
}

/** Stations have the same days. */
const positions = new Map<string, number | null>()
const MAX_POSITIONS = 100_000

function dayNumber(day: string): number | null {
  let position = positions.get(day)
  if (position === undefined) {
    position = parseDay(day)
    if (positions.size < MAX_POSITIONS) positions.set(day, position)
  }
  return position
}
