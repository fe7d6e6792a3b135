import type { CatalogueSource } from '@nexus/evidence/packs/catalogue'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { inputError } from '@nexus/kit/errors'
import type { Observation, Params } from '@nexus/kit/observation'
import { isDecimal } from '../../../../oracles/shared/decimal.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import { parse } from '../../../../oracles/sources/series/parse.ts'
import { type Row, rowsOf } from '../../../../oracles/sources/series/rows.ts'
import { timeFields } from '../../../../oracles/sources/series/times.ts'
import type { Questions } from './questions.ts'

/** A source that was tried on a sample of its data. */
export interface Understood {
  /** Options of the adapter `series`. */
  options: Params
  sentence: string
  first: Observation
  last: Observation
}

/** So many rows show which fields have numbers. */
const SAMPLE = 200
/** Fields that say what a number means. */
const MEANING = /unit|einheit|unidad|unité|currency|devise|moneda/i
/** Fields that say that there is more than this answer has. */
const PAGING = /^(?:has_?)?more$|^next(?:_?(?:page|link|url))?$|truncated|exceeded_?transfer_?limit/i

/** Finds out how to read a series, and asks for what the data do not say. @throws NexusError */
export async function understand(
  bytes: Uint8Array,
  given: Readonly<Record<string, string>>,
  source: CatalogueSource,
  questions: Questions,
): Promise<Understood> {
  const rows = { ...rowsAt(bytes, given['rows']) }
  const time = given['time'] ?? (await timeIn(bytes, rows.rows ?? '', questions))
  const records = refusing(() =>
    rowsOf(bytes, rows.rows ?? '', time?.split(',') ?? [], names => time !== undefined || timeFields(names) !== null),
  )
  const value = await questions.ask(given['value'], {
    flag: 'value=',
    text: `Which field has the number? ${numbersIn(records).join(', ') || 'None of them has numbers'}:`,
    read: name => name || fail('expected the name of a field'),
  })
  let options: Record<string, string> = { ...rows, ...given, ...(time === undefined ? {} : { time }), value }
  const beside = given['expects'] === undefined ? meaningBeside(documentIn(bytes), value) : []
  for (;;)
    try {
      const expects = given['expects'] ?? [...meaningOf(records, options), ...beside].join('; ')
      const all = { ...options, ...(expects === '' ? {} : { expects }) }
      const { observations, understood } = parse(bytes, source.normaliseOptions(all))
      const [first, last] = [observations[0], observations.at(-1)]
      if (first === undefined || last === undefined) throw new Refusal('no-rows', 'there are no values')
      return { options: all, sentence: understood, first, last }
    } catch (error) {
      if (!(error instanceof Refusal) || error.code !== 'duplicate-time') throw refusalAsInputError(error)
      const where = await questions.ask(undefined, {
        flag: 'where=',
        text: `${error.message}. Which rows count?`,
        read: text =>
          text.replace(/^where=/, '').replace(/^"|"$/g, '') || fail('expected a condition such as market=Managua'),
      })
      options = { ...options, where: [options['where'], where].filter(Boolean).join('; ') }
    }
}

/** Asks for the field with the time where a table has none of the usual names. */
async function timeIn(bytes: Uint8Array, at: string, questions: Questions): Promise<string | undefined> {
  const read = (isHeader: (names: readonly string[]) => boolean) => rowsOf(bytes, at, [], isHeader)
  try {
    read(names => timeFields(names) !== null)
    return undefined
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== 'no-column') throw refusalAsInputError(error)
  }
  const [first] = refusing(() =>
    read(names => names.length > 1 && names.every(name => name !== '' && !isDecimal(name))),
  )
  const fields = first?.names.map(name => `${name} (such as ${first.cell(name)})`) ?? []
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

/** Fields whose values are numbers, with one of these. */
function numbersIn(rows: readonly Row[]): string[] {
  const sample = rows.slice(0, SAMPLE)
  const times = timeFields(rows[0]?.names ?? []) ?? []
  return (rows[0]?.names ?? []).flatMap(name => {
    const values = sample.map(row => row.cell(name) ?? '').filter(text => text !== '')
    const isNumber = values.length > 0 && values.every(text => isDecimal(text))
    return isNumber && !times.includes(name) ? [`${name} (such as ${values[0]})`] : []
  })
}

/** The unit and the currency, which must stay the same in all rows that count. */
function meaningOf(rows: readonly Row[], options: Readonly<Record<string, string>>): string[] {
  const conditions = (options['where'] ?? '').split(';').map(text => text.trim())
  const counted = rows.filter(row =>
    conditions.every(text => {
      const [name = '', value = ''] = text.split(/=(.*)/s)
      return text === '' || row.cell(name)?.toLowerCase() === value.toLowerCase()
    }),
  )
  const same = (rows[0]?.names ?? []).filter(name => {
    const first = counted[0]?.cell(name)
    return MEANING.test(name) && first && !first.includes(';') && counted.every(row => row.cell(name) === first)
  })
  return same.map(name => `${name}=${counted[0]?.cell(name)}`)
}

/** The unit, and that there are no further pages, where JSON says it beside the list. @throws NexusError `further-pages` */
function meaningBeside(node: unknown, value: string, path: readonly string[] = []): string[] {
  if (typeof node !== 'object' || node === null || Array.isArray(node) || path.length > 4) return []
  return Object.entries(node).flatMap(([name, inner]) => {
    const at = [...path, name]
    const where = at.join('.')
    if (PAGING.test(name) && typeof inner !== 'object' && inner)
      throw inputError(
        'further-pages',
        `${where} is ${inner}, so this is only a part of the data: choose an address that gives all rows at once`,
      )
    if (PAGING.test(name)) return [inner === false ? `${where}!=true` : `${where}=`]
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

/** In JSON, the path to the longest list of records, or of columns side by side. */
function rowsAt(bytes: Uint8Array, given: string | undefined): { rows?: string } {
  if (given !== undefined) return { rows: given }
  let best = { path: '', length: 0 }
  const look = (node: unknown, path: string, depth: number): void => {
    if (typeof node !== 'object' || node === null || depth > 5) return
    const length = rowsIn(node)
    if (length > best.length) best = { path, length }
    if (Array.isArray(node)) return
    for (const [name, value] of Object.entries(node)) look(value, path === '' ? name : `${path}.${name}`, depth + 1)
  }
  look(documentIn(bytes), '', 0)
  return best.path === '' ? {} : { rows: best.path }
}

/** How many records a list has, or an object of at least two columns. */
function rowsIn(node: object): number {
  const isRecord = (value: unknown) => typeof value === 'object' && value !== null
  if (Array.isArray(node)) return isRecord(node[0]) ? node.length : 0
  const columns = Object.values(node).filter((value): value is unknown[] => Array.isArray(value) && !isRecord(value[0]))
  return columns.length > 1 ? (columns[0]?.length ?? 0) : 0
}
