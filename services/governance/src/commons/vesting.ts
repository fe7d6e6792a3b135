/** `standards/commons.md`, in integers, as `Vesting.sol` has it. */

const UNIT_BPS = 10_000n

/** The part of an income that stays in the commons: rounded up, so that no splitting keeps less. `keptBps`: at most 10,000. */
export const keptAssets = (assets: bigint, keptBps: number): bigint =>
  (assets * BigInt(keptBps) + UNIT_BPS - 1n) / UNIT_BPS
