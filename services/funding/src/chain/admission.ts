/** Whether the gate of a round lets an account give, and whom to ask if it does not. */
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { NexusError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { requireAttestation } from './donor.ts'
import { isPassportGate, readGate } from './gate.ts'
import { personAt } from './person.ts'
import type { RoundTokens } from './tokens.ts'

export type Admission =
  | { kind: 'confirmed' }
  /** `isLookedUp`: a finished lookup has found no attestation. It is false for a gate that cannot be searched. */
  | { kind: 'unconfirmed'; isLookedUp?: boolean }
  /** The same person gives with `other`. */
  | { kind: 'other-account'; other: Address }

/** An account whose attestation is revoked counts as unconfirmed, since anyone can have its gifts refunded. */
export async function readAdmission(network: Readable, round: RoundTokens, account: Address): Promise<Admission> {
  const { isRegistered, isRevoked } = await withChainErrors(() => personAt(network, round, account))
  if (isRegistered && !isRevoked) return { kind: 'confirmed' }
  try {
    await requireAttestation(network, round, account)
    return { kind: 'confirmed' }
  } catch (error) {
    const { code, details } = error instanceof NexusError ? error : { code: null, details: null }
    if (code === 'no-attestation') return { kind: 'unconfirmed', isLookedUp: details?.['isLookedUp'] === true }
    if (code === 'other-account') return { kind: code, other: details?.['other'] as Address } // as `requireAttestation` gives it
    throw error
  }
}

/** @returns null for a gate of another kind, which names no attester */
export async function findAttester(network: Readable, gate: Address): Promise<Address | null> {
  const answer = await unlessRefused(() => readGate(network, gate))
  return 'value' in answer ? answer.value.attester : null
}

/** Whether Human Passport decides who counts, so that there is no attester to ask. */
export async function usesPassport(network: Readable, gate: Address): Promise<boolean> {
  const answer = await unlessRefused(() => readGate(network, gate))
  return 'value' in answer && isPassportGate(answer.value)
}
