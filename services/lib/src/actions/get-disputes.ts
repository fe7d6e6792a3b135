import { withChainErrors } from '@nexus/actions/reading'
import { type ListedDispute, listDisputes } from '@nexus/governance/disputes/list'
import type { Client } from 'viem'
import { connect, eachRegistry, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export type GetDisputesParameters = NetworkParameters
export type GetDisputesReturnType = ListedDispute[]
export type GetDisputesErrorCode = ChainErrorCode

/**
 * Lists every dispute about a reading, oldest first.
 * @throws NexusError with a `GetDisputesErrorCode`
 * @example
 * const disputes = await getDisputes(client, { manifest })
 */
export async function getDisputes(client: Client, parameters: GetDisputesParameters): Promise<GetDisputesReturnType> {
  requireNetwork(client, parameters, '{ manifest }')
  const network = await connect(client, parameters.manifest)
  return (await withChainErrors(() => Promise.all(eachRegistry(network).map(listDisputes)))).flat()
}
