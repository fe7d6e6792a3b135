import { formatGwei } from 'viem'
import { clearAlarm, raiseAlarm } from '../alarms/alarms.ts'
import type { CallRecord } from './calls.ts'
import type { SenderDeps } from './types.ts'

const CODE = 'transaction-stuck'
/** A replacement or two is normal. The alarm comes after so many times `stuckMs`. */
const PATIENCE = 5

/** Raises an alarm while new blocks leave a transaction out, although it was sent again and its fees were raised. */
export function watchStuckTransactions({ account, payer = account.address, calls, clock, config }: SenderDeps) {
  /** When each call was first found stuck. */
  const sinceMs = new Map<string, number>()
  return {
    note({ key }: CallRecord): void {
      if (!sinceMs.has(key)) sinceMs.set(key, clock.nowMs())
    },
    report(): void {
      for (const key of sinceMs.keys()) if (calls.get(key)?.state !== 'sent') sinceMs.delete(key)
      const [key, atMs = Number.POSITIVE_INFINITY] = sinceMs.entries().next().value ?? []
      const isLong = key !== undefined && clock.nowMs() - atMs >= (PATIENCE - 1) * config.stuckMs
      const latest = isLong ? calls.attemptsOf(key).at(-1) : undefined
      if (!latest) return void clearAlarm(CODE, payer)
      const { hash, nonce, feePerGas, tipPerGas } = latest
      const message = `transaction ${hash} is not mined, although it offers up to ${formatGwei(feePerGas)} gwei with a tip of ${formatGwei(tipPerGas)}`
      const details = { call: key, txHash: hash, nonce }
      raiseAlarm({ code: CODE, subject: payer, message, details })
    },
  }
}
