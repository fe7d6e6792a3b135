/** The values of calls and events, from which the extra party takes its arguments. */
import type { AbiParameter, Hex } from 'viem'
import { decodeCall, decodeLog, fieldOf, toJson } from './abis.ts'

/** The values of one call or event, by `nameOf`. They belong together. */
export type Values = Map<string, unknown>

/** A value that is seen often is drawn more often, up to this many times. */
const MAX_COPIES = 8

function remember<T>(compute: (input: AbiParameter) => T): (input: AbiParameter) => T {
  const known = new WeakMap()
  return input => known.getOrInsertComputed(input, compute)
}

const shapeOf = input =>
  input.components ? `(${input.components.map(shapeOf)})${input.type.slice('tuple'.length)}` : input.type

/** Returns a parameter's ABI type. All integers are of one kind. */
export const kindOf = remember(input => (/^u?int\d*$/.test(input.type) ? 'number' : shapeOf(input)))
export const nameOf = remember(input => `${input.name?.replace(/_$/, '')}:${kindOf(input)}`)
/** Lists the keys under which a parameter's values are kept, the most exact first: its name, its Solidity type and its ABI type. */
export const keysOf = remember(input => [nameOf(input), `${input.internalType}/${kindOf(input)}`, kindOf(input)])
/** Returns the parameter of a list's element. */
export const elementOf = remember(input => ({
  ...input,
  name: input.name?.replace(/s$/, ''),
  type: input.type.replace(/\[\d*\]$/, ''),
  internalType: input.internalType?.replace(/\[\d*\]$/, ''),
}))

export type Dictionary = ReturnType<typeof createDictionary>

export function createDictionary() {
  const pools = new Map<string, unknown[]>()
  const records: Values[] = []
  const copies = new Map<string, number>()

  function add(input, given, record: Values) {
    if (given === undefined) return
    const value = input.type === 'address' ? given.toLowerCase() : given
    record.set(nameOf(input), value)
    const text = toJson(value)
    for (const key of keysOf(input)) {
      const count = copies.get(key + text) ?? 0
      copies.set(key + text, count + 1)
      if (count < MAX_COPIES) pools.getOrInsert(key, []).push(value)
    }
    if (input.type.endsWith(']')) for (const one of value) add(elementOf(input), one, record)
    else if (input.components)
      for (const [n, part] of input.components.entries()) add(part, fieldOf(value, part, n), record)
    // The calls inside a vote count too.
    else if (input.type === 'bytes') addCall(value)
  }

  function addRecord(decoded) {
    if (!decoded) return
    const record: Values = new Map()
    for (const [n, input] of decoded.inputs.entries()) {
      // An event has only the hash of an indexed list, struct or text.
      const isHashed = input.indexed && /\]$|^tuple|^string$|^bytes$/.test(input.type)
      if (!isHashed) add(input, decoded.values[n], record)
    }
    records.push(record)
  }

  const addCall = (data: Hex) => addRecord(decodeCall(data))
  function addLogs(logs) {
    for (const log of logs) addRecord(decodeLog(log))
  }
  return { pools, records, addCall, addLogs }
}
