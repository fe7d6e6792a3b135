/** Finds the unit in which values were published. */
import { type Unit, unitInName, unitNamed } from '../../../shared/guards/units.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { findJoinedUnit } from '../../../shared/table/v2/headers.ts'

export interface PublishedUnit {
  /** Of the observations. */
  name: string
  /** The file counts tenths (1) or hundredths (2) of it. */
  shift: number
  /** The file has a rate, which is the amount of such a period. */
  per: Unit['per']
  /** For people, such as `tenths of °C` or `m/s (not stated)`. */
  text: string
  /** Applies the feed's `factor`. */
  scale?(number: string): string
}

export const NOT_STATED = ' (not stated)'
export const BY_DIGITS = ' (by its digits)'

const SHIFTS = [/^(?:0[.,]1|1\/10|tenths? of(?: an?(?= ))?) ?/i, /^(?:0[.,]01|hundredths? of(?: an?(?= ))?) ?/i]

/** Reads `°F`, `0.1C` or `tenths of mm`. Null for any other text. */
export function parseUnit(text: string): (PublishedUnit & { dimension: string }) | null {
  const shift = SHIFTS.findIndex(pattern => pattern.test(text)) + 1
  const spelling = text
    .replace(SHIFTS[shift - 1] ?? '', '')
    .replace('℃', 'C')
    .replace('℉', 'F')
  const unit = unitNamed(spelling.replace(/^% ?rh$/i, '%'))
  if (unit === null) return null
  const { dimension, per } = unit
  const name = per === null ? unit.name : unit.name.slice(0, unit.name.lastIndexOf('/'))
  return { name, dimension, per, shift, text: `${['', 'tenths of ', 'hundredths of '][shift]}${unit.name}` }
}

/** Such as `kg m-2 s-1`: not known here, but surely a unit, unlike `station A`. */
const LIKE_A_UNIT = /[/^²³°]|[a-z]-\d/

/** The text of the unit in a column's name. @param like a unit of the expected dimension */
export function findHeaderUnit(header: string, like: string): string | null {
  const bracketed = /[([]([^()[\]]{1,40})[)\]]$/.exec(header)?.[1]?.trim() ?? /°[CF]$/i.exec(header)?.[0] ?? ''
  if (parseUnit(bracketed) !== null || LIKE_A_UNIT.test(bracketed)) return bracketed
  return unitInName(header, unitNamed(like)?.dimension ?? null)?.name ?? findJoinedUnit(header)
}

/** Who can know a column's unit, in the order in which they count. A text that is not given is empty. */
export interface UnitHints {
  column: string
  /** By the file. */
  stated: string
  /** By the feed. */
  said: string
  /** That of a known export. It is asked last, since it may refuse. */
  exported(): string
  fallback: string
}

/** @throws Refusal `wrong-unit`, `unknown-unit`, `unit-differs`, `ambiguous-unit` */
export function chooseUnit({ column, stated, said, exported, fallback }: UnitHints): PublishedUnit {
  const refuse = (code: string, unit: string, advice: string) =>
    new Refusal(code, `${excerpt(column)} is in ${excerpt(unit)}${advice}`, { param: 'unit' })
  const [ofFile, ofFeed] = [parseUnit(stated), parseUnit(said)]
  if (ofFile && said !== '' && ofFile.name !== ofFeed?.name)
    throw refuse('wrong-unit', stated, ` here, and the settings say ${excerpt(said)}: correct one of them`)
  // A header such as "TMAX (°C)" can stand above tenths.
  const text = (ofFile && !ofFeed?.shift ? stated : said || stated) || exported()
  const unit = parseUnit(text.replace(BY_DIGITS, '') || fallback)
  if (unit === null)
    throw refuse('unknown-unit', text || 'no unit', `: name a known unit, such as unit=${fallback || 'mm'}`)
  if (unit.dimension !== (parseUnit(fallback) ?? unit).dimension)
    throw refuse('unit-differs', text, `, which cannot be converted to ${fallback}: choose another column`)
  return { ...unit, text: unit.text + (text === '' ? NOT_STATED : text.endsWith(BY_DIGITS) ? BY_DIGITS : '') }
}
