import type { Asset } from '@nexus/cover/onchain/asset'
import { reading } from '@nexus/cover/onchain/reading'
import type { DueOrders } from '@nexus/cover/terms/distribution/fiat'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/sqlite'
import { type Address, type Hex, type LocalAccount, zeroHash } from 'viem'
import { REPORT_DAYS, readVoucherAccount, type VoucherTerms } from '../cash/account.ts'
import { currencyDecimals, moneyText } from '../currency.ts'
import type { DraftOrder } from '../payouts/batches.ts'
import { dustAssets, readAllOwed } from '../payouts/chain.ts'
import { sumOf } from '../shillings/amounts.ts'
import { openClaims, RATE_ALTERED, readHistories } from '../shillings/claims.ts'
import { type Priced, priceClaim } from '../shillings/price-claim.ts'
import { findAccepts } from '../shillings/rate-rule.ts'
import { answerSecondsWith } from '../shillings/reference.ts'
import { paysVouchers, type Template } from '../template.ts'
import { ordersAt } from './contract.ts'
import { railOf } from './files.ts'
import type { Network } from './known-orders.ts'
import {
  currencyHex,
  exchange,
  type Order,
  orderIdOf,
  orderTypedData,
  railHex,
  recipientIdOf,
  roundingAllowance,
} from './order.ts'
import type { OrderFile } from './order-file.ts'

export interface OrderRequest {
  /** The newest payee of each person in the vault, with the person's `recipientKey` and the payee of a cash voucher that may be paid. */
  people: readonly { payee: Hex; id: Hex; to?: string; liveVoucher?: Hex | undefined; isBuyer?: boolean }[]
  approver: Address
  provider: Address
  template: Template
  asset: Asset
  /** The day's rate: units of the currency for one token; 1e18 = 1. With 0, only money with a published rate is ordered. */
  rateWad: bigint
  /** Has the offers' published rates. Without it, all money is ordered at the day's rate. */
  book?: Store | undefined
  /** Pays no more than the tokens are worth at the day's rate. The rest of the promise stays owed. */
  todaysValue?: boolean | undefined
  /** The provider has so long to take an order, and then so long to answer. */
  sendSeconds: number
  answerSeconds: number
  /** Pays no decimals, which some phone companies reject. */
  wholeUnits?: boolean | undefined
  /** Also pays people whose payment was returned and whose account is still the same. */
  retry: boolean
  /** A keeper's list. Only its people are paid. The keeper is not trusted: amounts are read from the chain. */
  due?: DueOrders | undefined
}

export interface SignedOrders {
  file: OrderFile
  /** People without an order because their last payment to the same account was returned. */
  refusedBefore: number
  /** People of the keeper's list who are not in the vault. */
  notInVault: number
  /** People without an order because they are owed less than their voucher is worth. */
  belowVoucher: number
  /** People without an order because a cash voucher may have paid them. */
  heldForVoucher: number
  /** Says what paying no decimals leaves unpaid, if anything. */
  rounding?: string
  /** Say which other money gets no order, and why. */
  leftOwed?: string[]
}

/** Signs an order for each person who is owed money. @throws NexusError `same-person`, `other-orders` */
export async function signOwedOrders(
  network: Network,
  initiator: LocalAccount,
  request: OrderRequest,
): Promise<SignedOrders> {
  const { orders, ...leftOut } = await draftOrders(network, initiator.address, request)
  return { file: await signDrafts(network, initiator, orders), ...leftOut }
}

export async function signDrafts(
  { manifest }: Network,
  initiator: LocalAccount,
  orders: readonly DraftOrder[],
): Promise<OrderFile> {
  const file: OrderFile = { chainId: manifest.chainId, contract: ordersAt(manifest).address, orders: [] }
  for (const draft of orders)
    file.orders.push({
      ...draft,
      signature: await initiator.signTypedData(orderTypedData(file.chainId, file.contract, draft.order)),
    })
  return file
}

const paidDecimals = ({ template, wholeUnits }: OrderRequest): number =>
  wholeUnits && !paysVouchers(template) ? 0 : currencyDecimals(template.currency)

const paidStep = (request: OrderRequest): bigint =>
  10n ** BigInt(currencyDecimals(request.template.currency) - paidDecimals(request))

