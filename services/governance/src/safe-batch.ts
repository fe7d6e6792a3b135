import type { PlannedCall } from '@nexus/actions/planned-call'
import { type AbiFunction, type Address, getAbiItem, getAddress, type Hex, keccak256, stringToHex } from 'viem'
import { type Call, encodeCall } from './call.ts'

type Json = string | number | boolean | null | readonly Json[] | JsonObject
interface JsonObject {
  readonly [key: string]: Json
}

interface About {
  chainId: number
  /** The Safe whose owners are to send the calls. */
  safe: Address
  name: string
  description: string
  createdAtMs: number
}

/**
 * A file for the Transaction Builder in Safe's app: the owners of a Safe import it, see each call with its arguments, sign and send.
 * A call with a list or a struct goes as bytes.
 * @param more further fields, which the checksum covers
 */
export function safeBatch(
  { chainId, safe, name, description, createdAtMs }: About,
  calls: readonly (PlannedCall | Call)[],
  more: JsonObject = {},
) {
  const transactions = calls.map(call => {
    if (!('abi' in call)) return asBytes(call)
    const { address, abi, functionName, args } = call
    const { inputs, stateMutability } = getAbiItem({ abi, name: functionName, args }) as AbiFunction
    if (inputs.some(({ type }) => /^tuple|\]$/.test(type))) return asBytes(encodeCall(call))
    return {
      ...{ to: getAddress(address), value: '0', data: null },
      contractMethod: {
        inputs: inputs.map(({ name = '', type }) => ({ internalType: type, name, type })),
        ...{ name: functionName, payable: stateMutability === 'payable' },
      },
      contractInputsValues: Object.fromEntries(inputs.map(({ name = '' }, n) => [name, `${args[n]}`])),
    }
  })
  const meta = { name, description, createdFromSafeAddress: getAddress(safe), createdFromOwnerAddress: '' }
  const batch = { version: '1.0', chainId: `${chainId}`, createdAt: createdAtMs, meta, transactions, ...more }
  return { ...batch, meta: { ...meta, checksum: batchChecksum(batch) } }
}

const asBytes = ({ to, value, data }: Call) => ({
  to: getAddress(to),
  value: `${value}`,
  data,
  contractMethod: null,
  contractInputsValues: null,
})

/** The app warns of a file without the right one. It does not depend on the name. @param batch without its checksum */
export const batchChecksum = (batch: JsonObject & { meta: JsonObject }): Hex =>
  keccak256(stringToHex(plain({ ...batch, meta: { ...batch.meta, name: null } })))

/** An object is the list of its names, then each value with a comma. */
function plain(json: Json): string {
  if (json === null || typeof json !== 'object') return JSON.stringify(json)
  if (isList(json)) return `[${json.map(plain).join()}]`
  const names = Object.keys(json).sort()
  return `{${JSON.stringify(names)}${names.map(name => `${plain(json[name] ?? null)},`).join('')}}`
}

const isList = (json: object): json is readonly Json[] => Array.isArray(json)
