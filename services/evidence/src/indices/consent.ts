/** A rail's consent to be a member of an index. It is an attestation of its timelock, with the Ethereum Attestation Service (EAS). */

import { withChainErrors } from '@nexus/actions/reading'
import { easAbi, schemaRegistryAbi } from '@nexus/chain/eas'
import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { encodePacked, keccak256, type PublicClient, zeroAddress, zeroHash } from 'viem'

export const CONSENT_SCHEMA = 'bytes32 indexFeedId'

/** It has no resolver, and its attestations can be revoked. */
const registration = [CONSENT_SCHEMA, zeroAddress, true] as const

/** The ID that EAS gives the schema. */
export const consentSchemaId: Hex = keccak256(encodePacked(['string', 'address', 'bool'], registration))

/** Registers the schema. Anyone can, once for each schema registry. */
export const registerConsentCall = (schemaRegistry: Hex) =>
  ({ address: schemaRegistry, abi: schemaRegistryAbi, functionName: 'register', args: registration }) as const

/** The call with which a rail's timelock joins an index. */
export const attestConsentCall = (attestations: Hex, indexFeedId: Hex) => {
  const data = {
    recipient: zeroAddress,
    expirationTime: 0n,
    revocable: true,
    refUID: zeroHash,
    data: indexFeedId,
    value: 0n,
  }
  const args = [{ schema: consentSchemaId, data }] as const
  return { address: attestations, abi: easAbi, functionName: 'attest', args } as const
}

/** The call with which it gives notice. */
export const revokeConsentCall = (attestations: Hex, uid: Hex) => {
  const args = [{ schema: consentSchemaId, data: { uid, value: 0n } }] as const
  return { address: attestations, abi: easAbi, functionName: 'revoke', args } as const
}

/** One attestation. Times are block time. */
export interface Consent {
  uid: Hex
  attestedAt: number
  /** When it was revoked, or when it expires if that is earlier. Null while it has no end. */
  revokedAt: number | null
}

/**
 * Whether a member counts for a window: it attested before the window began, and did not revoke more than `noticeDays` before that.
 * Once the window has begun, nothing changes the answer.
 */
export const hasConsent = (consents: readonly Consent[], { from }: Pick<Window, 'from'>, noticeDays: number): boolean =>
  consents.some(({ attestedAt, revokedAt }) => attestedAt < from && (revokedAt ?? Infinity) + noticeDays * DAY >= from)

export interface ConsentQuery {
  attestations: Hex
  /** The rail's timelock. */
  rail: Hex
  indexFeedId: Hex
  /** Where the search for events begins, such as the block of the network's deployment. */
  fromBlock: bigint
  /** Default: the latest. */
  blockNumber?: bigint
}

/** All attestations of a rail for one index, oldest first. @throws NexusError `chain-unavailable`, retryable */
export function readConsents(
  client: Pick<PublicClient, 'getContractEvents' | 'readContract'>,
  { attestations: address, rail, indexFeedId, fromBlock, blockNumber }: ConsentQuery,
): Promise<Consent[]> {
  return withChainErrors(async () => {
    const events = await readEvents(client, {
      address,
      abi: easAbi,
      eventName: 'Attested',
      args: { attester: rail, schemaUID: consentSchemaId },
      fromBlock,
      toBlock: blockNumber ?? 'latest',
      strict: true,
    })
    const all = await Promise.all(
      events.map(({ args }) =>
        client.readContract({ address, abi: easAbi, functionName: 'getAttestation', args: [args.uid], blockNumber }),
      ),
    )
    if (all.some(({ uid }) => uid === zeroHash))
      throw tryAgainError('history-incomplete', `the endpoint lacks an attestation of ${rail} that its events name`)
    return all
      .filter(({ data }) => data === indexFeedId.toLowerCase())
      .map(({ uid, time, revocationTime, expirationTime }) => {
        const ends = [revocationTime, expirationTime].filter(end => end > 0n).map(Number)
        return { uid, attestedAt: Number(time), revokedAt: ends.length > 0 ? Math.min(...ends) : null }
      })
  })
}
