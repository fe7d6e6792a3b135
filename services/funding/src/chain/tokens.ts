import { type Asset, assetAt } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import { type Address, getAddress, isAddress } from 'viem'
import { roundsOn } from './network.ts'
import { type RoundTerms, readTerms, tokensOf } from './terms.ts'

/** A round's terms, and the tokens that it accepts. Token 0 is the asset of the matching pool. */
export interface RoundTokens {
  address: Address
  terms: RoundTerms
  tokens: readonly Asset[]
}

/** @throws NexusError `bad-address`, `no-funding`, `no-such-round` */
export async function readRoundTokens(network: Readable, round: Address): Promise<RoundTokens> {
  if (!isAddress(round))
    throw inputError('bad-address', `invalid address of a round "${round}": expected 0x and 40 hex digits`, { round })
  const address = getAddress(round)
  const terms = await withChainErrors(() => readTerms(roundsOn(network), address)).catch(cause => {
    if (!(cause instanceof NexusError) || cause.code !== 'would-revert') throw cause
    throw inputError('no-such-round', `there is no funding round ${address} on this network`, { round: address }, cause)
  })
  return { address, terms, tokens: await Promise.all(tokensOf(terms).map(token => readToken(network, token))) }
}

/** A token without `symbol` or `decimals` counts in base units. A failed request is no such token. */
export const readToken = (network: Readable, address: Address): Promise<Asset> =>
  assetAt(network, address).catch(error => {
    if (error instanceof NexusError && error.exitCode === ExitCode.tryAgain) throw error
    return { address, symbol: 'units', decimals: 0 }
  })

/** @throws NexusError `no-such-token` */
export function getToken({ tokens }: Pick<RoundTokens, 'tokens'>, index: number): Asset {
  const token = tokens[index]
  if (token) return token
  throw inputError(
    'no-such-token',
    `token ${index} does not exist: the round accepts tokens 0 to ${tokens.length - 1}`,
    { index },
  )
}
