import type { Duty, DutyKind } from '@nexus/actions/duty'
import type { GovernedNetwork } from '../../contracts.ts'
import { changeLines } from '../../watch/lines.ts'
import { delegate, undelegate } from '../declared/membership.ts'
import { cancel, execute, object, queue, vote } from '../declared/proposal-steps.ts'
import { admit, propose } from '../declared/propose.ts'
import { completeRecovery, confirmPresence } from '../declared/recovery.ts'
import { collect } from '../declared/treasury.ts'
import { readProposalDescription } from '../describe.ts'
import { findProposal, findRail } from '../read.ts'

const kind = (name: string, action: DutyKind['action']): DutyKind => ({ name: `rail.${name}`, role: 'member', action })

/** The reader must see what a proposal does, or who asks, before she acts. */
const onPage = (name: string, action: DutyKind['action']): DutyKind => ({ ...kind(name, action), hasOwnForm: true })

/** The proposal is the one of the duty's page, because not every action names it. */
async function explain(network: GovernedNetwork, { page }: Duty): Promise<string[]> {
  const [, , railId = '', proposalId = ''] = page.split('/')
  const rail = await findRail(network, railId)
  const proposal = await readProposalDescription(network, rail, await findProposal(network, rail, BigInt(proposalId)))
  return [
    ...changeLines(proposal),
    ...(proposal.needsConsent ? [`It needs the consent of the ${proposal.consentBy ?? 'NVM'}.`] : []),
  ]
}

const ofProposal = (plain: DutyKind): DutyKind => ({ ...plain, explain })

export const kinds = {
  read: ofProposal(onPage('read', delegate)),
  vote: ofProposal(onPage('vote', vote)),
  removal: ofProposal(onPage('removal', vote)),
  queue: ofProposal(kind('queue', queue)),
  /** Queued, and not executable yet. */
  wait: ofProposal(onPage('wait', execute)),
  execute: ofProposal(kind('execute', execute)),
  guard: ofProposal(onPage('guard', cancel)),
  object: ofProposal(kind('object', object)),
  /** Only apply knows what the file still needs. */
  failed: { ...onPage('failed', propose), command: 'rail apply' },
  payees: { ...onPage('payees', propose), role: 'clerk', command: 'rail apply' } satisfies DutyKind,
  lowerThreshold: kind('lowerThreshold', propose),
  nameGuardian: kind('nameGuardian', propose),
  present: kind('present', confirmPresence),
  complete: kind('complete', completeRecovery),
  admit: onPage('admit', admit),
  reclaim: kind('reclaim', undelegate),
  collect: kind('collect', collect),
}
