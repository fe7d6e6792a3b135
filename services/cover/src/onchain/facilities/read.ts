/** The one description of a facility. Commands and pages render it. */

import { type Asset, assetAt, isListedAsset } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { facilitiesAbi } from '@nexus/chain/abi/Facilities'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { readEvents } from '@nexus/runtime/events/read'
import { explainFailure, revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, getAddress, type Hex, zeroAddress } from 'viem'
import { type Brake, readBrake } from '../brake.ts'
import type { Layer } from '../pools/deposit.ts'
import { tokenIdText } from '../pools/read.ts'
import { encodeLayerId, layers, STANDING } from './layers.ts'

export interface Allocation {
  poolId: Hex
  /** Its part of each deposit. */
  weightBps: number
}

export interface FacilityTerms {
  /** Names the next facility, and can do nothing else. Null: nothing rolls. */
  curator: Address | null
  /** The cap of both layers together. */
  maxAssets: bigint
  /** Of senior capital, for the whole season. It is paid from premium: see `earnedCouponAssets`. */
  couponBps: number
  /** The cap of senior capital, in per cent of the junior capital. 0: there is no senior layer. */
  maxSeniorPercent: number
  allocations: Allocation[]
}

/** Amounts are base units of `asset`. Times are unix seconds. */
export interface FacilityDescription extends FacilityTerms {
  facility: Address
  asset: Asset
  /** False if the manifest does not list the token. Its symbol is then a stranger's text, and may be false. */
  isAssetListed: boolean
  /** `funding`: it takes deposits. `closed`: money is paid or rolled as it returns. */
  state: 'funding' | 'closed'
  closesAt: number
  juniorAssets: bigint
  seniorAssets: bigint
  /** What each layer would take now. */
  roomAssets: Record<Layer, bigint>
  /** All that has come back from the pools so far. */
  returnedAssets: bigint
  /** The coupon that the pools' premiums have paid so far. Null for a contract of an earlier release: it pays the whole coupon in any case. */
  earnedCouponAssets: bigint | null
  /** Stops deposits and rolls. Null if none is on. */
  brake: Brake | null
  /** Standing orders roll into it between these times. */
  next: { facility: Address; rollsFrom: number; rollsUntil: number } | null
  readAt: number
}

export interface FacilityHolding {
  owner: Address
  hasStandingOrder: boolean
  /** The layers in which the owner has capital. `paidAssets` were collected or rolled. */
  positions: { layer: Layer; depositedAssets: bigint; paidAssets: bigint; collectableAssets: bigint }[]
}

export const hasFacilities = ({ contracts }: Pick<Manifest, 'contracts'>): boolean => !!contracts?.['Facilities']

/** @throws NexusError `no-facilities` */
export function facilitiesContract({ contracts }: Pick<Manifest, 'contracts'>) {
  const address = contracts?.['Facilities']
  if (address) return { address, abi: facilitiesAbi } as const
  throw refusal('no-facilities', 'this network has no facilities yet', {}, [{ name: 'deployFacilities', value: true }])
}

async function readRecord({ client, manifest }: Readable, facility: Address) {
  const question = { ...facilitiesContract(manifest), functionName: 'getFacility', args: [facility] } as const
  const [terms, state] = await withChainErrors(() => client.readContract(question))
  return { terms, state }
}

async function readEarnedCoupon({ client, manifest }: Readable, facility: Address): Promise<bigint | null> {
  try {
    return await client.readContract({
      ...facilitiesContract(manifest),
      functionName: 'earnedCoupon',
      args: [facility],
    })
  } catch (error) {
    if (revertDataOf(error) === '0x') return null
    throw explainFailure(error)
  }
}

export const isFacility = async (network: Readable, address: Address): Promise<boolean> =>
  hasFacilities(network.manifest) && (await readRecord(network, address)).state.closesAt !== 0

