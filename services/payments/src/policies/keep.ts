/** Writes what was decided about a row. Call these in the transaction that decided it. */

import type { Hex } from 'viem'
import { insuredName, isStranger } from '../people/register/identity.ts'
import { bookNowMs } from '../store/calendar.ts'
import { newPolicy } from './adopt.ts'
import { revokeSales } from './cancel.ts'
import { addEvent } from './events.ts'
import { findPolicyRate } from './local-currency/offer-rates.ts'
import type { Plan, Row } from './plan.ts'
import { addPolicy, changePolicy, getPolicy, policiesOf } from './policies.ts'
import { readPlace } from './premiums/catalogue.ts'
import type { SellerDeps } from './premiums/deps.ts'
import { findPersonSales, phoneKeyOf } from './premiums/person.ts'
import type { Sale } from './premiums/sale-types.ts'
import { addSale, changeSale } from './premiums/sales.ts'
import { isBought } from './status.ts'

/** Puts a buyer into the vault. What it already knows of her at this number stays. @returns her entry */
function keepBuyer(deps: SellerDeps, { request: { consent, by }, buyer, cover }: Row, saleRate?: string): Hex {
  const { store, buyers, clock } = deps
  const { person, phone } = buyer
  const entries = buyers.entries(person)
  const newest = entries.at(-1)
  const known = newest?.to === phone ? buyers.get(newest.payee) : null
  const policies = policiesOf(store, person)
  // The insured never changes, so a row then only fills gaps.
  const isInsured = policies.some(policy => policy.cover === cover && policy.status === 'insured')
  const choose = (listed?: string, kept?: string) => (isInsured ? kept || listed : listed || kept)
  const listedName = choose(buyer.name, newest?.listedName)
  const nationalId = choose(buyer.nationalId, newest?.nationalId)
  const place = buyer.place || newest?.place
  const language = buyer.language ?? newest?.language
  // Before any purchase, her mistyped entries must not look like a second person.
  const isConfirmed =
    policies.every(({ status }) => status !== 'insured') &&
    entries.some(entry => entry.saleRate && isStranger(entry, { name: listedName ?? '', to: phone, nationalId }))
  for (const { number } of policies) changePolicy(store, number, { nationalId: nationalId ?? '' })
  const at = new Date(clock.nowMs()).toISOString()
  return buyers.addSync({
    ...(known ?? { person, name: '', to: phone, town: '', country: '', consent, by }),
    bank: buyer.network ?? known?.bank ?? '',
    ...(language && { language }),
    ...(listedName && { listedName }),
    ...(nationalId && { nationalId }),
    ...(place && { place }),
    ...(isConfirmed && { isConfirmed }),
    ...(saleRate && { saleRate, soldAt: at }),
    at,
  })
}

/** Earlier lists may have had no names or national IDs. The payee stays the same. */
export function fillGaps(deps: SellerDeps, row: Row): void {
  const { person, phone, sumAmount } = row.buyer
  const entries = deps.buyers.entries(person)
  const newest = entries.at(-1)
  if (newest?.to !== phone || newest.isHeir) return
  const name = insuredName(entries) ? undefined : row.buyer.name
  const nationalId = newest.nationalId ? undefined : row.buyer.nationalId
  if (name || nationalId) keepBuyer(deps, { ...row, buyer: { person, phone, sumAmount, name, nationalId } })
}

export function keepCorrection(deps: SellerDeps, row: Row, { kind, sale }: Extract<Plan, { sale: Sale }>): void {
  const { store, buyers, clock } = deps
  const { policy = '' } = sale
  const officer = row.request.by
  if (kind === 'undo') {
    revokeSales(deps, policy, 'replaced', officer)
    return
  }
  const payee = keepBuyer(deps, kind === 'number' ? row : { ...row, buyer: { ...row.buyer, network: undefined } })
  addEvent(store, { policy, kind: 'corrected', officer, atMs: bookNowMs(store, clock.nowMs()) })
  if (kind !== 'number') return
  // No PIN has proved a prepaid member's old number, so a stranger may have got her confirmation.
  for (const one of findPersonSales(deps, row.buyer.person).filter(other => other.payer && isBought(other)))
    changeSale(store, one, { payee, phoneKey: phoneKeyOf(buyers, row.buyer.phone), told: '' }, clock.nowMs())
}

export function keepSale(deps: SellerDeps, row: Row, draft: Sale, rate: string): void {
  const { store, buyers, clock } = deps
  const { policy: number = '' } = draft
  const createdMs = bookNowMs(store, clock.nowMs())
  const payee = keepBuyer(deps, row, `${rate} ${draft.currency}`)
  const known = getPolicy(store, number)
  const fields = {
    person: row.buyer.person,
    nationalId: buyers.get(payee)?.nationalId ?? '',
    place: readPlace(row.terms(row.cover)),
    wantedAmount: draft.totalAmount ?? draft.sumAmount,
    rate: findPolicyRate(store, draft)?.rate ?? null,
  }
  if (known) changePolicy(store, number, fields)
  else addPolicy(store, { ...newPolicy(number, fields.person, draft, createdMs), ...fields })
  addSale(store, { ...draft, payee, createdMs, seal: deps.seals?.sealNew(draft) ?? '' })
}

export function keepConfirmation({ store, clock }: SellerDeps, policy: string, officer: string): void {
  changePolicy(store, policy, { confirmedBy: officer })
  addEvent(store, { policy, kind: 'confirmed', officer, atMs: bookNowMs(store, clock.nowMs()) })
}
