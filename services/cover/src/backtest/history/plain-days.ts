import { type Computed, type NamedInput, parseInputs } from '@nexus/evidence/packs/compute'
import { NexusError } from '@nexus/kit/errors'
import type { Dataset, Observation } from '@nexus/kit/observation'
import { formatDay, monthOfDay } from '../../../../../oracles/shared/calendar.ts'
import { decimalsOf, scale } from '../../../../../oracles/shared/decimal.ts'
import { thousands } from '../../../../../oracles/shared/intake/describe.ts'
import { layoutsOf, type PlainRows, scanRows } from './plain-rows.ts'
import { COLUMN_DECIMALS, PER_MM, withColumns } from './rain-columns.ts'
import { joinBytes } from './stations.ts'

type Asked = Parameters<typeof parseInputs>[0]
type Reading = Omit<Computed, 'result'>

/** So many rows from the top are in each sample. The adapter needs three to see their order. */
const FIRST_ROWS = 3
/** A shorter table is hardly longer than its sample. */
const MIN_ROWS = 25
/** How the adapter describes a sample. The unit of a column `prcp` depends on all rows. */
const UNDERSTOOD = /^(table, (?!.*prcp).* in mm(?: \(not stated[^)]*\))?), [\d,]+ (days|months), [\d,]+ missing$/i
/** With these options, a plain amount is still itself. */
const OPTIONS = ['date', 'value', 'unit', 'missing']
/** A code for a missing value that could be written as a plain amount. */
const LIKE_AN_AMOUNT = /^(?!999)\d{1,3}(?:\.\d*)?$/

/**
 * Reads a table of the commonest form in a hundredth of the time that its adapter needs, for files with 1,000 stations: mm by day or month, in
 * rows that differ in nothing but date and amount. The adapter reads a sample with the first rows, the last one, and each kind of cell. It must
 * agree on every row of the sample, and only it says what a cell such as `NA` means. Null for any other table: then the adapter has to read it.
 */
export const readPlainDays = async (asked: Asked): Promise<Reading | null> =>
  (await readPlainTable(asked))?.reading ?? null

/** The same, with the sample. */
export async function readPlainTable(asked: Asked): Promise<{ reading: Reading; sample: NamedInput } | null> {
  const { source, options, inputs } = asked
  const [input, ...others] = inputs
  if (input === undefined || others.length > 0 || source.adapter !== 'csv') return null
  if (Number.parseInt(source.version, 10) < 4) return null // the scan was never compared with these
  if (Object.keys(options).some(name => !OPTIONS.includes(name))) return null
  if (`${options['missing'] ?? ''}`.split(',').some(code => LIKE_AN_AMOUNT.test(code))) return null
  for (const layout of layoutsOf(input.bytes)) {
    const rows = scanRows(input.bytes, layout)
    if (rows === null || rows.days.length < MIN_ROWS) continue
    const { starts } = rows
    const sampled = sampledRows(rows)
    const lines = sampled.map(row => input.bytes.subarray(starts[row], starts[row + 1]))
    const sample = { ...input, bytes: joinBytes([input.bytes.subarray(0, layout.from), ...lines]) }
    const known = await readSample({ source, options, inputs: [sample] })
    const reading = known && extended(known, sampled, rows)
    if (reading !== null) return { reading, sample }
  }
  return null
}

function sampledRows({ days, odd, telling }: PlainRows): number[] {
  const first = Array.from({ length: FIRST_ROWS }, (_, row) => row)
  const ofOddCells = [...odd.values()].flatMap(rows => rows.slice(0, 1))
  return [...new Set([...first, ...telling, ...ofOddCells, days.length - 1])].sort((a, b) => a - b)
}

async function readSample(asked: Asked): Promise<Reading | null> {
  try {
    return await parseInputs(asked)
  } catch (error) {
    if (error instanceof NexusError) return null
    throw error
  }
}

/** The adapter's reading of a sample, extended to all rows. Null if it reads one of them otherwise than the scan. */
function extended({ dataset, read: [read] }: Reading, sampled: readonly number[], rows: PlainRows): Reading | null {
  const { days, amounts, decimals, isMonthly } = rows
  const [, understood, kind] = UNDERSTOOD.exec(read?.understood ?? '') ?? []
  if (read === undefined || kind !== (isMonthly ? 'months' : 'days')) return null
  const byRow = new Map(sampled.map((row, n) => [row, dataset.observations[n]]))
  const plain = byRow.get(rows.telling[0] ?? -1)
  if (plain === undefined || dataset.observations.length !== sampled.length) return null

  const odd = new Map<number, Observation>()
  let valueless = 0
  for (const own of rows.odd.values()) {
    const meant = byRow.get(own[0] ?? -1)
    if (meant === undefined || (meant.value !== null && decimalsOf(meant.value) > COLUMN_DECIMALS)) return null
    const amount = meant.value === null ? Number.NaN : Number(scale(meant.value, COLUMN_DECIMALS))
    if (meant.value === null) valueless += own.length
    for (const row of own) {
      odd.set(row, meant)
      amounts[row] = amount
    }
  }
  const observationAt = (row: number): Observation => {
    const time = timeText(days[row] ?? 0, isMonthly)
    const meant = odd.get(row)
    if (meant !== undefined) return { ...meant, id: time, time }
    return { ...plain, id: time, time, value: ((amounts[row] ?? 0) / PER_MM).toFixed(decimals[row]) }
  }
  if (JSON.stringify(sampled.map(observationAt)) !== JSON.stringify(dataset.observations)) return null
  // columns say nothing of units and attributes
  if (dataset.observations.some(({ unit, attributes }) => unit !== 'mm' || Object.keys(attributes).length > 0))
    return null

  const [first = 0, last = 0] = [days[0], days.at(-1)].map(day => (isMonthly ? monthOfDay(day ?? 0) : day))
  const span = last - first + 1
  const missing = span - days.length + valueless
  let observations: readonly Observation[] | undefined
  const all: Dataset = {
    get observations() {
      observations ??= Array.from(days, (_, row) => observationAt(row))
      return observations
    },
    coverage: dataset.coverage,
  }
  return {
    dataset: withColumns(all, { isMonthly, days, amounts }),
    read: [{ ...read, understood: `${understood}, ${thousands(span)} ${kind}, ${thousands(missing)} missing` }],
  }
}

/** Stations have the same days. */
const dayTexts = new Map<number, string>()
const MAX_DAY_TEXTS = 100_000

function timeText(day: number, isMonthly: boolean): string {
  let text = dayTexts.get(day)
  if (text === undefined) {
    text = formatDay(day)
    if (dayTexts.size < MAX_DAY_TEXTS) dayTexts.set(day, text)
  }
  return isMonthly ? text.slice(0, 'YYYY-MM'.length) : text
}
