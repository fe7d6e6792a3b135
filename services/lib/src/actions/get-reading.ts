import { withChainErrors } from '@nexus/actions/reading'
import { findSlashing, type Slashing } from '@nexus/governance/disputes/report'
import { type DisputeView, viewDispute } from '@nexus/governance/disputes/view'
import { inputError } from '@nexus/kit/errors'
import type { Client, Hex } from 'viem'
import { isHash } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export type GetReadingParameters = NetworkParameters & { aepId: Hex }
export type GetReadingReturnType = DisputeView & {
  /** Only while a ruling can slash its signers: what they lose, which covers can claim at most how much, and what the commons get. */
  slashing?: Slashing
}
export type GetReadingErrorCode = ChainErrorCode | 'bad-aep-id' | 'no-such-evidence'

/**
 * Describes an anchored reading: its value and state, what a dispute costs, and who decides it. Its times are UTC text.
 * @throws NexusError with a `GetReadingErrorCode`
 * @example
 * const { value, state } = await getReading(client, { manifest, aepId })
 */
export async function getReading(client: Client, parameters: GetReadingParameters): Promise<GetReadingReturnType> {
  requireNetwork(client, parameters, '{ manifest, aepId }')
  const network = await connect(client, parameters.manifest, parameters)
  const { aepId } = parameters
  if (!isHash(aepId)) throw inputError('bad-aep-id', `invalid aepId "${aepId}": expected 0x and 64 hex digits`)
  const view = await withChainErrors(() => viewDispute(network, aepId))
  const slashing = await withChainErrors(() => findSlashing(network, view))
  return { ...view, ...(slashing && { slashing }) }
}
