import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { inputError, NexusError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address } from 'viem'
import { roundCall } from './contribution.ts'
import { lineOf } from './line.ts'
import { roundsOn } from './network.ts'
import type { RoundOnChain } from './round.ts'
import { canRefundFunders, tokensOf } from './terms.ts'

export interface ProjectPayout {
  call: PlannedCall
  token: number
  assets: bigint
}

/**
 * Finds what a project can collect now: its donations in each token, and the released part of its match.
 * @param recipient simulates the calls, because only it can choose `to`
 * @throws NexusError `nothing-due`, `other-result`
 */
export async function planProjectPayouts(
  recipient: Sender,
  round: RoundOnChain,
  projectId: number,
  to: Address,
): Promise<ProjectPayout[]> {
  const { leaf, path } = lineOf(round, projectId)
  const candidates = [
    ...tokensOf(round.terms).map((_, token) => ({
      token,
      call: roundCall(round.address, 'collectContributed', [projectId, token, to]),
    })),
    { token: 0, call: roundCall(round.address, 'collectMatch', [projectId, to, leaf, path]) },
  ]
  const payouts: ProjectPayout[] = []
  for (const candidate of candidates) {
    const assets = await simulateCall(recipient, candidate.call).catch(error => {
      if (error instanceof NexusError && error.details['reason'] === 'Rounds_NothingToPay') return undefined
      throw error
    })
    if (typeof assets === 'bigint') payouts.push({ ...candidate, assets })
  }
  if (payouts.length > 0) return payouts
  throw inputError('nothing-due', `project ${projectId} has nothing to collect now`, { projectId })
}

/** The base units that a funder of the matching pool can get back. Null in a matched round of the first release: the commons gets the rest. */
export async function readPoolRefund(
  { client }: Readable,
  { address, status, unmatchedAssets }: RoundOnChain,
  funder: Address,
): Promise<bigint | null> {
  const isFirstRelease = unmatchedAssets === null
  if (isFirstRelease && status === 'matched') return null
  const functionName = isFirstRelease || status === 'open' ? 'fundedBy' : 'refundablePool'
  return withChainErrors(() => client.readContract({ address, abi: quadraticRoundAbi, functionName, args: [funder] }))
}

/** Whether anyone can cancel the round, because it has accepted no project in time. */
export const isUnstarted = async (network: Readable, { status, phase, projects }: RoundOnChain): Promise<boolean> =>
  status === 'open' &&
  phase !== 'application' &&
  projects.length === 0 &&
  withChainErrors(() => canRefundFunders(roundsOn(network)))

/** In a round whose forfeits go to its funders: those who were not refunded since the last forfeit. */
export async function listUnrefundedFunders(network: Readable, { address, atBlock }: RoundOnChain): Promise<Address[]> {
  const { fromBlock } = roundsOn(network)
  const events = await withChainErrors(() =>
    readEvents(network.client, { address, abi: quadraticRoundAbi, fromBlock, toBlock: atBlock, strict: true }),
  )
  const [funders, refunded] = [new Set<Address>(), new Set<Address>()]
  for (const { eventName, args } of events) {
    if (eventName === 'PoolFunded') funders.add(args.funder)
    else if (eventName === 'PoolRefunded') refunded.add(args.funder)
    else if (eventName === 'MilestonesForfeited' && args.forfeitedAssets > 0n) refunded.clear()
  }
  return [...funders].filter(funder => !refunded.has(funder))
}

/** Whether all that is left over belongs to the funders of the pool, because no project forfeited anything. */
export const isLeftoverForFunders = ({ status, leftoverAssets, unmatchedAssets }: RoundOnChain): boolean =>
  status === 'matched' && leftoverAssets > 0n && leftoverAssets === unmatchedAssets
