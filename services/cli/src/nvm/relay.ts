import { planParsed } from '@nexus/actions/action'
import { readBallot } from '@nexus/governance/ballot-file'
import { type BallotContext, relayAction } from '@nexus/governance/nvm/ballot-actions'
import { hasVoted, type NamedBallot, type RelayPlan } from '@nexus/governance/nvm/relay'
import { messageText } from '@nexus/kit/message'
import { formatUtcSeconds } from '@nexus/kit/time'
import { flag, requiredList } from '../shared/fields.ts'
import { readJson } from '../shared/files.ts'
import { withChainErrors } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'
import { type Plan, simulate } from '../shared/write.ts'
import { decisionRows } from './rows.ts'
import { byAnyone } from './settings.ts'

export const relay = transaction({
  description:
    'Send signed ballots to the chain. For each decision, this takes one transaction for ballots with an end (--until) and one for the others. Anyone can do this.',
  example: 'ballot-seat2.json ballot-seat4.json',
  args: { files: requiredList('ballots', 'Signed ballot files, as `nexus nvm vote --export` writes them') },
  options: { publishReason: flag('Also publish the reasons that the ballots carry, for ever, after the votes') },
  ...byAnyone,
  actions: [relayAction],
  async plan({ files, publishReason }, deps) {
    const ballots = await readBallots(files)
    const context: BallotContext = {
      chain: deps.network,
      account: deps.account.address,
      isReasonPrivate: !publishReason,
      simulate: call => simulate(deps, call),
    }
    const { calls, warnings, relays } = await withChainErrors(() =>
      planParsed(context, relayAction, { ballot: ballots }),
    )
    const { effects, text } = showRelays(relays)
    const note = warnings[0] ? messageText(warnings[0]) : 'The reasons become public for ever.'
    return { calls, effects, text: publishReason ? `${text}\n${note}` : text }
  },
})

export async function readBallots(files: readonly string[]): Promise<NamedBallot[]> {
  const ballots: NamedBallot[] = []
  for (const file of files) ballots.push({ ballot: await readBallot(await readJson(file), file), where: file })
  return ballots
}

export const showRelays = (plans: readonly RelayPlan[]): Plan => ({
  calls: plans.flatMap(({ calls }) => calls),
  effects: { decisions: plans.map(relayDocument) },
  text: plans.map(relayText).join('\n'),
})

const relayDocument = ({ decision, ballots }: RelayPlan) => ({
  decisionId: decision.decisionId,
  class: decision.class,
  calls: decision.calls,
  ballots: ballots.map(({ seatId, choice, rationaleHash, rationale, end }) => ({
    seatId,
    choice,
    rationaleHash,
    rationale,
    isNew: !hasVoted(decision, seatId),
    ...(end && { until: formatUtcSeconds(end.deadline) }),
  })),
})

const relayText = ({ decision, ballots }: RelayPlan): string =>
  rows(`Send ${ballots.length} ballots`, [
    ...decisionRows(decision),
    ...ballots.map(
      ({ seatId, choice }): Row => [
        'ballot',
        `seat ${seatId} votes ${choice}${hasVoted(decision, seatId) ? ': ignored, since this seat has already voted' : ''}`,
      ],
    ),
  ])
