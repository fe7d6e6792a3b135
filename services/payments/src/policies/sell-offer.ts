/** Sells one offer to some buyers. Each row is judged twice: before the provider is asked about it, and in the transaction that keeps it. */

import { requireNoRefusal } from '@nexus/cover/sale/findings'
import { max } from '@nexus/kit/bigint'
import { readPhone } from '@nexus/kit/destination'
import { NexusError } from '@nexus/kit/errors'
import { errorFields } from '@nexus/runtime/service/log'
import type { Address, Hex } from 'viem'
import { inTurns } from '../formats/name-check.ts'
import { readInboxes } from '../store/onchain/contract.ts'
import { type Admitted, admit } from './admission.ts'
import { isCancellable, revokeSales } from './cancel.ts'
import { createLetterCount } from './farmer/foresee-letter.ts'
import { fillGaps, keepConfirmation, keepCorrection, keepSale } from './keep.ts'
import { findStatedLimit, findUsualSum, whyTooLarge } from './large-sums.ts'
import { type NewSale, type Plan, planRow, type Row } from './plan.ts'
import { derivePolicyNumber } from './policies.ts'
import type { SoldOffer } from './premiums/catalogue.ts'
import type { SellerDeps } from './premiums/deps.ts'
import { draftSale, findBuyerWallet } from './premiums/draft.ts'
import { findUnminedSales } from './premiums/funds.ts'
import { chooseGroup } from './premiums/groups/group.ts'
import { addGroup } from './premiums/groups/records.ts'
import { recoverBatches } from './premiums/groups/recover.ts'
import type { Offer } from './premiums/offer.ts'
import { deriveRecipientId } from './premiums/person.ts'
import type { Sale } from './premiums/sale-types.ts'
import { total } from './premiums/sales.ts'
import type { Buyer, SalesRequest, Started } from './premiums/sales-request.ts'
import type { Objection } from './reasons.ts'
import { clearRefusals } from './refusals.ts'
import { isSettled } from './settled-rows.ts'
import { readTerms } from './terms.ts'

interface Prepared {
  row: Row
  plan: Plan
  draft?: Sale
  /** What she must do to get the request for her PIN. */
  pinHint?: string | undefined
}

type Catalogue = readonly SoldOffer[]
type Accepted = Extract<Started, { sale: string }>

export const refuse = (objection: Objection): Started => ({
  kind: objection.reason === 'buying' ? 'unknown' : 'refused',
  ...objection,
})

function accept(kind: Accepted['kind'], sale: Sale, ...warnings: (string | undefined)[]): Accepted {
  const { id, state, holder, priceAmount, policy, payer, cause } = sale
  const warning = warnings.filter(Boolean).join('; ')
  return {
    kind,
    sale: id,
    state,
    holder,
    priceAmount,
    policy,
    ...(payer && { payer }),
    ...(cause && { cause }),
    ...(warning && { warning }),
  }
}

function judge(deps: SellerDeps, row: Row, catalogue: Catalogue): (Plan & Partial<Admitted>) | Objection {
  const plan = planRow(deps, row)
  if ('problem' in plan || plan.kind === 'known' || plan.kind === 'undo') return plan
  const { request, buyer, cover, terms, sumDoubt } = row
  const { addedAmount = 0n, replaced: ignored = [] } = plan.kind === 'sale' ? plan : {}
  const verdict = admit(deps, {
    applicant: buyer,
    channel: request.channel,
    cover,
    addedAmount,
    sumDoubt,
    ignored,
    terms,
    catalogue,
  })
  if (!('problem' in verdict)) return { ...plan, ...verdict }
  if (!verdict.isHeld || request.channel !== 'list' || !isSettled(deps, { ...buyer, cover })) return verdict
  const problem = `an officer has dismissed this row, because ${verdict.problem}`
  return { reason: verdict.reason, problem, remedies: verdict.remedies }
}

