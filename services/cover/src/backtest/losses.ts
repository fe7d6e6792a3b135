import { dialectOf, plainName } from '@nexus/kit/tables/dialect'
import { readRecords } from '@nexus/kit/tables/records'
import { excerpt, Refusal } from '@nexus/kit/tables/refusal'
import { tableText } from '@nexus/kit/tables/table-text'
import { scale } from '../../../../oracles/shared/decimal.ts'
import { PLACE_COLUMN } from '../../../../oracles/shared/table/places.ts'
import type { Money } from './money.ts'
import { moneyMarkOf, writtenNumber } from './written-number.ts'

/** Losses that people remember, by year. */
export interface Losses {
  /** By year: the loss in units of the limit, or only whether it was a bad year. Null: not known. */
  years: ReadonlyMap<number, bigint | boolean | null>
  hasAmounts: boolean
  /** In a year without a loss; null: not known. */
  income: bigint | null
}

/** A name alone or with something in brackets: a header is tried with each separator, and a tab counts as a blank in a name. */
const YEAR_COLUMN = /^(?:bad )?(?:year|season|harvest)s?(?: ?\([^,;|]*\)| of [^,;|]*)?$/
const LOSS_COLUMN = /\b(?:loss|losses|lost|damages?|bad|drought|floods?)\b/
const YEAR = /^(\d{4})(?:\.0+|(?: ?[-/–] ?\d{2,4})?)$/
const YES = /^(?:x|✓|✔|y|yes|true|bad|loss|drought|flood|failed|poor)$/i
const NO = /^(?:|-|–|n|no|none|false|good|normal|ok|fine)$/i
const UNKNOWN = /^(?:\?|na|n\/a|unknown)$/i

interface Row {
  /** Empty if the table is of one place. */
  place: string
  year: string
  value: string
  line: number
}

/**
 * Reads a table of years and what was lost in them: amounts in the currency of the limit, or marks such as `x`. A table of years alone
 * lists bad years.
 * @throws Refusal
 */
export function readLosses(bytes: Uint8Array, limit: Money, income: Money | null = null): Losses {
  return lossesIn(readRows(tableText(bytes)), limit, income)
}

/** The bad years of each place in a table of losses, by the plain name of the place; of a table without places, by an empty one. @throws Refusal */
export function readBadYears(bytes: Uint8Array, limit: Money): ReadonlyMap<string, ReadonlySet<number>> {
  const rows = Map.groupBy(readRows(tableText(bytes)), ({ place }) => plainName(place))
  return new Map(
    [...rows].map(([place, own]) => {
      const { years } = lossesIn(own, limit, null)
      const isBad = (loss: bigint | boolean | null) => loss === true || (typeof loss === 'bigint' && loss > 0n)
      return [place, new Set([...years].flatMap(([year, loss]) => (isBad(loss) ? [year] : [])))]
    }),
  )
}

function lossesIn(rows: readonly Row[], limit: Money, income: Money | null): Losses {
  const isNumber = ({ value }: Row) => /\d/.test(value)
  // marks can be 1 and 0 as well; nobody insures a loss of 1
  const hasAmounts = rows.some(isNumber) && !rows.filter(isNumber).every(({ value }) => /^[01]$/.test(value))
  const amountOf = amountReader(rows, limit)
  const years = new Map<number, bigint | boolean | null>()
  for (const row of rows) {
    const refuse = refuseAt(row.line)
    const year = Number(YEAR.exec(row.year)?.[1] ?? 0)
    if (year === 0) throw refuse('bad-year', `"${excerpt(row.year)}" is not a year such as 1984 or 1984/85`)
    if (years.has(year)) throw refuse('duplicate-year', `${year} comes twice: give one row a year`)
    years.set(year, UNKNOWN.test(row.value) ? null : hasAmounts ? amountOf(row) : markOf(row))
  }
  return { years, hasAmounts, income: income?.assets ?? null }
}

const refuseAt = (line: number) => (code: string, what: string) =>
  new Refusal(code, `losses, line ${line}: ${what}`, { line })

function readRows(text: string): Row[] {
  const dialect = dialectOf(text, names => names.some(name => YEAR_COLUMN.test(name)))
  if (dialect === null)
    throw new Refusal('no-column', 'losses: no column of years: the first row must name the columns, such as year,loss')
  const rows: Row[] = []
  let places: ReturnType<typeof placesIn> | undefined
  readRecords(text, dialect, (fields, line) => {
    if (places === undefined) places = placesIn(fields.map(plainName), line)
    else {
      const field = (at: number) => (fields[at] ?? '').replace(/\s+/g, ' ').trim()
      if (/^total\b/i.test(field(places.year))) return
      if (field(places.year) === '') throw refuseAt(line)('bad-year', 'the year is missing')
      const [place, value] = [places.place < 0 ? '' : field(places.place), places.value < 0 ? 'x' : field(places.value)]
      rows.push({ place, year: field(places.year), value, line })
    }
  })
  if (rows.length === 0) throw new Refusal('no-rows', 'losses: there are no years below the header')
  return rows
}

function placesIn(names: readonly string[], line: number) {
  const year = names.findIndex(name => YEAR_COLUMN.test(name))
  const place = names.findIndex(name => PLACE_COLUMN.test(name))
  const others = names.flatMap((name, i) => (i === year || i === place || name === '' ? [] : [i]))
  const named = others.filter(i => LOSS_COLUMN.test(names[i] ?? ''))
  const fitting = named.length > 0 ? named : others
  if (fitting.length > 1)
    throw refuseAt(line)(
      'which-column',
      `"${fitting.map(i => excerpt(names[i] ?? '')).join('" and "')}" can both be the loss: call the right one "loss", and remove the other`,
    )
  return { place, year, value: fitting[0] ?? -1 }
}

function markOf({ value, line }: Row): boolean {
  if (YES.test(value) || value === '1') return true
  if (NO.test(value) || value === '0') return false
  throw refuseAt(line)('bad-mark', `"${excerpt(value)}" must be a mark such as yes or no, or the amount that was lost`)
}

/** Smaller parts than the smallest unit are rounded. */
function amountReader(rows: readonly Row[], { currency, decimals }: Money) {
  const bare = ({ value }: Row) => value.replace(currency, '').trim()
  const mark = moneyMarkOf(rows.map(bare).filter(value => /^\d/.test(value)))
  return (row: Row): bigint => {
    if (NO.test(row.value)) return 0n
    const refuse = (what: string) =>
      refuseAt(row.line)('bad-loss', `${what}; losses are amounts in ${currency}, as the limit is`)
    const number = writtenNumber(bare(row), refuse, mark)
    if (number.startsWith('-')) throw refuse(`"${excerpt(row.value)}" is negative`)
    return scale(number, decimals)
  }
}
