import { clearAlarm } from '../alarms/alarms.ts'
import { type Head, readChain } from '../chain/chain.ts'
import { isRefusal } from '../rpc/failures.ts'
import { systemClock } from '../service/clock.ts'
import { findByNonce, readReceipt } from '../transactions/outcome.ts'
import type { Attempt } from './calls.ts'
import { SET_ASIDE, type SenderDeps } from './types.ts'

/** No replica takes this long to get a receipt. */
const MAX_RECEIPT_LAG_MS = 120_000

/** Learns what happened to transactions that were sent: mined, gone with their block, or replaced by somebody else's. */
export function createSettling({
  chain,
  account,
  calls,
  log,
  onStep,
  clock = systemClock,
}: Pick<SenderDeps, 'chain' | 'account' | 'calls' | 'log' | 'onStep'> & Partial<Pick<SenderDeps, 'clock'>>) {
  const { client } = chain
  const { confirmations } = chain.config

  const transactionCount = (blockNumber: bigint) =>
    readChain(() => client.getTransactionCount({ address: account.address, blockNumber }))

  const untracedSinceMs = new Map<number, number>()

  /** Whether a used nonce went to none of these transactions. The block must show that, unless the node has forgotten its state. */
  async function wentElsewhere(nonce: number, attempts: readonly Attempt[], head: Head): Promise<boolean> {
    try {
      const { transaction, isProven } = await findByNonce(client, account.address, nonce, Number(head.number))
      if (isProven) {
        untracedSinceMs.delete(nonce)
        return attempts.every(({ hash }) => hash !== transaction?.hash)
      }
    } catch (error) {
      if (!isRefusal(error)) throw error
    }
    const sinceMs = untracedSinceMs.get(nonce) ?? clock.nowMs()
    untracedSinceMs.set(nonce, sinceMs)
    return clock.nowMs() - sinceMs >= MAX_RECEIPT_LAG_MS
  }

  /** Whether any of these transactions is in a block now; their calls learn it. */
  async function settleAttempts(attempts: readonly Attempt[], head: Head): Promise<boolean> {
    for (const { hash, key, nonce } of attempts) {
      const receipt = await readChain(() => readReceipt(client, hash))
      if (!receipt) continue
      const before = calls.get(key)
      const mined = {
        txHash: hash,
        blockNumber: Number(receipt.blockNumber),
        blockHash: receipt.blockHash,
        success: receipt.status === 'success',
        nonce,
      }
      if (before?.state !== 'mined' || before.blockHash !== mined.blockHash) {
        calls.markMined(key, mined)
        clearAlarm(SET_ASIDE, key)
        log.info({ call: key, ...mined, gasUsed: receipt.gasUsed.toString() }, 'transaction mined')
        onStep?.('transaction-mined', key)
      }
      // The nonce is gone: whoever else wanted it takes another one.
      for (const other of attempts) if (other.key !== key && isSentWith(other)) calls.requeue(other.key)
      if (head.number - receipt.blockNumber + 1n >= BigInt(confirmations)) {
        calls.markConfirmed(key)
        onStep?.('call-confirmed', key)
      }
      return true
    }
    return false
  }

  const isSentWith = ({ key, nonce }: Attempt) => {
    const call = calls.get(key)
    return call?.state === 'sent' && call.nonce === nonce
  }

  /** Learns what happened to every transaction that could have been mined. */
  async function settle(head: Head): Promise<void> {
    const attempts = calls.openAttempts()
    if (attempts.length === 0) return
    const used = await transactionCount(head.number)
    const deep = head.number - BigInt(confirmations) + 1n
    const usedForGood = deep < 0n ? 0 : await transactionCount(deep)
    for (const [nonce, group] of Map.groupBy(attempts, attempt => attempt.nonce)) {
      if (nonce < used && (await settleAttempts(group, head))) continue
      for (const { key } of group) {
        const call = calls.get(key)
        if (call?.state === 'mined' && call.nonce === nonce) {
          calls.markUnmined(key)
          log.warn({ call: key, nonce, blockHash: call.blockHash }, 'the block with this transaction is gone')
        }
      }
      if (nonce >= usedForGood || !(await readChain(() => wentElsewhere(nonce, group, head)))) continue
      log.warn({ nonce, calls: group.map(attempt => attempt.key) }, 'nonce went to a transaction that is not ours')
      for (const attempt of group) if (isSentWith(attempt)) calls.requeue(attempt.key)
      calls.settleNonce(nonce)
    }
  }

  return { settle, transactionCount }
}
