/** Reads the register's people with an account on chain. It needs no vault. */
import type { Store } from '@nexus/runtime/sqlite'
import type { Hex } from 'viem'
import { readVoucherAccount } from '../cash/account.ts'
import type { KeptEntry } from '../fiat-bridge/vault.ts'
import { personKey } from '../same-person.ts'
import { type Identity, knownName } from './identity.ts'

const PAGE = 2_000

/** Each entry once, however many copies of its vault there are. */
export function* eachEntry(store: Store): Generator<KeptEntry> {
  for (let after = ''; ; ) {
    const rows = store.all<{ payee: Hex; entry: string }>(
      `SELECT payee, entry FROM payees WHERE payee > ? AND entry <> '' ORDER BY payee, at DESC LIMIT ${PAGE}`,
      after,
    )
    for (const { payee, entry } of rows) {
      if (payee !== after) yield { ...JSON.parse(entry), payee }
      after = payee
    }
    if (rows.length < PAGE) return
  }
}

/** Each person's newest name and number, by `personKey`. A cash voucher is no number. */
export function readNewest(store: Store): Map<string, Identity & { at: string }> {
  const newest = new Map<string, Identity & { at: string }>()
  for (const entry of eachEntry(store)) {
    const { to, at } = entry
    const key = personKey(entry.person)
    if (!readVoucherAccount(to) && at > (newest.get(key)?.at ?? '')) newest.set(key, { name: knownName(entry), to, at })
  }
  return newest
}

export function eraseEntry(store: Store, payee: Hex): void {
  store.run("UPDATE payees SET entry = '', digest = '' WHERE payee = ?", payee)
}
