import { railsOf } from '@nexus/governance/contracts'
import { parseProposal } from '@nexus/governance/rail/proposal'
import { type Rail, resolveRail } from '@nexus/governance/rail/read'
import { inputError } from '@nexus/kit/errors'
import type { GetRailProposalParameters } from '@nexus/lib/actions/get-rail-proposal'
import { optional, orName, required } from '../shared/fields.ts'
import { readJson, readText } from '../shared/files.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import type { TransactSettings } from '../shared/transact.ts'

export const RAIL = 'Number of the rail, or address of its governor (default: the only rail)'
export const PROPOSAL = 'ID of the proposal, or the file that `nexus rail propose` wrote'
export const CALLS =
  'a file of Safe’s Transaction Builder, or a JSON list of {to, value?, data}, {to, function, args?, value?} or {contract, function, args?, value?}. Contracts go by their names in the manifest, or are RailGovernor, RailTimelock, RailMembership or RailTreasury; write large integers as decimal strings'
export const PROPOSAL_ID = '0x7b20e95ac41d86f3057be2c9a8d41f60b35e97c1d02f84a6be719c3d5f08a264'

export interface RailOptions {
  rail?: string
}

export const railOptions = { rail: orName(optional('number|governor', RAIL), 'rail') }
export const proposalField = required('proposal', PROPOSAL)

export const byMember = { requires: railsOf, exportable: true } satisfies TransactSettings
export const byAnyone = { ...byMember, sender: 'anyone' } satisfies TransactSettings

/** @throws NexusError `no-rail`: there is none, or there are several and none is named */
export const railIn = (network: CommandNetwork, text: string | undefined): Promise<Rail> =>
  withChainErrors(() => resolveRail(network, text))

/** Parses the ID of a proposal, or reads its file, which also names the rail. @throws NexusError `bad-proposal`, `another-chain` */
export async function readProposalReference(
  { manifest }: CommandNetwork,
  rail: string | undefined,
  text: string,
): Promise<GetRailProposalParameters> {
  if (/^(0x[0-9a-fA-F]{1,64}|\d{1,78})$/.test(text)) return { manifest, rail, proposalId: BigInt(text) }
  const { chainId, governor, proposalId } = parseProposal(await readJson(text))
  if (chainId === manifest.chainId) return { manifest, rail: governor, proposalId }
  throw inputError(
    'another-chain',
    `${text}: this proposal is for chain ${chainId}, the manifest for chain ${manifest.chainId}`,
    { file: text, expected: manifest.chainId, actual: chainId },
  )
}

/** Words, or a file of words when there is one with that name. */
export async function textOf(value: string): Promise<string> {
  if (!/\.(md|txt)$/.test(value)) return value
  return (await readText(value)).trimEnd()
}
