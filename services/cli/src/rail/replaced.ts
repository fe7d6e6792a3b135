/** A corrected proposal does not withdraw the wrong one. */
import { existsSync } from 'node:fs'
import { readOpenProposals } from '@nexus/governance/rail/open-proposals'
import { parseProposal } from '@nexus/governance/rail/proposal'
import { readJson } from '../shared/files.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'

/** Warns if the file that `proposalId` is about to be saved in has another proposal that is still open. */
export async function warnIfReplacing(network: CommandNetwork, file: string, proposalId: bigint): Promise<void> {
  if (!existsSync(file)) return
  const earlier = await readJson(file)
    .then(parseProposal)
    .catch(() => undefined) // the file has no proposal
  if (!earlier || earlier.proposalId === proposalId) return
  const open = await withChainErrors(() => readOpenProposals(network))
  if (open.some(({ created }) => created.proposalId === earlier.proposalId))
    process.stderr.write(
      `warning: ${file} has another proposal, which stays open. If that was a mistake, run \`nexus rail cancel ${earlier.proposalId}\`.\n`,
    )
}
