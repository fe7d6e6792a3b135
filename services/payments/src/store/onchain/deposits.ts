/** A provider's deposit for bonds. Runs and single orders each have their own. */
import type { Manifest } from '@nexus/chain/manifest'

/** Whether new money of people without keys goes through runs: that takes the contract, and operators who store lists. */
export const paysInRuns = ({ payoutRuns, listStores = [] }: Manifest): boolean =>
  payoutRuns !== undefined && listStores.length > 0

/** The contract that a provider deposits in, unless it asks for that of single orders. */
export const findEscrow = (manifest: Manifest, singleOrders = false) =>
  paysInRuns(manifest) && !singleOrders ? manifest.payoutRuns : manifest.fiatOrders
