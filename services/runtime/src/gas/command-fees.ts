import { inputError, tryAgainError } from '@nexus/kit/errors'
import { BaseError, type ChainFees, type PublicClient } from 'viem'
import { headOf } from '../chain/chain.ts'
import { chainProfile } from '../chain/profiles.ts'
import { bumpFees, readFeeData } from './fees.ts'

/** Stands for no limit: nothing is known of the prices of a chain without a profile. */
const MAX_GWEI = 1_000_000

function maxFeeOf(chainId: number): number {
  const { NEXUS_MAX_FEE: text } = process.env
  if (!text) return chainProfile(chainId)?.maxFeeGwei ?? MAX_GWEI
  if (Number(text) > 0 && Number(text) <= MAX_GWEI) return Number(text)
  throw inputError('bad-fee', `invalid NEXUS_MAX_FEE "${text}": expected gwei for one gas, such as 50`)
}

/**
 * The `fees` of a command's chain. Its transactions are then priced like those of services: by the median of the endpoints, within the
 * chain's limits.
 * @param clientOf the client with the endpoints; a wallet's own client does not know them
 */
export function commandFees(chainId: number, clientOf: () => PublicClient): ChainFees {
  return {
    estimateFeesPerGas: ({ type }) =>
      marketFees(clientOf(), chainId, type).catch((cause: Error) => {
        // viem reads the `details` of an error as text, so ours must be the cause of one of its own.
        throw new BaseError('cannot price the transaction', { cause })
      }),
  }
}

async function marketFees(client: PublicClient, chainId: number, type: string) {
  const mostGweiPerGas = maxFeeOf(chainId)
  const market = await readFeeData({ client }, await headOf({ client }), 0n)
  const offer = bumpFees(market, [], { mostGweiPerGas })
  if (!offer)
    throw tryAgainError(
      'fees-too-high',
      `gas costs more than ${mostGweiPerGas} gwei: try again later, or set NEXUS_MAX_FEE to a higher limit`,
    )
  if (type !== 'legacy') return { maxFeePerGas: offer.feePerGas, maxPriorityFeePerGas: offer.tipPerGas }
  if (market.isLegacy) return { gasPrice: offer.feePerGas }
  // A legacy transaction pays all that it offers.
  const message = 'the endpoints disagree on whether the chain has a base fee: check each URL of --rpc'
  throw tryAgainError('bad-answer', message)
}
