import { tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { parentNumberOf } from '@nexus/runtime/rpc/block-numbers'
import type { Address } from 'viem'
import { caseStanding } from './case.ts'
import { awaitedRound } from './hearing.ts'
import { progressOf } from './next.ts'

/**
 * Finds the round of drand that must be published before a case can draw its arbiters.
 * @returns null if the case needs none
 * @throws NexusError `draw-not-ready`, retryable
 */
export async function findMissingRound(
  network: SmallChainReader,
  caseId: bigint,
): Promise<{ beacon: Address; round: bigint } | null> {
  const standing = await caseStanding(network, caseId)
  if (standing.state !== 'drawing') return null
  const { isLate, isReady } = await progressOf(network, standing)
  if (isLate || isReady) return null
  const { drawBlock } = standing
  const awaited = await awaitedRound(network, drawBlock)
  const head = await network.client.getBlock()
  if (!awaited)
    throw tryAgainError(
      'draw-not-ready',
      `the arbiters are drawn after block ${drawBlock}, and the chain is at block ${parentNumberOf(head) ?? head.number}: try again later. On a local chain, move the time with \`nexus clock\``,
      { block: `${drawBlock}` },
    )
  // a draw by time has a time in place of its block
  if (head.timestamp < drawBlock) {
    const from = formatUtcSeconds(Number(drawBlock))
    throw tryAgainError('draw-not-ready', `the arbiters can be drawn from ${from} on: try again then`, { from })
  }
  return awaited
}