/** The facilities in the manifest's tokens, the newest first. */
export async function listFacilities({ client, manifest }: Readable): Promise<Address[]> {
  const asset = Object.values(manifest.assets)
  if (!hasFacilities(manifest) || asset.length === 0) return []
  const opened = await withChainErrors(() =>
    readEvents(client, {
      ...facilitiesContract(manifest),
      eventName: 'FacilityOpened',
      args: { asset },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    } as const),
  )
  return opened.map(({ args }) => args.facility).reverse()
}

/** @throws NexusError `no-facilities`, `no-such-facility` */
export async function describeFacility(network: Readable, facility: Address): Promise<FacilityDescription> {
  const { client, manifest } = network
  const { terms, state } = await readRecord(network, facility)
  if (state.closesAt === 0)
    throw inputError('no-such-facility', `there is no facility at ${facility}: nexus pool show lists them`, {
      facility,
    })
  const contract = facilitiesContract(manifest)
  const readRoom = (layer: Layer) =>
    client.readContract({ ...contract, functionName: 'maxDeposit', args: [encodeLayerId(facility, layer)] })
  const [asset, { timestamp }, junior, senior, returnedAssets, next, earnedCouponAssets, brake] = await withChainErrors(
    () =>
      Promise.all([
        assetAt(network, state.asset),
        client.getBlock(),
        readRoom('junior'),
        readRoom('senior'),
        client.readContract({ ...contract, functionName: 'returnedAssets', args: [facility] }),
        state.next === zeroAddress ? null : readRecord(network, state.next),
        readEarnedCoupon(network, facility),
        readBrake(network, 'facilities'),
      ]),
  )
  return {
    facility: getAddress(facility),
    curator: terms.curator === zeroAddress ? null : terms.curator,
    maxAssets: terms.maxAssets,
    couponBps: terms.couponBps,
    maxSeniorPercent: terms.maxSeniorPercent,
    allocations: terms.allocations.map(({ poolId, weightBps }) => ({ poolId: tokenIdText(poolId), weightBps })),
    asset,
    isAssetListed: isListedAsset(manifest, state.asset),
    state: timestamp < state.closesAt ? 'funding' : 'closed',
    closesAt: state.closesAt,
    juniorAssets: state.juniorAssets,
    seniorAssets: state.seniorAssets,
    roomAssets: { junior, senior },
    returnedAssets,
    earnedCouponAssets,
    brake,
    next: next && { facility: state.next, rollsFrom: state.rollsFrom, rollsUntil: next.state.closesAt },
    readAt: Number(timestamp),
  }
}

export async function readHolding(
  { client, manifest }: Readable,
  facility: Address,
  owner: Address,
): Promise<FacilityHolding> {
  const contract = facilitiesContract(manifest)
  async function readPosition(layer: Layer) {
    const args = [encodeLayerId(facility, layer), owner] as const
    const [[depositedAssets, paidAssets], collectableAssets] = await Promise.all([
      client.readContract({ ...contract, functionName: 'positions', args }),
      client.readContract({ ...contract, functionName: 'collectable', args }),
    ])
    return { layer, depositedAssets, paidAssets, collectableAssets }
  }
  const [order, positions] = await withChainErrors(() =>
    Promise.all([
      client.readContract({ ...contract, functionName: 'orders', args: [facility, owner] }),
      Promise.all(layers.map(readPosition)),
    ]),
  )
  return { owner, hasStandingOrder: order === STANDING, positions: positions.filter(one => one.depositedAssets > 0n) }
}

export interface Season {
  facility: FacilityDescription
  holding: FacilityHolding
}

/** An account's holding in a facility, and in each later one that its capital has reached. */
export async function readSeasons(network: Readable, first: Address, owner: Address): Promise<[Season, ...Season[]]> {
  const facility = await describeFacility(network, first)
  const holding = await readHolding(network, first, owner)
  // A next facility closes later, so the seasons end.
  const later = facility.next ? await readSeasons(network, facility.next.facility, owner) : []
  return [{ facility, holding }, ...later.filter(season => season.holding.positions.length > 0)]
}
