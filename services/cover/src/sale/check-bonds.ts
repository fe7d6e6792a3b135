import { type Asset, amountText } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { isBelowBonds, isOfPlan, planExposure } from '../onchain/pools/exposure.ts'
import { createFinding, type Finding } from './findings.ts'

/**
 * Objects to a cover of a plan if all plans together could then pay more than operators would lose by a false reading.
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
  if (isBelowBonds(exposure, moreAssets)) return []
  const { openAssets, bondAssets } = exposure
  const text = (assets: bigint) => amountText(assets, asset)
  const message = `${moreAssets > 0n ? 'with this cover, ' : ''}one false signature could make plans pay ${text(openAssets + moreAssets)}, and the operators who sign would lose ${text(bondAssets ?? 0n)}. Choose a smaller budget or a chain with higher bonds`
  return [createFinding('plans-exceed-bonds', message, { openAssets, bondAssets })]
}
