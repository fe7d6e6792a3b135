import { type Asset, assetAt } from '@nexus/cover/onchain/asset'
import { matchDifferences } from '@nexus/funding/chain/compare'
import { type Difference, type Forecast, forecast, isPostRight, tallyDifferences } from '@nexus/funding/chain/forecast'
import { type RoundOnChain, readRound } from '@nexus/funding/chain/round'
import type { RoundsOnChain } from '@nexus/funding/chain/terms'
import { inputError } from '@nexus/kit/errors'
import { revertDataOf } from '@nexus/runtime/failures'
import { type Address, zeroAddress } from 'viem'
import type { Suite } from '../chain/open.ts'

export interface RoundState {
  round: RoundOnChain
  asset: Asset
  /** Tokens that people can give, by their numbers in the round; the first is its asset. */
  tokens: readonly Asset[]
  /** The part of the pool that each project gets, computed here from all gifts. */
  said: Forecast
  /** Where the contract has other numbers. */
  differences: readonly Difference[]
  /** Whether the result that was posted for this round is the right one; null where none is. */
  isPostRight: boolean | null
}

export const roundsOn = ({ client, chain, manifest }: Suite): RoundsOnChain => ({
  client,
  factory: manifest.funding?.factory ?? zeroAddress,
  fromBlock: chain.firstBlock,
})

/** @throws NexusError `no-such-round` */
export async function readRoundState(suite: Suite, address: Address): Promise<RoundState> {
  const missing = () => inputError('no-such-round', `there is no funding round ${address}`)
  if (!suite.manifest.funding) throw missing()
  const round = await readRound(roundsOn(suite), address).catch(error => {
    throw revertDataOf(error) === undefined ? error : missing()
  })
  const read = (token: Address) => assetAt(suite, token)
  const [asset, others] = await Promise.all([
    read(round.terms.asset),
    Promise.all(round.terms.others.map(({ token }) => read(token))),
  ])
  const said = forecast(round)
  return {
    ...{ round, asset, tokens: [asset, ...others], said },
    differences: [...tallyDifferences(round), ...(await matchDifferences(suite, round, said))],
    isPostRight: isPostRight(round, said),
  }
}
