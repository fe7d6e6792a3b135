import { reading } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { chainClock } from '@nexus/runtime/localchain/clock'
import type { Client, Hex } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork, requireParameters } from '../usage.ts'
import { createCheatRequest } from './local-chain.ts'

/** Unix seconds, or UTC text such as `2027-03-02` or `2027-03-02T06:00:00Z`. */
export type Time = number | bigint | string

export type SkipErrorCode = ChainErrorCode | 'not-local-chain' | 'bad-time' | 'clock-is-later'

/** The year 10000. A larger number is a time in milliseconds. */
const MAX_SECONDS = 253_402_300_800

export function parseTime(time: Time): number {
  if (typeof time === 'string') return parseUtcSeconds(time)
  const seconds = Number(time)
  if (Number.isInteger(seconds) && seconds >= 0 && seconds < MAX_SECONDS) return seconds
  throw inputError('bad-time', `invalid time ${time}: expected unix seconds, or text such as '2027-03-02'`)
}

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
  const [, { finalAt }] = await reading(() =>
    network.client.readContract({
      address: network.manifest.registry,
      abi: evidenceRegistryAbi,
      functionName: 'evidenceOf',
      args: [parameters.aepId],
    }),
  )
  await advanceClock(client, finalAt)
}
