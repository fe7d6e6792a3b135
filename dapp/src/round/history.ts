/** A project's history. Where a rail or the NVM decided, the reason is the text of its proposal. */

import { type HistoryEntry, hashReason } from '@nexus/actions/reasons'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import type { Applicant } from '@nexus/funding/chain/applicants'
import { readProjectHistory } from '@nexus/funding/chain/history'
import { dataText } from '@nexus/kit/published-text'
import { readEvents } from '@nexus/runtime/events/read'
import type { Suite } from '../chain/open.ts'
import type { RoundView } from './read-page.ts'

async function readProposalTexts({ client, chain, manifest }: Suite, { body }: RoundView): Promise<string[]> {
  const range = { fromBlock: chain.firstBlock, strict: true } as const
  const module = manifest.governance?.nvm
  const [decisions, proposals] = await Promise.all([
    module
      ? readEvents(client, { ...range, address: module, abi: nexusValidationModuleAbi, eventName: 'DecisionOpened' })
      : [],
    body?.kind === 'rail'
      ? readEvents(client, { ...range, address: body.governor, abi: railGovernorAbi, eventName: 'ProposalCreated' })
      : [],
  ])
  return [
    ...decisions.flatMap(({ args }) => dataText(args.proposal.rationaleURI) ?? []),
    ...proposals.map(({ args }) => args.description.replace(/\n#proposer=0x[0-9a-fA-F]{40}$/, '')),
  ]
}

export async function readHistory(suite: Suite, view: RoundView, applicant: Applicant): Promise<HistoryEntry[]> {
  const entries = await readProjectHistory(suite, view.state.description, applicant)
  if (entries.every(({ reason, reasonHash }) => reason !== undefined || !reasonHash)) return entries
  const texts = new Map((await readProposalTexts(suite, view)).map(text => [hashReason(text), text]))
  return entries.map(entry => ({ ...entry, reason: entry.reason ?? (entry.reasonHash && texts.get(entry.reasonHash)) }))
}
