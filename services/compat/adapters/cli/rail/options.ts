import { type Created, findProposal, type Rail } from '@nexus/governance/rail/read'
import type { Command } from 'commander'
import { type RailOptions, railIn, railOptions, readProposalReference } from '../../../../cli/src/rail/options.ts'
import { addOptions } from '../../../../cli/src/shared/define.ts'
import { type Network, reading } from '../../../../cli/src/shared/network.ts'

export { type RailOptions, railIn, textOf } from '../../../../cli/src/rail/options.ts'

export const withRail = (command: Command): Command => addOptions(command, railOptions)

export async function proposalIn(
  network: Network,
  options: RailOptions,
  text: string,
): Promise<{ rail: Rail; created: Created }> {
  const reference = await readProposalReference(network, options.rail, text)
  const rail = await railIn(network, reference.rail?.toString())
  return { rail, created: await reading(() => findProposal(network, rail, reference.proposalId)) }
}
