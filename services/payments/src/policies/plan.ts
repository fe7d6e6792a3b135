/** Compares a row with what the book has of its person. Only the difference is done. */
import type { Remedy } from '@nexus/kit/remedies'
import type { Hex } from 'viem'
import { moneyText } from '../formats/currency.ts'
import {
  hasCollision,
  insuredName,
  isOtherName,
  isStranger,
  OWN_IDS,
  ownEntries,
  STRANGER,
} from '../people/register/identity.ts'
import { CONFIRM } from './admission.ts'
import { BEING_BOUGHT, isCancellable, isRevoked } from './cancel.ts'
import type { SellerDeps } from './premiums/deps.ts'
import { findPersonSales, isPhoneId, isSelfSold, phoneKeyOf } from './premiums/person.ts'
import type { Sale } from './premiums/sale-types.ts'
import { isEnded } from './premiums/sales.ts'
import type { Buyer, SalesRequest } from './premiums/sales-request.ts'
import type { Objection } from './reasons.ts'
import { isSettled } from './settled-rows.ts'
import { boughtAmount, isBought, isDoubtful, isLive, isPending } from './status.ts'
import { isElsewhere, type Terms } from './terms.ts'

export interface NewSale {
  kind: 'sale'
  addedAmount: bigint
  totalAmount: bigint
  attempt: number
  /** The sales that it corrects. */
  replaced: Sale[]
}

export type Plan =
  | { kind: 'known'; sale: Sale; warning?: string; remedies?: readonly Remedy[] }
  /** `details`: her name or national ID. `number`: after the purchase. `undo`: a top-up that is not bought. */
  | { kind: 'details' | 'number' | 'undo'; sale: Sale }
  | NewSale

export interface Row {
  request: SalesRequest
  /** Her ID is spelled as in the vault, and her number is in E.164. */
  buyer: Buyer
  cover: Hex
  terms: Terms
  /** Why her sum looks mistyped. */
  sumDoubt?: string | undefined
}

function readCase(deps: SellerDeps, row: Row) {
  const entries = ownEntries(deps.buyers.entries(row.buyer.person))
  const own = findPersonSales(deps, row.buyer.person)
  const attempts = own.filter(sale => sale.cover === row.cover)
  return {
    ...row,
    country: deps.country,
    entries,
    newest: entries.at(-1),
    own,
    attempts,
    bought: boughtAmount(attempts),
    /** Some cover of hers is bought, or may be. */
    isFixed: own.some(sale => isLive(sale) && !isCancellable(sale)),
    phoneKey: phoneKeyOf(deps.buyers, row.buyer.phone),
    money: (amount: bigint) => moneyText(amount, deps.currency),
  }
}
type Case = ReturnType<typeof readCase>

function checkIdentity({ request, buyer, entries, newest, isFixed }: Case): Objection | null {
  const listed = { name: buyer.name ?? '', to: buyer.phone, nationalId: buyer.nationalId }
  if (newest && isStranger(newest, listed) && (isFixed || request.channel !== 'policy'))
    return { reason: 'other-person', problem: STRANGER, remedies: [OWN_IDS] }
  const problem = 'the vault has two people under this ID: say whose it is with nexus fiat import'
  return hasCollision(entries) ? { reason: 'other-person', problem } : null
}

/** The row has the sum and number of a sale that stands. */
function planSame(found: Case, sale: Sale): Plan | null {
  const { request, buyer, entries, newest, attempts, bought } = found
  // The cooperative pays after all, or another one does.
  if (request.payer && request.payer !== sale.payer && isCancellable(sale) && sale.paidAmount === 0n) return null
  if (buyer.sumAmount < bought)
    return { kind: 'known', sale, warning: `her sum has risen to ${found.money(bought)}, and cannot fall` }
  if (isBought(sale) && attempts.some(other => isCancellable(other) && !isSelfSold(other)))
    return { kind: 'undo', sale }
  const name = insuredName(entries)
  const hasOtherId = buyer.nationalId && newest?.nationalId && buyer.nationalId !== newest.nationalId
  if (found.isFixed && (hasOtherId || isOtherName(buyer.name ?? '', name)))
    return { kind: 'known', sale, warning: 'her cover is bought, so her name and national ID stay as they are' }
  const isCorrected = hasOtherId || (!found.isFixed && buyer.name && name && buyer.name !== name)
  return isCorrected && newest?.to === buyer.phone ? { kind: 'details', sale } : { kind: 'known', sale }
}

/** The row was sold before, and that sale has ended. An older list undoes no correction or cancellation. */
function planEnded({ request: { channel, retry, payer }, buyer }: Case, sale: Sale): Plan | Objection | null {
  const known = { kind: 'known', sale } as const
  if (!isRevoked(sale))
    return (isEnded(sale) || sale.state === 'closed') && (retry || (payer && !sale.payer)) ? null : known
  if (buyer.isConfirmed) return null
  if (sale.cause === 'cancelled')
    return retry && channel !== 'list'
      ? null
      : { ...known, warning: 'an officer cancelled this sale', remedies: CONFIRM }
  const problem = 'this row was corrected since'
  return channel === 'list' ? { reason: 'replaced', problem, remedies: CONFIRM, isHeld: true } : null
}

