import { type Asset, assetAt } from '@nexus/actions/asset'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals } from '@nexus/payments/formats/currency'
import { currencyCode } from '@nexus/payments/formats/orders/order'
import { type ReceiptCode, readReceiptCode, receiptCodeOf } from '@nexus/payments/formats/orders/receipt-code'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import {
  contractOf,
  type FiatOrder,
  type FoundPayment,
  type OrderEvent,
  type OrderState,
  ordersIn,
  stateOf,
} from './orders.ts'

export interface Receipt extends FoundPayment {
  state: OrderState
  /** The deadline of this state is over. */
  isLate: boolean
  asset: Asset
  /** With the time at which each happened, in unix seconds. */
  steps: readonly (OrderEvent & { at: number })[]
  /** The programme, as far as `nexus.json` knows it. */
  from: string | null
  provider: string
}

async function findOrder(suite: Suite, wanted: ReceiptCode): Promise<FoundPayment | null> {
  const { client, chain } = suite
  const contract = contractOf(suite)
  if (!contract) return null
  const inBlock = { fromBlock: wanted.blockNumber, toBlock: wanted.blockNumber }
  const opened = await readEvents(client, { ...contract, eventName: 'OrderOpened', strict: true, ...inBlock })
  const found = opened.find(({ args }) => receiptCodeOf(wanted.blockNumber, args.orderId) === wanted.code)
  if (!found) return null

  const { orderId, recipientId } = found.args
  const later = { ...contract, args: { orderId }, strict: true, fromBlock: wanted.blockNumber } as const
  const [ofPerson, ...happened] = await Promise.all([
    readEvents(client, {
      ...{ ...contract, eventName: 'OrderOpened', args: { recipientId }, strict: true, fromBlock: chain.firstBlock },
    } as const),
    readEvents(client, { ...later, eventName: 'OrderSent' }),
    readEvents(client, { ...later, eventName: 'PaymentReported' }),
    readEvents(client, { ...later, eventName: 'OrderPaid' }),
    readEvents(client, { ...later, eventName: 'OrderReturned' }),
  ])
  const all = ordersIn([...ofPerson, ...happened.flat()])
  const own = all.find(one => one.orderId === orderId)
  return own ? { ...own, all, replacedBy: all.find(one => one.order.replaces === orderId)?.code ?? null } : null
}

/** @returns null if no payment has this code */
export async function readReceipt(suite: Suite, text: string): Promise<Receipt | null> {
  const { client, config } = suite
  const wanted = readReceiptCode(text)
  if (!wanted || wanted.blockNumber > (await client.getBlockNumber())) return null
  const own = await (wanted.line === undefined
    ? findOrder(suite, wanted)
    : (await import('./line.ts')).findLinePayment(suite, wanted.code))
  const opened = own?.steps[0]
  if (!own || !opened) return null
  const { order, line } = own
  const [{ timestamp: now }, { from, to }, asset, ...times] = await Promise.all([
    client.getBlock(),
    // Anybody can send a run that its officers have signed.
    line ? { from: line.approver, to: null } : client.getTransaction({ hash: opened.tx }),
    assetAt(suite, order.asset),
    ...own.steps.map(({ blockNumber }) => client.getBlock({ blockNumber })),
  ])
  const state = stateOf(own)
  const nameOf = (account: Address | null) => config.names[account?.toLowerCase() ?? ''] ?? null
  return {
    ...own,
    state,
    asset,
    isLate: (state === 'open' && now >= order.sendBy) || (state === 'sent' && now >= order.answerBy),
    steps: own.steps.map((step, n) => ({ ...step, at: Number(times[n]?.timestamp ?? 0) })),
    from: nameOf(from) ?? nameOf(to),
    provider: nameOf(order.provider) ?? order.provider,
  }
}

/** The amount that the person gets, as a decimal number with its currency. */
export function moneyOf({ order }: FiatOrder): { decimal: string; currency: string } {
  const currency = currencyCode(order.currency)
  return { decimal: unscaleDecimal(order.amount, currencyDecimals(currency)), currency }
}

const RATE_DIGITS = 6

/** How much of the currency one token was worth. */
export function rateOf({ order }: FiatOrder, { decimals }: Asset): string {
  const scale = 10n ** BigInt(decimals + RATE_DIGITS - currencyDecimals(currencyCode(order.currency)))
  return unscaleDecimal((order.amount * scale + order.assets / 2n) / order.assets, RATE_DIGITS)
}
