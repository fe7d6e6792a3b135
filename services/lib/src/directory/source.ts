/** The facts that the subgraph and the scan both give. Everything that follows from them is computed once, above this interface. */
import type { Unit } from '@nexus/actions/asset'
import type { Combine } from '@nexus/cover/onchain/pools/basket'
import type { Subsidy } from '@nexus/cover/onchain/pools/ledger'
import type { OfferedProduct, PartProduct } from '@nexus/cover/onchain/pools/parts'
import type { PoolTerms } from '@nexus/cover/onchain/pools/pool-terms'
import type { Opened } from '@nexus/governance/decisions'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import type { Address, Hash, Hex } from 'viem'
import type { OfferSummary } from './types.ts'

/** Lists are oldest first. */
export interface Source {
  market(): Promise<Market>
  /** Adds to the library what it has of the wanted items, with the parts, fallbacks, feeds and formulas of each product. */
  load(library: Library, wanted: Wanted): Promise<void>
  movements(account: Address): Promise<Movement[]>
  /** Counted readings with a payout above 0. */
  readings(): Promise<SettlementEvent[]>
  decisions(): Promise<Opened[]>
  rounds(): Promise<{ address: Address; metadataURI: string }[]>
}

export interface Market {
  pools: Map<Hex, PoolRecord>
  /** May lack an offer to which nothing has happened, as the next. */
  covers: Map<Hex, CoverRecord>
  budgets: Map<Hex, Budget>
  /** The tokens that the source knows. */
  units: Map<Address, Unit>
}

export interface PoolRecord {
  poolId: Hex
  terms: PoolTerms
  opening: { blockNumber: bigint; transactionHash: Hash }
  isAccepted: boolean
  startsAt: number
  endsAt: number
  juniorAssets: bigint
  seniorAssets: bigint
}

export type CoverRecord = Pick<OfferSummary, 'status' | 'payoutWad' | 'premiumAssets'> & { soldAssets: bigint }
export type Budget = Pick<Subsidy, 'seller' | 'budgetAssets' | 'paidAssets'>

export const UNSOLD: Readonly<CoverRecord> = { status: 'open', payoutWad: null, soldAssets: 0n, premiumAssets: 0n }
export const UNFUNDED: Readonly<Budget> = { seller: null, budgetAssets: 0n, paidAssets: 0n }
/** Of a product that pays on any reading and states no windows. */
export const DAILY_WINDOWS = { lengthSeconds: 86_400, stepSeconds: 86_400 }

export const emptyMarket = (): Market => ({ pools: new Map(), covers: new Map(), budgets: new Map(), units: new Map() })

/** What is published under its hash, and so never changes. */
export interface Library {
  products: Map<Hex, PartProduct & { feed: FeedSpec | null; formula: Formula }>
  baskets: Map<Hex, { combine: Combine; limit: bigint; parts: readonly (OfferedProduct & { limit: bigint })[] }>
  documents: Map<Hex, Uint8Array>
  /** The name and place that a document claims. They are not checked, so they serve only to search and to sort. */
  titles: Map<Hex, string>
}

export type Wanted = Record<'products' | 'documents' | 'titles', readonly Hex[]>

/** Something that happened to one account's balance of a token. */
export interface Movement {
  id: Hex
  /** Negative for a refund. */
  paidInAssets?: bigint
  payment?: { tx: Hash; assets: bigint }
}

export interface SettlementEvent {
  coverId: Hex
  payoutWad: bigint
  tx: Hash
  blockNumber: bigint
  /** Null if the endpoint's events have no time. */
  at: number | null
}

/** The subgraph cannot be used now. The message says why, and quotes nothing of its answer or URL. */
export class SubgraphError extends Error {}
