/** Lists the network's own pools and those of its rails once they have started, so that operators' bonds can repay them. */
import { checkListing, listPoolCall } from '@nexus/cover/onchain/pools/unlisted'
import { findPoolsToList } from '@nexus/governance/nvm/listing'
import type { Hex } from 'viem'
import { listRecordedAdmins } from '../admins.ts'
import { type Item, planDecision, type Step, warning } from '../step.ts'

const GAS_PER_POOL = 80_000n

export const planListing: Step = async world => {
  if (world.contracts || world.growth) return []
  const { file, folder, manifest, now } = world
  const sellers = [
    file.admin,
    ...(manifest.governance ? [manifest.governance.safe, ...listRecordedAdmins(folder)] : []),
  ]
  const { own, others } = await findPoolsToList(world, now, sellers)
  const offered = file.payments?.premiums?.offers.filter(({ ofRail }) => !ofRail).map(({ pool }) => pool.toLowerCase())
  const warnings: Item[] = []
  const poolIds: Hex[] = []
  for (const { poolId } of [...own, ...others.filter(({ poolId }) => offered?.includes(poolId))]) {
    const [finding] = await checkListing(world, poolId)
    if (!finding) poolIds.push(poolId)
    else
      warnings.push(
        warning(
          `the pool ${poolId} is not listed: ${finding.message}, or run nexus pool list-for-compensation ${poolId} --beyond-bonds`,
        ),
      )
  }
  if (poolIds.length === 0) return [...planDecision(world, 'listing'), ...warnings]
  const text = `list the ${poolIds.length === 1 ? 'pool' : 'pools'} ${poolIds.join(', ')} for compensation from operators' bonds`
  const createCalls = async () =>
    poolIds.map(poolId => ({ ...listPoolCall(world, poolId), label: `list the pool ${poolId}` }))
  const gas = GAS_PER_POOL * BigInt(poolIds.length)
  return [...planDecision(world, 'listing', { text, subject: poolIds.join(), gas, createCalls }), ...warnings]
}
