/** Sends ballots that seats have signed. Anyone can do this. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import type { Remedy } from '@nexus/kit/remedies'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import type { BallotFile } from '../ballot-file.ts'
import type { GovernedNetwork } from '../contracts.ts'
import { ballotDigest, choiceNames } from '../decision.ts'
import { readWithdrawals } from '../decisions.ts'
import { requireLostSeats } from '../lost-seats.ts'
import { requireSeat } from '../seats.ts'
import { normalizeSignature } from '../signing/signature.ts'
import { type DecisionDescription, readDecisionDescription } from './describe.ts'
import { requireHolder } from './holder.ts'
import { moduleAt, moduleCall } from './module.ts'

export interface NamedBallot {
  ballot: BallotFile
  /** Names the ballot in errors, such as its file. */
  where: string
}

/** The ballots of one decision, and the calls that send them. */
export interface RelayPlan {
  decision: DecisionDescription
  ballots: BallotFile[]
  calls: PlannedCall[]
}

/** The module ignores a signed ballot of a seat that has voted, so that nobody can bring an old vote back. */
export const hasVoted = ({ tally }: Pick<DecisionDescription, 'tally'>, seatId: number): boolean =>
  Object.values(tally).some(seats => seats.includes(seatId))

/** Builds the call for ballots that either all have a deadline, or all have none. */
export function relayCall(
  network: Pick<GovernedNetwork, 'manifest'>,
  decisionId: Hex,
  ballots: readonly BallotFile[],
): PlannedCall {
  const signed = ballots.map(({ seatId, choice, rationaleHash, end, signature }) => ({
    seatId,
    choice: choiceNames.indexOf(choice),
    rationaleHash,
    signature,
    ...(end && { deadline: end.deadline }),
  }))
  return moduleCall(network, `${signed.length} ballots`, ballots[0]?.end ? 'relayDated' : 'relay', [decisionId, signed])
}

/**
 * Checks each ballot, and groups them by decision. A bad ballot fails with its name, where the module would skip it or revert for all.
 * @throws NexusError `another-chain`, `ballot-unsigned`, `another-epoch`, `seat-lapsed`, `not-the-seats-key`, `ballot-withdrawn`,
 * `ballot-over`, `ballot-twice`
 */
export async function planRelays(network: GovernedNetwork, named: readonly NamedBallot[]): Promise<RelayPlan[]> {
  for (const one of named) await requireValid(network, one)
  const plans: RelayPlan[] = []
  for (const [decisionId, group] of Map.groupBy(named, ({ ballot }) => ballot.decisionId)) {
    const ballots = await Promise.all(group.map(({ ballot }) => withNormalSignature(network, ballot)))
    const twice = ballots.find(({ seatId }, n) => ballots.findIndex(other => other.seatId === seatId) !== n)
    if (twice)
      throw inputError(
        'ballot-twice',
        `seat ${twice.seatId} has two ballots for decision ${decisionId}, and only the first would count: remove one`,
        { seatId: twice.seatId, decisionId, files: group.map(({ where }) => where) },
      )
    const decision = await readDecisionDescription(network, decisionId)
    const batches = [ballots.filter(({ end }) => !end), ballots.filter(({ end }) => end)]
    // The module reverts if no ballot of a transaction is new. That must not stop the other transaction.
    const withNew = batches.filter(batch => batch.some(({ seatId }) => !hasVoted(decision, seatId)))
    const sent = withNew.length > 0 ? withNew : batches.filter(({ length }) => length > 0)
    plans.push({ decision, ballots, calls: sent.map(batch => relayCall(network, decisionId, batch)) })
  }
  return plans
}

/** A ballot file keeps its signature as the device gave it. Only the chain knows whose it must be. */
async function withNormalSignature(network: GovernedNetwork, ballot: BallotFile): Promise<BallotFile> {
  const { key } = await requireSeat(network, ballot.seatId)
  if (key.kind === 'verifier' || ballot.signature === null) return ballot
  return {
    ...ballot,
    signature: await normalizeSignature(network, key.address, ballotDigest(ballot, ballot), ballot.signature),
  }
}

async function requireValid(network: GovernedNetwork, { ballot, where }: NamedBallot): Promise<void> {
  const { decisionId, seatId, end } = ballot
  const { chainId, module } = moduleAt(network)
  const invalid = (code: string, what: string, details: Record<string, unknown>, ...remedies: Remedy[]) =>
    refusal(code, `${where}: ${what}`, { file: where, ...details }, remedies)
  if (ballot.chainId !== chainId || ballot.module !== module)
    throw invalid(
      'another-chain',
      'this ballot is for a different chain or NVM module than the manifest: use the manifest that it was made with',
      { expected: { chainId, module }, actual: { chainId: ballot.chainId, module: ballot.module } },
    )
  if (ballot.signature === null)
    throw invalid('ballot-unsigned', 'this ballot is not signed', { seatId }, { name: 'signBallot', value: true })

  const seat = await requireSeat(network, seatId)
  if (seat.epoch !== ballot.seatEpoch)
    throw invalid(
      'another-epoch',
      `seat ${seatId} has a new holder or key since this ballot was signed, so the ballot is void: the new holder must vote again`,
      { seatId, expected: seat.epoch, actual: ballot.seatEpoch },
    )
  if (seat.lapsed)
    throw invalid('seat-lapsed', `the term of seat ${seatId} has ended, so it cannot vote until the term is renewed`, {
      seatId,
    })
  requireHolder(seat, ballot.signer, `${where}: `)

  const withdrawals = await readWithdrawals(network, decisionId, seatId)
  const signedAfter = end?.withdrawals ?? 0
  if (signedAfter !== withdrawals)
    throw invalid(
      'ballot-withdrawn',
      `this ballot was signed after ${signedAfter} withdrawals, and seat ${seatId} has made ${withdrawals}, so the ballot is void`,
      { seatId, expected: withdrawals, actual: signedAfter },
      { name: 'step', value: 'voteWithDeadline' },
    )
  if (!end) return
  await requireLostSeats(network, `ask seat ${seatId} for a ballot without a deadline`, {
    seatId,
    deadline: end.deadline,
  })
  const deadline = formatUtcSeconds(end.deadline)
  if ((await network.client.getBlock()).timestamp >= end.deadline)
    throw invalid('ballot-over', `this ballot ended on ${deadline}: the seat must vote again`, { seatId, deadline })
}
