/** What a governor from before 0.5.0 asks of its members: two proposals that give it the protections of today's. */

import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { canProposerCancelLate, hasTodaysGovernor, readCancelRules } from '@nexus/actions/earlier-governor'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { listRailFactories } from '@nexus/chain/generations'
import { encodeCalls } from '../../calls-file.ts'
import { type Rail, railContracts } from '../../contracts.ts'
import type { LoggedProposal } from '../activity.ts'
import { nameOf, numberOf } from '../declared/common.ts'
import { say } from '../messages.ts'
import { isOpenState, proposalStates } from '../proposal.ts'
import { maxSafeThresholdOf } from '../threshold.ts'
import { findUnusedText, isAttemptAt, isInHand } from './attempts.ts'
import { kinds } from './kinds.ts'

interface Remedy extends Pick<Duty, 'task' | 'ifSilent'> {
  kind: DutyKind
  setter: 'setProposalGuardian' | 'setProposalThreshold'
  value: string
  description: string
}

async function listRemedies({ chain }: DutyContext, rail: Rail): Promise<Remedy[]> {
  const rules = await readCancelRules(chain, rail.governor)
  if (!rules.isEarlierGovernor) return []
  const governor = { address: rail.governor, abi: railGovernorAbi } as const
  const threshold = await chain.client.readContract({ ...governor, functionName: 'proposalThreshold' })
  const maxThreshold = maxSafeThresholdOf(rail)
  const remedies: Remedy[] = []
  if (threshold > maxThreshold)
    remedies.push({
      kind: kinds.lowerThreshold,
      task: say('thresholdTask', nameOf(rail)),
      ifSilent: say('thresholdSilent'),
      setter: 'setProposalThreshold',
      value: `${maxThreshold}`,
      description: 'Lower the votes that a proposer needs, so that departures cannot lock the treasury.',
    })
  // A person must never be prepared as the guardian, because a guardian can cancel every proposal.
  if (canProposerCancelLate(rules))
    remedies.push({
      kind: kinds.nameGuardian,
      task: say('guardianTask', nameOf(rail)),
      ifSilent: say('guardianSilent'),
      setter: 'setProposalGuardian',
      value: rail.timelock,
      description:
        "Name the rail's own timelock as guardian, so that no proposer can cancel what the members have passed. After this, the members can name another guardian without the consent of the seats or the admin, after 14 more days. A guardian can cancel every proposal.",
    })
  return remedies
}

/** An open proposal with the remedy has its own duties. After one that has failed, the remedy is a duty again. */
async function toRemedyDuties(
  { chain, account }: DutyContext,
  rail: Rail,
  { kind, task, ifSilent, setter, value, description }: Remedy,
  proposals: readonly LoggedProposal[],
): Promise<Duty[]> {
  const calls = [{ contract: 'RailGovernor', function: setter, args: [value] }]
  const [call] = encodeCalls(calls, railContracts(rail))
  const governor = { address: rail.governor, abi: railGovernorAbi, functionName: 'state' } as const
  const attempts = await Promise.all(
    proposals
      .filter(one => one.rail === rail && call && isAttemptAt(call, one.created))
      .map(async ({ created }) => {
        const state = await chain.client.readContract({ ...governor, args: [created.proposalId] })
        return { ...created, isOpen: isOpenState(proposalStates[state]) }
      }),
  )
  if (isInHand(attempts, account)) return []
  const text = findUnusedText(attempts, description)
  const input = { ...numberOf(rail), calls: JSON.stringify(calls), description: text }
  return [toDuty(kind, `${rail.id}`, { task, ifSilent, deadline: null, page: `#/rail/${rail.id}`, input })]
}

/** A network that began with today's factory costs one request, however many rails the account is in. */
export async function findGovernorDuties(
  context: DutyContext,
  rails: readonly Rail[],
  proposals: readonly LoggedProposal[],
): Promise<Duty[]> {
  const { chain, readItem } = context
  const [first] = listRailFactories(chain.manifest.rails)
  if (!first || rails.length === 0 || (await hasTodaysGovernor(chain, first))) return []
  const found = rails.map(rail =>
    readItem(`the governor of rail ${rail.id}`, async () => {
      const remedies = await listRemedies(context, rail)
      return (await Promise.all(remedies.map(remedy => toRemedyDuties(context, rail, remedy, proposals)))).flat()
    }),
  )
  return (await Promise.all(found)).flatMap(duties => duties ?? [])
}
