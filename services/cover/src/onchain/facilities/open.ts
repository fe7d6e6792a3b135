/** What a curator does: open a facility, and name it as the next one. */

import type { Asset } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, isAddressEqual, zeroAddress } from 'viem'
import { describePool, type PoolDescription } from '../pools/describe-pool.ts'
import { requireAmount } from '../pools/payment.ts'
import { readOpening } from '../pools/read.ts'
import { facilityCall, nameNextCall } from './calls.ts'
import { NOTICE_SECONDS } from './layers.ts'
import { type FacilityOutlook, readOutlook } from './outlook.ts'
import { type Allocation, describeFacility, type FacilityTerms, facilitiesContract, isFacility } from './read.ts'

const MAX_POOLS = 16
const MAX_COUPON_STEP_BPS = 200
const MAX_UINT16 = 65_535

export interface FacilityDraft extends Omit<FacilityTerms, 'allocations'> {
  /** Without any weight, the pools get equal parts. */
  pools: readonly { poolId: Hex; weightBps?: number | undefined }[]
  /** The facility whose standing orders shall roll into this one. The sender must be its curator. */
  after?: Address | undefined
}

export interface OpenedFacility extends FacilityTerms {
  facility: Address
  asset: Asset
  closesAt: number
  outlook: FacilityOutlook
  warnings: string[]
}

const badFacility = (message: string) => inputError('bad-facility', message)

/** In the contract's order. Equal parts give their remainder to the first pools. */
function allocate(pools: FacilityDraft['pools']): Allocation[] {
  const count = pools.length
  if (count === 0 || count > MAX_POOLS) throw badFacility(`a facility has 1 to ${MAX_POOLS} pools, not ${count}`)
  const isEqual = pools.every(({ weightBps }) => weightBps === undefined)
  const sorted = [...pools].sort((a, b) => (BigInt(a.poolId) < BigInt(b.poolId) ? -1 : 1))
  const allocations = sorted.map(({ poolId, weightBps = 0 }, n) => {
    if (poolId === sorted[n - 1]?.poolId) throw badFacility(`pool ${poolId} is named twice`)
    if (isEqual) return { poolId, weightBps: Math.ceil((10_000 - n) / count) }
    if (Number.isInteger(weightBps) && weightBps > 0) return { poolId, weightBps }
    throw badFacility(`pool ${poolId} has no weight of 0.01 % or more: give every pool one, or none`)
  })
  const totalBps = allocations.reduce((total, { weightBps }) => total + weightBps, 0)
  if (totalBps !== 10_000) throw badFacility(`the weights total ${totalBps / 100} %: they must total 100 %`)
  return allocations
}

function checkLayers({ maxAssets, couponBps, maxSeniorPercent }: FacilityDraft): void {
  requireAmount(maxAssets, 'cap')
  for (const [name, value] of Object.entries({ couponBps, maxSeniorPercent }))
    if (!Number.isInteger(value) || value < 0 || value > MAX_UINT16)
      throw badFacility(`invalid ${name} ${value}: expected a whole number from 0 to ${MAX_UINT16}`)
  if (couponBps > 0 && maxSeniorPercent === 0)
    throw badFacility('a coupon needs a senior layer: state the cap of senior capital too')
}

/** The contract checks this too, but only after the pools were registered. */
function checkPool({ poolId, state, startsAt, asset }: PoolDescription, first: PoolDescription): void {
  if (state !== 'funding')
    throw badFacility(`pool ${poolId} took deposits until ${formatUtcSeconds(startsAt)}: leave it out`)
  if (!isAddressEqual(asset.address, first.asset.address))
    throw badFacility(`pool ${poolId} has another token than pool ${first.poolId}: a facility has one token`)
}

async function planRegistration(sender: Sender, poolId: Hex): Promise<PlannedCall[]> {
  const { client, manifest } = sender.network
  const question = { ...facilitiesContract(manifest), functionName: 'isRegistered', args: [BigInt(poolId)] } as const
  if (await withChainErrors(() => client.readContract(question))) return []
  const { encodedTerms } = await readOpening(sender.network, poolId)
  const call = facilityCall(manifest, `register pool ${poolId}`, 'registerPool', [encodedTerms])
  await simulateCall(sender, call)
  return [call]
}