function planRepeat(found: Case): Plan | Objection | null {
  const { request, buyer, attempts, newest, phoneKey } = found
  const pending = attempts.find(isPending)
  if (request.channel === 'self') return pending ? { kind: 'known', sale: pending } : null
  const same = attempts.filter(
    sale =>
      sale.totalAmount === buyer.sumAmount &&
      (sale.phoneKey === phoneKey || (newest?.to === buyer.phone && (isLive(sale) || sale.cause === 'cancelled'))),
  )
  const [live, last] = [same.findLast(isLive), same.at(-1)]
  if (live) return planSame(found, live)
  return last ? planEnded(found, last) : null
}

/**
 * INV-PREM-4: payouts go to a person's newest number. A sale replaces only a mistyped one, which has no cover. After the purchase, a
 * row that is clearly about her proposes its number to the approver.
 */
function planNumber(found: Case, replaced: readonly Sale[]): Plan | Objection | null {
  const { request, buyer, entries, newest, own, attempts } = found
  if (!newest || newest.to === buyer.phone) return null
  const isDirect = request.channel === 'policy'
  const isMistyped =
    own.every(sale => !isLive(sale) || replaced.includes(sale)) &&
    (isDirect || entries.every(({ payee }) => own.some(sale => sale.payee === payee)))
  // Without a name, the row can be about another cooperative's member with the same ID.
  const isHers =
    isDirect ||
    buyer.isConfirmed ||
    isPhoneId(buyer.person) ||
    (buyer.name && insuredName(entries)) ||
    (buyer.nationalId && newest.nationalId)
  const doubt = 'this ID has a sale at another number, and no name shows that it is the same person'
  if (isMistyped)
    return isHers || !own.some(isLive)
      ? null
      : { reason: 'other-number', problem: doubt, remedies: CONFIRM, isHeld: true }
  const sale = attempts.findLast(one => isBought(one) && one.totalAmount === buyer.sumAmount)
  const isClear = isHers && !entries.some(({ to }) => to === buyer.phone)
  if (sale && (isDirect || isClear)) return { kind: 'number', sale }
  const template = found.country === 'KE' ? 'mobile-money' : `mobile-money:${found.country}`
  return {
    reason: 'other-number',
    problem: 'the vault has another number for this ID, which cannot be changed by this row',
    remedies: [{ name: 'changeNumber', value: template, when: 'the person has changed it' }],
  }
}

/** An officer's row replaces what is under way, and ended sales that said something else: a late premium for those goes back. */
function findReplaced({ request, buyer, cover, terms, own, bought, phoneKey }: Case): Sale[] {
  if (request.channel === 'self') return []
  return own.filter(sale => {
    if (isRevoked(sale) || (isLive(sale) && !isCancellable(sale))) return false
    if (sale.cover !== cover) return buyer.place && isElsewhere(terms(sale.cover), terms(cover))
    const { totalAmount = sale.sumAmount } = sale
    return isLive(sale) || (totalAmount > bought && (totalAmount !== buyer.sumAmount || sale.phoneKey !== phoneKey))
  })
}

/** A row that an officer has overruled since is no news when its list comes again. */
export function planRow(deps: SellerDeps, row: Row): Plan | Objection {
  const found = readCase(deps, row)
  const plan = planChange(found)
  const isOutdated = 'problem' in plan && (plan.reason === 'replaced' || plan.reason === 'other-number')
  if (!isOutdated || row.request.channel !== 'list' || row.buyer.isConfirmed) return plan
  const sale = found.own.findLast(isLive) ?? found.attempts.at(-1)
  if (!sale || !isSettled(deps, { ...row.buyer, cover: row.cover })) return plan
  return {
    kind: 'known',
    sale,
    warning: 'an officer has overruled this row, so her policy stays as it is',
    ...(plan.remedies && { remedies: plan.remedies }),
  }
}

/** A policy has one sale under way at a time. */
function planChange(found: Case): Plan | Objection {
  const { buyer, attempts, bought } = found
  const settled = checkIdentity(found) ?? planRepeat(found)
  if (settled) return settled
  const doubtful = attempts.find(isDoubtful)
  if (doubtful) {
    const problem = `this ID has sale ${doubtful.id} of this cover (${doubtful.state}), which cannot be changed`
    return { reason: 'unclear', problem }
  }
  if (attempts.some(({ state }) => state === 'buying')) return { reason: 'buying', problem: BEING_BOUGHT }
  const replaced = findReplaced(found)
  const number = planNumber(found, replaced)
  if (number) return number
  const addedAmount = found.request.channel === 'self' ? buyer.sumAmount : buyer.sumAmount - bought
  if (addedAmount > 0n)
    return { kind: 'sale', addedAmount, totalAmount: bought + addedAmount, attempt: attempts.length, replaced }
  const problem = `this ID has a cover of ${found.money(bought)}, which cannot be changed to a lower sum`
  return { reason: 'already-insured', problem }
}
