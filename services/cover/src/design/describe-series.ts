import type { CatalogueSource } from '@nexus/evidence/packs/catalogue'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { inputError } from '@nexus/kit/errors'
import type { Observation, Params } from '@nexus/kit/observation'
import { isDecimal } from '../../../../oracles/shared/decimal.ts'
import { unitNamed } from '../../../../oracles/shared/guards/units.ts'
import { plainNumber } from '../../../../oracles/shared/intake/numbers.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import type { Row } from '../../../../oracles/sources/series/rows.ts'
import { type Document, readDocument } from '../../../../oracles/sources/series/v3/document.ts'
import { requireAllPages } from '../../../../oracles/sources/series/v3/pages.ts'
import { merge, parse } from '../../../../oracles/sources/series/v3/parse.ts'
import { isTimeKey, withListedRecords } from '../../../../oracles/sources/series/v6/editable.ts'
import { prepare } from '../../../../oracles/sources/series/v6/prepare.ts'
import { findTimeFields as timeFields } from '../../../../oracles/sources/series/v6/weeks.ts'
import { WEEKS_QUESTION } from '../sheet/weeks.ts'
import type { Questions } from './questions.ts'

/** A source that was tried on a sample of its data. */
export interface Understood {
  /** Options of the adapter `series`. */
  options: Params
  sentence: string
  first: Observation
  last: Observation
  observations: readonly Observation[]
}

type Options = Readonly<Record<string, string>>

