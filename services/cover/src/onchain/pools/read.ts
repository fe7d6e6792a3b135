import { type Asset, assetAt } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { decodeFormula, type Formula } from '@nexus/kit/formula'
import { refusal } from '@nexus/kit/refusal'
import { type EventClient, readEvents } from '@nexus/runtime/events/read'
import { coverPoolsOf } from '@nexus/runtime/pools/contract'
import { type Address, type Hash, type Hex, toHex, zeroAddress } from 'viem'
import type { Terms } from '../../terms/terms.ts'
import { decodePoolTerms, type PoolTerms } from './pool-terms.ts'
import { coverStatuses, type PoolCover, type Product } from './settle.ts'

export { coverPoolsOf }

const INDEX_MASK = 0xffffn
/** The tokens of a pool, by the last 16 bits of their IDs: junior and senior capital, a cover for each offer, and last the premium shares. */
const FIRST_COVER = 2n
const ONE_BPS = 10_000n

export const tokenIdText = (id: bigint): Hex => toHex(id, { size: 32 })
export const isPoolId = (text: string): text is Hex => /^0x[0-9a-f]{60}0000$/i.test(text)
export const poolIdOf = (coverId: Hex): Hex => tokenIdText(BigInt(coverId) & ~INDEX_MASK)
/** Whether an ID is a cover's, and not that of capital or premium shares. */
export const isCoverId = (id: bigint): boolean =>
  id < 2n ** 256n && (id & INDEX_MASK) >= FIRST_COVER && (id & INDEX_MASK) !== INDEX_MASK
export const premiumSharesId = (poolId: Hex): Hex => tokenIdText(BigInt(poolId) + INDEX_MASK)

/** A pool that sells covers at fixed prices. */
export interface OfferPool {
  poolId: Hex
  asset: Asset
  manager: Address
  /** Only the manager buys covers, for their holders. */
  isManagerSeller: boolean
  /** Unix seconds: deposits until then, covers from then on. */
  startsAt: number
  /** Unix seconds: no cover is sold from then on, and capital is paid out. */
  endsAt: number
  juniorAssets: bigint
  seniorAssets: bigint
  /** Capital that no open cover can take. */
  freeAssets: bigint
  /** The most that it can still insure in all offers together: less than its free capital if operators' bonds limit it. */
  leftAssets: bigint
  /** Senior capital that it would take now. */
  seniorRoomAssets: bigint
  offerCount: number
  terms: PoolTerms
  opening: Opening['opening']
  /** Unix seconds, of the last block. */
  now: number
}

/** One window at one price, and the cover that all its buyers hold together. */
export interface PoolOffer {
  coverId: Hex
  /** Which time and evidence it pays on, as terms say it. */
  terms: Pick<Terms, 'feedId' | 'from' | 'to' | 'minEql' | 'readings'>
  formula: Formula
  premiumPpm: number
  cancelFeeBps: number
  /** Unix seconds: it is bought and cancelled before this. */
  soldUntil: number
  /** The last moment for evidence. */
  reportingDeadline: number
  status: (typeof coverStatuses)[number]
  /** Part of the sum insured that is paid, so far; null before evidence was counted. */
  payoutWad: bigint | null
  soldAssets: bigint
  premiumAssets: bigint
  /** The amount that can still be insured. */
  leftAssets: bigint
}

const noSuchPool = (poolId: Hex) =>
  inputError('no-such-pool', `no pool has the ID ${poolId}: nexus pool audit lists all pools`, { poolId })

/** An address without code has no events either, which would look like a chain without pools. @throws NexusError `no-contract` */
export async function requireCoverPools({ client, manifest }: Readable): Promise<void> {
  const { address } = coverPoolsOf(manifest)
  if (await withChainErrors(() => client.getCode({ address }))) return
  const message = `there is no contract at ${address}, the manifest's CoverPools: check that the manifest is for this chain`
  throw inputError('no-contract', message, { address, function: null })
}

