import type { Finding } from '@nexus/runtime/alerts/journal'
import type { ReadItem } from '@nexus/runtime/alerts/watcher'
import type { Network } from '../../contracts.ts'
import { readProposalDescription } from '../../rail/describe.ts'
import { listRails } from '../../rail/list.ts'
import { readOpenProposals } from '../../rail/open-proposals.ts'
import { changeLines, indented } from '../../watch/lines.ts'
import { findRecoveryNotices } from '../../watch/rail.ts'

/** For the institutions: one notice for each proposal that has passed, and waits for their consent. */
export async function findConsentNotices(network: Network, readItem: ReadItem): Promise<Finding[]> {
  const notices: Finding[] = []
  for (const { rail, created } of (await readItem('the proposals of rails', () => readOpenProposals(network))) ?? []) {
    const { proposalId } = created
    const proposal = await readItem(`proposal ${proposalId} of rail ${rail.id}`, () =>
      readProposalDescription(network, rail, created),
    )
    if (proposal?.state !== 'queued' || !proposal.needsConsent) continue
    const lines = [
      ...changeLines(proposal),
      `The proposer says why: ${proposal.untrusted.rationale}`,
      `nexus rail consent ${proposalId} --rail ${rail.id} --reason "…" --out calls.json`,
    ]
    const first = `The members of rail ${rail.id} have passed a proposal that needs the consent of the NVM:`
    notices.push({
      kind: 'consent',
      subject: `${rail.id} ${proposalId}`,
      message: [first, ...lines.map(indented)].join('\n'),
    })
  }
  for (const rail of (await readItem('the rails', () => listRails(network))) ?? [])
    notices.push(...(await findRecoveryNotices(network, rail, readItem)))
  return notices
}
