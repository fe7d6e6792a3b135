/** What operators could win by colluding on false evidence, against the bonds and fees that they would lose. */

import { coverAssetsOf } from '@nexus/cover/onchain/insured'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readYearlyFees } from '../fees/payments.ts'
import type { BondTerms } from '../operator-bonds/terms.ts'
import { currentCommittees } from './committees.ts'

export interface Exposure {
  operators: number
  quorum: number
  /** How many members still have a bond. */
  bonds: number
  bondAssets: bigint
  /** The highest amount that open policies and covers can pay. */
  coverAssets: bigint
  /** The amount that depends on this evidence elsewhere: contracts that read a feed, and bets outside the chain. */
  otherAssets: bigint
  /** One operator's income from signatures in the last year. */
  feeAssets: bigint
}

export interface Stake {
  liars: number
  can: 'nothing' | 'delay' | 'lie'
  /** An upper bound, reached if no one disputes in time. */
  winAssets: bigint
  /** A lower bound: members who lost their bonds already may be among the liars. */
  loseAssets: bigint
  /** The fees of a year, which they no longer earn. */
  loseLaterAssets: bigint
}

/** The exposure of the committee in force. @param otherAssets what rests on its evidence beyond this network's covers */
export async function readExposure(
  chain: ChainReader,
  { asset, bondAssets }: BondTerms,
  otherAssets: bigint,
): Promise<Exposure> {
  const committee = (await currentCommittees(chain)).find(({ isInForce }) => isInForce)
  const members = committee?.members ?? []
  return {
    operators: members.length,
    quorum: committee?.quorum ?? 0,
    bonds: members.filter(({ bond }) => bond === 'posted').length,
    bondAssets,
    coverAssets: await coverAssetsOf(chain, asset),
    otherAssets,
    feeAssets: members.length === 0 ? 0n : (await readYearlyFees(chain, asset.address)) / BigInt(members.length),
  }
}

/** For each number of operators who lie together: what they can win, and what it costs them. */
export function computeStakes(exposure: Exposure): Stake[] {
  const { operators, quorum, bonds, bondAssets, coverAssets, otherAssets, feeAssets } = exposure
  return Array.from({ length: operators }, (_, i): Stake => {
    const liars = i + 1
    const bonded = Math.max(0, liars - (operators - bonds))
    return {
      liars,
      can: liars >= quorum ? 'lie' : operators - liars < quorum ? 'delay' : 'nothing',
      winAssets: liars >= quorum ? coverAssets + otherAssets : 0n,
      loseAssets: BigInt(bonded) * bondAssets,
      loseLaterAssets: BigInt(liars) * feeAssets,
    }
  })
}

/** The smallest quorum of liars, if it can win more than its bonds. */
export function findProfitableLie(stakes: readonly Stake[]): Stake | null {
  const smallest = stakes.find(({ can }) => can === 'lie')
  return smallest && smallest.winAssets > smallest.loseAssets ? smallest : null
}
