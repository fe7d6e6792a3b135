import { type Asset, amountText } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { readQuorumLoss } from '../onchain/bonds.ts'
import { isBelowBonds, isOfPlan, planExposure } from '../onchain/pools/exposure.ts'
import { createFinding, type Finding } from './findings.ts'

/**
 * Objects to a cover of a plan if all plans together could then pay more on a false reading than slashed bonds could repay.
 * It warns if those bonds would do, but others paid them, so that they do not deter the operators.
 * @param moreAssets the sum insured that is not bought yet
 */
export async function checkBonds(
  network: Readable,
  asset: Asset,
  coverId: bigint,
  moreAssets: bigint,
): Promise<Finding[]> {
  if (!(await isOfPlan(network, coverId))) return []
  const exposure = await planExposure(network, asset.address)
  const { openAssets, bondAssets } = exposure
  const text = (assets: bigint) => amountText(assets, asset)
  const paid = text(openAssets + moreAssets)
  if (!isBelowBonds(exposure, moreAssets)) {
    const message = `${moreAssets > 0n ? 'with this cover, ' : ''}one false signature could make plans pay ${paid}, and the bonds of the operators who sign hold ${text(bondAssets ?? 0n)}. Choose a smaller budget or a chain with higher bonds`
    return [createFinding('plans-exceed-bonds', message, { openAssets, bondAssets })]
  }
  const ownAssets = (await readQuorumLoss(network))?.assets ?? 0n
  if (openAssets + moreAssets <= ownAssets) return []
  const message = `plans of ${paid} rest on operators who would lose ${text(ownAssets)} of their own by a lie, because other accounts paid their bonds. Buy only if you trust these operators`
  return [createFinding('bonds-sponsored', message, { openAssets, ownAssets })]
}
