/** What an outbox sends to its mirror, what operators sign for it, and where anyone finds their signatures. */
import { type AnchorState, anchorStateOf } from '@nexus/chain/states'
import type { Hex } from '@nexus/kit/canonical'
import {
  decodeAbiParameters,
  encodeAbiParameters,
  hashTypedData,
  keccak256,
  parseAbiParameters,
  parseSignature,
  recoverAddress,
  serializeSignature,
  zeroHash,
} from 'viem'
import { z } from 'zod'

/** The outbox and the mirror that a signature is bound to. */
export interface Pair {
  homeChainId: number
  outbox: Hex
  chainId: number
  mirror: Hex
}

export interface Entry {
  /** Entries count from 1, without gaps. */
  number: number
  /** The hash of the committee that witnesses the next entry. */
  committee: Hex
  /** Zero if the entry only hands over. */
  aepId: Hex
  state: AnchorState
  /** The bytes that the outbox has sent, and their hash. */
  body: Hex
  hash: Hex
}

/** The operators are in the registry's order. */
export interface Committee {
  operators: readonly Hex[]
  quorum: number
}

/** An entry that only hands over has this in place of a pack's ID. `quote` takes it too. */
export const HAND_OVER = zeroHash

const entryParameters = parseAbiParameters([
  'uint64 number, bytes32 committee, bytes32 feedId, bytes32 aepId, Anchor anchor, uint8 state',
  'struct Anchor { int64 value; uint40 from; uint40 to; uint40 finalAt; uint32 sequence; uint24 feedIndex; uint8 eql; uint8 flags; }',
])

export function decodeEntry(body: Hex): Entry {
  const [number, committee, , aepId, , state] = decodeAbiParameters(entryParameters, body)
  return { number: Number(number), committee, aepId, state: anchorStateOf(state), body, hash: keccak256(body) }
}

/** Says what an entry is about, as the object of a sentence. */
export function describeEntry({ aepId, state }: Pick<Entry, 'aepId' | 'state'>): string {
  if (aepId === HAND_OVER) return 'the hand-over to the next committee'
  return state === 'void' ? `the retraction of evidence ${aepId}` : `evidence ${aepId}`
}

export const hashCommittee = ({ operators, quorum }: Committee): Hex =>
  keccak256(encodeAbiParameters(parseAbiParameters('address[], uint8'), [operators, quorum]))

/** An operator signs this. It names the very entry, because an anchor's signatures do not prove that a pack became final. */
export const witnessTypedData = ({ homeChainId, outbox, chainId, mirror }: Pair, entryHash: Hex) =>
  ({
    domain: { name: 'Nexus Mirror', version: '1', chainId, verifyingContract: mirror },
    types: {
      Witness: [
        { name: 'homeChainId', type: 'uint256' },
        { name: 'outbox', type: 'address' },
        { name: 'entryHash', type: 'bytes32' },
      ],
    },
    primaryType: 'Witness',
    message: { homeChainId: BigInt(homeChainId), outbox, entryHash },
  }) as const

export const witnessDigest = (pair: Pair, entryHash: Hex): Hex => hashTypedData(witnessTypedData(pair, entryHash))

export const WITNESS_FOLDER = 'witnesses'
export const WITNESS_NAME = /^0x[0-9a-f]{40}-0x[0-9a-f]{64}\.json$/
export const MAX_WITNESS_BYTES = 1_024

/** Returns the path of an operator's signature below its public store. */
export const witnessPath = (operator: Hex, digest: Hex): string =>
  `${WITNESS_FOLDER}/${operator.toLowerCase()}-${digest}.json`

export const encodeWitness = (signature: Hex): Uint8Array => new TextEncoder().encode(JSON.stringify({ signature }))

const witnessSchema = z.object({ signature: z.templateLiteral(['0x', z.string().regex(/^[0-9a-f]{130}$/)]) })
/** Contracts refuse a signature whose `s` is above half the order of the curve. */
const MAX_S = 0x7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0n

/** Returns the signature in a store's file as the mirror takes it, or undefined unless this operator has signed this digest. */
export async function verifyWitness(file: Uint8Array, operator: Hex, digest: Hex): Promise<Hex | undefined> {
  try {
    const parts = parseSignature(witnessSchema.parse(JSON.parse(new TextDecoder().decode(file))).signature)
    const signer = await recoverAddress({ hash: digest, signature: parts })
    const isValid = signer.toLowerCase() === operator.toLowerCase() && BigInt(parts.s) <= MAX_S
    return isValid ? serializeSignature(parts) : undefined
  } catch {
    return undefined
  }
}
