/** The committed ABIs, and the encoding and decoding of calls and events by them. */
import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import {
  type AbiEvent,
  type AbiFunction,
  decodeAbiParameters,
  decodeEventLog,
  encodeFunctionData,
  type Hex,
  keccak256,
  toEventSelector,
  toFunctionSelector,
  toHex,
} from 'viem'

export interface Call {
  to: Hex
  data: Hex
}

export const usd = (amount: number): bigint => BigInt(Math.round(amount * 1e6))
export const hash = (text: string): Hex => keccak256(toHex(text))
export const toJson = (value: unknown): string =>
  JSON.stringify(value, (_, one) => (typeof one === 'bigint' ? `${one}` : one))

/** Returns a field of a struct, or an argument of a call. viem gives a list where a name is missing. */
export const fieldOf = (values, { name }, index: number) => (Array.isArray(values) ? values[index] : values[name])

const folder = path.join(import.meta.dirname, '../../services/chain/generated/artifacts')
export const artifacts = Object.fromEntries(
  globSync('*.json', { cwd: folder })
    .sort()
    .map(file => [path.basename(file, '.json'), JSON.parse(readFileSync(path.join(folder, file), 'utf8'))]),
)

export const isWriting = (item): item is AbiFunction =>
  item.type === 'function' && !['view', 'pure'].includes(item.stateMutability)

export const encode = (contract: string, functionName: string, ...args: unknown[]): Hex =>
  encodeFunctionData({ abi: artifacts[contract].abi, functionName, args })

const items = Object.values(artifacts).flatMap(({ abi }) => abi)
const functions = new Map(items.filter(isWriting).map(item => [toFunctionSelector(item), item]))
const events = Map.groupBy(
  items.filter((item): item is AbiEvent => item.type === 'event'),
  item => toEventSelector(item),
)
const errors = new Map(
  items
    .filter(item => item.type === 'error')
    .map(item => [toFunctionSelector({ ...item, type: 'function', outputs: [] }), item.name]),
)

export const nameError = (data: Hex): string => errors.get(data.slice(0, 10)) ?? data.slice(0, 10)
export const nameEvent = ({ topics }): string | undefined => events.get(topics[0])?.[0].name

/** Decodes a call of any writing function. Other bytes give undefined. */
export function decodeCall(data: Hex) {
  const item = functions.get(data.slice(0, 10))
  if (!item) return undefined
  try {
    return { name: item.name, inputs: item.inputs, values: decodeAbiParameters(item.inputs, `0x${data.slice(10)}`) }
  } catch {
    // The extra party also sends bytes that only begin like a call.
    return undefined
  }
}

const decodedLogs = new WeakMap()

/** Decodes an event of any contract. Those of the Safe and of EAS give undefined. */
export const decodeLog = log =>
  decodedLogs.getOrInsertComputed(log, ({ topics, data }) => {
    const hasTopics = ({ inputs }) => inputs.filter(input => input.indexed).length === topics.length - 1
    const item = events.get(topics[0])?.find(hasTopics)
    if (!item) return undefined
    const { args = {} } = decodeEventLog({ abi: [item], topics, data })
    return {
      name: item.name,
      inputs: item.inputs,
      args,
      values: item.inputs.map((input, n) => fieldOf(args, input, n)),
    }
  })