async function findPinHint({ provider }: SellerDeps, { payer, network }: Sale): Promise<string | undefined> {
  const prompt = payer ? null : await provider.pinPrompt?.(network)
  if (!prompt?.isManual) return undefined
  return `${network} does not ask for the PIN by itself: her SMS tells her ${prompt.shortCode ? `to dial ${prompt.shortCode}` : 'what to do'}`
}

/** The chain does not know the sales that are under way, so their sums are added. */
async function requireSellable(deps: SellerDeps, cover: Hex, rows: readonly Prepared[]): Promise<void> {
  const replaced = rows.flatMap(({ plan }) => (plan.kind === 'sale' ? plan.replaced.filter(isCancellable) : []))
  const sumOf = (sales: Sale[]) =>
    total(
      sales.filter(sale => sale.cover === cover),
      'sumAssets',
    )
  const waitingAssets = deps.store
    .all<{ sumAssets: string; count: number }>(
      "SELECT sumAssets, count(*) AS count FROM sales WHERE state IN ('new', 'asked', 'paid') AND cover = ? GROUP BY state, sumAssets",
      cover,
    )
    .reduce((sum, { sumAssets, count }) => sum + BigInt(sumAssets) * BigInt(count), 0n)
  const promisedAssets = max(0n, waitingAssets + sumOf(findUnminedSales(deps)) - sumOf(replaced))
  const findings = await deps.offers.check(cover, promisedAssets + sumOf(rows.flatMap(({ draft }) => draft ?? [])))
  requireNoRefusal(findings)
  for (const { code, message } of findings) deps.log.warn({ cover, code }, message)
}

function startSale(
  deps: SellerDeps,
  { row, draft, pinHint }: Prepared,
  plan: NewSale & Partial<Admitted>,
  rate: string,
): Started {
  const { addedAmount, totalAmount, replaced } = plan
  if (draft?.sumAmount !== addedAmount || draft.totalAmount !== totalAmount)
    return { kind: 'unknown', problem: 'her policy has just changed: repeat the request' }
  const sale = { ...draft, policy: derivePolicyNumber(deps.store, deps.buyers, draft) }
  if (!row.request.isTrial) {
    for (const policy of new Set(replaced.flatMap(one => one.policy ?? []))) {
      const [unclear] = revokeSales(deps, policy, 'replaced', row.request.by).unclear
      if (unclear)
        return refuse({ reason: 'unclear', problem: `sale ${unclear.id} may be bought: an officer must check it` })
    }
    keepSale(deps, row, sale, rate)
  }
  const change = totalAmount > addedAmount ? 'top-up' : replaced.length > 0 && 'replaced'
  const prepaid = replaced.filter(one => one.payer && isCancellable(one))
  return {
    ...accept('started', sale, plan.warning, pinHint),
    addedAmount,
    rate,
    ...(change && { change }),
    ...(prepaid.length > 0 && { creditAmount: total(prepaid, 'priceAmount') }),
  }
}

function commit(deps: SellerDeps, prepared: Prepared, { rate }: SoldOffer, catalogue: Catalogue): Started {
  const { row } = prepared
  const plan = judge(deps, row, catalogue)
  if ('problem' in plan) return refuse(plan)
  let outcome: Started
  if (plan.kind === 'sale') outcome = startSale(deps, prepared, plan, rate)
  else if (plan.kind === 'known')
    outcome = { ...accept('known', plan.sale, plan.warning), ...(plan.remedies && { remedies: plan.remedies }) }
  else outcome = { ...accept('corrected', plan.sale), change: plan.kind }
  if (row.request.isTrial || 'problem' in outcome) return outcome
  if (plan.kind === 'known') fillGaps(deps, row)
  else if (plan.kind !== 'sale') keepCorrection(deps, row, plan)
  if (plan.isOverruled && outcome.policy) keepConfirmation(deps, outcome.policy, row.request.by)
  clearRefusals(deps, row.buyer)
  return outcome
}

