/** The tokens of CoverPools whose holders the keeper pays. Deposits are left out: depositors collect by themselves. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import type { PoolCover } from '@nexus/cover/onchain/pools/settle'
import { WAD } from '@nexus/kit/bigint'
import type { Hex } from '@nexus/kit/canonical'
import { type ContractFunctionReturnType, toHex } from 'viem'
import { routineLookAt } from '../covers/routine.ts'
import type { View } from '../tasks/job.ts'

export type CoverLedger = ContractFunctionReturnType<typeof coverPoolsAbi, 'view', 'coverLedgerOf'>
type PoolLedger = ContractFunctionReturnType<typeof coverPoolsAbi, 'view', 'poolLedgerOf'>

export const HOLDERS = 'holders'
export const SHARES = 'premium-shares'
const [OPEN, REFUNDED] = [0, 2]
/** As PoolShares.ONE. */
export const ONE = WAD << 40n
const FIRST_COVER = 2n
export const SHARES_INDEX = 0xffffn

export const poolIdOf = (coverId: bigint): bigint => (coverId >> 16n) << 16n
export const idText = (id: bigint): Hex => toHex(id, { size: 32 })

/** What a token has been given. */
export interface Credit {
  units: bigint
  /** As `_perUnitOf` in the contract. */
  perUnit: bigint
  /** When to look again though no event comes. */
  idleAt?: number | undefined
}

export interface PoolToken {
  /** The kind of its job. */
  kind: string
  /** The events, besides transfers and payments, after which it may have been given more. */
  events: readonly ('ReadingCounted' | 'CoverClosed' | 'CoverCompensated' | 'PremiumShared')[]
  includes(id: bigint): boolean
  /** The token that such an event of a cover concerns. */
  idFor(coverId: bigint): bigint
  describe(id: string): string
  readCredit(id: string, view: View): Promise<Credit>
}

export interface CoverTokenDeps {
  pools: Hex
  versionAt(view: View): Promise<1 | 2>
  /** Told of a cover that is closed. */
  onClosed(id: string): void
  openCovers(view: View): number
}

/** Covers are given payouts, refunds and compensation. */
export function coverToken({ pools, versionAt, onClosed, openCovers }: CoverTokenDeps): PoolToken {
  const call = (functionName: string, id: string) => ({
    address: pools,
    abi: coverPoolsAbi,
    functionName,
    args: [BigInt(id)],
  })

  /** The holders' part of the premium that went back. */
  async function readRefund(id: string, view: View, { status, premiumAssets }: PoolCover): Promise<bigint> {
    if (status === OPEN) return 0n
    if ((await versionAt(view)) === 1) return status === REFUNDED ? premiumAssets : 0n
    const { refundWad, subsidy } = await view.read<CoverLedger>(call('coverLedgerOf', id))
    return ((premiumAssets - subsidy.paidAssets) * refundWad) / WAD
  }

  return {
    kind: HOLDERS,
    events: ['ReadingCounted', 'CoverClosed', 'CoverCompensated'],
    includes: id => id - poolIdOf(id) >= FIRST_COVER && id - poolIdOf(id) !== SHARES_INDEX,
    idFor: coverId => coverId,
    describe: id => `cover ${id}`,
    async readCredit(id, view) {
      const cover = await view.read<PoolCover>(call('coverOf', id))
      const { status, soldAssets: units, payoutWad, compensationAssets } = cover
      if (status !== OPEN) onClosed(id)
      const more = compensationAssets + (await readRefund(id, view, cover))
      return {
        units,
        perUnit: (payoutWad << 40n) + (units === 0n ? 0n : (more * ONE) / units),
        // An endpoint can lose the event that says that it has paid.
        idleAt:
          status === OPEN && units > 0n
            ? routineLookAt(Math.max(cover.offer.to, view.head.timestamp), openCovers(view))
            : undefined,
      }
    },
  }
}

/** Premium shares are given their part of each premium and fee that is earned. The first version has none. */
export const sharesToken = (pools: Hex): PoolToken => ({
  kind: SHARES,
  events: ['PremiumShared'],
  includes: id => id - poolIdOf(id) === SHARES_INDEX,
  idFor: coverId => poolIdOf(coverId) + SHARES_INDEX,
  describe: id => `the premium shares of pool ${idText(poolIdOf(BigInt(id)))}`,
  async readCredit(id, view) {
    const call = { address: pools, abi: coverPoolsAbi, functionName: 'poolLedgerOf', args: [poolIdOf(BigInt(id))] }
    const { shareBps, sharedAssets } = await view.read<PoolLedger>(call)
    const units = BigInt(shareBps)
    return { units, perUnit: units === 0n ? 0n : (sharedAssets * ONE) / units }
  },
})
