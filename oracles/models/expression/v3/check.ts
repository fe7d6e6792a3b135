/** Checks shapes, calendars and units before any data are read. */
import { SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import { unitNamed } from '../../../shared/guards/units.ts'
import { MAX_VALUES } from '../calendars.ts'
import { MAX_YEARS, type Type } from '../check.ts'
import {
  argument,
  type Call,
  COMPARISONS,
  errorAt,
  integerArgument,
  listNodes,
  type Node,
  wordArgument,
} from '../syntax.ts'
import { periodSeconds, RESAMPLED } from '../v2/calendars.ts'
import { readsOtherYears } from '../v2/check.ts'
import type { Parsed } from '../v2/syntax.ts'
import { formatUnit, isKnownUnit, isRatio, multiplyUnits, NO_UNIT, type Powers, readUnit } from '../v2/units.ts'
import type { Variable } from '../variables.ts'

/** How each function is called. A trailing `?` marks an optional argument. */
const USAGE = new Map(
  Object.entries({
    sum: 'series',
    mean: 'series',
    min: 'x, y?',
    max: 'x, y?',
    abs: 'x',
    exp: 'x',
    clip: 'x, lowest, highest',
    where: 'condition, x, otherwise',
    count: 'condition',
    runs: 'condition',
    first: 'condition, positions?',
    last: 'condition, positions?',
    slice: 'series, start, length',
    cumsum: 'series',
    resample: 'series, dekad, sum',
    rolling: 'series, length, sum',
    nlargest: 'series, count',
    nsmallest: 'series, count',
    shortfall: 'series, capacity',
    years: 'number, first, last',
    normal: 'series, first year, last year',
    daily: 'list',
    hours: 'series, from, to',
    hour: 'series',
    spi: 'rain, months, first year, last year',
  }),
)
const OPERATORS = ['+', '-', '*', '/', 'neg', 'and', 'or', 'not', ...COMPARISONS]
/** They take each value for the neighbour of the next, which is false after `hours`. */
const BY_POSITION = ['runs', 'rolling', 'first', 'last', 'slice']
const NUMBER: Type = {
  shape: 'number',
  calendar: '',
  unit: '',
  powers: null,
  isCondition: false,
  isDated: false,
  origin: '',
}

/** A fitted formula takes plain numbers. Units of one quantity need a conversion instead. */
function adviseOnUnits(units: readonly string[]): string {
  const named = units.map(unit => unitNamed(unit))
  if (named.every(unit => unit !== null && unit.dimension === named[0]?.dimension)) return ''
  const example = units.find((_, n) => named[n]) ?? '°C'
  return `. For a formula of plain numbers, divide each variable by its unit, as in x / 1 ${example}`
}

const isSomeHours = ({ shape, origin }: Type): boolean => shape === 'series' && origin !== ''

/** @param stepUnits those that the author states. @throws Refusal */
export function checkTypes(
  text: string,
  { root, listUnits }: Parsed,
  variables: ReadonlyMap<string, Variable>,
  stepUnits: ReadonlyMap<Node, string>,
): Map<Node, Type> {
  const types = new Map<Node, Type>()

  function infer(node: Node): Type {
    if (node.kind === 'call') return checkCall(text, node, check)
    if (node.kind === 'number') return { ...NUMBER, powers: node.unit === '' ? null : readUnit(node.unit) }
    if (node.kind === 'list') {
      const unit = listUnits.get(node)
      return { ...NUMBER, shape: 'series', powers: unit ? readUnit(unit) : null }
    }
    const variable = node.kind === 'variable' ? variables.get(node.name) : undefined
    if (variable === undefined) {
      const known = variables.size > 0 ? `use one of: ${[...variables.keys()].join(', ')}` : 'state its unit'
      throw errorAt(text, node.at, `unknown variable "${node.name}"; ${known}`)
    }
    const { calendar, name, unit } = variable
    const type = { ...NUMBER, calendar, powers: readUnit(unit) }
    return calendar === 'event' ? { ...type, shape: 'set', origin: name } : { ...type, shape: 'series', isDated: true }
  }

  /** An author can name a unit, such as degree-days. Only a factor turns one known unit into another. */
  function withStatedUnit(node: Node, type: Type): Type {
    const stated = stepUnits.get(node)
    if (stated === undefined || type.isCondition) return type
    const powers = readUnit(stated)
    const [from, to] = [formatUnit(type.powers), formatUnit(powers)]
    const isOwn = (part: Node) => part === node || !stepUnits.has(part)
    const isScaled = listNodes(node, isOwn).some(
      part => isOwn(part) && part.kind === 'call' && ['*', '/'].includes(part.name),
    )
    if (from !== to && isKnownUnit(from) && isKnownUnit(to) && !isScaled)
      throw errorAt(
        text,
        node.at,
        `"${node.label}" is in ${from}, not in ${to}: correct its unit, or that of its variable`,
      )
    return { ...type, powers }
  }

  function check(node: Node): Type {
    const inferred = types.get(node) ?? withStatedUnit(node, infer(node))
    const type = { ...inferred, unit: formatUnit(inferred.powers) }
    types.set(node, type)
    return type
  }

  if (check(root).shape !== 'number')
    throw errorAt(
      text,
      root.at,
      'an index is one number, and this has many: put it in sum(…), mean(…), min(…) or max(…)',
    )
  return types
}

function checkCall(text: string, call: Call, check: (node: Node) => Type): Type {
  const { name, args } = call
  const refuse = (problem: string, index?: number) =>
    errorAt(text, index === undefined ? call.at : argument(call, index).at, problem)
  const usage = USAGE.get(name)
  if (usage === undefined && (!OPERATORS.includes(name) || (name === 'neg' && args.length > 1)))
    throw refuse(`unknown function "${name}"; use one of: ${[...USAGE.keys()].join(', ')}`)
  const lacking = (usage?.split(',').length ?? args.length) - args.length
  if (lacking !== 0 && !(lacking === 1 && usage?.endsWith('?'))) throw refuse(`write it as ${name}(${usage})`)

  const type = (index: number) => check(argument(call, index))
  const x = type(0)
  function requireShape(index: number, ...shapes: Type['shape'][]): void {
    const words = { number: 'one number', series: 'a series', set: 'runs or events' }
    if (!shapes.includes(type(index).shape))
      throw refuse(`${name} needs ${shapes.map(one => words[one]).join(', ')}, not ${words[type(index).shape]}`, index)
  }
  function requireCondition(index: number): void {
    if (!type(index).isCondition) throw refuse(`${name} needs a condition, such as rain < 2.5`, index)
  }
  function integer(index: number, min: number, max: number, calendar = x.calendar): number {
    const value = integerArgument(call, index)
    if (!(value >= min && value <= max)) throw refuse(`expected a whole number from ${min} to ${max}`, index)
    commonUnit([{ ...NUMBER, powers: readUnit(calendar) }, type(index)], () => '')
    return value
  }
  function word(index: number, words: readonly string[]): string {
    if (!words.includes(wordArgument(call, index))) throw refuse(`expected one of: ${words.join(', ')}`, index)
    return wordArgument(call, index)
  }
  function commonUnit(types: readonly Type[], advise = adviseOnUnits): Powers {
    const stated = types.filter(({ powers }) => powers !== null)
    const units = new Set(stated.map(({ powers }) => formatUnit(powers) || 'no unit'))
    if (units.size > 1) throw refuse(`the units differ: ${[...units].join(' and ')}${advise([...units])}`)
    return stated[0]?.powers ?? null
  }
  function valueByValue(powers: Powers, isCondition = false): Type {
    const many = args.map(check).filter(({ shape }) => shape !== 'number')
    const calendars = [...new Set(many.flatMap(({ calendar }) => calendar || []))]
    if (new Set(many.map(({ origin }) => origin)).size > 1)
      throw refuse(
        many.some(isSomeHours)
          ? 'the hours differ: combine the series first, and put hours(…) around the result'
          : 'runs or events combine only with numbers and with themselves: name them once, as in r = runs(…);',
      )
    if (calendars.length > 1) throw refuse(`the calendars differ: ${calendars.join(' and ')}. Use resample`)
    const isDated = many.some(one => one.isDated)
    return { ...(many[0] ?? NUMBER), calendar: calendars[0] ?? '', powers, isCondition, isDated }
  }
  function requireYears(index: number, earliest: number): void {
    if (listNodes(argument(call, 0)).some(readsOtherYears)) throw refuse('normal, years and spi cannot be nested', 0)
    const first = integer(index, earliest, 9_999, 'year')
    if (first >= 0 && first < 1_000) throw refuse('expected a year such as 1991, or years back such as -7', index)
    integer(index + 1, first, first < 0 ? -1 : first + MAX_YEARS - 1, 'year')
  }
  function requireTimesOfDay(): void {
    if (!x.isDated || periodSeconds(x.calendar) >= SECONDS_PER_DAY)
      throw refuse(`${name} needs a series by the hour or by minutes: state the calendar of its variable`, 0)
  }
  const amounts = { ...x, isCondition: false }
  const AGGREGATES = ['sum', 'mean', 'min', 'max']

  if (BY_POSITION.includes(name) && isSomeHours(x))
    throw refuse(`${name} needs every hour: resample by the day first, or use a condition such as hour(x) >= 22`, 0)
  if (COMPARISONS.includes(name)) {
    commonUnit(args.map(check))
    return valueByValue(NO_UNIT, true)
  }
  if (AGGREGATES.includes(name) && args.length === 1) {
    // There may be no event, and then there is no lowest or mean one.
    if (name === 'min' || name === 'mean') requireShape(0, 'series')
    requireShape(0, 'series', 'set')
    return { ...NUMBER, powers: x.powers, isCondition: x.isCondition && (name === 'min' || name === 'max') }
  }
  switch (name) {
    case '*':
    case '/':
      if (isRatio(call, node => check(node).powers)) return valueByValue(null)
      return valueByValue(multiplyUnits(x.powers, type(1).powers, name === '*' ? 1 : -1))
    case 'exp': {
      const unit = formatUnit(x.powers)
      if (unit !== '') throw refuse(`exp needs a plain number, and this is in ${unit}${adviseOnUnits([unit, ''])}`, 0)
      return valueByValue(x.powers)
    }
    case 'and':
    case 'or':
    case 'not':
      for (const index of args.keys()) requireCondition(index)
      return valueByValue(NO_UNIT, true)
    case 'where':
      requireCondition(0)
      return valueByValue(commonUnit([type(1), type(2)]))
    case 'count':
      requireCondition(0)
      requireShape(0, 'series', 'set')
      return { ...NUMBER, powers: readUnit(x.shape === 'set' ? 'event' : x.calendar) }
    case 'runs':
      requireCondition(0)
      requireShape(0, 'series')
      return { ...NUMBER, shape: 'set', calendar: x.calendar, powers: readUnit(x.calendar), origin: `${call.at}` }
    case 'first':
    case 'last':
      requireCondition(0)
      requireShape(0, 'series')
      if (args.length > 1) integer(1, 1, MAX_VALUES)
      return { ...NUMBER, powers: readUnit(x.calendar) }
    case 'slice':
      requireShape(0, 'series')
      requireShape(1, 'number')
      if (!isPosition(argument(call, 1)))
        throw refuse('expected a position: a whole number, first(…), last(…), or their sum', 1)
      if (argument(call, 1).kind === 'number') integer(1, 1, MAX_VALUES)
      commonUnit([{ ...NUMBER, powers: readUnit(x.calendar) }, type(1)], () => '')
      integer(2, 1, MAX_VALUES)
      return { ...x, isDated: false }
    case 'cumsum':
      requireShape(0, 'series')
      return amounts
    case 'resample': {
      if (!x.isDated) throw refuse('resample needs a series by the calendar: use it before slice or rolling', 0)
      const calendar = word(1, RESAMPLED)
      if (periodSeconds(calendar) % periodSeconds(x.calendar) !== 0)
        throw refuse(`a ${calendar} is not made of whole ${x.calendar}s`, 1)
      word(2, AGGREGATES)
      return { ...amounts, calendar, origin: calendar === 'hour' ? x.origin : '' }
    }
    case 'rolling':
      requireShape(0, 'series')
      integer(1, 1, MAX_VALUES)
      word(2, AGGREGATES)
      return { ...amounts, isDated: false }
    case 'nlargest':
    case 'nsmallest':
      if (name === 'nsmallest') requireShape(0, 'series')
      requireShape(0, 'series', 'set')
      integer(1, 1, 1_000)
      return { ...NUMBER, shape: 'series', powers: x.powers }
    case 'shortfall':
      requireShape(0, 'series')
      requireShape(1, 'number')
      return { ...amounts, powers: commonUnit([x, type(1)]) }
    case 'years':
      requireShape(0, 'number')
      requireYears(1, -MAX_YEARS)
      return { ...x, shape: 'series', calendar: 'year' }
    case 'normal':
      if (!x.isDated || ['workday', 'year'].includes(x.calendar))
        throw refuse('normal needs a series with the same dates in each year. For one number, use mean(years(…))', 0)
      requireYears(1, -MAX_YEARS)
      return amounts
    case 'daily':
      if (argument(call, 0).kind !== 'list') throw refuse('daily needs a list, such as [3.1, 3.2] mm', 0)
      return { ...x, calendar: 'day', isDated: true }
    case 'hour':
      requireTimesOfDay()
      return { ...amounts, powers: null }
    case 'hours': {
      requireTimesOfDay()
      const [from, to] = [integer(1, 0, 23, 'hour'), integer(2, 0, 24, 'hour')]
      if (from === to) throw refuse('expected a later hour: hours(x, 6, 7) is from 06:00 to 07:00', 2)
      return { ...x, origin: `${x.origin} ${from}-${to}` }
    }
    case 'spi':
      if (argument(call, 0).kind !== 'variable' || (30 * SECONDS_PER_DAY) % periodSeconds(x.calendar) !== 0)
        throw refuse('spi needs a variable by the day, pentad, dekad or month', 0)
      integer(1, 1, 72, 'month')
      requireYears(2, 1_000)
      if (integerArgument(call, 3) - integerArgument(call, 2) < 19) throw refuse('spi needs at least 20 years', 3)
      return { ...NUMBER, powers: NO_UNIT }
    default: {
      const isCondition = (name === 'min' || name === 'max') && args.every(arg => check(arg).isCondition)
      return valueByValue(commonUnit(args.map(check)), isCondition)
    }
  }
}

/** Whether it is a whole number, whatever the data are. */
function isPosition(node: Node): boolean {
  if (node.kind !== 'call') return node.kind === 'number' && /^-?\d{1,5}$/.test(node.text)
  if (node.name === 'where') return node.args.slice(1).every(isPosition)
  return (
    ['first', 'last'].includes(node.name) ||
    (['+', '-', 'min', 'max'].includes(node.name) && node.args.every(isPosition))
  )
}
