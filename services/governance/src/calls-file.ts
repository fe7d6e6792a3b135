import type { Manifest } from '@nexus/chain/manifest'
import { inputError, type NexusError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { refusal } from '@nexus/kit/refusal'
import {
  type AbiFunction,
  type AbiParameter,
  type Address,
  encodeFunctionData,
  getAddress,
  type Hex,
  isAddress,
} from 'viem'
import { toFunctionSignature } from 'viem/utils'
import { z } from 'zod'
import { functionCalled } from './call-data.ts'
import type { Call } from './class-table.ts'
import { contractNamed, contractsOf, type Named, type RailAddresses } from './contracts.ts'
import { isBuilderFile, readBuilderFile } from './outside-calls/builder-file.ts'
import { parseSignature, readBySignature } from './outside-calls/reading.ts'

const decimal = z.string().regex(/^(0|[1-9]\d{0,77})$/, 'a decimal string of base units')
const raw = z.strictObject({
  to: z.string().refine(text => isAddress(text), 'an address'),
  value: decimal.optional(),
  data: z.string().regex(/^0x([0-9a-fA-F]{2})*$/, 'hexadecimal bytes'),
})
/** A `Call` that was parsed before keeps its signature. */
const encoded = raw.extend({ signature: z.string().optional() })
const bySignature = raw.extend({
  data: raw.shape.data.optional(),
  function: z.string(),
  args: z.array(z.unknown()).optional(),
})
const named = z.strictObject({
  contract: z.string().min(1),
  function: z.string().min(1),
  args: z.array(z.unknown()).optional(),
  value: decimal.optional(),
})
/** As in ActionClasses. */
export const MAX_CALLS = 64

/**
 * Calls as people write them: `{to, value?, data}`, `{to, function, args?, value?}` by a signature, or
 * `{contract, function, args?, value?}` by the names of `contracts`.
 * @throws NexusError `bad-calls` or `no-such-contract`, with the place of what is wrong
 */
export function parseCalls(json: unknown, contracts: readonly Named[]): Call[] {
  if (!Array.isArray(json) || json.length === 0)
    throw inputError('bad-calls', 'calls: must be a list with at least one call', { at: '' })
  if (json.length > MAX_CALLS)
    throw inputError(
      'bad-calls',
      `calls: the list has ${json.length} calls, but at most ${MAX_CALLS} are possible. Split it into several lists`,
      {
        at: '',
      },
    )
  return json.map((one: unknown, index) => parseCall(one, contracts, `calls[${index}]`))
}

/** A call as bytes, by an address and a signature, or by the names of its contract and function. */
export type CallInput =
  | { to: Address; data: Hex; value?: bigint }
  | { to: Address; function: string; args?: readonly unknown[]; value?: bigint }
  | { contract: string; function: string; args?: readonly unknown[]; value?: bigint }

/** Checks and encodes the calls of a program, as `parseCalls` does for a file. @throws NexusError `bad-calls`, `no-such-contract` */
export function encodeCalls(calls: readonly CallInput[], contracts: readonly Named[]): Call[] {
  const json = JSON.stringify(calls ?? null, (_, value) => (typeof value === 'bigint' ? `${value}` : value))
  return parseCalls(JSON.parse(json), contracts)
}

function parseCall(json: unknown, contracts: readonly Named[], at: string): Call {
  const has = (key: string) => typeof json === 'object' && json !== null && key in json
  if (!has('contract') && has('function')) return parseBySignature(checked(bySignature, json, at), contracts, at)
  if (!has('contract')) {
    const { to, value = '0', data, signature } = checked(encoded, json, at)
    if (signature !== undefined) return parseBySignature({ to, value, data, function: signature }, contracts, at)
    return { to: getAddress(to), value: BigInt(value), data: data.toLowerCase() as Hex }
  }
  const call = checked(named, json, at)
  const contract = contractNamed(contracts, call.contract)
  if (typeof contract === 'string')
    throw inputError('no-such-contract', `${at}: ${contract}`, { at, name: call.contract })
  const data = encodeArguments(functionOf(contract, call.function, at), call.args ?? [], at)
  return { to: contract.address, value: BigInt(call.value ?? '0'), data }
}

function encodeArguments(item: AbiFunction, args: readonly unknown[], at: string): Hex {
  const { inputs } = item
  if (args.length !== inputs.length)
    throw problem(at, `${toFunctionSignature(item)} takes ${inputs.length} arguments, not ${args.length}`)
  const values = inputs.map((input, n) => argumentOf(input, args[n], `${at}.args[${n}]`))
  return encodeFunctionData({ abi: [item], functionName: item.name, args: values })
}

/** The call keeps its signature, unless Nexus knows the contract and the function. */
function parseBySignature(call: z.infer<typeof bySignature>, contracts: readonly Named[], at: string): Call {
  const signature = call.function
    .trim()
    .replace(/^function\s+/, '')
    .replace(/\s+/g, ' ')
  const item = parseSignature(signature)
  if (!item) throw problem(at, '"function" must be a signature such as "deposit(uint256 assets,address receiver)"')
  const given = call.data?.toLowerCase() as Hex | undefined // the schema has checked it
  const data = given && !call.args ? given : encodeArguments(item, call.args ?? [], at)
  if ((given && given !== data) || !readBySignature(signature, data))
    throw problem(at, '"data" is another call than the function and its arguments: leave one of them out')
  const to = getAddress(call.to)
  const isKnown = contracts.some(({ address, abi }) => address === to && functionCalled(abi, data))
  return { to, value: BigInt(call.value ?? '0'), data, ...(!isKnown && { signature }) }
}

const problem = (at: string, what: string): NexusError => inputError('bad-calls', `${at}: ${what}`, { at })

function checked<T>(schema: z.ZodType<T>, json: unknown, at: string): T {
  const parsed = schema.safeParse(json)
  if (parsed.success) return parsed.data
  throw problem(at, explainIssues(parsed.error, json)[0])
}

/** By its name, or by its signature where several have the name. */
function functionOf({ name, abi }: Named, wanted: string, at: string): AbiFunction {
  const changing = abi.filter(
    (item): item is AbiFunction =>
      item.type === 'function' && item.stateMutability !== 'view' && item.stateMutability !== 'pure',
  )
  const found = changing.filter(item => item.name === wanted || toFunctionSignature(item) === wanted)
  const [only] = found
  if (only && found.length === 1) return only
  if (!only) throw problem(at, `${name} has no function "${wanted}" that can be sent as a transaction`)
  throw problem(at, `${name} has several functions "${wanted}"; use ${found.map(toFunctionSignature).join(' or ')}`)
}

/** JSON has no integers of 256 bits: they are decimal strings, or plain numbers as long as these are exact. */
function argumentOf(parameter: AbiParameter, value: unknown, at: string): unknown {
  const { type } = parameter
  const list = /^(.*)\[(\d*)\]$/.exec(type)
  if (list) {
    if (!Array.isArray(value)) throw problem(at, `must be a list (${type})`)
    if (list[2] && value.length !== Number(list[2])) throw problem(at, `must have ${list[2]} entries (${type})`)
    return value.map((one, n) => argumentOf({ ...parameter, type: list[1] ?? '' }, one, `${at}[${n}]`))
  }
  if (type === 'tuple') {
    const { components = [] } = parameter as { components?: readonly AbiParameter[] }
    if (Array.isArray(value) && value.length === components.length)
      return components.map((one, n) => argumentOf(one, value[n], `${at}[${n}]`))
    if (components.some(({ name }) => !name)) throw problem(at, `must be a list of ${components.length} values`)
    if (typeof value !== 'object' || value === null || Array.isArray(value)) throw problem(at, 'must be an object')
    const unknown = Object.keys(value).filter(key => !components.some(({ name }) => name === key))
    if (unknown.length > 0) throw problem(at, `has an unknown field "${unknown[0]}"`)
    return Object.fromEntries(
      components.map(one => [
        one.name,
        argumentOf(one, (value as Record<string, unknown>)[`${one.name}`], `${at}.${one.name}`),
      ]),
    )
  }
  const integer = /^(u?)int(\d+)$/.exec(type)
  if (integer) return integerOf(value, { isUnsigned: integer[1] === 'u', bits: Number(integer[2]) }, type, at)
  if (type === 'bool' && typeof value === 'boolean') return value
  if (type === 'string' && typeof value === 'string') return value
  if (type === 'address' && typeof value === 'string' && isAddress(value)) return getAddress(value)
  const bytes = /^bytes(\d*)$/.exec(type)
  if (bytes && typeof value === 'string' && /^0x([0-9a-fA-F]{2})*$/.test(value)) {
    if (!bytes[1] || value.length === 2 + 2 * Number(bytes[1])) return value.toLowerCase()
  }
  throw problem(at, `must be ${type === 'bool' ? 'true or false' : type}, not ${JSON.stringify(value) ?? 'nothing'}`)
}

function integerOf(
  value: unknown,
  { isUnsigned, bits }: { isUnsigned: boolean; bits: number },
  type: string,
  at: string,
) {
  const text = typeof value === 'number' && Number.isSafeInteger(value) ? String(value) : value
  if (typeof text !== 'string' || !/^-?(0|[1-9]\d{0,77})$/.test(text))
    throw problem(at, `must be a whole number (${type}); write large ones as decimal strings`)
  const number = BigInt(text)
  const [least, most] = isUnsigned
    ? [0n, 2n ** BigInt(bits) - 1n]
    : [-(2n ** BigInt(bits - 1)), 2n ** BigInt(bits - 1) - 1n]
  if (number < least || number > most) throw problem(at, `${text} is out of range for ${type}`)
  return bits <= 48 ? Number(number) : number
}

const exportSchema = z.object({ chainId: z.string(), from: z.string(), calls: z.array(z.unknown()) })

/** A file of `--unsigned` has its calls beside the chain and the account that they are for. @throws NexusError `bad-calls` */
export function unwrapExport(json: unknown, file: string, senderChainId: number, sender: Address): unknown {
  const exported = exportSchema.safeParse(json)
  if (!exported.success) return json
  const { chainId, from, calls } = exported.data
  if (chainId === `${senderChainId}` && from.toLowerCase() === sender.toLowerCase()) return calls
  throw refusal('bad-calls', `${file} is for ${from} on chain ${chainId}`, {}, [
    { name: 'exportCalls', value: { chainId: senderChainId, sender } },
  ])
}

/**
 * Reads the content of any file of calls: a list as for `parseCalls`, a file of `--unsigned`, or one of Safe's Transaction Builder.
 * @param rail whose timelock makes the calls. Without one, the NVM's Safe makes them
 * @throws NexusError `bad-calls`, `no-such-contract`, `wrong-chain`
 */
export function readCallsFile(json: unknown, manifest: Manifest, rail?: RailAddresses, file = 'the file'): Call[] {
  const sender = rail?.timelock ?? manifest.governance?.safe
  const own = sender ? unwrapExport(json, file, manifest.chainId, sender) : json
  return parseCalls(
    isBuilderFile(own)
      ? readBuilderFile(own, file, manifest.chainId, sender && { address: sender, isSafe: !rail })
      : own,
    contractsOf(manifest, rail),
  )
}
