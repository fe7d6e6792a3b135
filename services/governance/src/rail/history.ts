/** Who voted on a proposal, when and why, and the other steps that it took. */

import { type HistoryEntry, withReasons } from '@nexus/actions/reasons'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railTimelockAbi } from '@nexus/chain/abi/RailTimelock'
import { blockTimes } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, formatUnits, type Log } from 'viem'
import { type GovernedNetwork, railsOf } from '../contracts.ts'
import type { Support } from './calls.ts'
import type { RailProposalDescription } from './describe.ts'
import { say } from './messages.ts'
import { readVoteDecimals } from './roster.ts'

export interface CastBallot {
  voter: Address
  /** `split`: a fractional vote. */
  support: Support | 'split'
}

const SUPPORTS = ['against', 'for', 'abstain'] as const
const VOTED = { against: 'didAgainst', for: 'didFor', abstain: 'didAbstain', split: 'didSplit' } as const
const STEPS = { ProposalQueued: 'didQueue', ProposalExecuted: 'didExecute', ProposalCanceled: 'didCancel' } as const

type Step = Pick<HistoryEntry, 'what'> & Partial<HistoryEntry> & { log: Log<bigint, number, false> }

/** Both lists are in the chain's order. */
export async function readProposalHistory(
  network: GovernedNetwork,
  { rail, proposalId, operationId }: Pick<RailProposalDescription, 'rail' | 'proposalId' | 'operationId'>,
): Promise<{ entries: HistoryEntry[]; ballots: CastBallot[] }> {
  const { client, manifest } = network
  const since = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const onBook = { ...since, address: railsOf(manifest).book, abi: railBookAbi } as const
  const ofOperation = { timelock: rail.timelock, operationId }
  const [ofGovernor, objections, consents, withdrawals, decimals] = await Promise.all([
    readEvents(client, { ...since, address: rail.governor, abi: railGovernorAbi }),
    readEvents(client, {
      ...since,
      address: rail.timelock,
      abi: railTimelockAbi,
      eventName: 'GuardianObjected',
      args: { operationId },
    }),
    readEvents(client, { ...onBook, eventName: 'ConsentGiven', args: ofOperation }),
    readEvents(client, { ...onBook, eventName: 'ConsentWithdrawn', args: ofOperation }),
    readVoteDecimals(network, rail),
  ])
  const ballots: CastBallot[] = []
  const steps: Step[] = [
    ...objections.map(log => ({ log, what: say('didObject'), account: log.args.guardian })),
    ...consents.map(log => ({ log, what: say('didConsent'), reasonHash: log.args.rationaleHash })),
    ...withdrawals.map(log => ({ log, what: say('didWithdrawConsent'), reasonHash: log.args.rationaleHash })),
  ]
  for (const log of ofGovernor) {
    if (!log.args || !('proposalId' in log.args) || log.args.proposalId !== proposalId) continue
    switch (log.eventName) {
      case 'ProposalCreated':
        steps.push({ log, what: say('didPropose'), account: log.args.proposer })
        break
      case 'VoteCast':
      case 'VoteCastWithParams': {
        const { voter, weight, reason } = log.args
        const support = SUPPORTS[log.args.support] ?? 'split'
        const what = say(VOTED[support], { votes: Number(formatUnits(weight, decimals)) })
        ballots.push({ voter, support })
        steps.push({ log, what, account: voter, reason: reason || undefined })
        break
      }
      case 'ProposalExtended':
        steps.push({ log, what: say('didExtend', { time: { at: Number(log.args.extendedDeadline) } }) })
        break
      case 'ProposalQueued':
      case 'ProposalExecuted':
      case 'ProposalCanceled':
        steps.push({ log, what: say(STEPS[log.eventName]) })
    }
  }
  steps.sort((a, b) => Number(a.log.blockNumber - b.log.blockNumber) || a.log.logIndex - b.log.logIndex)
  const timeOf = blockTimes(network)
  const entries = await Promise.all(
    steps.map(async ({ log, account = null, ...step }) => ({
      ...step,
      account,
      at: await timeOf(log.blockNumber),
      tx: log.transactionHash,
    })),
  )
  // The NVM's decision has its reason, even where no document does.
  const explained = (await withReasons(network, entries)).map(one =>
    one.reason ? one : { ...one, reasonHash: undefined },
  )
  return { entries: explained, ballots }
}
