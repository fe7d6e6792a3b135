/** INV-PAYEE-1: the bridge pays an account's first payee, or the last one whom its approver has signed for. It trusts no row of the book for that. */
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { type Hex, isAddress, isHash, isHex, zeroHash } from 'viem'
import { type Order, recipientIdOf } from '../../formats/orders/order.ts'
import { checkSignature, type SigningChain } from '../../store/onchain/signature.ts'
import { readEntries } from '../register/entries.ts'
import {
  type AnchorDeps,
  anchorImported,
  anchorPurchase,
  findTrusted,
  firstVersions,
  isSameVersion,
  restoreAnchors,
  trust,
} from './anchors.ts'
import { neededChange, readPayee } from './changes.ts'
import { findDeath } from './deaths.ts'
import { findCurrent, followsDeath, type PayeeVersion } from './log.ts'
import { digestChanges, hashChange } from './message.ts'
import type { Officers } from './waiting.ts'

export interface GuardDeps extends AnchorDeps {
  chain: SigningChain
  /** Those of a seller. Accounts of other officers are noted at their first order. */
  officers?: Officers | undefined
  log: Log
}

/** `unsigned`: the order waits for the approver. */
export type PayeeVerdict = { kind: 'approved' | 'unsigned' } | { kind: 'refused'; problem: string }

export interface PayeeGuard {
  /** Takes in new people, deaths and signed changes. */
  follow(): Promise<void>
  /** Call it before a purchase is signed. */
  anchorPurchase(key: string): void
  /** Notes the first payees of many orders in a few transactions. `check` would take two for each. */
  anchorOrders(orders: readonly Pick<Order, 'recipientId' | 'payee'>[]): void
  check(order: Pick<Order, 'recipientId' | 'payee'>): PayeeVerdict
}

export function createPayeeGuard(deps: GuardDeps): PayeeGuard {
  restoreAnchors(deps)
  let cursor = 0
  return {
    async follow() {
      await checkChanges(deps)
      if (deps.officers) cursor = anchorImported(deps, deps.officers, cursor)
    },
    anchorPurchase: key => anchorPurchase(deps, key),
    anchorOrders(orders) {
      // Reversed, so that an account's first order counts.
      const payees = new Map(orders.map(({ recipientId, payee }) => [recipientId, payee] as const).reverse())
      const unknown = [...payees].filter(([recipientId]) => !findTrusted(deps, recipientId))
      trust(
        deps,
        unknown.flatMap(([recipientId, payee]) => {
          try {
            return firstVersions(deps, recipientId, readPayee(deps.store, payee))
          } catch {
            return [] // `check` fails for this order alone
          }
        }),
      )
    },
    check: order => checkOrder(deps, order),
  }
}

function checkOrder(deps: GuardDeps, { recipientId, payee }: Pick<Order, 'recipientId' | 'payee'>): PayeeVerdict {
  const { store, vault } = deps
  const entry = readPayee(store, payee)
  if (!entry) return { kind: 'unsigned' }
  trust(deps, firstVersions(deps, recipientId, entry))
  const trusted = findTrusted(deps, recipientId)
  if (!entry.isHeir && findDeath(store, vault, entry.person)) return { kind: 'refused', problem: 'the person has died' }
  if (neededChange(store, trusted, entry) === null) return { kind: 'approved' }
  // The approver is asked only if the book shows the change.
  if (trusted && !isSameVersion(trusted, findCurrent(store, 'recipientId = ?', recipientId)[0])) trust(deps, [trusted])
  const isNewest = readEntries(store, entry.person).at(-1)?.payee === payee
  return isNewest ? { kind: 'unsigned' } : { kind: 'refused', problem: 'the person has another payee now' }
}

type Approval = Officers & { hashes: ReadonlySet<string> }

/** Null unless its approver has signed it. */
async function readApproval({ store, chain }: GuardDeps, digest: string): Promise<Approval | null> {
  const row = store.get<Officers & { hashes: string; signature: Hex }>(
    'SELECT * FROM payee_approvals WHERE digest = ?',
    digest,
  )
  if (!row || !isAddress(row.initiator) || !isAddress(row.approver) || !isHex(row.signature)) return null
  const hashes = row.hashes.split(',').filter(isHash)
  const isSigned =
    hashes.length > 0 && (await checkSignature(chain, row.approver, digestChanges(chain, hashes), row.signature))
  return isSigned ? { ...row, hashes: new Set(hashes) } : null
}

/** The account's ID proves who its approver is. The hash is made from what is true, so the wallet has shown that. */
function isSigned(
  { store, vault }: GuardDeps,
  row: PayeeVersion,
  trusted: PayeeVersion | undefined,
  approval: Approval,
): boolean {
  const entry = readPayee(store, row.payee)
  const kind = entry && neededChange(store, trusted, entry)
  if (!entry || !kind || kind !== row.kind || row.personKey !== vault.recipientKey(entry.person)) return false
  return (
    recipientIdOf({ ...approval, id: row.personKey }) === row.recipientId &&
    approval.hashes.has(hashChange({ ...row, kind, entry }))
  )
}

function takeVersion(deps: GuardDeps, row: PayeeVersion, approval: Approval | null): void {
  const { store, log } = deps
  const { recipientId, kind } = row
  const trusted = findTrusted(deps, recipientId)
  const sequence = (trusted?.sequence ?? 0) + 1
  const isStop = kind === 'death' || kind === 'doubt'
  const isValid = row.sequence === sequence && (isStop || (approval !== null && isSigned(deps, row, trusted, approval)))
  if (!isValid) store.run('DELETE FROM payee_changes WHERE recipientId = ? AND sequence = ?', recipientId, row.sequence)
  // A stop counts wherever it stands, and hides no death.
  if (isStop) trust(deps, [{ ...row, sequence, payee: zeroHash, kind: followsDeath(trusted) ? 'death' : kind }])
  else if (isValid) trust(deps, [row])
  else {
    log.error({ recipientId }, "a changed payee lacks the approver's signature, and does not count")
    if (trusted) trust(deps, [trusted])
  }
}

async function checkChanges(deps: GuardDeps): Promise<void> {
  const { store, log } = deps
  const approvals = new Map<string, Promise<Approval | null>>()
  /** A Safe that cannot be asked holds up only its own accounts. */
  const postponed = new Set<Hex>()
  for (const row of store.all<PayeeVersion & { approval: string }>(
    'SELECT * FROM payee_changes WHERE isChecked = 0 ORDER BY sequence',
  )) {
    if (postponed.has(row.recipientId)) continue
    const approval = approvals.get(row.approval) ?? readApproval(deps, row.approval)
    approvals.set(row.approval, approval)
    try {
      const signed = await approval
      if (isSameVersion(row, findTrusted(deps, row.recipientId))) trust(deps, [row])
      else takeVersion(deps, row, signed)
    } catch (error) {
      postponed.add(row.recipientId)
      log.warn(errorFields(error), 'a changed payee is checked later')
    }
  }
}
