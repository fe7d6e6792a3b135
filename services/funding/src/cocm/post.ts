/** What a COCM round's teller has posted. */
import { tellerResultsAbi } from '@nexus/chain/abi/TellerResults'
import type { Posting } from '@nexus/chain/teller-results'
import { type Address, encodeAbiParameters, type Hex, keccak256, zeroHash } from 'viem'
import type { RoundsOnChain, RoundTerms } from '../chain/terms.ts'

/** `awaited`: nothing stands, and the teller can still post. `pending`: the guard can void it. `failed`: the round lapses. */
export type PostStatus = 'awaited' | 'pending' | 'final' | 'failed'

export interface TellerPost {
  status: PostStatus
  /** Nothing can be posted from this time on, in unix seconds. */
  deadline: number
  /** The post that is pending or final. `amounts` are by project, in base units. */
  standing: { root: Hex; finalAt: number; amounts: readonly bigint[] } | null
  /** The root of the latest post, if the guard has voided it. */
  voidedRoot: Hex | null
}

/** As `TellerResults` computes it. */
export const hashAmounts = (round: Address, amounts: readonly bigint[]): Hex =>
  keccak256(encodeAbiParameters([{ type: 'address' }, { type: 'uint96[]' }], [round, amounts]))

/** @param at the time of the block, and its number unless it is the latest */
export async function readTellerPost(
  { client }: Pick<RoundsOnChain, 'client'>,
  { address, terms, posting }: { address: Address; terms: RoundTerms; posting: Posting },
  at: { timestamp: number; blockNumber?: bigint },
): Promise<TellerPost> {
  const [root, , finalAt, amounts] = await client.readContract({
    address: terms.results,
    abi: tellerResultsAbi,
    functionName: 'postOf',
    args: [address],
    blockNumber: at.blockNumber,
  })
  const deadline = terms.reviewUntil + posting.postSeconds
  if (finalAt === 0) {
    const voidedRoot = root === zeroHash ? null : root
    return { status: at.timestamp < deadline ? 'awaited' : 'failed', deadline, standing: null, voidedRoot }
  }
  const status = at.timestamp < finalAt ? 'pending' : 'final'
  return { status, deadline, standing: { root, finalAt, amounts }, voidedRoot: null }
}
