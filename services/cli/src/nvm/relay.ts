import { messageText } from '@nexus/actions/message'
import { readBallot } from '@nexus/governance/ballot-file'
import { planBallotReason } from '@nexus/governance/nvm/ballot-actions'
import { hasVoted, type NamedBallot, planRelays, type RelayPlan } from '@nexus/governance/nvm/relay'
import { formatUtcSeconds } from '@nexus/kit/time'
import { flag, requiredList } from '../shared/fields.ts'
import { readJson } from '../shared/files.ts'
import { type Row, rows } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'
import { type Deps, type Plan, simulate } from '../shared/write.ts'
import { decisionRows } from './rows.ts'
import { byAnyone, hinted } from './settings.ts'

export const relay = transaction({
  description:
    'Send signed ballots to the chain. For each decision, this takes one transaction for ballots with an end (--until) and one for the others. Anyone can do this.',
  example: 'ballot-seat2.json ballot-seat4.json',
  args: { files: requiredList('ballots', 'Signed ballot files, as `nexus nvm vote --export` writes them') },
  options: { publishReason: flag('Also publish the reasons that the ballots carry, for ever, after the votes') },
  ...byAnyone,
  async plan({ files, publishReason }, deps) {
    const ballots = await readBallots(files)
    const plan = await planRelay(deps, ballots)
    if (!publishReason) return plan
    const distinct = new Map(ballots.map(({ ballot }) => [ballot.rationaleHash, ballot]))
    const reasons = await Promise.all([...distinct.values()].map(ballot => planBallotReason(deps.network, ballot)))
    const [warning] = reasons.flatMap(({ warnings }) => warnings)
    return {
      ...plan,
      calls: [...plan.calls, ...reasons.flatMap(({ calls }) => calls)],
      text: `${plan.text}\n${warning ? messageText(warning) : 'The reasons become public for ever.'}`,
    }
  },
})

export async function readBallots(files: readonly string[]): Promise<NamedBallot[]> {
  const ballots: NamedBallot[] = []
  for (const file of files) ballots.push({ ballot: await readBallot(await readJson(file), file), where: file })
  return ballots
}

export async function planRelay(deps: Deps, ballots: readonly NamedBallot[]): Promise<Plan> {
  const plan = showRelays(await hinted(() => planRelays(deps.network, ballots)))
  for (const call of plan.calls) await simulate(deps, call)
  return plan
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
