import { isAbsentBlock, isRefusal, passingFaultOf } from '../rpc/failures.ts'
import { MAX_LAG_BLOCKS, RETRY_PAUSES_MS, type Retrying, sendWithRetries } from '../rpc/retry.ts'
import { type Clock, systemClock } from '../service/clock.ts'
import { type EventSource, REQUESTS_PER_SAVE, StepTooLong } from './cache-types.ts'
import type { CompleteEvents, EventFilter, RpcEvent } from './late-events.ts'
import { askForLogs, type Blocks, type LogProgress, newPace, type Pace, readLogs, readPiece, sizeOf } from './logs.ts'
import type { Anchor } from './ranges.ts'

export interface ScannerOptions {
  /** Left out, the first request asks for all blocks at once. */
  pace?: Pace | undefined
  clock?: Clock | undefined
  complete?: CompleteEvents | undefined
  onProgress?: ((progress: LogProgress) => void) | undefined
}

/** Reads events from one endpoint, without a cache or an index. */
export interface Scanner extends EventSource, Pick<ScannerOptions, 'onProgress'> {
  /** Scans blocks whose events the endpoint is known to have, without checks and without reports of progress. */
  scanFinal(filter: EventFilter, blocks: Blocks): Promise<readonly RpcEvent[]>
  /** Makes one request. If the endpoint finds it too large, the pace shrinks and the result is undefined. */
  tryOnce(filter: EventFilter, blocks: Blocks, pace: Pace): Promise<readonly RpcEvent[] | undefined>
}

/** More blocks than any node catches up with during the waits for it. */
const REREAD_BLOCKS = 1_000n

export function createScanner({ host, send }: Pick<EventSource, 'host' | 'send'>, options: ScannerOptions): Scanner {
  const { pace = newPace(Number.MAX_SAFE_INTEGER), clock = systemClock, complete, onProgress } = options
  const asking = (filter: EventFilter) => ({
    host,
    clock,
    pace,
    ask: (piece: Blocks) => askForLogs<RpcEvent>(send, filter, piece),
    isThere: () => send('eth_blockNumber', []).then(Boolean, () => false),
  })

  /** A node that lacks the last block may have cut the range without a word. So its end is read again after each wait. */
  async function completeOrWait(filter: EventFilter, blocks: Blocks, found: readonly RpcEvent[]) {
    let events = found
    for (let attempt = 0; complete; attempt++) {
      try {
        return await complete(filter, blocks, events)
      } catch (error) {
        const { code, details } = error as { code?: string; details?: { block?: number } } // of a NexusError, if it is one
        const pauseMs = RETRY_PAUSES_MS.behind[attempt]
        if (code !== 'block-missing' || details?.block !== Number(blocks.to) || pauseMs === undefined) throw error
        await clock.sleep(pauseMs)
        const from = sizeOf(blocks) > REREAD_BLOCKS ? blocks.to - REREAD_BLOCKS : blocks.from
        const end = await readLogs({ from, to: blocks.to }, asking(filter))
        events = [...events.filter(({ blockNumber }) => BigInt(blockNumber) < from), ...end]
      }
    }
    return events
  }

  return {
    host,
    send,
    clock,
    pace,
    onProgress,
    scanFinal: (filter, blocks) => readLogs(blocks, asking(filter)),
    tryOnce: (filter, blocks, pace) => readPiece(blocks, { ...asking(filter), pace }),
    async scan(filter, blocks, ofSteps) {
      const whole = ofSteps ?? blocks
      let mayGiveUp = ofSteps !== undefined
      const events = await readLogs(blocks, {
        ...asking(filter),
        onProgress({ doneBlocks }) {
          if (mayGiveUp && sizeOf(blocks) > 4n * REQUESTS_PER_SAVE * pace.blocks) throw new StepTooLong()
          mayGiveUp = false
          onProgress?.({
            host,
            doneBlocks: doneBlocks + Number(blocks.from - whole.from),
            allBlocks: Number(whole.to - whole.from) + 1,
          })
        },
      })
      return completeOrWait(filter, blocks, events)
    },
  }
}

async function askForAnchor(source: Retrying, block: number | 'finalized'): Promise<Anchor | undefined> {
  const tag = block === 'finalized' ? block : `0x${block.toString(16)}`
  const found = await sendWithRetries(source, 'eth_getBlockByNumber', [tag, false])
  const { number, hash } = (found ?? {}) as { number?: unknown; hash?: unknown }
  const isWhole = typeof hash === 'string' && typeof number === 'string' && Number.isSafeInteger(Number(number))
  return isWhole ? { number: Number(number), hash } : undefined
}

/** @returns undefined where the endpoint refuses the block, does not have it, or does not know the tag */
export const readAnchor = (source: Retrying, block: number | 'finalized'): Promise<Anchor | undefined> =>
  askForAnchor(source, block).catch(error => {
    if (block === 'finalized' || (isRefusal(error) && !passingFaultOf(error, 'eth_getBlockByNumber'))) return undefined
    throw error
  })

/**
 * Reads the block on which cached events rest. A node that is about to get it is waited for.
 * @returns undefined only if the block is truly absent @throws what the endpoint answers otherwise
 */
export async function readCachedAnchor(source: Retrying, block: number): Promise<Anchor | undefined> {
  const { clock = systemClock } = source
  const ask = () =>
    askForAnchor(source, block).catch(error => (isAbsentBlock(error) ? undefined : Promise.reject(error)))
  let found = await ask()
  if (found) return found
  const head = Number(await sendWithRetries(source, 'eth_blockNumber', []))
  if (Math.abs(head - block) > MAX_LAG_BLOCKS) return head > block ? ask() : undefined
  for (const pauseMs of RETRY_PAUSES_MS.behind) {
    await clock.sleep(pauseMs)
    found = await ask()
    if (found) break
  }
  return found
}
