import { withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { chainClock } from '@nexus/runtime/localchain/clock'
import type { Client, Hex } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { parseTime, type Time } from '../time.ts'
import { requireNetwork, requireParameters } from '../usage.ts'
import { createCheatRequest } from './local-chain.ts'

export { parseTime, type Time }

export type SkipErrorCode = ChainErrorCode | 'not-local-chain' | 'bad-time' | 'clock-is-later'

/** Moves the clock forward, unless it is there already. */
export const advanceClock = (client: Client, seconds: number): Promise<void> =>
  chainClock(createCheatRequest(client)).moveTo(seconds)

/**
 * Mines a block at a later time.
 * @throws NexusError with a `SkipErrorCode`
 * @example
 * await skipTo(client, { time: '2027-01-02' })
 */
export async function skipTo(client: Client, parameters: { time: Time }): Promise<void> {
  requireParameters(parameters, '{ time }')
  const seconds = parseTime(parameters.time)
  const now = await chainClock(createCheatRequest(client)).nowSeconds()
  if (now > seconds)
    throw inputError(
      'clock-is-later',
      `cannot skip to ${formatUtcSeconds(seconds)}: it is ${formatUtcSeconds(now)} on this chain. Start the chain earlier, with Hardhat's initialDate or anvil's --timestamp`,
    )
  await advanceClock(client, seconds)
}

/**
 * Moves the clock to the end of a reading's challenge window, or of its dispute.
 * @throws NexusError with a `SkipErrorCode`
 * @example
 * const { aepId } = await anchorReading(client, { manifest, coverId, value: '31.5', finalize: false })
 * await skipToFinality(client, { manifest, aepId })
 */
export async function skipToFinality(client: Client, parameters: NetworkParameters & { aepId: Hex }): Promise<void> {
  requireNetwork(client, parameters, '{ manifest, aepId }')
  const network = await connect(client, parameters.manifest)
  const [, { finalAt }] = await withChainErrors(() =>
    network.client.readContract({
      address: network.manifest.registry,
      abi: evidenceRegistryAbi,
      functionName: 'evidenceOf',
      args: [parameters.aepId],
    }),
  )
  await advanceClock(client, finalAt)
}