function priceAtDayRate(request: OrderRequest, owed: bigint, isBuyer = false, maxAmount?: bigint): Priced {
  const { asset, rateWad, template } = request
  // Only a buyer was promised a sum in local money. Others may be paid by an earlier bridge, which allows nothing.
  const counted = isBuyer && owed > 0n ? owed + roundingAllowance(asset.decimals) : owed
  const { assets, amount: steps } = exchange(counted, rateWad, asset.decimals, paidDecimals(request), maxAmount)
  const amount = steps * paidStep(request)
  const exact = exchange(counted, rateWad, asset.decimals, currencyDecimals(template.currency), maxAmount).amount
  return { amount, assets: assets < owed ? assets : owed, roundedAmount: exact - amount, restAmount: 0n }
}

/** @throws NexusError `bad-rate`, `not-supported` */
function readTodaysRate({ todaysValue, rateWad, book, provider }: OrderRequest): string | undefined {
  if (!todaysValue) return undefined
  if (rateWad === 0n) throw inputError('bad-rate', "to pay today's value, give the day's rate")
  if (book && findAccepts(book, provider)) return unscaleDecimal(rateWad, 18)
  throw inputError(
    'not-supported',
    `only your own bridge can pay today's value now and the rest later, and ${provider} is another provider`,
  )
}

/** The orders without signatures: for each person, one for each offer with a published rate, and one for all other money. */
export async function draftOrders(
  network: Network,
  initiator: Address,
  request: OrderRequest,
): Promise<Omit<SignedOrders, 'file'> & { orders: DraftOrder[] }> {
  const { approver, provider, template, asset, due } = request
  const { chainId } = network.manifest
  const contract = ordersAt(network.manifest).address
  if (approver === initiator)
    throw inputError('same-person', 'the approver must be another account than the one that signs the orders', {
      approver,
    })
  if (due) requireOwn(due, { chainId, contract, asset: asset.address, initiator, approver })
  const todaysRate = readTodaysRate(request)
  const { timestamp } = await reading(() => network.client.getBlock())
  const sendBy = Number(timestamp) + request.sendSeconds
  const wanted = due && new Set(due.owed.map(({ recipientId }) => recipientId))
  const chosen = request.people
    .map(({ payee, id, to = '', liveVoucher, isBuyer }) => {
      const recipient = { initiator, approver, id }
      return {
        payee,
        isBuyer,
        liveVoucher,
        voucher: readVoucherAccount(to),
        recipient,
        recipientId: recipientIdOf(recipient),
      }
    })
    .filter(({ recipientId }) => wanted?.has(recipientId) ?? true)
  const orders: DraftOrder[] = []
  const allOwed = await readAllOwed(
    network,
    chosen.map(({ recipient }) => recipient),
    asset.address,
  )
  const history = await readHistories(network)
  const readClaims = await openClaims(request.book, network, asset.address, history)
  const step = paidStep(request)
  const skipped = new Map<string, number>()
  const skip = (why: string) => skipped.set(why, (skipped.get(why) ?? 0) + 1)
  let restAmount = 0n
  let refusedBefore = 0
  let belowVoucher = 0
  let heldForVoucher = 0
  let unpaidAmount = 0n
  for (const [n, { payee, isBuyer, liveVoucher, voucher, recipient, recipientId }] of chosen.entries()) {
    if (paysVouchers(template) !== (voucher !== null)) continue
    const { claims, dayAssets, isAltered } = await readClaims(recipientId, allOwed[n] ?? 0n)
    if (isAltered) skip(RATE_ALTERED)
    if (request.rateWad === 0n && dayAssets > dustAssets(asset)) skip("it has no published rate: give the day's rate")
    const payable = claims.filter(({ rate }) => rate.currency === template.currency)
    if (claims.some(claim => claim.amount > 0n && !payable.includes(claim)))
      skip('it is promised in another currency: use its template')
    const earlier = history.get(recipientId) ?? []
    const priced = [
      ...payable.map(claim => ({
        ...priceClaim(claim, { provider, step, todaysRate, maxAmount: voucher?.amount }),
        answerBy: sendBy + answerSecondsWith(claim.rate.reference, request.answerSeconds),
        last: claim.orders.at(-1),
      })),
      {
        ...priceAtDayRate(request, dayAssets, isBuyer, voucher?.amount),
        answerBy: sendBy + (claims.length > 0 ? answerSecondsWith(0, request.answerSeconds) : request.answerSeconds),
        last: earlier.findLast(one => !claims.some(claim => claim.orders.includes(one))),
      },
    ]
    restAmount += sumOf(priced, 'restAmount')
    unpaidAmount += sumOf(
      priced.filter(({ amount }) => amount === 0n),
      'roundedAmount',
    )
    // A voucher is one payment of its whole amount.
    const parts = voucher
      ? priced.filter(({ amount }) => amount === voucher.amount).slice(0, 1)
      : priced.filter(({ amount }) => amount > 0n)
    if (parts.length === 0 && !voucher) continue
    const hasOrder = (some: Hex) => earlier.some(({ order, state }) => order.payee === some && state !== 'returned')
    // INV-CASH-6: an order also returns when its cell stays silent, and that proves nothing.
    if (!voucher && liveVoucher && !hasOrder(liveVoucher)) {
      heldForVoucher++
      continue
    }
    if (voucher) {
      if (hasOrder(payee)) continue
      requireOutlasted(voucher, parts[0]?.answerBy ?? sendBy + request.answerSeconds, template.currency)
      if (parts.length === 0) {
        belowVoucher++
        continue
      }
    }
    const wasRefused = [earlier.at(-1), ...parts.map(({ last }) => last)].some(
      one => one?.state === 'returned' && one.order.payee === payee,
    )
    if (wasRefused && !request.retry) {
      refusedBefore++
      continue
    }
    for (const { assets, amount, roundedAmount, answerBy, last } of parts) {
      const order: Order = {
        recipientId,
        asset: asset.address,
        assets,
        amount,
        currency: currencyHex(template.currency),
        rail: railHex(railOf(template)),
        provider,
        payee,
        sendBy,
        answerBy,
        replaces: last?.state === 'returned' ? last.orderId : zeroHash,
      }
      orders.push({ orderId: orderIdOf(chainId, contract, order), recipient, order })
      unpaidAmount += roundedAmount
    }
  }
  const leftOwed = [...skipped].map(
    ([why, count]) => `Money of ${count} ${count === 1 ? 'person' : 'people'} gets no order, because ${why}`,
  )
  if (restAmount > 0n)
    leftOwed.push(
      `${moneyText(restAmount, template.currency)} stay owed in all. An order in full pays them, once the payments before it are confirmed`,
    )
  const drafted = {
    orders,
    refusedBefore,
    belowVoucher,
    heldForVoucher,
    notInVault: wanted ? wanted.size - chosen.length : 0,
    ...(leftOwed.length > 0 && { leftOwed }),
  }
  if (unpaidAmount === 0n) return drafted
  const rounding = `Whole units leave ${moneyText(unpaidAmount, template.currency)} unpaid, which stay in people's accounts and go with their next payout`
  return { ...drafted, rounding }
}

