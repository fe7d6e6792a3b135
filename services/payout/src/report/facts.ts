import type { Asset } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { listGenerations } from '@nexus/chain/generations'
import type { Combine } from '@nexus/cover/onchain/pools/basket'
import type { Subject } from '@nexus/cover/onchain/subjects'
import type { ResultUnit } from '@nexus/cover/plan/results/pays'
import type { Formula } from '@nexus/kit/formula'
import type { Hex } from 'viem'

/** Stands for a number that needs a list which no store gives. */
export const UNKNOWN = 'unknown'

/** Where something happened. */
export interface Place {
  block: bigint
  tx: Hex
}

/** A cover that somebody bought. Amounts are base units of its asset. */
export interface CoverFact extends Subject {
  id: Hex
  /** From the offer's document, if that agrees with its terms. A stranger wrote it. */
  name?: string | undefined
  /** From the same document. */
  placeName?: string | undefined
  partNames?: readonly string[] | undefined
  wording?: readonly string[] | undefined
  pool: string
  asset: Asset
  /** Unix seconds, half-open. */
  from: number
  to: number
  /** How many accounts and members of groups hold it; for each, it is a cover of its own. Null if a list of members is unread. */
  holders: number | null
  /** Of all holders. Absent for earlier contracts. */
  sumInsuredAssets?: bigint | undefined
  /** The most that it can still pay; 0 once it is closed. */
  atRiskAssets: bigint
  /** Of its pool. This and the next four are absent for earlier contracts. */
  manager?: Hex
  /** For whom it was bought. A report names them only as the recipients of a payment for results. */
  buyers?: readonly Hex[]
  /** A member of a group is there with her recipient ID. */
  holderAccounts?: readonly Hex[]
  /** Who may subsidise it. */
  sponsor?: Hex | null
  /** Its evidence, with the block in which each was first counted. */
  counted?: ReadonlyMap<Hex, bigint>
  results?: ResultsFact
  /** Only a basket that insures against several perils has it. */
  basket?: { combine: Combine; parts: PartFact[] }
}

export interface PartFact {
  peril: string
  /** Unix seconds, half-open. */
  from: number
  to: number
  limit: bigint
  /** Its product, and then its fallbacks. One without windows is measured over the whole period. */
  products: { feedId: Hex; formula: Formula; hasWindows: boolean }[]
}

/** For each site: its result in hundredths of the unit, and the block in which it was counted. */
export type ResultsFact = { unit: ResultUnit; value: bigint; block: bigint }[]

/** Money that came into a pool. */
const incoming = ['deposit', 'premium', 'repayment', 'compensation', 'subsidy budget'] as const
/**
 * Money that left it: for a cancelled cover, to holders of covers, to depositors, to premium shares and to a sponsor.
 * A `subsidy` leaves a sponsor's budget, and comes back as a part of the `premium`.
 */
const outgoing = ['refund', 'payment', 'capital returned', 'premium share paid', 'budget returned', 'subsidy'] as const
/** Owed from then on: to holders by evidence or because there was none, to a sponsor's budget, and to premium shares. */
const due = ['payout due', 'premium due back', 'subsidy due back', 'premium share due'] as const
export type MoneyKind = (typeof incoming | typeof outgoing | typeof due)[number]

/** By how much a movement changes what a pool holds. */
export function changeOf({ kind, assets }: Pick<MoneyFact, 'kind' | 'assets'>): bigint {
  if (incoming.some(one => one === kind)) return assets
  return outgoing.some(one => one === kind) ? -assets : 0n
}

/** Money that moved, or became due. */
export interface MoneyFact extends Place {
  kind: MoneyKind
  pool: string
  asset: Asset
  assets: bigint
  /** Of a cover. */
  cover?: Hex
  /** The evidence that a payout rests on. */
  aepId?: Hex
  /** All of it, where a payout is that of a basket. */
  aepIds?: Hex[]
  /** The index of each of these. */
  values?: bigint[]
  /** The account that was paid. Reports give it a number instead. */
  paidTo?: Hex
  isToGroup?: boolean
  /** The account that paid a deposit. */
  depositor?: Hex
}

export interface PoolFact {
  pool: string
  asset: Asset
  /** Its money when the period began, and when it ended. */
  heldBefore: bigint
  heldAssets: bigint
}

/** A payment that does not follow from the events before it. */
export interface WrongPayment extends Place {
  pool: string
  asset: Asset
  statedAssets: bigint
  computedAssets: bigint
}

export interface Facts {
  pools: PoolFact[]
  covers: CoverFact[]
  money: MoneyFact[]
  wrongPayments: WrongPayment[]
}

/** The blocks that a report is about: everything until `last`; what happened in its period begins with `first`. */
export interface Blocks {
  first: bigint
  last: { number: bigint; hash: Hex; timestamp: bigint }
}

/**
 * Of the format of a report. Version 2 is the donor's: it has reasons, and what reached people. Version 3 adds paid results.
 * Version 4 names only those perils of a basket that raised its payout. Version 5 is the climate report's: it names each cover's climate risk.
 */
export type ReportVersion = 1 | 2 | 3 | 4 | 5

/** This column of covers, premiums and payouts names a cover's climate risk. It is null for every other cover. */
export const CLIMATE_RISK = 'climate risk'

/** The first version of a report whose rows have that column. */
export const CLIMATE_VERSION = 5

export type Chain = Readable

/** Reads each generation of the network's contracts, oldest first. */
export const readGenerations = <T>(chain: Chain, read: (generation: Chain) => Promise<T>): Promise<T[]> =>
  Promise.all(listGenerations(chain.manifest).map(manifest => read({ ...chain, manifest })))
