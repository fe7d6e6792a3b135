import { createHash } from 'node:crypto'
import { unmarkRail } from '@nexus/cover/runs/rule'
import type { Hex } from '@nexus/kit/canonical'
import { encodeAbiParameters, hexToString, keccak256, stringToHex } from 'viem'

export { type Order, orderIdOf, orderTypedData, type Recipient, recipientIdOf } from '@nexus/cover/runs/order'

/** The feed of answers on a provider's orders, as `FiatOrders.feedOf`. */
export const feedOf = (chainId: number, contract: Hex, provider: Hex): Hex =>
  keccak256(
    encodeAbiParameters(
      [{ type: 'string' }, { type: 'uint256' }, { type: 'address' }, { type: 'address' }],
      ['Nexus fiat answers', BigInt(chainId), contract, provider],
    ),
  )

export const currencyHex = (code: string): Hex => stringToHex(code)
export const currencyCode = (currency: Hex): string => hexToString(currency)
export const railHex = (name: string): Hex => stringToHex(name, { size: 32 })
export const railName = (rail: Hex): string => hexToString(unmarkRail(rail), { size: 32 })

/**
 * The money that a person gets for tokens at a rate, and the tokens that it takes: whole cents for the person, and what they do not need stays owed.
 * @param rateWad of the currency for one token, times 10^18
 */
export function exchange(
  owed: bigint,
  rateWad: bigint,
  assetDecimals: number,
  currencyDecimals: number,
  maxAmount?: bigint,
) {
  const [tokens, money] = [10n ** BigInt(assetDecimals + 18), rateWad * 10n ** BigInt(currencyDecimals)]
  if (money === 0n) return { amount: 0n, assets: 0n }
  const worth = (owed * money) / tokens
  const amount = maxAmount !== undefined && maxAmount < worth ? maxAmount : worth
  return { amount, assets: (amount * tokens + money - 1n) / money }
}

/**
 * A pool rounds a payout down twice, so a fifth of 10,000 shillings can arrive as 1,999.9999. An order may lack so many base units, at the
 * provider's cost. A token whose base unit is worth something gets none.
 */
export const roundingAllowance = (assetDecimals: number): bigint => (assetDecimals < 6 ? 0n : 2n)

/** Where an order was opened. */
export interface Origin {
  chainId: number
  contract: Hex
  txHash: Hex
  logIndex: number
}

/** INV-FIAT-5: the ID that the provider gives the payment of an order. It is the same for ever, so that a bank knows a copy. */
export function paymentIdOf({ chainId, contract, txHash, logIndex }: Origin): string {
  return toPaymentId(`${chainId}:${contract}:${txHash}:${logIndex}`)
}

/** The same for a line of a payout run. The run's ID contains chain and contract. */
export const linePaymentId = (runId: Hex, number: number): string => toPaymentId(`${runId}:${number}`)

const toPaymentId = (origin: string): string =>
  `N${createHash('sha256').update(origin.toLowerCase()).digest('hex').slice(0, 19).toUpperCase()}`