/** So many rows show which fields have numbers. */
const SAMPLE = 200
/** As the parser knows them. */
const NO_VALUE = /^(?:|na|n\/a|#n\/a|nan|null|none|missing|-+)$/i
/** Fields that say what a number means. */
const MEANING = /unit|einheit|unidad|unité|currency|devise|moneda/i
/** Fields that say that there is more than this answer has, and whose pages operators cannot follow. */
const PAGING = /^(?:has_?)?more$|^next(?:_?(?:page|link|url))?$|truncated/i
/** Where FHIR, GeoJSON and ArcGIS, DHIS2, NASA POWER and WaterML have their rows. */
const KNOWN_ROWS = [
  'entry',
  'features',
  'rows',
  'dataValues',
  'properties.parameter',
  'value.timeSeries.0.values.0.value',
]

/**
 * Finds out how to read a series, and asks for what the data do not say.
 * @param sample a file, or all pages of an answer
 * @throws NexusError
 */
export async function understand(
  sample: Uint8Array | readonly Uint8Array[],
  given: Options,
  source: CatalogueSource,
  questions: Questions,
): Promise<Understood> {
  const asGiven = sample instanceof Uint8Array ? [sample] : sample
  const rows = rowsAt(asGiven[0] ?? new Uint8Array(), given['rows'])
  const at = rows.rows ?? ''
  const pages = asGiven.map(page => refusing(() => listRecords(page, at, given['value'] ?? 'value')))
  const [bytes = new Uint8Array()] = pages
  // before any question
  if (documentIn(bytes) !== null)
    refusing(() =>
      requireAllPages(
        pages.map(page => readDocument(page, { rows: at, needed: [], isHeader: () => true }).page),
        0,
      ),
    )
  const usual = given['time'] === undefined ? refusing(() => datedDocument(bytes, at, undefined)) : null
  const time = given['time'] ?? (usual === null ? await askForTime(bytes, at, questions) : undefined)
  const document =
    usual ??
    refusing(
      () =>
        datedDocument(bytes, at, time) ??
        readDocument(bytes, { rows: at, needed: time?.split(',') ?? [], isHeader: () => true }),
    )
  const value = await questions.ask(given['value'], {
    flag: 'value=',
    text: `Which field has the number? ${numbersIn(document, time).join(', ') || 'None of them has numbers'}:`,
    read: name => name || fail('expected the name of a field'),
  })
  const codes = document.missing.filter(isDecimal)
  let options: Options = {
    ...rows,
    ...(codes.length === 0 ? {} : { missing: codes.join(',') }),
    ...given,
    ...(time === undefined ? {} : { time }),
    value,
  }
  const beside = given['expects'] === undefined ? meaningBeside(documentIn(bytes), value) : []
  for (;;)
    try {
      const expects = given['expects'] ?? [...meaningOf(document.rows, options), ...beside].join('; ')
      return read(asGiven, { ...options, ...(expects === '' ? {} : { expects }) }, source)
    } catch (error) {
      options = { ...options, ...(await remedyFor(error, options, questions)) }
    }
}

/** JSON with a record under each date, as a list. Any other document stays as it is. @throws Refusal */
function listRecords(bytes: Uint8Array, rows: string, value: string): Uint8Array {
  if (documentIn(bytes) === null) return bytes
  return new TextEncoder().encode(withListedRecords(new TextDecoder().decode(bytes), rows, value))
}

/** Reads the sample, and writes down the unit that it states, so that a change of it is refused. @throws Refusal */
function read(pages: readonly Uint8Array[], options: Options, source: CatalogueSource): Understood {
  // Version 2.0.0 refuses each impossible value, so that the user is asked about it.
  const prepared = pages.map(page => prepare(page, source.normaliseOptions(options)))
  const parts = prepared.map(page => parse(page.bytes, page.options))
  const { observations } = merge(parts)
  const [first, last, part] = [observations[0], observations.at(-1), parts[0]]
  if (first === undefined || last === undefined || part === undefined)
    throw new Refusal('no-rows', 'there are no values')
  const [unit = '', other] = part.part.units
  const isNew = other === undefined && unitNamed(unit) !== null && !MEANING.test(options['expects'] ?? '')
  const missing = observations.filter(({ value }) => value === null).length
  const counts = `${observations.length} values on ${pages.length} pages, ${missing} missing`
  const step = first.attributes['step']
  return {
    options: isNew ? { sourceUnit: unit, ...options } : options,
    sentence: `${pages.length === 1 ? part.understood : `${options['value']}, ${counts}`}${step === undefined ? '' : `, step ${step}`}${prepared[0]?.remark ?? ''}`,
    first,
    last,
    observations,
  }
}

/** Asks for the option that a refusal needs. @throws NexusError for any other refusal */
async function remedyFor(error: unknown, options: Options, questions: Questions): Promise<Options> {
  if (!(error instanceof Refusal)) throw refusalAsInputError(error)
  if (error.code === 'duplicate-time') {
    const where = await questions.ask(undefined, {
      flag: 'where=',
      text: `${error.message}. Which rows count?`,
      read: text =>
        text.replace(/^where=/, '').replace(/^"|"$/g, '') || fail('expected a condition such as market=Managua'),
    })
    return { where: [options['where'], where].filter(Boolean).join('; ') }
  }
  if (error.code === 'ambiguous-week') return { weeks: await questions.ask(undefined, WEEKS_QUESTION) }
  if (error.code !== 'implausible') throw refusalAsInputError(error)
  const missing = await questions.ask(undefined, {
    flag: 'missing=',
    text: `${error.message}. Which value stands for missing?`,
    read: text => text.replace(/^missing=/, '') || fail('expected a value such as -999'),
  })
  return { missing: [options['missing'], missing].filter(Boolean).join(',') }
}

/** So many lines above a table can look like its header. */
const MAX_FALSE_HEADERS = 50

/**
 * The document whose rows have a time. A sentence above a table can have a word such as "date" or "data": it is passed over.
 * @returns null if no field has a usual name of a time, or the one that was given
 */
function datedDocument(bytes: Uint8Array, rows: string, time: string | undefined): Document | null {
  const fieldsIn = (names: readonly string[]) => time?.split(',') ?? timeFields(names)
  const passed = new Set<string>()
  let problem: Refusal | null = null
  while (passed.size < MAX_FALSE_HEADERS) {
    let header = ''
    const isHeader = (names: readonly string[]) => {
      header = names.join('\n')
      return !passed.has(header) && fieldsIn(names) !== null
    }
    try {
      const document = readDocument(bytes, { rows, needed: time?.split(',') ?? [], isHeader })
      const [fields, [first]] = [fieldsIn(document.names), document.rows]
      if (first === undefined) return document
      if (header === '') return fields === null ? null : document // JSON or XML
      if (fields?.every(name => /\d/.test(first.cell(name) ?? ''))) return document
    } catch (error) {
      if (!(error instanceof Refusal) || !['no-column', 'bad-row', 'bad-quoting'].includes(error.code)) throw error
      if (error.code === 'no-column') break
      problem = error
    }
    passed.add(header)
  }
  if (problem !== null) throw problem
  return null
}

/** The options `rows` and `time`, as far as a sample leaves no doubt. A time with an unusual name is the only field with ISO dates. */
export function detectLayout(bytes: Uint8Array, value: string, givenRows?: string): Options {
  const found = rowsAt(bytes, givenRows)
  try {
    const at = found.rows ?? ''
    const { names, rows } = readDocument(listRecords(bytes, at, value), {
      rows: at,
      needed: [value],
      isHeader: () => true,
    })
    const hasDates = (name: string) => rows.slice(0, SAMPLE).some(row => /^\d{4}-W?\d\d/.test(row.cell(name) ?? ''))
    const [time, other] = timeFields(names) === null ? names.filter(hasDates) : []
    return time === undefined || other !== undefined ? found : { ...found, time }
  } catch (error) {
    if (error instanceof Refusal) return found // reading the values says what is wrong
    throw error
  }
}

async function askForTime(bytes: Uint8Array, rows: string, questions: Questions): Promise<string> {
  const isHeader = (names: readonly string[]) =>
    names.length > 1 && names.every(name => name !== '' && !isDecimal(name))
  const document = refusing(() => readDocument(bytes, { rows, needed: [], isHeader }))
  const fields = document.names.map(name => `${name} (such as ${document.rows[0]?.cell(name)})`)
  return questions.ask(undefined, {
    flag: 'time=',
    text: `Which field has the time? ${fields.join(', ')}:`,
    read: name => name || fail('expected the name of a field'),
  })
}

const fail = (problem: string): never => {
  throw inputError('usage', problem)
}

function refusing<T>(work: () => T): T {
  try {
    return work()
  } catch (error) {
    throw refusalAsInputError(error)
  }
}

/** The fields of a dated table that have numbers. None if it cannot be read without more options. */
export function listNumberFields(bytes: Uint8Array, given: Options): string[] {
  try {
    const document = datedDocument(bytes, rowsAt(bytes, given['rows']).rows ?? '', given['time'])
    return document ? findNumbers(document, given['time']).map(({ name }) => name) : []
  } catch (error) {
    if (error instanceof Refusal) return [] // reading the values says what is wrong
    throw error
  }
}

const numbersIn = (document: Document, time: string | undefined): string[] =>
  findNumbers(document, time).map(({ name, example }) => `${name} (such as ${example})`)

/** Fields whose values are numbers, with one of these. */
function findNumbers({ rows, names }: Document, time: string | undefined) {
  const sample = rows.slice(0, SAMPLE)
  const times = time?.split(',') ?? timeFields(names) ?? []
  return names.flatMap(name => {
    const values = sample.map(row => row.cell(name) ?? '').filter(text => !NO_VALUE.test(text))
    const isWrittenWith = (mark: '.' | ',') => values.every(text => plainNumber(text, mark) !== null)
    const isNumber = values.length > 0 && (isWrittenWith('.') || isWrittenWith(','))
    return isNumber && !times.includes(name) ? [{ name, example: values[0] }] : []
  })
}

/** The unit and the currency, which must stay the same in all rows that count. */
function meaningOf(rows: readonly Row[], options: Options): string[] {
  const conditions = (options['where'] ?? '').split(';').map(text => text.trim())
  const counted = rows.filter(row =>
    conditions.every(text => {
      const [name = '', value = ''] = text.split(/=(.*)/s)
      return text === '' || row.cell(name)?.toLowerCase() === value.toLowerCase()
    }),
  )
  // a unit of an organisation is a place
  const names = (rows[0]?.names ?? []).filter(name => name !== options['place'] && !/org/i.test(name))
  const same = names.filter(name => {
    const first = counted[0]?.cell(name)
    return MEANING.test(name) && first && !first.includes(';') && counted.every(row => row.cell(name) === first)
  })
  return same.map(name => `${name}=${counted[0]?.cell(name)}`)
}

/** The unit, and that there are no further pages, where JSON says it beside the list. */
function meaningBeside(node: unknown, value: string, path: readonly string[] = []): string[] {
  if (typeof node !== 'object' || node === null || Array.isArray(node) || path.length > 4) return []
  // NASA POWER describes each of its fields
  if (path.length === 2 && path[0] === 'parameters' && path[1] !== value) return []
  return Object.entries(node).flatMap(([name, inner]) => {
    const at = [...path, name]
    const where = at.join('.')
    if (PAGING.test(name)) return inner ? [] : [inner === false ? `${where}!=true` : `${where}=`]
    // one unit for all, or one for each field
    const isMeaning = MEANING.test(name) || (name === value && MEANING.test(path.at(-1) ?? ''))
    if (isMeaning && typeof inner === 'string' && !inner.includes(';')) return [`${where}=${inner}`]
    return meaningBeside(inner, value, at)
  })
}

function documentIn(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(bytes))
  } catch {
    return null // a table or XML
  }
}

