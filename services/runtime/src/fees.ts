import { type Chain, type Head, readChain } from './chain.ts'
import type { TransactionsConfig } from './config.ts'

/** The current gas price and block gas limit. */
export interface FeeData {
  /** The base fee of the last block; 0 on chains without one. */
  baseFeePerGas: bigint
  /** On top of it: what the node asks for, and at least what is configured. */
  tipPerGas: bigint
  /** No transaction can use more. */
  blockGasLimit: bigint
  /** A chain without EIP-1559: one price, which is in `tipPerGas`. */
  isLegacy: boolean
}

export interface Offer {
  feePerGas: bigint
  tipPerGas: bigint
}

const GWEI = 1_000_000_000n
export const toWei = (gwei: number): bigint => (BigInt(Math.round(gwei * 1e6)) * GWEI) / 1_000_000n
/** Nodes want an eighth more to replace a transaction; a quarter leaves room for their rounding. */
const bump = (wei: bigint) => wei + wei / 4n + 1n
const max = (a: bigint, b: bigint) => (a > b ? a : b)

/** @throws NexusError retryable */
export async function readFeeData({ client }: Pick<Chain, 'client'>, head: Head, minTip: bigint): Promise<FeeData> {
  const block = await readChain(() => client.getBlock({ blockNumber: head.number }))
  const isLegacy = block.baseFeePerGas === null
  const asked = await readChain(() => (isLegacy ? client.getGasPrice() : client.estimateMaxPriorityFeePerGas()))
  return {
    baseFeePerGas: head.baseFeePerGas,
    tipPerGas: max(asked, minTip),
    blockGasLimit: block.gasLimit,
    isLegacy,
  }
}

/**
 * Computes the fees of a transaction. For a stuck one, it bumps them above all earlier offers with the same nonce.
 * @returns undefined while the fees would exceed the configured cap
 */
export function bumpFees(
  { baseFeePerGas, tipPerGas: tip }: FeeData,
  earlier: readonly Offer[],
  { mostGweiPerGas }: Pick<TransactionsConfig, 'mostGweiPerGas'>,
): Offer | undefined {
  const cap = toWei(mostGweiPerGas)
  let tipPerGas = tip
  let feePerGas = baseFeePerGas * 2n + tip
  if (feePerGas > cap) feePerGas = max(cap, tip)
  for (const offer of earlier) {
    tipPerGas = max(tipPerGas, bump(offer.tipPerGas))
    feePerGas = max(feePerGas, bump(offer.feePerGas))
  }
  feePerGas = max(feePerGas, tipPerGas)
  return feePerGas <= cap && baseFeePerGas <= cap ? { feePerGas, tipPerGas } : undefined
}

export { withMargin } from './gas-margin.ts'

// The names in releases.
export { bumpFees as offerFor, type FeeData as Market, readFeeData as readMarket }
