import { type LockRisk, readResults } from '@nexus/actions/lock-risk'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import type { Posting } from '@nexus/chain/teller-results'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import type { Address, PublicClient } from 'viem'

/** As in `MatchVariant`, by the names of the standards. */
export const variantNames = [
  'linear',
  'capital-constrained',
  'clr-fund',
  'proportional',
  'pairwise',
  'cluster',
] as const
/** The factory has no number for `cocm`. Such a round has that of `pairwise`, and a TellerResults as its `results`. */
export type VariantName = (typeof variantNames)[number] | 'cocm'

/** The variants that new rounds offer. A stored round can have any of `variantNames`. */
export const offeredVariants = ['linear', 'capital-constrained', 'cocm'] as const

/** Whether the result is computed off chain and posted. */
export const isPosted = (variant: VariantName): variant is 'pairwise' | 'cluster' | 'cocm' =>
  variant === 'pairwise' || variant === 'cluster' || variant === 'cocm'

/** A token that a round takes besides its asset. `unitsWad`: units of the round for one base unit, 1e18 = 1. */
export interface TokenRate {
  token: Address
  unitsWad: bigint
}

/** As in `IQuadraticRound.RoundTerms`. Times are unix seconds. */
export interface RoundTerms {
  asset: Address
  variant: VariantName
  capBps: number
  applyUntil: number
  contributeFrom: number
  contributeUntil: number
  reviewUntil: number
  payoutUntil: number
  reviewer: Address
  gate: Address
  results: Address
  /** Of `cocm`: its part of the mix with the plain match, in basis points. */
  postedParameter: bigint
  milestoneBps: readonly number[]
  others: readonly TokenRate[]
  metadataURI: string
  /** Who gets what projects forfeit. Absent: the commons. */
  forfeits?: 'funders'
  /** Of `cocm`: the settings of `results`. */
  posting?: Posting
  /** Present if `results` could lock the round's money. */
  lockRisk?: LockRisk
}

/** Unix seconds. A donor who is removed before this time has at least half of the review to register again. */
export const getMiddleOfReview = ({ contributeUntil, reviewUntil }: RoundTerms): number =>
  reviewUntil - Math.floor((reviewUntil - contributeUntil) / 2)

/** The factory of rounds on a chain. Nothing of it is older than `fromBlock`. */
export interface RoundsOnChain {
  client: Pick<PublicClient, 'getBlock' | 'getContractEvents' | 'readContract'>
  factory: Address
  /** After an upgrade: all whose rounds can be read. */
  factories?: readonly Address[] | undefined
  /** The network's own MatchPosts. A round that names any other has a `lockRisk`. */
  matchPosts?: readonly Address[]
  fromBlock: bigint
  /** Most blocks in one request for logs; all at once where nothing is said. */
  logBlocks?: bigint
}

async function findFactory({ client, factory, factories = [] }: RoundsOnChain, round: Address): Promise<Address> {
  for (const address of factories)
    if (await client.readContract({ address, abi: roundFactoryAbi, functionName: 'isRound', args: [round] }))
      return address
  return factory
}

/** The terms with which a round was opened; it never changes. */
export async function readTerms(chain: RoundsOnChain, round: Address): Promise<RoundTerms> {
  const { client } = chain
  const about = { address: await findFactory(chain, round), abi: roundFactoryAbi, args: [round] } as const
  const [terms, toFunders] = await Promise.all([
    client.readContract({ ...about, functionName: 'termsOf' }),
    client.readContract({ ...about, functionName: 'forfeitsGoToFunders' }).catch(error => {
      if (revertDataOf(error) === undefined) throw error
      return false // a factory of the first four releases
    }),
  ])
  const variant = variantNames[terms.variant]
  if (!variant) throw new Error(`round ${round} has variant ${terms.variant}`)
  const { posting, lockRisk } = await readResults(client, terms.results, chain.matchPosts ?? [])
  return {
    ...terms,
    variant,
    ...(toFunders && { forfeits: 'funders' }),
    ...(posting && variant === 'pairwise' && { variant: 'cocm', posting }),
    ...(lockRisk && { lockRisk }),
  }
}

/** Factories of the first four releases send all forfeits to the commons, and cannot cancel a round that has no project. */
export const canRefundFunders = ({ client, factory }: RoundsOnChain): Promise<boolean> =>
  client
    .readContract({ address: factory, abi: roundFactoryAbi, functionName: 'forfeitsGoToFunders', args: [factory] })
    .then(
      () => true,
      error => {
        const data = revertDataOf(error)
        if (data === undefined) throw error
        return data !== '0x' // `Rounds_Unknown`, so it has the function
      },
    )

/** The tokens of a round, by their numbers: 0 is the asset. */
export const tokensOf = ({ asset, others }: Pick<RoundTerms, 'asset' | 'others'>): Address[] => [
  asset,
  ...others.map(({ token }) => token),
]
