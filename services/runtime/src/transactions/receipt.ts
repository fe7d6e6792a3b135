import { tryAgainError } from '@nexus/kit/errors'
import { durationText } from '@nexus/kit/time'
import type { Hex, PublicClient, TransactionReceipt } from 'viem'
import { wordsOf } from '../rpc/failures.ts'
import { type Clock, systemClock } from '../service/clock.ts'
import { readReceipt } from './outcome.ts'

export interface Patience {
  client: Pick<PublicClient, 'getBlockNumber' | 'getTransactionReceipt' | 'pollingInterval'>
  /** Told each minute what is waited for. */
  say?: ((line: string) => void) | undefined
  clock?: Clock | undefined
  /** Left out, the wait lasts as long as the chain makes blocks. */
  timeoutMs?: number | undefined
}

const SAY_EVERY_MS = 60_000
/** Without a block for so long, the chain makes no progress. */
const STILL_MS = 600_000

/**
 * Waits until a transaction is mined, however slow the chain is, as long as it makes blocks.
 * @param what the transaction does, for the person who waits
 * @throws NexusError `chain-unavailable` (retryable) if the chain has no new block for ten minutes
 */
export async function awaitReceipt(patience: Patience, what: string, hash: Hex): Promise<TransactionReceipt> {
  const ended = await pollChain({ ...patience, timeoutMs: undefined }, what, hash, () =>
    readReceipt(patience.client, hash),
  )
  if ('found' in ended) return ended.found
  const { problem } = ended
  throw tryAgainError(
    'chain-unavailable',
    `${what}: transaction ${hash} is not mined, and the chain has had no new block for ${durationText(STILL_MS / 1000)}${problem ? ` (${wordsOf(problem)})` : ''}: try again when it goes on`,
    { tx: hash },
    problem,
  )
}

/** Asks until `find` has a result, or the patience ends. A failed request is asked again. */
export async function pollChain<T>(
  { client, say, clock = systemClock, timeoutMs }: Patience,
  what: string,
  hash: Hex | null,
  find: () => Promise<T | null | undefined>,
): Promise<{ found: T } | { problem: unknown }> {
  const sentAtMs = clock.nowMs()
  let [block, movedAtMs, saidAtMs] = [-1n, sentAtMs, sentAtMs]
  for (;;) {
    let problem: unknown
    const note = (error: unknown): undefined => {
      problem = error
    }
    const found = await find().catch(note)
    if (found) return { found }
    const latest = timeoutMs === undefined ? await client.getBlockNumber({ cacheTime: 0 }).catch(note) : undefined
    const nowMs = clock.nowMs()
    if (latest !== undefined && latest > block) [block, movedAtMs] = [latest, nowMs]
    if (nowMs - movedAtMs > (timeoutMs ?? STILL_MS)) return { problem }
    if (nowMs - saidAtMs >= SAY_EVERY_MS) {
      saidAtMs = nowMs
      say?.(
        `${what}: waiting for transaction ${hash ?? 'of the wallet'}, sent ${durationText(Math.round((nowMs - sentAtMs) / 1000))} ago`,
      )
    }
    await clock.sleep(client.pollingInterval)
  }
}