/** @returns an outcome for each buyer, in their order */
export async function sellOffer(
  deps: SellerDeps,
  request: SalesRequest,
  sold: SoldOffer,
  catalogue: Catalogue,
): Promise<Started[]> {
  const { cover } = sold
  const recent = await deps.offers.recent(cover)
  const { pool } = recent
  // Whoever orders for herself has typed her sum, and has seen its price.
  const isChecked = request.channel !== 'self' && !request.isSumKept
  const yardsticks = isChecked && {
    usualAmount: request.usualAmount ?? findUsualSum(deps.store, cover),
    limitAmount: findStatedLimit(recent, deps.currency),
  }
  let described: Promise<Offer> | undefined
  let inboxes: Promise<Address[]> | undefined
  const group = chooseGroup(deps, cover)
  async function readHolder(n: number) {
    if (group) return group
    inboxes ??= readInboxes(
      deps.network,
      request.buyers.map(({ person }) => deriveRecipientId(deps, person)),
    )
    return { holder: (await inboxes)[n] as Address } // each has one
  }

  async function prepare(given: Buyer, n: number): Promise<Prepared | Started> {
    const number = readPhone(given.phone, deps.country)
    if ('problem' in number) return refuse({ reason: 'bad-number', problem: number.problem })
    const buyer = { ...given, phone: number.to }
    const sumDoubt =
      yardsticks && !buyer.isConfirmed ? whyTooLarge(buyer.sumAmount, yardsticks, deps.currency) : undefined
    const row = { request, buyer, cover, sumDoubt, terms: await readTerms(deps, buyer, cover) }
    const plan = judge(deps, row, catalogue)
    if ('problem' in plan) return refuse(plan)
    const wallet = plan.kind === 'number' && (await findBuyerWallet(deps, row))
    if (wallet && 'problem' in wallet) return refuse(wallet)
    if (plan.kind !== 'sale') return { row, plan }
    described ??= deps.offers.read(cover)
    const draft = await draftSale(deps, row, plan, { ...sold, offer: await described }, () => readHolder(n))
    return 'problem' in draft ? refuse(draft) : { row, plan, draft, pinHint: await findPinHint(deps, draft) }
  }

  const rows: (Prepared | Started)[] = []
  await inTurns([...request.buyers.entries()], async ([n, buyer]) => {
    rows[n] = await prepare(buyer, n).catch(error => {
      if (!(error instanceof NexusError)) throw error
      return { kind: 'unknown', problem: error.message } as const
    })
  })
  await described // An offer that cannot be read fails the whole request.
  const drafted = rows.flatMap(one => ('draft' in one ? one : []))
  if (drafted.length > 0) await requireSellable(deps, cover, drafted)
  if (drafted.length > 0 && !request.isTrial) {
    await deps.rates?.fix(sold, pool.asset)
    if (group) addGroup(deps.store, group)
  }
  const outcomes = deps.store.atomically(() =>
    rows.map(one => ('kind' in one ? one : commit(deps, one, sold, catalogue))),
  )
  if (request.isTrial && drafted.length > 0) {
    const countSms = createLetterCount(deps, recent, sold.rate)
    for (const [n, outcome] of outcomes.entries()) {
      const one = rows[n]
      if (outcome.kind === 'started' && one && 'draft' in one && one.draft)
        outcome.smsCount = countSms({ ...one.draft, policy: outcome.policy ?? '' }, one.row.buyer.language)
    }
  }
  // The provider knows a deposit that the book had lost, so the chain may know her leaf. `completePolicies` repeats this.
  if (group && !request.isTrial && drafted.some(({ draft }) => draft?.state === 'unclear'))
    await recoverBatches(deps, cover).catch(error =>
      deps.log.warn(errorFields(error), 'lost batches cannot be read yet'),
    )
  return outcomes
}
