import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Hex, hashTypedData } from 'viem'
import { z } from 'zod'
import { type LostSeatsAt, replacementTypedData, type Successor } from './lost-seats.ts'
import { address, hash, hex, isSignedRight, type Signer, seatEpoch, seatId, signer, time } from './signed-file.ts'
import type { TypedData } from './signing/signature.ts'

/** The replacement of a lost holder, as it goes from seat to seat until four have signed it. */
const schema = z.strictObject({
  version: z.literal(1),
  chainId: z.int().positive(),
  lostSeats: address,
  successor: z.strictObject({ seatId, signer: hex, owner: address, termEndsAt: time }),
  /** Of the holder to replace. */
  seatEpoch,
  /** Announcements made before this one. */
  number: z.int().nonnegative(),
  digest: hash,
  signatures: z.array(z.strictObject({ seatId, signer, signature: hex })),
})

export interface SeatSignature {
  seatId: number
  signer: Signer
  signature: Hex
}

export interface Replacement extends LostSeatsAt {
  successor: Successor
  seatEpoch: number
  number: number
  signatures: readonly SeatSignature[]
}

export const typedDataOfReplacement = ({ successor, seatEpoch, number, ...at }: Replacement): TypedData =>
  replacementTypedData(at, successor, { seatEpoch, number: BigInt(number) })

export const replacementDigest = (replacement: Replacement): Hex => hashTypedData(typedDataOfReplacement(replacement))

export const replacementDocument = (replacement: Replacement) => {
  const { chainId, lostSeats, successor, seatEpoch, number, signatures } = replacement
  return {
    version: 1,
    chainId,
    lostSeats,
    successor: { ...successor, termEndsAt: formatUtcSeconds(successor.termEndsAt) },
    seatEpoch,
    number,
    digest: replacementDigest(replacement),
    signatures,
  }
}

/**
 * Reads such a file and checks that digest and signatures belong to its fields. Only the chain can check a contract's signature.
 * @param where names the file in errors
 * @throws NexusError `bad-replacement`
 */
export async function readReplacementFile(json: unknown, where: string): Promise<Replacement> {
  const parsed = schema.safeParse(json)
  const bad = (what: string, details: Record<string, unknown> = {}) =>
    inputError('bad-replacement', `${where}: ${what}`, { file: where, ...details })
  if (!parsed.success) {
    const problems = explainIssues(parsed.error, json)
    throw bad(problems[0], { problems })
  }
  const { version: _, digest, ...replacement } = parsed.data
  const expected = replacementDigest(replacement)
  if (digest !== expected)
    throw bad('the file was changed: its digest does not match its other fields', { expected, actual: digest })
  const seats = replacement.signatures.map(one => one.seatId)
  if (new Set(seats).size !== seats.length) throw bad('the same seat has signed twice', { seats })
  for (const { seatId, signer: by, signature } of replacement.signatures)
    if (!(await isSignedRight(digest, by, signature)))
      throw bad(`the signature of seat ${seatId} is not by the signer that the file names`, { seatId, signer: by })
  return replacement
}
