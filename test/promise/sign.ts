/**
 * Lets the extra party sign any call with its own key. It knows no message's format: it traces the call with a signature of
 * nothing, sees which digest the contract recovers it with, and signs that.
 */
import { encodeAbiParameters, type Hex, type LocalAccount, parseSignature } from 'viem'
import { fieldOf, hash } from './abis.ts'
import { type Chain, GAS } from './chain.ts'
import { toCompact } from './committee.ts'
import { elementOf } from './dictionary.ts'
import type { Target } from './targets.ts'

const ECRECOVER = `0x${'1'.padStart(40, '0')}`

/** A signature is bytes of such a name, or the fields `v`, `r` and `s`. */
export const isSignature = ({ name = '', type }) =>
  (type === 'bytes' && /signatures?$/i.test(name)) || (type === 'bytes32' && name === 'r')

const partsOf = input => (input.type.endsWith(']') ? [elementOf(input)] : (input.components ?? []))
const hasSignature = input => isSignature(input) || partsOf(input).some(hasSignature)
export const takesSignature = ({ inputs }: Target): boolean => inputs.some(hasSignature)

/** Replaces each signature among the values with the next one that `sign` gives. */
async function fill(inputs, values, sign: () => Promise<Hex>) {
  const fields = inputs.some(({ name }) => name === 'r') ? parseSignature(await sign()) : {}
  const filled = []
  for (const [n, input] of inputs.entries()) {
    const value = fieldOf(values, input, n)
    if (['v', 'r', 's'].includes(input.name)) filled.push(fields[input.name])
    else if (!hasSignature(input)) filled.push(value)
    else if (input.type.endsWith(']'))
      filled.push(
        await fill(
          value.map(() => elementOf(input)),
          value,
          sign,
        ),
      )
    else if (input.components) filled.push(await fill(input.components, value, sign))
    // Operators' signatures are compact, and stand in a row.
    else filled.push(input.name === 'signatures' ? toCompact(await sign()) : await sign())
  }
  return filled
}

const listRecoveries = ({ to, input, calls = [] }) => (to === ECRECOVER ? [input] : calls.flatMap(listRecoveries))

/**
 * @param signers one for each signature, in their order. The last one signs the rest
 * @returns the signed call, and whether it would succeed
 */
export async function signCall(chain: Chain, from: Hex, signers: LocalAccount[], target: Target, drawn: unknown[]) {
  /** By the signature's place in the call. */
  const digests = new Map<number, Hex>()
  for (;;) {
    const signatures: Hex[] = []
    const args = await fill(target.inputs, drawn, async () => {
      const place = signatures.length
      const signer = signers[place] ?? signers.at(-1)
      signatures.push(await signer.sign({ hash: digests.get(place) ?? hash(`nothing ${place}`) }))
      return signatures[place]
    })
    const data = target.selector + encodeAbiParameters(target.inputs, args).slice(2)
    const request = { from, to: target.to, data, gas: GAS }
    const trace = await chain.ask('debug_traceCall', request, 'latest', { tracer: 'callTracer' })
    const signed = digests.size
    for (const input of listRecoveries(trace)) {
      const place = signatures.findIndex(signature => input.includes(signature.slice(2, 66)))
      if (place >= 0) digests.getOrInsert(place, input.slice(0, 66))
    }
    if (digests.size === signed) return { args, data, succeeds: !trace.error, isSigned: signed > 0 }
  }
}
