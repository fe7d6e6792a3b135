/** Notices for the members of a rail. */

import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Finding } from '@nexus/runtime/alerts/journal'
import type { ReadItem } from '@nexus/runtime/alerts/watcher'
import type { CommandLines } from '../command-lines.ts'
import type { GovernedNetwork, Rail } from '../contracts.ts'
import { type RailProposalDescription, readProposalDescription } from '../rail/describe.ts'
import { createdProposals } from '../rail/list.ts'
import { isOpenState, proposalStates } from '../rail/proposal.ts'
import { resolveRail } from '../rail/read.ts'
import { isOpenRecovery, readRecovery, recoveryText } from '../rail/recovery.ts'
import { changeLines, indented } from './lines.ts'

/** One notice for each state of a proposal that members can still decide or stop. */
export async function findRailNotices(
  network: GovernedNetwork,
  reference: number | string,
  commands: CommandLines,
  readItem: ReadItem,
): Promise<Finding[]> {
  const rail = await resolveRail(network, reference)
  const governor = { address: rail.governor, abi: railGovernorAbi } as const
  const notices: Finding[] = []
  for (const created of await createdProposals(network, rail)) {
    const notice = await readItem(`proposal ${created.proposalId} of rail ${rail.id}`, async () => {
      const state = await network.client.readContract({
        ...governor,
        functionName: 'state',
        args: [created.proposalId],
      })
      if (!isOpenState(proposalStates[state])) return undefined
      return proposalNotice(await readProposalDescription(network, rail, created))
    })
    if (notice) notices.push(notice)
  }
  return [...notices, ...(await findRecoveryNotices(network, rail, commands, readItem))]
}

/** One notice when a recovery is requested, and one when its 90 days begin. */
export async function findRecoveryNotices(
  network: GovernedNetwork,
  rail: Rail,
  commands: CommandLines,
  readItem: ReadItem,
): Promise<Finding[]> {
  const recovery = await readItem(`the recovery of rail ${rail.id}`, () => readRecovery(network, rail))
  if (!recovery || !isOpenRecovery(recovery)) return []
  const { recoveryId, state } = recovery
  const consent = `A seat prepares the consent: ${commands.consentToRecovery(rail.id)}`
  const lines = [recoveryText(rail, recovery, commands), ...(state === 'requested' ? [consent] : [])]
  const message = [`Rail ${rail.id} is recovering its quorum:`, ...lines.map(indented)].join('\n')
  return [{ kind: 'recovery', subject: `${recoveryId} ${state}`, message }]
}

function standingText({ state, votingStartsAt, votingEndsAt, readyAt }: RailProposalDescription): string {
  if (state === 'pending') return `Voting starts at ${formatUtcSeconds(votingStartsAt)}`
  if (state === 'active') return `Members can vote until ${formatUtcSeconds(votingEndsAt)}`
  if (readyAt === null) return 'It has passed, and anyone can queue it'
  return `It has passed, and can be executed from ${formatUtcSeconds(readyAt)}`
}

function proposalNotice(proposal: RailProposalDescription): Finding {
  const { proposalId, rail, state, needsConsent, untrusted } = proposal
  const lines = [
    ...changeLines(proposal),
    ...(needsConsent ? ['It needs the consent of the seats.'] : []),
    `The proposer says why: ${untrusted.rationale}`,
    `nexus rail show ${rail.id}`,
  ]
  return {
    kind: 'proposal',
    subject: `${proposalId} ${state}`,
    message: [`Rail ${rail.id} has a proposal. ${standingText(proposal)}:`, ...lines.map(indented)].join('\n'),
  }
}
