/** The register's people who have an account on chain. */

import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { liveVouchers } from '../../formats/cash/account.ts'
import { attempt } from '../../store/ledger.ts'
import { deathHoldFinder } from '../payees/deaths.ts'
import { findDecision } from '../sanctions/records.ts'
import { byAge } from '../vault/entry.ts'
import type { KeptEntry, Vault } from '../vault/types.ts'
import { payeeHitFinder, REGISTER, takeInHits, toScreenable } from './checks.ts'
import { holdsVault } from './entries.ts'
import { exclusionFinder } from './exclusions.ts'
import { hasCollision, insuredName } from './identity.ts'

export interface RegisteredPayee {
  person: string
  name: string
  /** Her ID on chain, and the hash of her newest name and number. */
  id: Hex
  payee: Hex
  to: string
  liveVoucher: Hex | undefined
  /** She has bought a cover in local money. */
  isBuyer: boolean
  /** Why she gets no order. Her money stays owed. */
  held: string | null
  /** Her order must wait until somebody answers a sanctions hit. */
  hasOpenHit: boolean
}

const COLLISION =
  'two people were registered under this ID: import its owner with `nexus fiat import`, and confirm the ID'

const LISTED = 'confirmed to be on a list of sanctions'
export const OPEN_HIT = 'a sanctions hit is open: answer it with `nexus fiat screen`'

/** By the payee's hash. It counts what only the vault knows, and changes nothing. */
function readHits(store: Store, vault: Vault, entries: readonly KeptEntry[]): Map<Hex, 'open' | 'confirmed'> {
  function read() {
    const findHit = payeeHitFinder(store)
    const hits = new Map<Hex, 'open' | 'confirmed'>()
    for (const entry of entries) {
      const hit = findHit(entry)
      if (hit) hits.set(entry.payee, findDecision(store, toScreenable(entry), REGISTER, hit) ? 'confirmed' : 'open')
    }
    return hits
  }
  if (holdsVault(store, vault)) return read()
  return attempt(store, true, () => {
    takeInHits(store, entries)
    return read()
  })
}

export function listPayees(store: Store, vault: Vault, unpaidVouchers = ''): RegisteredPayee[] {
  return describePayees(store, vault, vault.all(), unpaidVouchers)
}

/** Everybody's ID on chain. On the book, it decrypts nobody. */
export const listRecipientKeys = (store: Store, vault: Vault): Hex[] =>
  holdsVault(store, vault)
    ? store
        .all<{ personKey: Hex }>("SELECT DISTINCT personKey FROM payees WHERE personKey > ''")
        .map(row => row.personKey)
    : [...new Set(vault.all().map(({ person }) => vault.recipientKey(person)))]

function readChangedEntries(store: Store, vault: Vault): KeptEntry[] {
  if (!holdsVault(store, vault) || !vault.entriesWithKeys) return vault.all()
  const rows = store.all<{ personKey: Hex }>(
    "SELECT personKey FROM payees WHERE personKey > '' GROUP BY personKey HAVING count(*) > 1",
  )
  return vault.entriesWithKeys(rows.map(row => row.personKey))
}

/** By person: the number that she had before her present one. Where a bridge keeps a log of her payees, a number that it lacks was never hers. */
export function listEarlierNumbers(store: Store, vault: Vault): Map<string, string> {
  const numbers = new Map<string, string>()
  for (const [person, entries] of Map.groupBy(readChangedEntries(store, vault), entry => entry.person)) {
    const others = entries.filter(({ to }) => to !== entries.at(-1)?.to)
    if (others.length === 0) continue
    const log = store.all<{ payee: Hex }>(
      'SELECT payee FROM payee_changes WHERE personKey = ?',
      vault.recipientKey(person),
    )
    const earlier = others.findLast(({ payee }) => log.length === 0 || log.some(version => version.payee === payee))
    if (earlier) numbers.set(person, earlier.to)
  }
  return numbers
}

const PEOPLE_A_TURN = 500

/** On a book, it reads only these people, and lets pages be served in between. */
async function* readEntries(vault: Vault, ids: Iterable<Hex>): AsyncGenerator<KeptEntry[]> {
  const keys = [...ids]
  if (vault.entriesWithKeys)
    for (let first = 0; first < keys.length; first += PEOPLE_A_TURN) {
      await nextTurn()
      yield vault.entriesWithKeys(keys.slice(first, first + PEOPLE_A_TURN))
    }
  else if (keys.length > 0) yield vault.all()
}

type Ids = Pick<ReadonlySet<Hex>, 'has' | 'keys'>

/** As `listPayees`, for some IDs on chain. */
export async function findPayees(
  store: Store,
  vault: Vault,
  ids: Ids,
  unpaidVouchers = '',
): Promise<RegisteredPayee[]> {
  const pages: KeptEntry[][] = []
  for await (const page of readEntries(vault, ids.keys())) pages.push(page)
  const entries = pages.flat()
  if (entries.length === 0) return []
  return describePayees(store, vault, entries.sort(byAge), unpaidVouchers).filter(({ id }) => ids.has(id))
}

/** The same, without holding them all. */
export async function* eachPayee(
  store: Store,
  vault: Vault,
  ids: Ids,
  unpaidVouchers = '',
): AsyncGenerator<RegisteredPayee> {
  for await (const entries of readEntries(vault, ids.keys()))
    yield* describePayees(store, vault, entries, unpaidVouchers).filter(({ id }) => ids.has(id))
}

/** Each order with its person as the register has her now. */
export async function* withPayees<T extends { recipient: { id: Hex } }>(
  store: Store,
  vault: Vault,
  orders: Iterable<T>,
): AsyncGenerator<[T, RegisteredPayee | undefined]> {
  let page: T[] = []
  async function finishPage() {
    const people = await findPayees(store, vault, new Set(page.map(({ recipient }) => recipient.id)))
    const byId = new Map(people.map(person => [person.id, person]))
    return page.map((order): [T, RegisteredPayee | undefined] => [order, byId.get(order.recipient.id)])
  }
  for (const order of orders) {
    // A vault of files is read whole, so only once.
    if (page.push(order) < PEOPLE_A_TURN || !vault.entriesWithKeys) continue
    yield* await finishPage()
    page = []
  }
  yield* await finishPage()
}

function describePayees(
  store: Store,
  vault: Vault,
  all: readonly KeptEntry[],
  unpaidVouchers: string,
): RegisteredPayee[] {
  const vouchers = liveVouchers(all, unpaidVouchers)
  const hits = readHits(store, vault, all)
  const findExclusion = exclusionFinder(store, '')
  const findDeathHold = deathHoldFinder(store, vault)
  return [...Map.groupBy(all, ({ person }) => person)].flatMap(([person, entries]) =>
    entries.slice(-1).map(({ payee, to, saleRate }) => {
      const name = insuredName(entries)
      const exclusion = findExclusion?.({ person, name })
      const reasons = [
        hasCollision(entries) && COLLISION,
        findDeathHold(person, entries),
        exclusion && `left out by ${exclusion.excludedBy}`,
        hits.get(payee) === 'confirmed' && LISTED,
      ]
      return {
        person,
        name,
        id: vault.recipientKey(person),
        payee,
        to,
        liveVoucher: vouchers.get(person)?.payee,
        isBuyer: saleRate !== undefined,
        held: reasons.find(Boolean) || null,
        hasOpenHit: hits.get(payee) === 'open',
      }
    }),
  )
}
