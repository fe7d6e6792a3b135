import { inputError } from '@nexus/kit/errors'
import { notSupported } from './errors.ts'
import { type Filter, parseFilter } from './filter.ts'

/** A query for a list. Times in unix seconds: only observations have one. */
export interface Query extends Shape {
  top: number
  skip: number
  from: number
  /** Exclusive. */
  to: number
  newestFirst: boolean
  withCount: boolean
  /** For entities other than observations. */
  matches: Filter
}

/** The part of a query that concerns each entity. */
export interface Shape {
  /** Names of the properties to show; undefined for all. */
  select: readonly string[] | undefined
  /** Related entities to put into it, by name, each with options of its own. */
  expand: ReadonlyMap<string, Options>
}

export type Options = Readonly<Record<string, string>>

const MAX_TOP = 1_000
const MAX_SKIP = 10_000_000
const END = 2 ** 40
const TERM = /^(?:phenomenonTime|resultTime) (ge|gt|le|lt|eq) '?(\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d))'?$/

/**
 * @param hasTimes whether it is about observations, which are filtered and sorted by time
 * @throws NexusError `bad-query`, and `not-supported` for options of the standard that we do not have
 */
export function parseQuery(options: Options, hasTimes = true): Query {
  const { $top = '100', $skip = '0', $filter, $orderby, $count, $select, $expand, ...others } = options
  const [twice] = Object.entries(options).find(([, value]) => typeof value !== 'string') ?? []
  if (twice !== undefined) throw inputError('bad-query', `${twice} is given twice`)
  const [unknown] = Object.keys(others)
  if (unknown !== undefined)
    throw notSupported(`${unknown} is not supported: use $top, $skip, $filter, $orderby, $count, $select and $expand`)
  if ($orderby !== undefined && !hasTimes) throw notSupported('$orderby is supported for observations only')
  const [, direction = 'asc'] = /^(?:phenomenonTime|resultTime)(?: (asc|desc))?$/.exec($orderby ?? 'resultTime') ?? [
    undefined,
    '',
  ]
  if (direction === '') throw notSupported(`$orderby "${$orderby}" is not supported: use phenomenonTime asc or desc`)
  return {
    top: Math.min(wholeNumber('$top', $top), MAX_TOP),
    skip: Math.min(wholeNumber('$skip', $skip), MAX_SKIP),
    ...rangeOf(hasTimes ? $filter : undefined),
    matches: hasTimes || $filter === undefined ? () => true : parseFilter($filter),
    newestFirst: direction === 'desc',
    withCount: $count === 'true',
    select: $select === undefined ? undefined : partsOf($select, ','),
    expand: expandOf($expand),
  }
}

/** `Datastreams($top=2;$expand=Observations),Thing`; `Datastreams/Observations` is short for the first with nothing else. */
function expandOf(text: string | undefined): Map<string, Options> {
  const expand = new Map<string, Options>()
  for (const part of text === undefined ? [] : partsOf(text, ',')) {
    const [, name = '', path, inner] = /^(\w+)(?:\/([\w/]+))?(?:\((.*)\))?$/s.exec(part) ?? []
    if (name === '') throw inputError('bad-query', `invalid $expand "${part}": expected a name such as Datastreams`)
    const own = inner === undefined ? {} : optionsOf(inner)
    const nested = path === undefined ? own : { $expand: inner === undefined ? path : `${path}(${inner})` }
    const known = expand.get(name)
    const both = [known?.['$expand'], nested['$expand']].filter(one => one !== undefined)
    expand.set(name, { ...known, ...nested, ...(both.length === 0 ? {} : { $expand: both.join(',') }) })
  }
  return expand
}

const optionsOf = (text: string): Options =>
  Object.fromEntries(
    partsOf(text, ';').map(part => {
      const [, name, value = ''] = /^(\$\w+)=(.*)$/s.exec(part) ?? []
      if (name === undefined) throw inputError('bad-query', `invalid option "${part}" in $expand: expected $top=1`)
      return [name, value]
    }),
  )

/** Parts between separators that are not in parentheses. */
function partsOf(text: string, separator: ',' | ';'): string[] {
  const parts = ['']
  let depth = 0
  for (const character of text) {
    if (character === '(') depth++
    if (character === ')') depth--
    if (character === separator && depth === 0) parts.push('')
    else parts.push(`${parts.pop()}${character}`)
  }
  if (depth !== 0) throw inputError('bad-query', `the parentheses in "${text}" do not fit`)
  return parts.map(part => part.trim())
}

function rangeOf(filter: string | undefined): { from: number; to: number } {
  const range = { from: 0, to: END }
  if (filter === undefined) return range
  for (const term of filter.split(/ and /)) {
    const [, operator, text = ''] = TERM.exec(term.trim()) ?? []
    const at = Date.parse(text) / 1_000
    if (operator === undefined || Number.isNaN(at))
      throw notSupported(
        `$filter "${term}" is not supported: use phenomenonTime ge 2026-03-01T00:00:00Z, or gt, le, lt, eq, joined by "and"`,
      )
    const [next, after] = [Math.ceil(at), Math.floor(at) + 1] // readings have whole seconds
    if (operator === 'ge' || operator === 'eq') range.from = Math.max(range.from, next)
    if (operator === 'gt') range.from = Math.max(range.from, after)
    if (operator === 'le' || operator === 'eq') range.to = Math.min(range.to, after)
    if (operator === 'lt') range.to = Math.min(range.to, next)
  }
  return range
}

function wholeNumber(option: string, text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw inputError('bad-query', `invalid ${option} "${text}": expected a whole number`)
}
