import type { Asset } from '@nexus/cover/onchain/asset'
import { reading } from '@nexus/cover/onchain/reading'
import type { DueOrders } from '@nexus/cover/terms/distribution/fiat'
import { inputError } from '@nexus/kit/errors'
import { type Address, type Hex, type LocalAccount, zeroHash } from 'viem'
import { REPORT_DAYS, readVoucherAccount, type VoucherTerms } from '../cash/account.ts'
import { currencyDecimals, moneyText } from '../currency.ts'
import type { DraftOrder } from '../payouts/batches.ts'
import { readAllOwed, readOrders } from '../payouts/chain.ts'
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
  /** Units of the currency for one token; 1e18 = 1. */
  rateWad: bigint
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
}

/** Signs an order for each person who is owed money. @throws NexusError `same-person`, `other-orders` */
export async function signOwedOrders(
  network: Network,
  initiator: LocalAccount,
  request: OrderRequest,
): Promise<SignedOrders> {
  const { orders, ...leftOut } = await draftOrders(network, initiator.address, request)
  const file: OrderFile = {
    chainId: network.manifest.chainId,
    contract: ordersAt(network.manifest).address,
    orders: [],
  }
  for (const draft of orders)
    file.orders.push({
      ...draft,
      signature: await initiator.signTypedData(orderTypedData(file.chainId, file.contract, draft.order)),
    })
  return { file, ...leftOut }
}

/** The same orders without signatures. */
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
  const history = Map.groupBy((await readOrders(network)).values(), ({ order }) => order.recipientId)
  const decimals = currencyDecimals(template.currency)
  const paidDecimals = request.wholeUnits && !paysVouchers(template) ? 0 : decimals
  let refusedBefore = 0
  let belowVoucher = 0
  let heldForVoucher = 0
  let unpaidAmount = 0n
  for (const [n, { payee, isBuyer, liveVoucher, voucher, recipient, recipientId }] of chosen.entries()) {
    if (paysVouchers(template) !== (voucher !== null)) continue
    const owed = allOwed[n] ?? 0n
    // Only a buyer was promised a sum in local money. Others may be paid by an earlier bridge, which allows nothing.
    const counted = isBuyer && owed > 0n ? owed + roundingAllowance(asset.decimals) : owed
    const { assets, amount: steps } = exchange(counted, request.rateWad, asset.decimals, paidDecimals, voucher?.amount)
    const amount = steps * 10n ** BigInt(decimals - paidDecimals)
    const rest =
      paidDecimals < decimals ? exchange(counted, request.rateWad, asset.decimals, decimals).amount - amount : 0n
    if (amount === 0n && !voucher) {
      unpaidAmount += rest
      continue
    }
    const earlier = history.get(recipientId) ?? []
    const hasOrder = (some: Hex) => earlier.some(({ order, state }) => order.payee === some && state !== 'returned')
    // INV-CASH-6: an order also returns when its cell stays silent, and that proves nothing.
    if (!voucher && liveVoucher && !hasOrder(liveVoucher)) {
      heldForVoucher++
      continue
    }
    if (voucher) {
      if (hasOrder(payee)) continue
      requireOutlasted(voucher, sendBy + request.answerSeconds, template.currency)
      if (amount < voucher.amount) {
        belowVoucher++
        continue
      }
    }
    const last = earlier.at(-1)
    const isReturned = last?.state === 'returned'
    if (isReturned && last.order.payee === payee && !request.retry) {
      refusedBefore++
      continue
    }
    const order: Order = {
      recipientId,
      asset: asset.address,
      assets: assets < owed ? assets : owed,
      amount,
      currency: currencyHex(template.currency),
      rail: railHex(railOf(template)),
      provider,
      payee,
      sendBy,
      answerBy: sendBy + request.answerSeconds,
      replaces: isReturned ? last.orderId : zeroHash,
    }
    orders.push({ orderId: orderIdOf(chainId, contract, order), recipient, order })
    unpaidAmount += rest
  }
  const drafted = {
    orders,
    refusedBefore,
    belowVoucher,
    heldForVoucher,
    notInVault: wanted ? wanted.size - chosen.length : 0,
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
