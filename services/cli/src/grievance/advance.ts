import { caseStanding } from '@nexus/governance/grievance/case'
import { awaitedRound } from '@nexus/governance/grievance/hearing'
import { progressOf } from '@nexus/governance/grievance/next'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { act, type RecordCall, type WriteOptions } from '../shared/act-by-role.ts'
import type { Network } from '../shared/network.ts'
import { parseCase, planOn } from './options.ts'

/** Where drand's quicknet publishes its rounds. */
const QUICKNET = 'https://api.drand.sh/52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971/public'

export async function advance(text: string, options: WriteOptions & { signature?: string }): Promise<void> {
  const caseId = parseCase(text)
  const call: RecordCall = { contract: 'GrievanceRail', function: 'advance', args: [caseId] }
  await act(options, async network => {
    const first = await randomNumberCalls(network, caseId, options.signature)
    return planOn(network, text, 'Advance a case', ...first, call)
  })
}

/**
 * The call that publishes the random number, if a draw waits for one.
 * @throws NexusError `no-signature`; `draw-not-ready`, retryable
 */
async function randomNumberCalls(network: Network, caseId: bigint, signature = ''): Promise<RecordCall[]> {
  const standing = await caseStanding(network, caseId)
  if (standing.state !== 'drawing') return []
  const { isLate, isReady } = await progressOf(network, standing)
  if (isLate || isReady) return []
  const { drawBlock } = standing
  const awaited = await awaitedRound(network, drawBlock)
  const head = await network.client.getBlock()
  if (!awaited)
    throw tryAgainError(
      'draw-not-ready',
      `the arbiters are drawn after block ${drawBlock}, and the chain is at block ${head.number}: try again later. On a local chain, move the time with \`nexus clock\``,
      { block: `${drawBlock}` },
    )
  // a draw by time has a time in place of its block
  if (head.timestamp < drawBlock) {
    const from = formatUtcSeconds(Number(drawBlock))
    throw tryAgainError('draw-not-ready', `the arbiters can be drawn from ${from} on: try again then`, { from })
  }
  const { beacon, round } = awaited
  const digits = /^(?:0x)?([0-9a-f]{96})$/i.exec(signature)?.[1]
  if (!digits)
    throw inputError(
      'no-signature',
      `the draw needs the signature of round ${round} of drand: copy its 96 hex digits from ${QUICKNET}/${round}, and give them with --signature`,
      { round: `${round}` },
    )
  return [{ contract: 'RandomBeacon', address: beacon, function: 'publish', args: [round, `0x${digits}`] }]
}
