import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { type Scenario, scenario, USD } from './scenario.ts'

/** The covers as `nexus up` sells them. Each rain cover pays in one of Seattle's four recorded years, and costs more than its mean payout. */
export function demoScenario(catalogue: Catalogue): Scenario {
  const { covers, ...rest } = scenario(catalogue)
  // Every Seattle summer has 90 dry days. Only in 2012 did they last into October.
  const dry = {
    ...covers.dry,
    boundAt: '2012-05-01',
    from: '2012-07-01',
    to: '2012-11-01',
    premiumAssets: 40_000n * USD,
  }
  const wet = { ...covers.wet, premiumAssets: 22_500n * USD }
  return { ...rest, covers: { ...covers, dry, wet } }
}
