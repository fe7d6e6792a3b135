import type { Hex } from '@nexus/kit/canonical'
import { type Chain, readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Blocks } from '@nexus/runtime/events/logs'
import type { Calls } from '@nexus/runtime/sender/calls'
import type { Log } from '@nexus/runtime/service/log'

interface LostCallsDeps {
  chain: Pick<Chain, 'client'>
  store: Store
  calls: Pick<Calls, 'attemptsOf' | 'markUnmined' | 'recordAttempt'>
  log: Log
}

interface Row {
  key: string
  target: string
  block_number: number
  block_hash: Hex
  tx_hash: Hex
}

/**
 * The sender is done with a call after a few confirmations, and the bridge never makes a call twice. So when a block becomes final, a
 * call that a deeper reorganisation took out of it goes back to the sender, with the transaction that it had.
 * @param contracts lower case; calls to others are left alone
 */
export async function reopenLostCalls(
  { chain, store, calls, log }: LostCallsDeps,
  contracts: readonly string[],
  final: Blocks,
): Promise<void> {
  const confirmed = store
    .all<Row>(
      `SELECT key, target, block_number, block_hash, tx_hash FROM calls
       WHERE state = 'confirmed' AND success = 1 AND block_number BETWEEN ? AND ?`,
      Number(final.from),
      Number(final.to),
    )
    .filter(({ target }) => contracts.includes(target.toLowerCase()))
  for (const [number, rows] of Map.groupBy(confirmed, row => row.block_number)) {
    const { hash } = await readChain(() => chain.client.getBlock({ blockNumber: BigInt(number) }))
    for (const { key, tx_hash: txHash } of rows.filter(row => row.block_hash !== hash)) {
      const attempt = calls.attemptsOf(key).find(one => one.hash === txHash)
      if (!attempt) continue
      store.atomically(() => {
        calls.markUnmined(key)
        calls.recordAttempt(attempt)
      })
      log.warn({ call: key, txHash, block: number }, 'the block with this transaction did not become final')
    }
  }
}
