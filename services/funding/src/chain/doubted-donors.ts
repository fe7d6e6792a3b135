/** A plain round counts a revoked or struck donor until her gifts are refunded. This finds those donors, and what they draw. */
import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, zeroHash } from 'viem'
import { listDonors } from '../cocm/donors.ts'
import { forecast } from './forecast.ts'
import type { RoundOnChain } from './round.ts'
import { isPosted, type RoundsOnChain } from './terms.ts'

export interface DoubtedDonors {
  /** `unknown`: the gate could not say whether she is revoked. */
  donors: { account: Address; reason: 'struck' | 'revoked' | 'unknown'; projectIds: number[] }[]
  /** The projects that get more because the struck and revoked donors count, and their match without them. */
  draws: { projectId: number; drawnAssets: bigint; withoutAssets: bigint }[]
}

const DONORS_AT_ONCE = 50

/** Passport and a register of residents answer only for the present, and for one account at a time. */
async function askGate({ client }: RoundsOnChain, { address, terms, atBlock }: RoundOnChain, account: Address) {
  const at = { blockNumber: atBlock }
  const uid = await client.readContract({
    ...at,
    address,
    abi: quadraticRoundAbi,
    functionName: 'attestationOf',
    args: [account],
  })
  if (uid === zeroHash) return undefined
  return client
    .readContract({ ...at, address: terms.gate, abi: attestationGateAbi, functionName: 'isRevoked', args: [uid] })
    .then(
      isRevoked => (isRevoked ? ('revoked' as const) : undefined),
      error => {
        if (revertDataOf(error) === undefined) throw error
        return 'unknown' as const
      },
    )
}

/** @param revocations from `readRevocations`. Without them, the gate is asked about each donor */
export async function findDoubtedDonors(
  chain: RoundsOnChain,
  round: RoundOnChain,
  revocations: ReadonlyMap<Address, number> | undefined,
): Promise<DoubtedDonors> {
  if (isPosted(round.terms.variant) || round.status === 'cancelled') return { donors: [], draws: [] }
  const reasons = new Map<Address, DoubtedDonors['donors'][number]['reason']>()
  for (const account of revocations?.keys() ?? []) reasons.set(account, 'revoked')
  const unasked = revocations ? [] : [...listDonors(round)]
  for (let first = 0; first < unasked.length; first += DONORS_AT_ONCE) {
    const accounts = unasked.slice(first, first + DONORS_AT_ONCE)
    const answers = await Promise.all(accounts.map(account => askGate(chain, round, account)))
    for (const [n, account] of accounts.entries()) if (answers[n]) reasons.set(account, answers[n])
  }
  for (const { account } of round.removed) reasons.set(account, 'struck')
  if (reasons.size === 0) return { donors: [], draws: [] }

  const counted = round.given.filter(({ projectId }) => round.projects[projectId]?.status === 'accepted')
  const giftsOf = Map.groupBy(counted, ({ contributor }) => contributor)
  const given = round.given.filter(({ contributor }) => (reasons.get(contributor) ?? 'unknown') === 'unknown')
  const without = forecast({ ...round, given }).matched
  return {
    donors: [...reasons].map(([account, reason]) => ({
      account,
      reason,
      projectIds: giftsOf.get(account)?.map(({ projectId }) => projectId) ?? [],
    })),
    draws: forecast(round).matched.flatMap((assets, projectId) => {
      const withoutAssets = without[projectId] ?? 0n
      return assets > withoutAssets ? [{ projectId, drawnAssets: assets - withoutAssets, withoutAssets }] : []
    }),
  }
}
