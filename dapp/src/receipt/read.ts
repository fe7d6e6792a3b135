import { type Asset, assetAt } from '@nexus/cover/onchain/asset'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals } from '@nexus/payments/currency'
import { currencyCode } from '@nexus/payments/fiat-bridge/order'
import { readReceiptCode, receiptCodeOf } from '@nexus/payments/fiat-bridge/receipt-code'
import { readEvents } from '@nexus/runtime/events'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { contractOf, type FiatOrder, type OrderState, ordersIn, type Step, stateOf } from './orders.ts'

export interface Receipt extends FiatOrder {
  state: OrderState
  /** The deadline of this state is over. */
  isLate: boolean
  asset: Asset
  /** With the time at which each happened, in unix seconds. */
  steps: readonly (Step & { at: number })[]
  /** The programme, as far as `nexus.json` knows it. */
  from: string | null
  provider: string
  /** The payment that was made instead. */
  replacedBy: string | null
  /** All orders of this person, oldest first. */
  all: readonly FiatOrder[]
}

/** @returns null if no payment has this code */
export async function readReceipt(suite: Suite, text: string): Promise<Receipt | null> {
  const { client, chain, config } = suite
  const contract = contractOf(suite)
  const wanted = readReceiptCode(text)
  if (!contract || !wanted || wanted.blockNumber > (await client.getBlockNumber())) return null
  const inBlock = { fromBlock: wanted.blockNumber, toBlock: wanted.blockNumber }
  const opened = await readEvents(client, { ...contract, eventName: 'OrderOpened', strict: true, ...inBlock })
  const found = opened.find(({ args }) => receiptCodeOf(wanted.blockNumber, args.orderId) === wanted.code)
  if (!found) return null

  const { orderId, recipientId, order } = found.args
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
  if (!own) return null
  const [{ timestamp: now }, { from, to }, asset, ...times] = await Promise.all([
    client.getBlock(),
    client.getTransaction({ hash: found.transactionHash }),
    assetAt(suite, order.asset),
    ...own.steps.map(({ blockNumber }) => client.getBlock({ blockNumber })),
  ])
  const state = stateOf(own)
  const nameOf = (account: Address | null) => config.names[account?.toLowerCase() ?? ''] ?? null
  return {
    ...own,
    state,
    asset,
    all,
    isLate: (state === 'open' && now >= order.sendBy) || (state === 'sent' && now >= order.answerBy),
    steps: own.steps.map((step, n) => ({ ...step, at: Number(times[n]?.timestamp ?? 0) })),
    from: nameOf(from) ?? nameOf(to),
    provider: nameOf(order.provider) ?? order.provider,
    replacedBy: all.find(one => one.order.replaces === orderId)?.code ?? null,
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
