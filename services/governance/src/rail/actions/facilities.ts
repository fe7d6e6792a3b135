/** The calls by which a rail joins or curates a facility. */
import { railTreasuryAbi } from '@nexus/chain/abi/RailTreasury'
import { nameNextCall } from '@nexus/cover/onchain/facilities/calls'
import { requireRoom } from '@nexus/cover/onchain/facilities/invest'
import { encodeLayerId, NOTICE_SECONDS } from '@nexus/cover/onchain/facilities/layers'
import { describeFacility, facilitiesContract } from '@nexus/cover/onchain/facilities/read'
import { encodeFunctionData } from 'viem'
import { type Call, encodeCall } from '../../call.ts'
import type { GovernedNetwork, Rail } from '../../contracts.ts'
import type { ActionOf } from './action.ts'
import { requireBudget, requireTime } from './limits.ts'

/** @throws NexusError `no-such-facility`, and those of `requireRoom`, `requireBudget` and `requireTime` */
export async function planJoining(
  network: GovernedNetwork,
  rail: Rail,
  action: ActionOf<'joinFacility'>,
): Promise<Call[]> {
  const { layer, assets } = action
  const facility = await describeFacility(network, action.facility)
  await requireBudget(network, rail, assets, facility.asset.address)
  await requireTime(network, rail, facility.closesAt, 'deposits end')
  requireRoom(facility, layer, assets)
  const args = [facilitiesContract(network.manifest).address, encodeLayerId(action.facility, layer), assets] as const
  const data = encodeFunctionData({ abi: railTreasuryAbi, functionName: 'deposit', args })
  return [{ to: rail.treasury, value: 0n, data }]
}

/** @throws NexusError `no-such-facility`, `too-late` */
export async function planNextFacility(
  network: GovernedNetwork,
  rail: Rail,
  { facility, next }: ActionOf<'nameNextFacility'>,
): Promise<Call[]> {
  const { closesAt } = await describeFacility(network, next)
  await requireTime(network, rail, closesAt - NOTICE_SECONDS, 'the time to give notice ends')
  return [encodeCall(nameNextCall(network.manifest, facility, next))]
}
