import { withChainErrors } from '@nexus/actions/reading'
import { type DecisionDescription, readDecisionDescriptions } from '@nexus/governance/nvm/describe'
import { withPublishedReasons } from '@nexus/governance/nvm/history'
import type { Client, Hex } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireParameters } from '../usage.ts'

export interface GetDecisionsParameters extends NetworkParameters {
  /** Only decisions that cite this evidence pack. */
  aepId?: Hex | undefined
}

export interface GetDecisionsReturnType {
  decisions: DecisionDescription[]
  /** The IDs of decisions that could not be read, and are not in `decisions`. `getDecision` gives the error of each. */
  unreadable: Hex[]
}

export type GetDecisionsErrorCode = ChainErrorCode | 'no-governance'

/**
 * Describes every decision of the seats, oldest first.
 * @throws NexusError with a `GetDecisionsErrorCode`
 * @example
 * const { decisions } = await getDecisions(client, { manifest })
 * const open = decisions.filter(({ next }) => next !== null)
 */
export async function getDecisions(
  client: Client,
  parameters: GetDecisionsParameters,
): Promise<GetDecisionsReturnType> {
  requireParameters(parameters, '{ manifest }')
  const network = await connect(client, parameters.manifest)
  const aepId = parameters.aepId?.toLowerCase() as Hex | undefined // still hex
  const { decisions, unreadable } = await withChainErrors(() => readDecisionDescriptions(network, aepId))
  return { decisions: await withPublishedReasons(network, decisions), unreadable }
}
