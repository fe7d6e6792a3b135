/** The published rates of offers, as the book has them. */

import { readReference } from '@nexus/cover/runs/order'
import type { Store } from '@nexus/runtime/database/sqlite'
import { type Address, concat, type Hex, keccak256, verifyMessage } from 'viem'
import type { Order } from '../../formats/orders/order.ts'
import { currencyCode } from '../../formats/orders/order.ts'
import type { TokenRate } from './amounts.ts'

/** The insurer's promise to pay an offer's tokens out at one rate. Addresses are in lower case. */
export interface OfferRate extends TokenRate {
  chainId: number
  cover: Hex
  asset: Address
  symbol: string
  /** Names the offer in its orders. */
  reference: number
  fixedAt: string
  /** The hash of the accounts that were insured before, and keep the day's rate. */
  exceptions: Hex
  seller: Address
  /** Of `rateMessage`, by EIP-191. */
  signature: Hex
}

export interface PolicyKey {
  cover: Hex
  recipientId: Hex
}

export const rateMessage = (one: Omit<OfferRate, 'signature'>): string =>
  [
    'Nexus offer rate',
    `Cover: ${one.cover} on chain ${one.chainId}`,
    `Rate: 1 ${one.symbol} = ${one.rate} ${one.currency}`,
    `Token: ${one.asset} with ${one.decimals} decimals`,
    `Reference: ${one.reference}`,
    `Fixed: ${one.fixedAt}`,
    `Exceptions: ${one.exceptions}`,
  ].join('\n')

export const hashExceptions = (recipientIds: readonly Hex[]): Hex =>
  keccak256(concat(['0x', ...recipientIds.toSorted()]))

export function findOfferRate(store: Store, cover: Hex): OfferRate | undefined {
  const row = store.get<{ document: string }>('SELECT document FROM offer_rates WHERE cover = ?', cover)
  return row && { ...JSON.parse(row.document), cover }
}

export const listOfferRates = (store: Store): OfferRate[] =>
  store
    .all<{ cover: Hex; document: string }>('SELECT cover, document FROM offer_rates ORDER BY cover')
    .map(({ cover, document }) => ({ ...JSON.parse(document), cover }))

export const listExceptions = (store: Store, cover: Hex): Hex[] =>
  store
    .all<{ recipientId: Hex }>('SELECT recipientId FROM day_rate_policies WHERE cover = ?', cover)
    .map(({ recipientId }) => recipientId)

export function saveOfferRate(store: Store, rate: OfferRate, exceptions: readonly Hex[] = []): void {
  store.atomically(() => {
    for (const table of ['offer_rates', 'day_rate_policies'])
      store.run(`DELETE FROM ${table} WHERE cover = ?`, rate.cover)
    store.run('INSERT INTO offer_rates (cover, document) VALUES (?, ?)', rate.cover, JSON.stringify(rate))
    for (const id of exceptions)
      store.run('INSERT INTO day_rate_policies (cover, recipientId) VALUES (?, ?)', rate.cover, id)
  })
}

/** Whether the book has the rate and its exceptions as `rate.seller` signed them. */
export const isIntact = async (store: Store, rate: OfferRate): Promise<boolean> =>
  hashExceptions(listExceptions(store, rate.cover)) === rate.exceptions &&
  verifyMessage({ address: rate.seller, message: rateMessage(rate), signature: rate.signature }).catch(() => false)

/** Undefined for a policy that is paid at the day's rate. */
export const findPolicyRate = (store: Store, { cover, recipientId }: PolicyKey): OfferRate | undefined =>
  store.get('SELECT cover FROM day_rate_policies WHERE cover = ? AND recipientId = ?', cover, recipientId)
    ? undefined
    : findOfferRate(store, cover)

export const namesOffer = (order: Order, rate: OfferRate): boolean =>
  readReference(order) === rate.reference &&
  order.asset.toLowerCase() === rate.asset &&
  currencyCode(order.currency) === rate.currency

/** The published rate at which an order pays. Only an account that has bought here has one, so a stranger cannot sell tokens at it. */
export function findOrderRate(store: Store, order: Order): OfferRate | undefined {
  if (readReference(order) === 0) return undefined
  const { recipientId } = order
  const findIn = (covers: { cover: Hex }[]) =>
    covers
      .map(({ cover }) => findPolicyRate(store, { cover, recipientId }))
      .find(rate => rate && namesOffer(order, rate))
  const own = store.all<{ cover: Hex }>('SELECT DISTINCT cover FROM sales WHERE recipientId = ?', recipientId)
  // A restored book can lack her last sale.
  return own.length > 0 ? (findIn(own) ?? findIn(listOfferRates(store))) : undefined
}