/** Safe to repeat. @throws NexusError `bad-facility`, `bad-amount`, `no-such-pool`, `no-facilities`, `would-revert` */
export async function planFacility(
  sender: Sender,
  draft: FacilityDraft,
): Promise<OpenedFacility & { calls: PlannedCall[] }> {
  const { network } = sender
  const { client, manifest } = network
  checkLayers(draft)
  const { curator, maxAssets, couponBps, maxSeniorPercent, after } = draft
  const terms = { curator, maxAssets, couponBps, maxSeniorPercent, allocations: allocate(draft.pools) }
  const allocations = terms.allocations.map(({ poolId, weightBps }) => ({ poolId: BigInt(poolId), weightBps }))
  const args = [{ ...terms, curator: curator ?? zeroAddress, allocations }] as const
  const contract = facilitiesContract(manifest)
  const facility = await withChainErrors(() =>
    client.readContract({ ...contract, functionName: 'predictAddress', args }),
  )
  const pools = await Promise.all(terms.allocations.map(({ poolId }) => describePool(network, poolId)))
  const first = pools.reduce((a, b) => (b.startsAt < a.startsAt ? b : a))

  const calls: PlannedCall[] = []
  const append = (call: PlannedCall) => calls.push(calls.length > 0 ? { ...call, afterOthers: true } : call)
  if (!(await isFacility(network, facility))) {
    for (const pool of pools) {
      checkPool(pool, first)
      calls.push(...(await planRegistration(sender, pool.poolId)))
    }
    append(facilityCall(manifest, 'open the facility', 'open', args))
  }
  const outlook = await readOutlook(network, terms)
  const opened = { ...terms, facility, asset: first.asset, closesAt: first.startsAt, outlook, warnings: [] }
  if (!after) return { ...opened, calls }
  const { isNamed, warnings } = await checkSuccession(network, sender.account.address, after, opened)
  if (!isNamed) append(nameNextCall(manifest, after, facility))
  return { ...opened, warnings, calls }
}

/** Refuses what `nameNext` would refuse once the facility is open, and warns of money that cannot roll. */
async function checkSuccession(network: Readable, account: Address, after: Address, next: OpenedFacility) {
  const last = await describeFacility(network, after)
  if (last.next?.facility === next.facility) return { isNamed: true, warnings: [] }
  const refuse = (why: string) => badFacility(`this facility cannot follow ${after}: ${why}`)
  if (!last.curator || !isAddressEqual(last.curator, account))
    throw refuse(`its curator is ${last.curator ?? 'nobody'}`)
  if (last.state === 'funding')
    throw refuse(`that takes deposits until ${formatUtcSeconds(last.closesAt)}. Try again then`)
  if (last.next && last.readAt >= last.next.rollsFrom)
    throw refuse(`its orders roll into ${last.next.facility} already`)
  if (!isAddressEqual(last.asset.address, next.asset.address)) throw refuse('it has another token')
  if (next.maxSeniorPercent > last.maxSeniorPercent)
    throw refuse(`its senior capital must stay within ${last.maxSeniorPercent} % of the junior capital`)
  if (next.maxSeniorPercent > 0 && Math.abs(next.couponBps - last.couponBps) > MAX_COUPON_STEP_BPS)
    throw refuse(`its coupon must be within 2 points of ${last.couponBps / 100} %`)
  const closing = formatUtcSeconds(next.closesAt)
  if (next.closesAt <= last.readAt + NOTICE_SECONDS)
    throw refuse(`its first pool starts on ${closing}, within the notice of 14 days. Open pools that start later`)
  const outlook = await readOutlook(network, last)
  const listSellers = ({ pools }: FacilityOutlook) => [...new Set(pools.map(({ seller }) => seller))].sort().join(', ')
  if (listSellers(outlook) !== listSellers(next.outlook)) throw refuse(`its sellers must be ${listSellers(outlook)}`)
  const warnings: string[] = []
  if (outlook.maturity && outlook.maturity.dueAt >= next.closesAt)
    warnings.push(
      `Covers of ${after} can hold capital until ${formatUtcSeconds(outlook.maturity.dueAt)}. What returns after ${closing} is paid out, and does not roll.`,
    )
  if (next.maxSeniorPercent < last.maxSeniorPercent)
    warnings.push(
      `The cap of senior capital falls from ${last.maxSeniorPercent} % to ${next.maxSeniorPercent} % of the junior capital, and no later season can raise it again. Senior capital that does not fit is paid out.`,
    )
  if (next.maxAssets < last.juniorAssets + last.seniorAssets)
    warnings.push(`This facility has less room than ${after}. What does not fit is paid out.`)
  return { isNamed: false, warnings }
}
