/** The history of an application, and of the project that it became. */

import type { Readable } from '@nexus/actions/reading'
import { type HistoryEntry, withReasons } from '@nexus/actions/reasons'
import { amountValue, type Message } from '@nexus/kit/message'
import { blockTimes } from '@nexus/runtime/chain/reader'
import { type Address, type Hex, zeroHash } from 'viem'
import { say } from '../actions/messages.ts'
import type { Applicant, RoundStep } from './applicants.ts'
import type { RoundDescription } from './describe.ts'
import { readProgress } from './progress.ts'
import { getToken } from './tokens.ts'

type Described = readonly [what: Message, account: Address | null, reasonHash?: Hex]

function describeStep(round: RoundDescription, { eventName, args }: RoundStep): Described | undefined {
  const { reviewer } = round.state.terms
  const amount = (assets: bigint, token = 0) => ({ amount: amountValue(assets, getToken(round, token)) })
  switch (eventName) {
    case 'ProjectApplied':
      return [say('wasApplied'), args.applicant]
    case 'ProjectAccepted':
      return [say('wasAccepted'), reviewer, args.reasonHash]
    case 'ProjectRejected':
      return [say('wasRejected'), reviewer, args.reasonHash]
    case 'ProjectDisqualified':
      return args.reasonHash === zeroHash ? [say('hasLeft'), null] : [say('wasExcluded'), reviewer, args.reasonHash]
    case 'RecipientProposed':
      return [say('wasProposed', { account: { account: args.recipient } }), reviewer, args.reasonHash]
    case 'RecipientRejected':
      return [say('wasKept'), args.by]
    case 'RecipientChanged':
      return [say('wasTakenOver'), args.recipient]
    case 'PayoutsHeld':
      return [say('wasHeld', { time: { at: args.until } }), null, args.reasonHash]
    case 'HoldEnded':
      return [say('wasResumed'), null, args.reasonHash]
    case 'MilestoneReleased':
      return [say('wasReleased', { number: args.released }), reviewer, args.evidenceHash]
    case 'MilestonesForfeited':
      return [say('wasForfeited', amount(args.forfeitedAssets)), reviewer, args.reasonHash]
    case 'ContributedPaid':
      return [say('giftsPaid', amount(args.assets, args.token)), args.to]
    case 'MatchPaid':
      return [say('matchPaid', amount(args.assets)), args.to]
    default:
      return undefined
  }
}

/** Oldest first, with the project's own reports. */
export async function readProjectHistory(
  network: Readable,
  round: RoundDescription,
  { steps, projectId }: Applicant,
): Promise<HistoryEntry[]> {
  const timeOf = blockTimes(network)
  const described = steps.map(async (step): Promise<HistoryEntry[]> => {
    const [what, account = null, reasonHash] = describeStep(round, step) ?? []
    return what ? [{ at: await timeOf(step.blockNumber), tx: step.transactionHash, account, what, reasonHash }] : []
  })
  const [entries, reports] = await Promise.all([
    Promise.all(described),
    projectId === null ? [] : readProgress(network, round.address, round.state.atBlock),
  ])
  const reported = reports
    .filter(report => report.projectId === projectId)
    .map(({ reportedAt: at, transaction: tx, text: reason }) => ({
      at,
      tx,
      account: null,
      what: say('hasReported'),
      reason,
    }))
  return withReasons(
    network,
    [...entries.flat(), ...reported].sort((a, b) => a.at - b.at),
  )
}