/** INV-CASH-5 @throws NexusError `wrong-template`, `voucher-outlasts-order` */
function requireOutlasted(voucher: VoucherTerms, answerBy: number, currency: string): void {
  if (voucher.currency !== currency)
    throw inputError('wrong-template', `the vouchers are in ${voucher.currency}: use a template with that currency`)
  if (answerBy >= voucher.minAnswerBy) return
  const days = Math.ceil((voucher.minAnswerBy - answerBy) / 86_400)
  throw inputError(
    'voucher-outlasts-order',
    `the orders must last ${REPORT_DAYS} days longer than their vouchers, which expire on ${voucher.expires}: raise --answer-days by ${days}, or order later. An order lasts at most 90 days`,
    { days },
  )
}

/** @throws NexusError `other-orders` if the keeper prepared them for another network, token or officer */
function requireOwn(
  due: DueOrders,
  own: Pick<DueOrders, 'chainId' | 'contract' | 'asset' | 'initiator' | 'approver'>,
): void {
  for (const field of ['chainId', 'contract', 'asset', 'initiator', 'approver'] as const)
    if (`${due[field]}` !== `${own[field]}`.toLowerCase())
      throw inputError(
        'other-orders',
        `the keeper's file of due orders is for the ${field} ${due[field]}, not ${own[field]}: check your key, manifest and options`,
        { field },
      )
}
