/** What operators could win by colluding on false evidence, against the bonds and fees that they would lose. */

import { countLiarsBonds, isOwnBond } from '@nexus/cover/onchain/bonds'
import { coverAssetsOf } from '@nexus/cover/onchain/insured'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readYearlyFees } from '../fees/payments.ts'
import { type BondLedger, readBondLedger } from '../operator-bonds/ledger.ts'
import type { BondTerms } from '../operator-bonds/terms.ts'
import { currentCommittees } from './committees.ts'

export interface Exposure {
  operators: number
  quorum: number
  /** How many members still have a bond. */
  bonds: number
  /** How many of those paid it themselves. */
  ownBonds: number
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
  /** A lower bound: members whose bond is lost, or was paid by another account, may be among the liars. */
  loseAssets: bigint
  /** What is slashed besides, at the cost of those other accounts. */
  sponsoredAssets: bigint
  /** The fees of a year, which they no longer earn. */
  loseLaterAssets: bigint
}

/** Counts the posted bonds of a committee, and those of them that their operators paid. */
export function countCommitteeBonds({ bonds }: BondLedger, version: number): Pick<Exposure, 'bonds' | 'ownBonds'> {
  const posted = bonds.filter(bond => bond.version === version && bond.state === 'posted')
  return { bonds: posted.length, ownBonds: posted.filter(isOwnBond).length }
}

/** What so many liars lose, and what those lose who paid bonds for them. */
export function computeLoss(
  liars: number,
  { operators, bonds, ownBonds, bondAssets }: Pick<Exposure, 'operators' | 'bonds' | 'ownBonds' | 'bondAssets'>,
): Pick<Stake, 'loseAssets' | 'sponsoredAssets'> {
  const [all, own] = [countLiarsBonds(liars, operators, bonds), countLiarsBonds(liars, operators, ownBonds)]
  return { loseAssets: BigInt(own) * bondAssets, sponsoredAssets: BigInt(all - own) * bondAssets }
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
    ...countCommitteeBonds(await readBondLedger(chain), committee?.configVersion ?? 0),
    bondAssets,
    coverAssets: await coverAssetsOf(chain, asset),
    otherAssets,
    feeAssets: members.length === 0 ? 0n : (await readYearlyFees(chain, asset.address)) / BigInt(members.length),
  }
}

/** For each number of operators who lie together: what they can win, and what it costs them. */
export function computeStakes(exposure: Exposure): Stake[] {
  const { operators, quorum, coverAssets, otherAssets, feeAssets } = exposure
  return Array.from({ length: operators }, (_, i): Stake => {
    const liars = i + 1
    return {
      liars,
      can: liars >= quorum ? 'lie' : operators - liars < quorum ? 'delay' : 'nothing',
      winAssets: liars >= quorum ? coverAssets + otherAssets : 0n,
      ...computeLoss(liars, exposure),
      loseLaterAssets: BigInt(liars) * feeAssets,
    }
  })
}

/** The smallest quorum of liars, if it can win more than its bonds. */
export function findProfitableLie(stakes: readonly Stake[]): Stake | null {
  const smallest = stakes.find(({ can }) => can === 'lie')
  return smallest && smallest.winAssets > smallest.loseAssets ? smallest : null
}
