/** Checks shapes, calendars and units before any data are read. */
import { SECONDS_PER_DAY } from '../../shared/calendar.ts'
import { MAX_VALUES, periodSeconds } from './calendars.ts'
import {
  argument,
  type Call,
  COMPARISONS,
  errorAt,
  integerArgument,
  listNodes,
  type Node,
  wordArgument,
} from './syntax.ts'
import { unitName, type Variable } from './variables.ts'

/** The exponent of each unit. Null for a bare number, which takes the unit of what it meets. */
type Powers = ReadonlyMap<string, number> | null

export interface Type {
  /** A set is of runs or events: the data decide how many it has. */
  shape: 'number' | 'series' | 'set'
  /** Empty for a number or a list. */
  calendar: string
  unit: string
  powers: Powers
  isCondition: boolean
  /** Whether each value still stands for its own period. */
  isDated: boolean
  /** Sets combine value by value only if they have one origin. */
  origin: string
}

export const MAX_YEARS = 100

/** How each function is called. A trailing `?` marks an optional argument. */
const USAGE = new Map(
  Object.entries({
    sum: 'series',
    mean: 'series',
    min: 'x, y?',
    max: 'x, y?',
    abs: 'x',
    clip: 'x, lowest, highest',
    where: 'condition, x, otherwise',
    count: 'condition',
    runs: 'condition',
    first: 'condition, positions?',
    slice: 'series, start, length',
    cumsum: 'series',
    resample: 'series, dekad, sum',
    rolling: 'series, length, sum',
    nlargest: 'series, count',
    nsmallest: 'series, count',
    shortfall: 'series, capacity',
    years: 'number, first, last',
    spi: 'rain, months, first year, last year',
  }),
)
const OPERATORS = ['+', '-', '*', '/', 'neg', 'and', 'or', 'not', ...COMPARISONS]
const NO_UNIT: Powers = new Map()
const NUMBER: Type = {
  shape: 'number',
  calendar: '',
  unit: '',
  powers: null,
  isCondition: false,
  isDated: false,
  origin: '',
}

export const readsOtherYears = (node: Node): boolean => node.kind === 'call' && ['years', 'spi'].includes(node.name)

function readUnit(text: string): Powers {
  const name = Number.isNaN(periodSeconds(text)) ? unitName(text) : `${text}s`
  return name === '' ? NO_UNIT : new Map([[name, 1]])
}

const formatUnit = (powers: Powers): string =>
  [...(powers ?? [])]
    .flatMap(([name, power]) => (power === 0 ? [] : [power === 1 ? name : `${name}^${power}`]))
    .sort()
    .join('·')

function multiplyUnits(a: Powers, b: Powers, sign: number): Powers {
  if (b === null) return a
  const product = new Map(a)
  for (const [name, power] of b) product.set(name, (product.get(name) ?? 0) + sign * power)
  return product
}

/** @throws Refusal */
export function checkTypes(text: string, root: Node, variables: ReadonlyMap<string, Variable>): Map<Node, Type> {
  const types = new Map<Node, Type>()

  function infer(node: Node): Type {
    if (node.kind === 'call') return checkCall(text, node, check)
    if (node.kind === 'number') return { ...NUMBER, powers: node.unit === '' ? null : readUnit(node.unit) }
    if (node.kind === 'list') return { ...NUMBER, shape: 'series' }
    const variable = node.kind === 'variable' ? variables.get(node.name) : undefined
    if (variable === undefined) {
      const known = variables.size > 0 ? `use one of: ${[...variables.keys()].join(', ')}` : 'state its unit'
      throw errorAt(text, node.at, `unknown variable "${node.name}"; ${known}`)
    }
    const { calendar, name, unit } = variable
    const type = { ...NUMBER, calendar, powers: readUnit(unit) }
    return calendar === 'event' ? { ...type, shape: 'set', origin: name } : { ...type, shape: 'series', isDated: true }
  }

  function check(node: Node): Type {
    const inferred = types.get(node) ?? infer(node)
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
    commonUnit([{ ...NUMBER, powers: readUnit(calendar) }, type(index)])
    return value
  }
  function word(index: number, words: readonly string[]): string {
    if (!words.includes(wordArgument(call, index))) throw refuse(`expected one of: ${words.join(', ')}`, index)
    return wordArgument(call, index)
  }
  function commonUnit(types: readonly Type[]): Powers {
    const stated = types.filter(({ powers }) => powers !== null)
    const units = new Set(stated.map(({ powers }) => formatUnit(powers) || 'no unit'))
    if (units.size > 1) throw refuse(`the units differ: ${[...units].join(' and ')}`)
    return stated[0]?.powers ?? null
  }
  function valueByValue(powers: Powers, isCondition = false): Type {
    const many = args.map(check).filter(({ shape }) => shape !== 'number')
    const calendars = [...new Set(many.flatMap(({ calendar }) => calendar || []))]
    if (new Set(many.map(({ origin }) => origin)).size > 1)
      throw refuse('runs or events combine only with numbers and with themselves: name them once, as in r = runs(…);')
    if (calendars.length > 1) throw refuse(`the calendars differ: ${calendars.join(' and ')}. Use resample`)
    const isDated = many.some(one => one.isDated)
    return { ...(many[0] ?? NUMBER), calendar: calendars[0] ?? '', powers, isCondition, isDated }
  }
  function requireYears(index: number, earliest: number): void {
    if (listNodes(argument(call, 0)).some(readsOtherYears)) throw refuse('years and spi cannot be nested', 0)
    const first = integer(index, earliest, 9_999, 'year')
    if (first >= 0 && first < 1_000) throw refuse('expected a year such as 1991, or years back such as -7', index)
    integer(index + 1, first, first < 0 ? -1 : first + MAX_YEARS - 1, 'year')
  }
  const amounts = { ...x, isCondition: false }
  const AGGREGATES = ['sum', 'mean', 'min', 'max']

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
      return valueByValue(multiplyUnits(x.powers, type(1).powers, name === '*' ? 1 : -1))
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
      requireCondition(0)
      requireShape(0, 'series')
      if (args.length > 1) integer(1, 1, MAX_VALUES)
      return { ...NUMBER, powers: readUnit(x.calendar) }
    case 'slice':
      requireShape(0, 'series')
      requireShape(1, 'number')
      if (!isPosition(argument(call, 1))) throw refuse('expected a position: a whole number, first(…), or their sum', 1)
      if (argument(call, 1).kind === 'number') integer(1, 1, MAX_VALUES)
      commonUnit([{ ...NUMBER, powers: readUnit(x.calendar) }, type(1)])
      integer(2, 1, MAX_VALUES)
      return { ...x, isDated: false }
    case 'cumsum':
      requireShape(0, 'series')
      return amounts
    case 'resample': {
      if (!x.isDated) throw refuse('resample needs a series by the calendar: use it before slice or rolling', 0)
      const calendar = word(1, ['hour', 'day', 'week', 'pentad', 'dekad', 'month'])
      if (periodSeconds(calendar) % periodSeconds(x.calendar) !== 0)
        throw refuse(`a ${calendar} is not made of whole ${x.calendar}s`, 1)
      word(2, AGGREGATES)
      return { ...amounts, calendar }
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
  return node.name === 'first' || (['+', '-', 'min', 'max'].includes(node.name) && node.args.every(isPosition))
}
