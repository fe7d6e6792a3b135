/** The payees whom the bridge trusts. They are in its own store, and the book gets a copy. */
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { recipientIdOf } from '../../formats/orders/order.ts'
import { IN_BOOK, readEntries } from '../register/entries.ts'
import { ownEntries } from '../register/identity.ts'
import type { KeptEntry, Vault } from '../vault/types.ts'
import { neededChange, readPayee } from './changes.ts'
import { findDeath } from './deaths.ts'
import { findCurrent, mirrorVersion, type PayeeVersion, stopAfter } from './log.ts'
import type { Officers } from './waiting.ts'

export interface AnchorDeps {
  /** The book. */
  store: Store
  /** Only the bridge writes it. */
  own: Store
  vault: Pick<Vault, 'get' | 'recipientKey'>
}

type Account = { recipientId: Hex; payee: Hex }

const ROWS_AT_ONCE = 500

export const findTrusted = ({ own }: AnchorDeps, recipientId: Hex): PayeeVersion | undefined =>
  own.get<PayeeVersion>('SELECT * FROM approved_payees WHERE recipientId = ?', recipientId)

/** The book comes second: `restoreAnchors` repairs it after a stop in between. */
export function trust({ own, store }: AnchorDeps, versions: readonly PayeeVersion[]): void {
  for (let first = 0; first < versions.length; first += ROWS_AT_ONCE) {
    const some = versions.slice(first, first + ROWS_AT_ONCE)
    own.atomically(() => {
      for (const { recipientId, sequence, personKey, payee, kind } of some)
        own.run(
          `INSERT INTO approved_payees (recipientId, sequence, personKey, payee, kind) VALUES (?, ?, ?, ?, ?)
           ON CONFLICT (recipientId) DO UPDATE SET sequence = excluded.sequence, payee = excluded.payee, kind = excluded.kind`,
          recipientId,
          sequence,
          personKey,
          payee,
          kind,
        )
    })
    store.atomically(() => {
      for (const version of some) mirrorVersion(store, version)
    })
  }
}

/** The versions with which an account begins. None if it is known: its first payee is noted once. */
export function firstVersions(deps: AnchorDeps, recipientId: Hex, entry: KeptEntry | undefined): PayeeVersion[] {
  const { store, vault } = deps
  if (!entry || entry.isHeir || findTrusted(deps, recipientId)) return []
  const first: PayeeVersion = {
    recipientId,
    sequence: 0,
    personKey: vault.recipientKey(entry.person),
    payee: entry.payee,
    kind: 'first',
  }
  const lacksDeath =
    findDeath(store, vault, entry.person) && findCurrent(store, 'recipientId = ?', recipientId).length === 0
  return lacksDeath ? [first, stopAfter(first, 'death')] : [first]
}

const readNewest = (store: Store, person = ''): KeptEntry | undefined => ownEntries(readEntries(store, person)).at(-1)

/** Notes the payees with which covers are bought. A sale replaces no known payee, because a sale can be forged too. */
export function anchorPurchase(deps: AnchorDeps, purchase: string): void {
  const { store } = deps
  const sales = store.all<Account>(
    "SELECT recipientId, payee FROM sales WHERE purchase = ? AND state = 'buying'",
    purchase,
  )
  const versions = sales.flatMap(({ recipientId, payee }) => {
    const entry = readPayee(store, payee)
    const known = findTrusted(deps, recipientId)
    if (!known) return firstVersions(deps, recipientId, entry)
    // The known one may have been planted before the sale, so now neither counts.
    return known.kind === 'first' && entry && neededChange(store, known, entry) ? stopAfter(known, 'doubt') : []
  })
  trust(deps, versions)
}

/** Notes people who were imported, and get their cover elsewhere. @param after the result of the last call */
export function anchorImported(deps: AnchorDeps, { initiator, approver }: Officers, after: number): number {
  const { store, vault } = deps
  const last = store.get<{ last: number | null }>('SELECT max(rowid) AS last FROM payees')?.last ?? 0
  if (last === after) return last
  const people = store.all<{ person: string }>(
    `SELECT DISTINCT person FROM payees WHERE rowid > ? AND ${IN_BOOK}
     AND NOT EXISTS (SELECT 1 FROM payee_changes WHERE payee_changes.personKey = payees.personKey)`,
    after,
  )
  const versions = people.flatMap(({ person }) => {
    const entry = readNewest(store, person)
    if (entry?.saleRate) return [] // until her cover is bought, anything can be corrected
    return firstVersions(deps, recipientIdOf({ initiator, approver, id: vault.recipientKey(person) }), entry)
  })
  trust(deps, versions)
  return last
}

/**
 * At a start. An older or changed book gets the trusted payees back. An older or new store takes the first payees that it lacks from the
 * book, and checks their changes again. Buyers of earlier releases keep their newest number.
 */
export function restoreAnchors(deps: AnchorDeps): void {
  const { store, own } = deps
  const trusted = new Map(own.all<PayeeVersion>('SELECT * FROM approved_payees').map(one => [one.recipientId, one]))
  const copies = new Map(findCurrent(store, '1 = 1').map(one => [one.recipientId, one]))
  trust(
    deps,
    [...trusted.values()].filter(one => !isSameVersion(one, copies.get(one.recipientId))),
  )
  const firsts = store.all<PayeeVersion>("SELECT * FROM payee_changes WHERE sequence = 0 AND kind = 'first'")
  trust(
    deps,
    firsts.filter(({ recipientId }) => !trusted.has(recipientId)),
  )
  for (const { recipientId, sequence } of copies.values())
    if (sequence > 0 && !trusted.has(recipientId))
      store.run('UPDATE payee_changes SET isChecked = 0 WHERE recipientId = ? AND sequence > 0', recipientId)
  const bought = store.all<Account>(
    "SELECT DISTINCT recipientId, payee FROM sales WHERE state IN ('buying', 'covered') OR boughtMs IS NOT NULL",
  )
  const versions = bought
    .filter(({ recipientId }) => !trusted.has(recipientId))
    .flatMap(({ recipientId, payee }) =>
      firstVersions(deps, recipientId, readNewest(store, readPayee(store, payee)?.person)),
    )
  trust(deps, versions)
}

export const isSameVersion = (a: PayeeVersion, b: PayeeVersion | undefined): boolean =>
  a.sequence === b?.sequence && a.payee === b.payee && a.kind === b.kind && a.personKey === b.personKey
