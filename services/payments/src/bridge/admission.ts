/** What a bridge checks of each person's payment, be it a single order or a line of a run. */
import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyCode, type Order, railName } from '../formats/orders/order.ts'
import type { PayeeVerdict } from '../people/payees/guard.ts'
import type { Screened } from '../people/sanctions/check-result.ts'
import type { Vault, VaultEntry } from '../people/vault/types.ts'
import { findOrderRate } from '../policies/local-currency/offer-rates.ts'
import type { PublishedRates } from '../policies/local-currency/publish.ts'
import { type Accepted, isPayable, restIn } from '../policies/local-currency/rate-rule.ts'
import type { OpenedOrder } from '../store/orders.ts'
import type { Rail } from '../transfers/rail/rail.ts'

export interface Admission {
  store: Store
  vault: Pick<Vault, 'get'>
  rail: Rail
  accepts: readonly Accepted[]
  /** The rates that this bridge has promised as a seller. It pays them whatever `accepts` says. */
  rates?: Pick<PublishedRates, 'find'> | undefined
  /** The provider's minimum, up to which a last payout is rounded. It gives undefined while that is unknown. */
  readMinAmount?: (() => bigint | undefined) | undefined
  /** On the book: only these accounts get those rates and their rests, because a sale can be forged there. */
  isOwnAccount?: ((order: Order) => boolean) | undefined
  /** Whether somebody may be paid. Without a clear answer, or with a `question` for a person, the order waits. */
  screen?: ((payee: VaultEntry, orderId: Hex) => Promise<Screened | 'question'>) | undefined
  /** On the book: whether the order's payee is the approved one. */
  checkPayee?: ((order: Order) => PayeeVerdict) | undefined
  /** For a bridge that sends texts: tells her old numbers of a change, and says whether those texts have left. */
  tellOldNumbers?: ((order: Order) => boolean) | undefined
}

export const WAIT_CAUSES = {
  revoked: 'an order waits, because it names a revoked key',
  rate: "the offer's rate is not verified yet",
  minimum: 'the provider has not stated its minimum yet',
  final: 'it waits for a block to become final',
  error: 'its check has failed',
  screening: 'the sanctions check gave no clear answer',
  unsigned: "a changed payee waits for the approver's signature",
  untold: 'the text to the old number of a changed payee has not left yet',
  question: 'a hit of the sanctions check waits for a person',
  voucher: "the voucher's list is not in out/ yet",
  payee: 'the payee is not in the vault yet',
} as const
export type WaitCause = keyof typeof WAIT_CAUSES

export type Admitted = { kind: 'payable' } | { kind: 'waits'; cause: WaitCause } | { kind: 'refused'; problem: string }

/** Banks answer within days; with less time, an order is not taken. */
const MIN_ANSWER_SECONDS = 3 * 86_400

/** Why a provider takes no order or run on these terms, or null. */
export function checkTerms(
  rail: Pick<Rail, 'name' | 'currency'>,
  terms: Pick<Order, 'sendBy' | 'answerBy' | 'rail' | 'currency'>,
  nowSeconds: number,
): string | null {
  if (nowSeconds >= terms.sendBy) return 'it was not sent in time'
  if (railName(terms.rail) !== rail.name || currencyCode(terms.currency) !== rail.currency)
    return `this provider pays ${rail.currency} by ${rail.name}`
  return terms.answerBy - nowSeconds < MIN_ANSWER_SECONDS ? 'the time to answer is too short' : null
}

const wait = (cause: WaitCause): Admitted => ({ kind: 'waits', cause })

/** Nothing waits beyond its `sendBy`. @param isFresh whether a reorganisation could still take the order back */
export async function admitOrder(
  deps: Admission,
  known: OpenedOrder,
  nowSeconds: number,
  isFresh = false,
): Promise<Admitted> {
  const { store, vault, rail, accepts, screen } = deps
  const { orderId, order } = known
  const ofTerms = checkTerms(rail, order, nowSeconds)
  if (ofTerms !== null) return { kind: 'refused', problem: ofTerms }
  const named = deps.rates && deps.isOwnAccount?.(order) !== false ? findOrderRate(store, order) : undefined
  const rate = named && deps.rates?.find(named.cover)
  if (named && !rate) return wait('rate')
  // Only the book's order of events tells a rest from its repeat.
  if (isFresh && rate && restIn(order, rate) > 0n) return wait('final')
  const minAmount = deps.readMinAmount ? deps.readMinAmount() : 0n
  const isAgreed = isPayable(store, known, rate, accepts, minAmount)
  if (rate && !isAgreed && minAmount === undefined) return wait('minimum')
  const payee = vault.get(order.payee)
  const screened = payee && screen ? await screen(payee, orderId) : 'clear'
  const verdict = payee ? deps.checkPayee?.(order) : undefined
  const problem =
    (isAgreed ? null : 'the amount is above the agreed rate') ??
    (payee && (rail.check(payee) ?? rail.checkOrder?.(order, payee))) ??
    (verdict?.kind === 'refused' ? verdict.problem : null) ??
    (screened === 'hit' ? 'the sanctions check found the name' : null)
  if (problem !== null) return { kind: 'refused', problem }
  if (screened === 'unknown') return wait('screening')
  if (verdict?.kind === 'unsigned') return wait('unsigned')
  if (screened === 'question') return wait('question')
  if (deps.tellOldNumbers?.(order) === false) return wait('untold')
  if (rail.isReady?.(order) === false) return wait('voucher')
  return payee ? { kind: 'payable' } : wait('payee')
}
