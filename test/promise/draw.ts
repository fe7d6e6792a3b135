/** Draws the arguments of a call: mostly values that one honest call or event had under the same names, and otherwise edge cases. */
import { DAY } from '@nexus/kit/time'
import { type Hex, toHex, zeroAddress } from 'viem'
import { fieldOf } from './abis.ts'
import { type Dictionary, elementOf, keysOf, kindOf, nameOf, type Values } from './dictionary.ts'
import type { Random } from './random.ts'
import type { Target } from './targets.ts'

export interface Context {
  random: Random
  /** The extra party's address. */
  me: Hex
  time: number
  /** The addresses of the parties, and those of the contracts. */
  parties: Hex[]
  contracts: Hex[]
  /** The values of the whole network, of the story's steps, and of what the extra party has done in this run. */
  all: Dictionary
  story: Dictionary
  own: Dictionary
}

/** How often a value is taken by its name, by its Solidity type and by its ABI type. */
const KEY_CHANCES = [0.7, 0.6, 0.4]

const countBits = ({ type }) => Number(/\d+/.exec(type)?.[0] ?? 256) - (type.startsWith('int') ? 1 : 0)

function fits(input, value): boolean {
  if (value === undefined) return false
  if (kindOf(input) !== 'number') return true
  const limit = 1n << BigInt(countBits(input))
  return value < limit && value >= (input.type.startsWith('int') ? -limit : 0)
}

function drawEdge(input, { random, me, time, parties, contracts }: Context) {
  const { pick, below, chance } = random
  const { type } = input
  if (type === 'address') return pick([me, me, pick(contracts), pick(parties), zeroAddress])
  if (type === 'bool') return chance(0.5)
  if (type === 'string') return pick(['', 'x', `x${below(100)}`])
  if (type === 'bytes') return '0x'
  if (type.startsWith('bytes')) return toHex(pick([0, 1, 1, below(200)]), { size: Number(type.slice('bytes'.length)) })
  if (type.endsWith('int8')) return below(6)
  const isTime = /int(40|48|64)$/.test(type) || /deadline|expiry/.test(input.name)
  if (isTime && chance(0.7)) return time + pick([0, 1, DAY, 30 * DAY, 400 * DAY])
  const amounts = [0n, 1n, 1n, 2n, 10n ** 6n, 10n ** 9n, 10n ** 11n, (1n << BigInt(countBits(input))) - 1n]
  return pick(amounts.filter(amount => fits(input, amount)))
}

function drawKnown(input, record: Values | undefined, { random, me, all, story, own }: Context) {
  const { pick, chance } = random
  const named = record?.get(nameOf(input))
  if (fits(input, named) && chance(0.8)) return named
  if (input.type === 'address' && chance(0.25)) return me
  if (record && chance(0.3)) {
    const [, neighbour] = pick([...record].filter(([name]) => name.endsWith(`:${kindOf(input)}`))) ?? []
    if (fits(input, neighbour)) return neighbour
  }
  for (const [n, key] of keysOf(input).entries()) {
    const value = pick(pick([own, story, all]).pools.get(key) ?? all.pools.get(key) ?? [])
    if (fits(input, value) && chance(KEY_CHANCES[n])) return value
  }
  return undefined
}

function drawValue(input, record: Values | undefined, context: Context) {
  const known = drawKnown(input, record, context)
  if (known !== undefined) return known
  if (input.type.endsWith(']')) {
    const length = Number(/(\d*)\]$/.exec(input.type)[1]) || context.random.pick([0, 1, 1, 1, 2])
    return Array.from({ length }, () => drawValue(elementOf(input), record, context))
  }
  return input.components?.map(part => drawValue(part, record, context)) ?? drawEdge(input, context)
}

/** Draws one element of a list, or one field of a struct, anew. */
function vary(input, value, context: Context) {
  const { pick, below, chance } = context.random
  if (input.type.endsWith(']')) {
    if (value.length === 0) return value
    return value.with(below(value.length), chance(0.5) ? pick(value) : drawValue(elementOf(input), undefined, context))
  }
  if (!input.components) return value
  const changed = pick(input.components)
  return input.components.map((part, n) =>
    part === changed ? drawValue(part, undefined, context) : fieldOf(value, part, n),
  )
}

const listNames = input => [nameOf(input), ...(input.components ?? []).flatMap(listNames)]

/** Lists the records that share names with a function's parameters. Those that share the most stand there four times. */
function listRelated({ inputs }: Target, { records }: Dictionary): Values[] {
  const names = inputs.flatMap(listNames)
  const counts = records.map(record => names.filter(name => record.has(name)).length)
  const max = Math.max(1, ...counts)
  return records.flatMap((record, n) => Array(counts[n] === max ? 4 : Math.min(counts[n], 1)).fill(record))
}

const related = new WeakMap<Target, Values[]>()

export function drawArguments(target: Target, context: Context): unknown[] {
  const { pick, chance } = context.random
  const recent = chance(0.4) ? pick(listRelated(target, context.own)) : undefined
  const record = recent ?? pick(related.getOrInsertComputed(target, () => listRelated(target, context.all)))
  return target.inputs.map(input => {
    const value = drawValue(input, record, context)
    return chance(0.25) ? vary(input, value, context) : value
  })
}