/** In JSON, the path of a known service, else that to the longest list of records, or of columns side by side. */
function rowsAt(bytes: Uint8Array, given: string | undefined): { rows?: string } {
  if (given !== undefined) return { rows: given }
  const document = documentIn(bytes)
  const known = KNOWN_ROWS.find(path => isRecord(path.split('.').reduce(child, document)))
  if (known !== undefined) return { rows: known }
  let best = { path: '', length: 0 }
  const look = (node: unknown, path: string, depth: number): void => {
    if (typeof node !== 'object' || node === null || depth > 5) return
    const length = rowsIn(node)
    if (length > best.length) best = { path, length }
    if (Array.isArray(node)) return
    for (const [name, value] of Object.entries(node)) look(value, path === '' ? name : `${path}.${name}`, depth + 1)
  }
  look(document, '', 0)
  return best.path === '' ? {} : { rows: best.path }
}

const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null
const child = (node: unknown, key: string): unknown => (isRecord(node) ? node[key] : undefined)

/** How many records a list has, or an object of at least two columns, or one with a record under each date. */
function rowsIn(node: object): number {
  if (Array.isArray(node)) return isRecord(node[0]) ? node.length : 0
  const dated = Object.entries(node)
  const isDatedRecord = ([key, one]: [string, unknown]) =>
    isTimeKey(key) && !Array.isArray(one) && typeof one === 'object'
  if (dated.length > 0 && dated.every(isDatedRecord)) return dated.length
  const columns = Object.values(node).filter((value): value is unknown[] => Array.isArray(value) && !isRecord(value[0]))
  return columns.length > 1 ? (columns[0]?.length ?? 0) : 0
}
