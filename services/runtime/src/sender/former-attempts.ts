/** A service can get a new key and keep its database. The nonces of the old key's transactions say nothing about the new account. */
import { type Address, isAddressEqual, recoverTransactionAddress, type TransactionSerialized } from 'viem'
import type { Attempt } from './calls.ts'
import type { SenderDeps } from './types.ts'

export const recoverSigner = ({ raw }: Attempt): Promise<Address> =>
  recoverTransactionAddress({ serializedTransaction: raw as TransactionSerialized }) // the sender signed it

/** Call it before the account signs anything. A dropped call may still be mined, as any dropped call may. */
export async function closeFormerAttempts({ calls, account }: Pick<SenderDeps, 'calls' | 'account'>): Promise<void> {
  const closed = new Set<number>()
  for (const attempt of calls.openAttempts()) {
    if (isAddressEqual(await recoverSigner(attempt), account.address)) continue
    const state = calls.get(attempt.key)?.state
    if (state === 'mined') calls.markConfirmed(attempt.key)
    if (state === 'sent') calls.drop(attempt.key, 'its key was replaced')
    closed.add(attempt.nonce)
  }
  for (const nonce of closed) calls.settleNonce(nonce)
}
