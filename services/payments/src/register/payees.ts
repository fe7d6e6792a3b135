/** The register's people who have an account on chain. */
import type { Store } from '@nexus/runtime/sqlite'
import type { Hex } from 'viem'
import { liveVouchers } from '../cash/account.ts'
import type { Vault } from '../fiat-bridge/vault.ts'
import { exclusionFinder } from './exclusions.ts'
import { hasCollision, knownName } from './identity.ts'

export interface RegisteredPayee {
  person: string
  name: string
  /** Her ID on chain, and the hash of her newest name and number. */
  id: Hex
  payee: Hex
  to: string
  /** The number that she had before, if any. */
  earlierNumber: string | undefined
  liveVoucher: Hex | undefined
  /** Why she gets no order. Her money stays owed. */
  held: string | null
}

const COLLISION = 'two people were registered under this ID: import its owner with `nexus fiat import --confirm ID`'

export function listPayees(store: Store, vault: Vault, unpaidVouchers = ''): RegisteredPayee[] {
  const all = vault.all()
  const vouchers = liveVouchers(all, unpaidVouchers)
  const findExclusion = exclusionFinder(store, '')
  return [...Map.groupBy(all, ({ person }) => person)].flatMap(([person, entries]) =>
    entries.slice(-1).map(({ payee, to }) => {
      const name = entries.map(knownName).findLast(Boolean) ?? ''
      const exclusion = findExclusion?.({ person, name })
      return {
        person,
        name,
        id: vault.recipientKey(person),
        payee,
        to,
        earlierNumber: entries.findLast(entry => entry.to !== to)?.to,
        liveVoucher: vouchers.get(person)?.payee,
        held: hasCollision(entries) ? COLLISION : exclusion ? `left out by ${exclusion.excludedBy}` : null,
      }
    }),
  )
}
