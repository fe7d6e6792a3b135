import type { Hex } from '@nexus/kit/canonical'

/** A window of a feed, with the evidence that a cover accepts for it. */
export interface Part {
  feedId: Hex
  /** unix seconds, half-open */
  from: number
  to: number
  minEql: number
  acceptsProvisional: boolean
  /** Whether readings of windows inside this one pay too. */
  acceptsParts: boolean
}

export interface ListedPack {
  aepId: Hex
  /** on the registry's running time */
  listedAt: number
}

/** Calls that change nothing, and whose results say whether a cover would be paid. */
export interface Question {
  calls: readonly { address: Hex; abi: readonly unknown[]; functionName: string; args: readonly unknown[] }[]
  /** Left out, it would be paid if no call is refused. */
  isOwed?(results: readonly unknown[]): boolean
}

/** The pool of CoverPools that sold a cover. */
export interface SellingPool {
  /** 32 bytes, as commands take it. */
  id: Hex
  /** Lower case. */
  asset: Hex
  openedInBlock: number
}

/** A window of a sold cover that is still open. */
export interface SoldWindow {
  /** As commands take it: hexadecimal for a cover of a pool, decimal for one of the earlier books. */
  coverId: string
  feedId: Hex
  /** unix seconds, half-open */
  from: number
  to: number
  paysAnyReading: boolean
  /** Evidence that comes later cannot count, however the registry was paused. Unix seconds. */
  expiresAt: number
  /** Since when the cover waits for evidence that it accepts; undefined if it does not. */
  waitsSince: number | undefined
  /** Of all holders, in base units; 0 for the earlier books. */
  soldAssets: bigint
  /** Undefined for the earlier books. */
  pool?: SellingPool | undefined
}

/** A cover that the contract's state calls open. */
export interface OpenCover {
  id: bigint
  parts: readonly Part[]
  /** For a cover of CoverPools. */
  sale?: { pool: SellingPool; soldAssets: bigint }
  /** For a cover that each final reading can pay. */
  onReading?(aepId: Hex): Question
  /** For a cover that is settled with all packs of its windows. */
  onHistories?(histories: readonly (readonly ListedPack[])[]): Question
  /** When a part ends without evidence, in unix seconds. @param pausedSeconds of the registry, so far */
  deadlineOf(part: number, pausedSeconds: number): number
}

/** Reads many calls of one block. @throws NexusError retryable, if one of them has no answer */
export type ReadAll = <T>(calls: readonly object[]) => Promise<T[]>

export interface Holdings {
  covers: OpenCover[]
  /** Where the contract's state is more than these covers explain, in words. */
  doubts: string[]
  /** Tokens of which the contract holds more than the known pools explain. */
  surplus?: Hex[]
}

/** Reads the open covers of one contract. It keeps them until the state of their pool changes. */
export type CoverReader = (readAll: ReadAll) => Promise<Holdings>

export const sum = (amounts: readonly (bigint | string)[]): bigint =>
  amounts.reduce<bigint>((all, one) => all + BigInt(one), 0n)
