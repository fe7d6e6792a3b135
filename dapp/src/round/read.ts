import type { Asset } from '@nexus/actions/asset'
import { listMatchPosts, listRoundFactories } from '@nexus/chain/generations'
import type { RoundDescription } from '@nexus/funding/chain/describe'
import type { Difference, Forecast } from '@nexus/funding/chain/forecast'
import type { RoundOnChain } from '@nexus/funding/chain/round'
import type { RoundsOnChain } from '@nexus/funding/chain/terms'
import { getToken } from '@nexus/funding/chain/tokens'
import { inputError } from '@nexus/kit/errors'
import { type Address, zeroAddress } from 'viem'
import type { Suite } from '../chain/open.ts'

export interface RoundState {
  /** The result of `getRound`. The other fields are its parts. */
  description: RoundDescription
  round: RoundOnChain
  asset: Asset
  /** Tokens that people can give, by their numbers in the round; the first is its asset. */
  tokens: readonly Asset[]
  /** The part of the pool that each project gets, computed here from all gifts. */
  said: Forecast
  /** Where the contract has other numbers. */
  differences: readonly Difference[]
  /** Whether the result that was posted for this round is the right one; null where none is, and for a teller's post, which the reader checks by a button. */
  isPostRight: boolean | null
  /** The history is not read yet. Single donations, open applications and matches are unknown, and must not be shown. */
  isEarly?: true
}

export const roundsOn = ({ client, chain, manifest }: Suite): RoundsOnChain => ({
  client,
  factory: manifest.funding?.factory ?? zeroAddress,
  factories: manifest.earlier && listRoundFactories(manifest),
  matchPosts: listMatchPosts(manifest),
  fromBlock: chain.firstBlock,
})

/** @throws NexusError `no-such-round` */
export async function readRoundState(suite: Suite, address: Address): Promise<RoundState> {
  if (!suite.manifest.funding) throw inputError('no-such-round', `there is no funding round ${address}`)
  const { describeOnPage } = await import('./cocm/describe.ts') // the list of rounds on the first page does not need it
  const description = await describeOnPage(suite, address)
  const { state, tokens, forecast, differences, isPostRight } = description
  return {
    description,
    round: state,
    asset: getToken(description, 0),
    tokens,
    said: forecast,
    differences,
    isPostRight,
  }
}
