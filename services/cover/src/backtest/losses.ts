import { excerpt, Refusal } from '@nexus/kit/refusal'
import { plainName } from '@nexus/kit/tables/dialect'
import { dialectOf } from '@nexus/kit/tables/header'
import { readRecords } from '@nexus/kit/tables/records'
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
  /** The first and the last year of the whole table. Default: those of `years`. */
  span?: readonly [first: number, last: number]
  /** Of a table with a column of places, by `placeKey`. `years` is empty if there are several. */
  places?: ReadonlyMap<string, Losses & { name: string }>
}

/** A name alone or with something in brackets: a header is tried with each separator, and a tab counts as a blank in a name. */
const YEAR_COLUMN =
  /^(?:bad )?(?:year|season|harvest|ann[ée]e|saison|campagne|a[ñn]o|temporada|mwaka|msimu)s?(?: ?\([^,;|]*\)| of [^,;|]*)?$/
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
  return lossesByPlace(readRows(tableText(bytes)), limit, income)
}

/** Whether each year was bad, by place and year; null: not known. The only place of a table without places has an empty name. */
export type LossMarks = Readonly<Record<string, Readonly<Record<string, boolean | null>>>>

export const isLoss = (loss: bigint | boolean): boolean => loss === true || (typeof loss === 'bigint' && loss > 0n)

/** Losses without their amounts: all that basis risk needs. */
export const lossMarks = (losses: Losses): LossMarks =>
  Object.fromEntries(
    [...(losses.places?.values() ?? [{ ...losses, name: '' }])].map(({ name, years }) => [
      name,
      Object.fromEntries([...years].map(([year, loss]) => [year, loss === null ? null : isLoss(loss)])),
    ]),
  )

/** The reverse of `lossMarks`. @throws Refusal */
export function lossesFromMarks(marks: LossMarks, limit: Money): Losses {
  const rows = Object.entries(marks).flatMap(([place, years]) =>
    Object.entries(years).map(([year, mark]): Row => ({ place, year, value: `${mark ?? '?'}`, line: 1 })),
  )
  return lossesByPlace(rows, limit, null)
}

/** Losses and measurements come from different programs, some of which write accents as separate characters. */
export const placeKey = (name: string): string => plainName(name).normalize()

/** The losses of a place, by the first of its names that the table has. A table without places is of every place. */
export function lossesAt(losses: Losses | null, names: readonly (string | null)[]): Losses | null {
  const { places } = losses ?? {}
  if (places === undefined) return losses
  return names.map(name => places.get(placeKey(name ?? ''))).find(own => own !== undefined) ?? null
}

function lossesByPlace(rows: readonly Row[], limit: Money, income: Money | null): Losses {
  const read = lossReader(rows, limit, income)
  const nameless = rows.filter(({ place }) => plainName(place) === '')
  if (nameless.length === rows.length) return read(rows)
  const groups = [...Map.groupBy(rows, ({ place }) => placeKey(place))]
  // a spreadsheet may name its one place in the first row only
  if (groups.length === 2 && nameless.length > 0) return read(rows)
  if (nameless[0]) throw refuseAt(nameless[0].line)('no-place', 'the place is missing: name it in every row')
  const all = groups.map(([key, own]) => [key, { ...read(own), name: own[0]?.place ?? key }] as const)
  const years = [...new Set(all.flatMap(([, own]) => [...own.years.keys()]))]
  const span = [Math.min(...years), Math.max(...years)] as const
  const places = new Map(all.map(([key, own]) => [key, { ...own, span }]))
  return { ...read(all.length === 1 ? rows : []), places }
}

/** The bad years of each place in a table of losses, by the plain name of the place; of a table without places, by an empty one. @throws Refusal */
export function readBadYears(bytes: Uint8Array, limit: Money): ReadonlyMap<string, ReadonlySet<number>> {
  const rows = Map.groupBy(readRows(tableText(bytes)), ({ place }) => plainName(place))
  return new Map(
    [...rows].map(([place, own]) => {
      const { years } = lossReader(own, limit, null)(own)
      return [place, new Set([...years].flatMap(([year, loss]) => (isLoss(loss ?? false) ? [year] : [])))]
    }),
  )
}

/** Reads some rows of a table. All of its rows together tell whether it has amounts, and how they are written. */
function lossReader(all: readonly Row[], limit: Money, income: Money | null): (rows: readonly Row[]) => Losses {
  const isNumber = ({ value }: Row) => /\d/.test(value)
  // marks can be 1 and 0 as well; nobody insures a loss of 1
  const hasAmounts = all.some(isNumber) && !all.filter(isNumber).every(({ value }) => /^[01]$/.test(value))
  const amountOf = amountReader(all, limit)
  return rows => {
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
      if (/^total\b/i.test(field(places.year) || field(places.place))) return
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
