/** The arithmetic of `contracts/cover/PoolShares.sol`, in base units. */
import { WAD } from '@nexus/kit/bigint'

/** Amounts per unit are counted in parts of this. */
const ONE = (10n ** 18n) << 40n

const upwards = (a: bigint, b: bigint) => (a + b - 1n) / b

export const premiumOf = (coverAssets: bigint, premiumPpm: bigint): bigint =>
  upwards(coverAssets * premiumPpm, 1_000_000n)

/** A sponsor's part of the premium of one purchase. */
export const subsidyOf = (premiumAssets: bigint, subsidyBps: number): bigint =>
  (premiumAssets * BigInt(subsidyBps)) / 10_000n

export const payoutOf = (soldAssets: bigint, payoutWad: bigint): bigint => upwards(soldAssets * payoutWad, WAD)

export const perUnit = (assets: bigint, units: bigint): bigint => (units === 0n ? 0n : (assets * ONE) / units)

export const given = (units: bigint, each: bigint): bigint => (units * each) / ONE

export interface Capital {
  freeAssets: bigint
  earnedAssets: bigint
  juniorAssets: bigint
  seniorAssets: bigint
  juniorPremiumPercent: bigint
}

export function layersOf(capital: Capital): { junior: bigint; senior: bigint } {
  const { freeAssets, earnedAssets, juniorAssets, seniorAssets, juniorPremiumPercent } = capital
  if (seniorAssets === 0n) return { junior: freeAssets, senior: 0n }
  const weight = seniorAssets * 100n
  const due = seniorAssets + (earnedAssets * weight) / (weight + juniorAssets * juniorPremiumPercent)
  const senior = due < freeAssets ? due : freeAssets
  return { junior: freeAssets - senior, senior }
}
