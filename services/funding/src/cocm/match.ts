/** Shares a pool by COCM, or by its mix with the plain match: see `standards/cocm.md`. It also runs in a page's worker. */

import { sum } from '@nexus/kit/bigint'
import { inputError } from '@nexus/kit/errors'
import { root } from '../root.ts'
import { BPS } from '../share.ts'
import { byWeight, paramOf, rawOf, type Variant } from '../variant.ts'
import { cocmWeights, type GiftsByProject } from './weights.ts'

export interface CocmInput {
  byProject: GiftsByProject
  poolAssets: bigint
  /** Null: no cap. */
  capBps: number | null
  /** COCM's part of the mix, from 0 to 10,000. The plain match has the rest. */
  cocmBps: bigint
}

/** Computes the match of each project. A page passes one that runs in a worker. */
export type ComputeCocm = (input: CocmInput) => bigint[] | Promise<bigint[]>

/** The match of each project, in base units. If every COCM weight is 0, it is the plain match. */
export function matchCocm({ byProject, poolAssets, capBps, cocmBps }: CocmInput): bigint[] {
  const plain = byProject.map(gifts => {
    const amounts = [...gifts.values()]
    return rawOf({ project: '', sqrtSum: sum(amounts.map(root)), contributed: sum(amounts) })
  })
  const cocm = cocmBps === 0n ? [] : cocmWeights(byProject)
  const [plainSum, cocmSum] = [sum(plain), sum(cocm)]
  // Both shares are brought to one denominator, so the mix itself rounds nothing.
  const mix = () => cocm.map((own, p) => cocmBps * own * plainSum + (BPS - cocmBps) * (plain[p] ?? 0n) * cocmSum)
  const weights = cocmSum === 0n ? plain : plainSum === 0n ? cocm : mix()
  return byWeight(weights, { budget: poolAssets, capBps })
}

export const cocmVariant: Variant = {
  about:
    "resists collusion: Gitcoin's cluster match (COCM), which favours donors who otherwise give to different projects",
  needs: 'contributions',
  params: {
    cocmBps: { about: "COCM's part of a mix with the standard formula, up to 10000", least: 0n, byDefault: BPS },
  },
  contained: () => 0n,
  amounts({ contributions }, settings) {
    const cocmBps = paramOf(cocmVariant, 'cocmBps', settings)
    if (cocmBps > BPS)
      throw inputError('bad-param', `invalid parameter cocmBps=${cocmBps}: expected at most ${BPS}`, {
        name: 'cocmBps',
      })
    const { budget: poolAssets, capBps } = settings
    return matchCocm({ byProject: contributions?.byProject ?? [], poolAssets, capBps, cocmBps })
  },
}
