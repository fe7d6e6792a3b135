import { max, min } from '@nexus/kit/bigint'
import { createPublicClient, type PublicClient } from 'viem'
import { type Chain, type Head, readChain } from '../chain/chain.ts'
import { chainProfile } from '../chain/profiles.ts'
import type { Endpoints } from '../rpc/endpoints.ts'
import type { TransactionsConfig } from '../service/config.ts'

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
  /** Where endpoints disagree evenly, the higher base fee. It can raise a transaction's fee cap, but never what it pays. */
  highBaseFeePerGas?: bigint
}

export interface Offer {
  feePerGas: bigint
  tipPerGas: bigint
}

const GWEI = 1_000_000_000n
export const toWei = (gwei: number): bigint => (BigInt(Math.round(gwei * 1e6)) * GWEI) / 1_000_000n
/** Nodes want an eighth more to replace a transaction; a quarter leaves room for their rounding. */
const bump = (wei: bigint) => wei + wei / 4n + 1n

/** The default of `maxMarketMultiple`. */
export const MARKET_MULTIPLE = 3

type FeeSource = Pick<Chain, 'client'> & Partial<Pick<Chain, 'config'>>

/**
 * With several endpoints, each is asked and the median counts. Of two that disagree, the lower one does.
 * @throws NexusError retryable
 */
export async function readFeeData({ client, config }: FeeSource, head: Head, minTip: bigint): Promise<FeeData> {
  const { endpoints } = (client.transport ?? {}) as { endpoints?: Endpoints } // a transport of `createEndpoints` has them
  const transports = endpoints?.separately?.() ?? []
  const asked = transports.length > 1 ? transports.map(transport => readQuote(createPublicClient({ transport }))) : []
  const quotes = (await Promise.allSettled(asked)).flatMap(one => (one.status === 'fulfilled' ? [one.value] : []))
  const market = quotes.length > 0 ? medianOf(quotes) : await readQuote(client, head)
  const chainTip = toWei(chainProfile(config?.chainId ?? client.chain?.id)?.minTipGwei ?? 0)
  return { ...market, tipPerGas: max(market.tipPerGas, max(minTip, chainTip)) }
}

async function readQuote(client: PublicClient, head?: Head): Promise<FeeData> {
  const block = await readChain(() => client.getBlock(head ? { blockNumber: head.number } : {}))
  const isLegacy = block.baseFeePerGas === null
  const tipPerGas = await readChain(() => (isLegacy ? client.getGasPrice() : client.estimateMaxPriorityFeePerGas()))
  const baseFeePerGas = head?.baseFeePerGas ?? block.baseFeePerGas ?? 0n
  return { baseFeePerGas, tipPerGas, blockGasLimit: block.gasLimit, isLegacy }
}

function medianOf(all: readonly FeeData[]): FeeData {
  // A legacy transaction pays all that it offers, so it takes a majority to say that the chain has no base fee.
  const isLegacy = all.filter(quote => quote.isLegacy).length > all.length / 2
  const quotes = all.filter(quote => quote.isLegacy === isLegacy)
  const [low, high] = [(quotes.length - 1) >> 1, quotes.length >> 1]
  const at = (rank: number, field: 'baseFeePerGas' | 'tipPerGas' | 'blockGasLimit') =>
    quotes.map(quote => quote[field]).sort((a, b) => Number(a - b))[rank] as bigint // there is a quote
  return {
    baseFeePerGas: at(low, 'baseFeePerGas'),
    highBaseFeePerGas: at(high, 'baseFeePerGas'),
    tipPerGas: at(low, 'tipPerGas'),
    blockGasLimit: at(high, 'blockGasLimit'),
    isLegacy,
  }
}

/**
 * Computes the fees of a transaction. For a stuck one, it bumps them above all earlier offers with the same nonce.
 * @returns undefined while the fees would exceed the configured cap or, if it is given, the multiple of the market
 */
export function bumpFees(
  market: FeeData,
  earlier: readonly Offer[],
  { mostGweiPerGas, maxMarketMultiple }: Pick<TransactionsConfig, 'mostGweiPerGas' | 'maxMarketMultiple'>,
): Offer | undefined {
  const { baseFeePerGas, highBaseFeePerGas = baseFeePerGas, tipPerGas: tip } = market
  const cap = toWei(mostGweiPerGas)
  const [usualFee, highFee] = [baseFeePerGas * 2n + tip, highBaseFeePerGas * 2n + tip]
  const last = {
    feePerGas: earlier.reduce((most, offer) => max(most, offer.feePerGas), 0n),
    tipPerGas: earlier.reduce((most, offer) => max(most, offer.tipPerGas), 0n),
  }
  // The lower of two endpoints may be stale, so each offer may double the fee cap towards the higher one.
  let feePerGas = min(highFee, max(usualFee, last.feePerGas) * 2n)
  if (feePerGas > cap) feePerGas = max(cap, tip)
  const tipPerGas = earlier.length > 0 ? max(tip, bump(last.tipPerGas)) : tip
  feePerGas = max(max(feePerGas, tipPerGas), earlier.length > 0 ? bump(last.feePerGas) : 0n)
  if (feePerGas > cap || baseFeePerGas > cap) return undefined
  if (maxMarketMultiple !== undefined) {
    const times = (wei: bigint) => (wei * BigInt(Math.round(maxMarketMultiple * 100))) / 100n
    const paid = market.isLegacy ? feePerGas : baseFeePerGas + tipPerGas
    // An offer that the market has passed is always worth replacing, whatever its fee cap has grown to.
    const isBehind = last.tipPerGas < tip || last.feePerGas < baseFeePerGas + tip
    if (paid > times(baseFeePerGas + tip) || (!isBehind && feePerGas > times(highFee))) return undefined
  }
  return { feePerGas, tipPerGas }
}

export { withMargin } from './margin.ts'

// The names in releases.