/** IDs of all pools that were opened, the newest first. @param assets only pools of these tokens */
export async function openedPools({ client, manifest }: Readable, assets?: readonly Address[]): Promise<Hex[]> {
  if (!manifest.contracts?.['CoverPools']) return []
  const opened = await withChainErrors(() =>
    readEvents(client, {
      ...{ ...coverPoolsOf(manifest), eventName: 'PoolOpened', strict: true },
      fromBlock: BigInt(manifest.deployedAtBlock),
      args: assets ? { asset: [...assets] } : {},
    } as const),
  )
  if (opened.length === 0) await requireCoverPools({ client, manifest })
  return opened.reverse().map(({ args }) => tokenIdText(args.poolId))
}

/** The block in which a pool was opened. @throws NexusError `no-such-pool` */
export const readOpenedBlock = async (network: Readable, poolId: Hex): Promise<bigint> =>
  (await readOpening(network, poolId)).opening.blockNumber

export interface Opening {
  terms: PoolTerms
  /** The pool's ID is the hash of this. */
  encodedTerms: Hex
  opening: { blockNumber: bigint; transactionHash: Hash }
}

/** The terms of a pool, and the transaction that opened it. Null if there is no such pool. */
export async function findOpening(
  { client, manifest }: { client: EventClient; manifest: Manifest },
  poolId: Hex,
): Promise<Opening | null> {
  const [opened] = await withChainErrors(() =>
    readEvents(client, {
      ...coverPoolsOf(manifest),
      eventName: 'PoolOpened',
      args: { poolId: BigInt(poolId) },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    } as const),
  )
  if (!opened) return null
  const { args, blockNumber, transactionHash } = opened
  return { terms: decodePoolTerms(args.terms), encodedTerms: args.terms, opening: { blockNumber, transactionHash } }
}

/** @throws NexusError `no-such-pool` */
export async function readOpening(network: Readable, poolId: Hex): Promise<Opening> {
  const opening = await findOpening(network, poolId)
  if (opening) return opening
  await requireCoverPools(network)
  throw noSuchPool(poolId)
}

/** The token of a pool. @throws NexusError `no-such-pool`, `no-cover-pools` */
export async function assetOfPool(network: Readable, poolId: Hex): Promise<Asset> {
  const pools = coverPoolsOf(network.manifest)
  const { asset } = await withChainErrors(() =>
    network.client.readContract({ ...pools, functionName: 'poolOf', args: [BigInt(poolId)] }),
  )
  if (asset === zeroAddress) throw noSuchPool(poolId)
  return assetAt(network, asset)
}

/** A cover as the contract has it. @throws NexusError `no-such-cover`, `no-cover-pools` */
export async function coverAt({ client, manifest }: Readable, coverId: Hex): Promise<PoolCover> {
  const pools = coverPoolsOf(manifest)
  const cover = await withChainErrors(() =>
    client.readContract({ ...pools, functionName: 'coverOf', args: [BigInt(coverId)] }),
  )
  if (cover.offer.to > 0) return cover
  const advice =
    (BigInt(coverId) & INDEX_MASK) === 0n
      ? `this is the ID of a pool, and nexus pool show ${coverId} lists its covers`
      : 'nexus pool audit lists all covers'
  throw inputError('no-such-cover', `no pool has the cover ${coverId}: ${advice}`, { coverId })
}

/** A cover that is not settled yet, and its token. @throws NexusError `no-such-cover`, `cover-closed` */
export async function readOpenCover(network: Readable, coverId: Hex): Promise<{ cover: PoolCover; asset: Asset }> {
  const cover = await coverAt(network, coverId)
  const status = coverStatuses[cover.status]
  if (status === 'open') return { cover, asset: await assetOfPool(network, poolIdOf(coverId)) }
  throw refusal(
    'cover-closed',
    `cover ${coverId} is closed (${status}): its holders can collect what it paid.`,
    {
      coverId,
      status,
    },
    [{ name: 'step', value: 'collect' }],
  )
}

