import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, zeroAddress, zeroHash } from 'viem'
import type { RoundsOnChain, RoundTerms } from './terms.ts'

/** From when the donations of a removed account can be refunded, in unix seconds; null if it was not removed. */
export async function refundableFrom(
  client: RoundsOnChain['client'],
  address: Address,
  account: Address,
  blockNumber?: bigint,
): Promise<number | null> {
  const from = await client
    .readContract({ address, abi: quadraticRoundAbi, functionName: 'refundableFrom', args: [account], blockNumber })
    .catch(error => {
      if (revertDataOf(error) !== undefined) return 0n // a round of the first release, which sets no time
      throw error
    })
  return from === 0n ? null : Number(from)
}

/** Whether an account counts as a person in a round, and by which attestation. */
export async function personAt(
  { client }: Pick<RoundsOnChain, 'client'>,
  { address, terms }: { address: Address; terms: RoundTerms },
  account: Address,
) {
  const attestation = await client.readContract({
    ...{ address, abi: quadraticRoundAbi, functionName: 'attestationOf', args: [account] },
  } as const)
  const isRegistered = attestation !== zeroHash
  const isRevoked =
    isRegistered &&
    terms.gate !== zeroAddress &&
    (await client.readContract({
      ...{ address: terms.gate, abi: attestationGateAbi, functionName: 'isRevoked', args: [attestation] },
    } as const))
  return {
    ...{ account, isRegistered, attestation: isRegistered ? attestation : null, isRevoked },
    refundableFrom: isRegistered ? null : await refundableFrom(client, address, account),
  }
}
