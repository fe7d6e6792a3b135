/** Turns what a person is owed into payments. It is the one rule for a run's lines and for single orders. */

import { unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import type { Hex } from 'viem'
import { REPORT_DAYS, readVoucherAccount, type VoucherTerms } from '../formats/cash/account.ts'
import { currencyDecimals, moneyText } from '../formats/currency.ts'
import { exchange, type Order, roundingAllowance } from '../formats/orders/order.ts'
import { paysVouchers } from '../formats/template.ts'
import { sumOf } from '../policies/local-currency/amounts.ts'
import { type AccountClaims, type PastOrder, RATE_ALTERED } from '../policies/local-currency/claims.ts'
import { findLimits } from '../policies/local-currency/minimum.ts'
import { type Priced, priceClaim } from '../policies/local-currency/price-claim.ts'
import { findAccepts, findRoundUpAmount, listRevoked } from '../policies/local-currency/rate-rule.ts'
import { answerSecondsWith } from '../policies/local-currency/reference.ts'
import { dustAssets } from '../store/onchain/chain.ts'
import { findBlocking, findRefusalCause, listLastReturned } from './refusals.ts'
import type { DraftPayee, DraftRequest, LeftOut } from './request.ts'

/** A person's money in her own account, or in one group. */
export interface Funds extends AccountClaims {
  /** The payments from them, oldest first. */
  earlier: readonly PastOrder[]
}

/** What became of a person's payments from her other funds. */
export interface OtherPayments {
  /** Whether this payee of hers has a payment that was not returned. */
  hasLive(id: Hex, payee: Hex): Promise<boolean>
  /** Her last one, if it came back. */
  findReturned(id: Hex): Promise<PastOrder | undefined>
}

export interface PricedPayment extends Priced {
  reference: number
  answerBy: number
  /** The returned payment that it replaces. */
  replaced: Order | undefined
}

const paidDecimals = ({ template, wholeUnits }: DraftRequest): number =>
  wholeUnits && !paysVouchers(template) ? 0 : currencyDecimals(template.currency)

const paidStep = (request: DraftRequest): bigint =>
  10n ** BigInt(currencyDecimals(request.template.currency) - paidDecimals(request))

function priceAtDayRate(request: DraftRequest, owed: bigint, isBuyer = false, maxAmount?: bigint): Priced {
  const { asset, rateWad, template } = request
  // Only a buyer was promised a sum in local money. Others may be paid by an earlier bridge, which allows nothing.
  const counted = isBuyer && owed > 0n ? owed + roundingAllowance(asset.decimals) : owed
  const { assets, amount: steps } = exchange(counted, rateWad, asset.decimals, paidDecimals(request), maxAmount)
  const amount = steps * paidStep(request)
  const exact = exchange(counted, rateWad, asset.decimals, currencyDecimals(template.currency), maxAmount).amount
  return { amount, assets: assets < owed ? assets : owed, roundedAmount: exact - amount, restAmount: 0n }
}

/** @throws NexusError `bad-rate`, `not-supported` */
function readTodaysRate({ todaysValue, rateWad, book, provider }: DraftRequest): string | undefined {
  if (!todaysValue) return undefined
  if (rateWad === 0n) throw inputError('bad-rate', "to pay today's value, give the day's rate")
  if (book && findAccepts(book, provider)) return unscaleDecimal(rateWad, 18)
  throw inputError(
    'not-supported',
    `only your own bridge can pay today's value now and the rest later, and ${provider} is another provider`,
  )
}

/** @throws NexusError `bad-option` for a provider that is such an account itself */
function readFormerAccounts({ book, provider }: DraftRequest): string[] {
  const revoked = book && findAccepts(book, provider) ? listRevoked(book) : []
  if (!revoked.includes(provider.toLowerCase())) return revoked
  throw inputError(
    'bad-option',
    `the key of the provider ${provider} is revoked: give your bridge's new account, which \`nexus deploy plan\` prints`,
  )
}

/** INV-CASH-5 @throws NexusError `wrong-template`, `voucher-outlasts-order` */
function requireOutlasted(voucher: VoucherTerms, answerBy: number, currency: string): void {
  if (voucher.currency !== currency)
    throw inputError('wrong-template', `the vouchers are in ${voucher.currency}: use a template with that currency`)
  if (answerBy >= voucher.minAnswerBy) return
  const days = Math.ceil((voucher.minAnswerBy - answerBy) / 86_400)
  throw refusal(
    'voucher-outlasts-order',
    `the orders must last ${REPORT_DAYS} days longer than their vouchers, which expire on ${voucher.expires}. An order lasts at most 90 days: order later`,
    { days },
    [{ name: 'answerLater', value: days, isAlternative: true }],
  )
}

export const belowMinimumText = (minAmount: bigint, currency: string): string =>
  `it is less than the provider's minimum of ${moneyText(minAmount, currency)}, and joins the next payout of the same cover or list. If none follows, pay it by cash voucher or another provider`

const findReplaced = (orders: readonly PastOrder[]): Order | undefined =>
  orders.findLast((one, n) => one.isOutstanding || (one.state === 'returned' && n === orders.length - 1))?.order

/** Prices one draft, and counts what it leaves out. @throws NexusError `bad-rate`, `not-supported` */
export function createPricer(request: DraftRequest, sendBy: number, others?: OtherPayments) {
  const { provider, template, asset, answerSeconds, book } = request
  const formerAccounts = readFormerAccounts(request)
  const todaysRate = readTodaysRate(request)
  const limits = findLimits(book, provider, template)
  const roundUpAmount = limits.minAmount && findRoundUpAmount(book, provider)
  const skipped = new Map<string, Set<Hex>>()
  const refused = new Set<Hex>()
  const belowVoucher = new Set<Hex>()
  const heldForVoucher = new Set<Hex>()
  const orderedVouchers = new Set<Hex>()
  let restAmount = 0n
  let unpaidAmount = 0n

  const skip = (id: Hex, why: string): void => void skipped.set(why, (skipped.get(why) ?? new Set<Hex>()).add(id))

  /** One payment for each offer with a published rate, and one for all other money. */
  function priceFunds({ id, isBuyer }: DraftPayee, funds: Funds, voucherAmount?: bigint): PricedPayment[] {
    const { claims, dayAssets, earlier } = funds
    // Once her phone company has refused an amount, she gets only amounts that every company takes.
    const isStrict = earlier.some(one => one.state === 'returned' && findRefusalCause(book, one) === 'bad-amount')
    const own = isStrict ? { ...request, wholeUnits: true } : request
    const step = paidStep(own)
    const maxAmount = voucherAmount ?? (isStrict ? limits.maxAmount : undefined)
    if (funds.isAltered) skip(id, RATE_ALTERED)
    if (request.rateWad === 0n && dayAssets > dustAssets(asset))
      skip(id, "it has no published rate: give the day's rate")
    const payable = claims.filter(({ rate }) => rate.currency === template.currency)
    if (claims.some(claim => claim.amount > 0n && !payable.includes(claim)))
      skip(id, 'it is promised in another currency: use its template')
    const priced = [
      ...payable.map(claim => ({
        ...priceClaim(claim, { provider, formerAccounts, step, todaysRate, maxAmount, roundUpAmount }),
        reference: claim.rate.reference,
        answerBy: sendBy + answerSecondsWith(claim.rate.reference, answerSeconds),
        replaced: findReplaced(claim.orders),
      })),
      {
        ...priceAtDayRate(own, dayAssets, isBuyer, maxAmount),
        reference: 0,
        answerBy: sendBy + (claims.length > 0 ? answerSecondsWith(0, answerSeconds) : answerSeconds),
        replaced: findReplaced(earlier.filter(one => !claims.some(claim => claim.orders.includes(one)))),
      },
    ]
    restAmount += sumOf(priced, 'restAmount')
    for (const { amount, roundedAmount } of priced) if (amount === 0n) unpaidAmount += roundedAmount
    const isSmall = ({ amount }: Priced) => amount < limits.minAmount
    const due = priced.filter(({ amount }) => amount > 0n)
    if (due.some(isSmall)) skip(id, belowMinimumText(limits.minAmount, template.currency))
    return due.filter(one => !isSmall(one))
  }

  async function price(person: DraftPayee, funds: Funds): Promise<PricedPayment[]> {
    const { id, payee, liveVoucher } = person
    const voucher = readVoucherAccount(person.to ?? '')
    if (paysVouchers(template) !== (voucher !== null)) return []
    const leaveOut = (people: Set<Hex>) => {
      people.add(id)
      return []
    }
    const hasOrder = async (some: Hex) =>
      funds.earlier.some(({ order, state }) => order.payee === some && state !== 'returned') ||
      others?.hasLive(id, some)
    let payments = priceFunds(person, funds, voucher?.amount)
    if (voucher) {
      if (orderedVouchers.has(id) || (await hasOrder(payee))) return []
      // A voucher is one payment of its whole amount.
      payments = payments.filter(({ amount }) => amount === voucher.amount).slice(0, 1)
      requireOutlasted(voucher, payments[0]?.answerBy ?? sendBy + answerSeconds, template.currency)
    }
    if (payments.length === 0) return voucher ? leaveOut(belowVoucher) : []
    // INV-CASH-6: an order also returns when its cell stays silent, and that proves nothing.
    if (!voucher && liveVoucher && !(await hasOrder(liveVoucher))) return leaveOut(heldForVoucher)
    if (!request.retry) {
      const returned = listLastReturned(funds, funds.earlier).concat((await others?.findReturned(id)) ?? [])
      if (findBlocking(book, payee, returned)) return leaveOut(refused)
    }
    if (voucher) orderedVouchers.add(id)
    unpaidAmount += sumOf(payments, 'roundedAmount')
    return payments
  }

  /** @param notes further sentences about money that stays */
  function leftOut(notInVault: number, notes: readonly string[] = []): LeftOut {
    const money = (amount: bigint) => moneyText(amount, template.currency)
    const leftOwed = [...skipped]
      .map(([why, { size }]) => `Money of ${size} ${size === 1 ? 'person' : 'people'} gets no order, because ${why}`)
      .concat(notes)
    if (restAmount > 0n)
      leftOwed.push('Rests stay owed. An order in full pays them, once the payments before it are confirmed')
    const rounding = `Whole units leave ${money(unpaidAmount)} unpaid, which stay in people's accounts and go with their next payout`
    return {
      refusedBefore: refused.size,
      belowVoucher: [...belowVoucher].filter(id => !orderedVouchers.has(id)).length,
      heldForVoucher: heldForVoucher.size,
      notInVault,
      ...(leftOwed.length > 0 && { leftOwed }),
      ...(unpaidAmount > 0n && { rounding }),
    }
  }

  /** Says why a person's money got no order, as far as that follows from this request. */
  function explain({ id, to = '' }: DraftPayee): string | undefined {
    if (paysVouchers(template) !== (readVoucherAccount(to) !== null))
      return 'cash vouchers and other payments are ordered apart: use the other template'
    if (refused.has(id)) return undefined
    if (heldForVoucher.has(id)) return 'a cash voucher may have paid it'
    if (belowVoucher.has(id)) return 'it is less than the cash voucher is worth'
    return skipped.entries().find(([, people]) => people.has(id))?.[0]
  }
  return { sendBy, price, explain, leftOut }
}
export type Pricer = ReturnType<typeof createPricer>
