import { excerpt, Refusal } from '@nexus/kit/refusal'
import { type Dialect, plainName } from '@nexus/kit/tables/dialect'
import { dialectOf } from '@nexus/kit/tables/header'
import { tidy } from '@nexus/kit/tables/list'
import { readRecords } from '@nexus/kit/tables/records'
import { plainWords } from '../../formats/letters.ts'

export const OPTIONAL_COLUMNS = ['amount', 'fee', 'date', 'reason', 'receipt'] as const
export const COLUMNS = ['key', 'status', ...OPTIONAL_COLUMNS] as const

/** Names in the header. */
export type Columns = { key: string; status: string } & {
  [name in (typeof OPTIONAL_COLUMNS)[number]]?: string | undefined
}
/** A column that the file lacks is empty. */
export type ReplyRow = Record<(typeof COLUMNS)[number] | 'currency' | 'phone', string> & {
  line: number
  /** What a statement says that the row is. */
  details?: string
  /** The amount of a statement's column for money that came in. */
  paidIn?: string
}
/** Visits each row. It can be called again, so nobody needs to keep them. */
export type EachRow = (visit: (row: ReplyRow) => void) => void

const hasAll = (names: readonly string[], needed: readonly string[]): boolean =>
  needed.every(name => names.includes(plainName(name)))

/** The line that has all these names, below any titles. */
export const findHeader = (text: string, needed: readonly string[]): Dialect | null =>
  dialectOf(text, names => hasAll(names, needed))

/** All plain names of that line. */
export function readHeader(text: string, needed: readonly string[]): readonly string[] {
  let last: readonly string[] = []
  const dialect = dialectOf(text, names => {
    last = names
    return hasAll(names, needed)
  })
  return dialect ? last : []
}

/** Nobody chooses these columns: they can only cast doubt on a row. */
const CURRENCY = /^(((transaction|payment) )?currency( code)?|ccy|devise|monnaie|moneda|divisa|العمله)$/
const PHONE =
  /^((recipient|payee|beneficiary|receiver) )?(phone|mobile|msisdn) ?(number|no)?$|^(numero de )?(telephone|telefono|celular)$|^(رقم )?الهاتف$/

const PAID_IN = /^(paid in|money in|credit( amount)?)$/
const DETAILS = /^(details|description|narrative|(reason|transaction) type|type)$/

function usualPlace(header: readonly string[], usual: RegExp): number {
  const [place = -1, other] = header.flatMap((name, at) => (usual.test(plainWords(name)) ? [at] : []))
  return other === undefined ? place : -1
}

/** @param mayRepeat whether the first of two columns with one name counts, as it always has for templates */
export function replyRows(text: string, dialect: Dialect, columns: Columns, mayRepeat = false): EachRow {
  const [, unit = ''] = /\((.+)\)$/.exec(columns.amount ?? '') ?? []
  return visit => {
    let places: number[] | undefined
    let paidIn = -1
    let details: number[] = []
    readRecords(text, dialect, (fields, line) => {
      if (!places) {
        places = COLUMNS.map(column => placeIn(fields, columns[column], mayRepeat))
        const phone = usualPlace(fields, PHONE)
        paidIn = usualPlace(fields, PAID_IN)
        if (places.includes(paidIn)) paidIn = -1
        details = fields.flatMap((name, place) => (DETAILS.test(plainWords(name)) ? [place] : []))
        places.push(usualPlace(fields, CURRENCY), places.includes(phone) ? -1 : phone)
        return
      }
      const [
        key = '',
        status = '',
        amount = '',
        fee = '',
        date = '',
        reason = '',
        receipt = '',
        currency = '',
        phone = '',
      ] = places.map(place => tidy(fields[place]))
      visit({
        key,
        status,
        amount,
        fee,
        date,
        reason,
        receipt,
        currency: currency || unit,
        phone,
        line,
        paidIn: tidy(fields[paidIn]),
        details: details.map(place => fields[place]).join(' '),
      })
    })
  }
}

function placeIn(header: readonly string[], name: string | undefined, mayRepeat: boolean): number {
  if (name === undefined) return -1
  const names = header.map(plainName)
  const place = names.indexOf(plainName(name))
  if (mayRepeat || place === names.lastIndexOf(plainName(name))) return place
  throw new Refusal('which-column', `two columns are called "${excerpt(name)}": rename or remove the wrong one`)
}

const SAMPLE_LENGTH = 32_768
const SAMPLE_RECORDS = 100

/** The header of a table whose columns nobody has named: under the delimiter that splits the most lines, the first line with the most words. */
export function guessHeader(text: string): Dialect | null {
  const guesses = ([',', ';', '\t', '|'] as const).map(delimiter => {
    const guess = { delimiter, headerLine: 0, words: 1, split: 0 }
    const lines = text.slice(0, SAMPLE_LENGTH).split('\n', SAMPLE_RECORDS)
    for (const [index, line] of lines.entries()) {
      const fields = line.replace(/"[^"]*"/g, quoted => quoted.replaceAll(delimiter, ' ')).split(delimiter)
      const words = fields.filter(field => /^[\s"'#]*\p{L}/u.test(field)).length
      if (fields.length > 1) guess.split++
      if (words > guess.words) Object.assign(guess, { headerLine: index + 1, words })
    }
    return guess
  })
  const [best] = guesses.filter(one => one.headerLine > 0).sort((a, b) => b.split - a.split || b.words - a.words)
  return best ? { delimiter: best.delimiter, headerLine: best.headerLine } : null
}

/** What an officer needs to choose a column. The samples can be personal data. */
export interface ColumnSample {
  name: string
  samples: string[]
  /** Its different values in small letters. Null if they are too many for a status. */
  words: { word: string; rows: number }[] | null
}

const MAX_SAMPLES = 3
const MAX_WORDS = 30

/** Makes status words comparable. */
export const plainWord = (text: string): string => text.normalize('NFC').trim().replace(/\s+/g, ' ').toLowerCase()

export function sampleColumns(text: string, dialect: Dialect): ColumnSample[] {
  let columns: { name: string; samples: Set<string>; words: Map<string, number> }[] | undefined
  readRecords(text, dialect, fields => {
    if (!columns) {
      columns = fields.map(name => ({ name: tidy(name), samples: new Set(), words: new Map() }))
      return
    }
    for (const [place, { samples, words }] of columns.entries()) {
      const value = words.size > MAX_WORDS ? '' : tidy(fields[place])
      if (value === '') continue
      if (samples.size < MAX_SAMPLES) samples.add(excerpt(value))
      words.set(plainWord(value), (words.get(plainWord(value)) ?? 0) + 1)
    }
  })
  return (columns ?? [])
    .filter(({ name }) => name !== '')
    .map(({ name, samples, words }) => ({
      name,
      samples: [...samples],
      words: words.size > MAX_WORDS ? null : [...words].map(([word, rows]) => ({ word, rows })),
    }))
}
