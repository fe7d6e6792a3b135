import { withChainErrors } from '@nexus/actions/reading'
import { type DecisionDescription, readDecisionDescription } from '@nexus/governance/nvm/describe'
import { withPublishedReasons } from '@nexus/governance/nvm/history'
import { parseDecisionId } from '@nexus/governance/nvm/module'
import type { Client, Hex } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { DecisionErrorCode } from '../governance-errors.ts'
import { requireNetwork } from '../usage.ts'

export interface GetDecisionParameters extends NetworkParameters {
  decisionId: Hex
}

export type GetDecisionReturnType = DecisionDescription

export type GetDecisionErrorCode = DecisionErrorCode

/**
 * Describes a decision of the seats: its calls, the money and powers that they give, the votes, and the next step. The proposer's text
 * and the published reasons of votes are under `untrusted`.
 * @throws NexusError with a `GetDecisionErrorCode`
 * @example
 * const { state, next, money } = await getDecision(client, { manifest, decisionId })
 */
export async function getDecision(client: Client, parameters: GetDecisionParameters): Promise<GetDecisionReturnType> {
  requireNetwork(client, parameters, '{ manifest, decisionId }')
  const decisionId = parseDecisionId(parameters.decisionId)
  const network = await connect(client, parameters.manifest)
  const decision = await withChainErrors(() => readDecisionDescription(network, decisionId))
  const [withReasons] = await withPublishedReasons(network, [decision])
  return withReasons ?? decision
}
