/**
 * The proposer's reading of a call to an outside contract. The proposer publishes only a signature. Each reader decodes the call's own
 * bytes with it, and encodes them again. That proves the types, but not the names, nor what the contract does.
 */
import { dataText, withLines } from '@nexus/kit/published-text'
import { type AbiFunction, encodeFunctionData, type Hex, parseAbiItem } from 'viem'
import type { Call } from '../call.ts'
import { functionCalled, plainText } from '../call-data.ts'
import type { DecodedCall } from '../decode.ts'

const PREFIX = 'Function: '
const MAX_SIGNATURE_LENGTH = 1_000
/** As many as a decision has calls. */
const MAX_SIGNATURES = 64

/** Reads a signature such as `deposit(uint256 assets,address receiver)`. Undefined for any other text. */
export function parseSignature(text: string): AbiFunction | undefined {
  const signature = text.trim().replace(/^function\s+/, '')
  if (signature.length > MAX_SIGNATURE_LENGTH || !/^[\w$]+\([\w$ ,()[\]]*\)[\w ,()[\]]*$/.test(signature))
    return undefined
  try {
    const item = parseAbiItem(`function ${signature}` as string) // no literal, so any kind of item
    return item.type === 'function' ? item : undefined
  } catch {
    return undefined
  }
}

/** The call in the words of a signature. Undefined unless the signature and the arguments give exactly these bytes. */
export function readBySignature(signature: string, data: Hex): string | undefined {
  const item = parseSignature(signature)
  const called = item && functionCalled([item], data)
  // A field of this name would vanish from the text of its tuple.
  if (!item || !called || /\b__proto__\b/.test(signature)) return undefined
  try {
    if (encodeFunctionData({ abi: [item], args: called.args }) !== data.toLowerCase()) return undefined
  } catch {
    return undefined // a value is out of its type's range
  }
  // In quotes, a text cannot pass for further arguments.
  const values = called.args.map((one, n) => plainText(item.inputs[n]?.type === 'string' ? JSON.stringify(one) : one))
  const args = item.inputs.map(({ name, type }, n) => `${name || type}: ${values[n]}`)
  return `${item.name}(${args.join(', ')})`
}

export const signaturesOf = (calls: readonly Call[]): string[] => [
  ...new Set(calls.flatMap(call => call.signature ?? [])),
]

/** The signatures in a proposal's text. */
export const signaturesIn = (text: string): string[] =>
  text
    .split('\n')
    .filter(line => line.startsWith(PREFIX))
    .slice(0, MAX_SIGNATURES)
    .map(line => line.slice(PREFIX.length))

/** The lines that publish the signatures of calls, without those that a text has already. */
export function signatureLines(calls: readonly Call[], text = ''): string[] {
  const present = signaturesIn(text)
  return signaturesOf(calls).flatMap(one => (present.includes(one) ? [] : `${PREFIX}${one}`))
}

export const withSignatures = (text: string, calls: readonly Call[]): string =>
  withLines(text, signatureLines(calls, text))

export const signaturesInUri = (uri: string): string[] =>
  signaturesIn(dataText(uri) ?? dataText(`data:,${uri.split('#')[1] ?? ''}`) ?? '')

/** Gives a reading to each call that Nexus cannot decode itself, and that one of the signatures fits. */
export const addReadings = (calls: readonly DecodedCall[], signatures: readonly string[]): DecodedCall[] =>
  calls.map(call => {
    if (call.function !== null) return call
    const reading = signatures.map(signature => readBySignature(signature, call.data)).find(Boolean)
    return reading ? { ...call, reading } : call
  })