export async function formulaOf(
  { client, manifest }: Readable,
  { formulaId }: Pick<Product, 'formulaId'>,
): Promise<Formula> {
  const store = { address: manifest.termsStore, abi: termsStoreAbi } as const
  const [header, words] = await withChainErrors(() =>
    client.readContract({ ...store, functionName: 'formulaOf', args: [formulaId] }),
  )
  return decodeFormula({ header, words })
}

/** @throws NexusError `no-such-pool`, `no-cover-pools` */
export async function viewOfferPool(network: Readable, poolId: Hex): Promise<OfferPool> {
  const { client, manifest } = network
  const pools = coverPoolsOf(manifest)
  const id = BigInt(poolId)
  const [{ terms, opening }, state, { timestamp }] = await withChainErrors(() =>
    Promise.all([
      readOpening(network, poolId),
      client.readContract({ ...pools, functionName: 'poolOf', args: [id] }),
      client.getBlock(),
    ]),
  )
  // contracts of earlier versions have no limit, and no such function
  const left = await unlessRefused(() => client.readContract({ ...pools, functionName: 'leftOf', args: [id] }))
  const { offers, isManagerSeller, seniorPerJunior } = terms
  const { juniorAssets, seniorAssets, freeAssets, startsAt, endsAt, manager } = state
  return {
    poolId: tokenIdText(id),
    manager,
    isManagerSeller,
    startsAt,
    endsAt,
    juniorAssets,
    seniorAssets,
    freeAssets,
    leftAssets: 'value' in left ? left.value : freeAssets,
    asset: await assetAt(network, state.asset),
    seniorRoomAssets: juniorAssets * BigInt(seniorPerJunior) - seniorAssets,
    offerCount: offers.length,
    terms,
    opening,
    now: Number(timestamp),
  }
}

/** @param offer its number in the pool */
export const coverIdOf = (poolId: Hex, offer: number): Hex => tokenIdText(BigInt(poolId) + FIRST_COVER + BigInt(offer))

export const coverIdsOf = ({ poolId, offerCount }: OfferPool): Hex[] =>
  Array.from({ length: offerCount }, (_, offer) => coverIdOf(poolId, offer))

/** The refund for a holder who cancels so much of a cover now. A sponsor's part goes back to its budget. */
export function refundOf(
  offer: Pick<PoolOffer, 'soldAssets' | 'premiumAssets' | 'cancelFeeBps'> & { subsidy?: { paidAssets: bigint } | null },
  coverAssets: bigint,
) {
  if (offer.soldAssets === 0n) return 0n
  const paid = ((offer.premiumAssets - (offer.subsidy?.paidAssets ?? 0n)) * coverAssets) / offer.soldAssets
  return (paid * (ONE_BPS - BigInt(offer.cancelFeeBps))) / ONE_BPS
}

export interface PoolHolding {
  /** Of the token. */
  id: Hex
  /** Assets deposited, or the sum insured. */
  units: bigint
  collectableAssets: bigint
}

/** An account's balances of some tokens of a pool. */
export async function poolHoldings(
  { client, manifest }: Readable,
  account: Address,
  ids: readonly Hex[],
): Promise<PoolHolding[]> {
  const pools = coverPoolsOf(manifest)
  return Promise.all(
    ids.map(async id => {
      const [units, collectableAssets] = await withChainErrors(() =>
        Promise.all([
          client.readContract({ ...pools, functionName: 'balanceOf', args: [account, BigInt(id)] }),
          client.readContract({ ...pools, functionName: 'collectable', args: [BigInt(id), account] }),
        ]),
      )
      return { id, units, collectableAssets }
    }),
  )
}

/** Of junior and senior capital. */
export const capitalIdsOf = (poolId: Hex): { junior: Hex; senior: Hex } => ({
  junior: poolId,
  senior: tokenIdText(BigInt(poolId) + 1n),
})
