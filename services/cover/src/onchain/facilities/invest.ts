/** What an investor does: deposit, give or withdraw a standing order, roll, and collect. */

import { type Asset, amountText } from '@nexus/actions/asset'
import { requireNoToken } from '@nexus/actions/payee'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { inputError } from '@nexus/kit/errors'
import type { Advice } from '@nexus/kit/remedies'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { brakeError } from '../brake.ts'
import { type Layer, requireLayer } from '../pools/deposit.ts'
import { describePool } from '../pools/describe-pool.ts'
import { planPayment, requireAmount } from '../pools/payment.ts'
import { requireFairPrice } from '../pools/underpriced.ts'
import { facilityCall, orderCall } from './calls.ts'
import { canRoll, encodeLayerId } from './layers.ts'
import { describeFacility, type FacilityDescription, readHolding, readSeasons, type Season } from './read.ts'

export const DILUTION_WARNING =
  'Anyone can deposit in these pools beside the facility. That dilutes its part of the premiums, which pay the coupon.'
const WHOLE_COUPON_WARNING =
  'This contract is of an earlier release: junior capital pays the whole coupon even if nothing is sold, or the seller calls the season off.'
export const ORDER_WARNING =
  "With a standing order you trust the curator's prices: it chooses the next pools and coupon, with the same token and sellers. You get 14 days' notice, and can withdraw the order at any time. What has rolled stays for that season."

type Planned<Facts> = Promise<Facts & { calls: PlannedCall[] }>

/** @throws NexusError `bad-amount`, `bad-layer`, `facility-full`, `sales-paused`, `sales-ended` */
export function requireRoom(facility: FacilityDescription, layer: Layer, assets: bigint): void {
  requireAmount(assets, 'deposit')
  requireLayer(layer)
  const { asset, maxSeniorPercent } = facility
  if (facility.brake && facility.state === 'funding') throw brakeError(facility.brake)
  const roomAssets = facility.roomAssets[layer]
  if (assets <= roomAssets) return
  const limit =
    roomAssets < facility.roomAssets.junior
      ? `Senior capital is capped at ${maxSeniorPercent} % of the junior capital`
      : `The facility's cap is ${amountText(facility.maxAssets, asset)}`
  const message =
    facility.state === 'closed'
      ? `this facility took deposits until ${formatUtcSeconds(facility.closesAt)}: choose one that is still open`
      : `the ${layer} layer takes only ${amountText(roomAssets, asset)} more. ${limit}`
  throw inputError('facility-full', message, { roomAssets })
}

function requireCurator({ facility, curator }: FacilityDescription): void {
  if (!curator) throw inputError('bad-facility', `facility ${facility} has no curator, so no order can roll`)
}

export async function planFacilityDeposit(
  sender: Sender,
  wanted: { facility: Address; assets: bigint; layer: Layer; roll: boolean; allowUnderpriced?: boolean | undefined },
): Planned<{ asset: Asset; warnings: string[] }> {
  const { network, account } = sender
  const { assets, layer, roll } = wanted
  const facility = await describeFacility(network, wanted.facility)
  requireRoom(facility, layer, assets)
  if (roll) requireCurator(facility)
  for (const { poolId } of facility.allocations)
    await requireFairPrice(network, await describePool(network, poolId), wanted.allowUnderpriced)
  const { asset } = facility
  const { hasStandingOrder, positions } = await readHolding(network, wanted.facility, account.address)
  const call = facilityCall(network.manifest, 'deposit', 'deposit', [
    encodeLayerId(wanted.facility, layer),
    assets,
    account.address,
  ])
  const order = roll && !hasStandingOrder ? [orderCall(network.manifest, wanted.facility, true)] : []
  const warnings = [
    ...positions.map(
      one =>
        `You have ${amountText(one.depositedAssets, asset)} in its ${one.layer} layer already. This deposit is added.`,
    ),
    DILUTION_WARNING,
    ...(facility.earnedCouponAssets === null && facility.couponBps > 0 ? [WHOLE_COUPON_WARNING] : []),
    ...(roll || hasStandingOrder ? [ORDER_WARNING] : []),
  ]
  return { calls: [...order, ...(await planPayment(sender, call, asset, assets))], asset, warnings }
}

/** What has returned, and waits for a standing order that can still roll it. */
export function countWaiting({ facility: { next, curator, readAt, brake }, holding }: Season): bigint {
  const opensAt = brake ? (brake.until ?? Number.POSITIVE_INFINITY) : readAt
  const waits = holding.hasStandingOrder && canRoll(opensAt, next?.rollsUntil ?? null, curator !== null)
  return waits ? holding.positions.reduce((sum, one) => sum + one.collectableAssets, 0n) : 0n
}

/** Says how to carry out an order that is due. Empty if none is. */
export function describeDueRoll(season: Season): Advice[] {
  const { facility, next, readAt, asset } = season.facility
  const assets = countWaiting(season)
  if (!next || readAt < next.rollsFrom || assets === 0n || season.facility.brake) return []
  return [
    {
      reason: `${amountText(assets, asset)} have not rolled yet. They can until ${formatUtcSeconds(next.rollsUntil)}, if there is room`,
      remedies: [
        { name: 'rollCapital', value: { facility, account: season.holding.owner }, when: 'no keeper does it' },
      ],
    },
  ]
}

/** It also applies to the later facilities that the capital has reached. */
export async function planOrder(
  { network, account }: Sender,
  facility: Address,
  roll: boolean,
): Planned<{ warnings: Advice[] }> {
  const [first, ...later] = await readSeasons(network, facility, account.address)
  if (roll) requireCurator(first.facility)
  const calls = [first, ...later]
    .filter(({ holding }) => holding.hasStandingOrder !== roll)
    .map(season => orderCall(network.manifest, season.facility.facility, roll))
  const isEmpty = first.holding.positions.length === 0
  const warnings = isEmpty ? [`${account.address} has no capital in this facility. Is it the right account?`] : []
  const due = [first, ...later].flatMap(season =>
    describeDueRoll({ ...season, holding: { ...season.holding, hasStandingOrder: true } }),
  )
  return { calls, warnings: roll ? [...warnings, ...due, ORDER_WARNING, DILUTION_WARNING] : warnings }
}

/** Carries out a standing order, as a keeper does. Junior capital goes first, because it makes room for senior capital. */
export async function planRoll(sender: Sender, facility: Address, owner: Address): Promise<PlannedCall[]> {
  const { network } = sender
  const { positions } = await readHolding(network, facility, owner)
  const [first, ...others] = positions
    .filter(({ collectableAssets }) => collectableAssets > 0n)
    .map(({ layer }) =>
      facilityCall(network.manifest, `roll ${layer} capital`, 'roll', [encodeLayerId(facility, layer), owner]),
    )
  if (!first) return []
  await simulateCall(sender, first)
  return [first, ...others.map(call => ({ ...call, afterOthers: true as const }))]
}

/** Collects from a facility, and from the later ones that the capital has rolled into. */
export async function planFacilityCollection(
  sender: Sender,
  { facility, owner, to }: { facility: Address; owner: Address; to: Address },
): Planned<{ asset: Asset; assets: bigint; warnings: string[] }> {
  const { network } = sender
  const seasons = await readSeasons(network, facility, owner)
  const { asset } = seasons[0].facility
  requireNoToken([to], [asset.address, ...Object.values(network.manifest.assets)])
  const calls: PlannedCall[] = []
  let assets = 0n
  for (const season of seasons)
    for (const { layer, collectableAssets } of season.holding.positions) {
      if (collectableAssets === 0n) continue
      const id = encodeLayerId(season.facility.facility, layer)
      const call = facilityCall(network.manifest, `collect ${layer} capital`, 'collect', [id, owner, to])
      await simulateCall(sender, call)
      calls.push(call)
      assets += collectableAssets
    }
  const waiting = seasons.reduce((sum, season) => sum + countWaiting(season), 0n)
  const warning = `${amountText(waiting, asset)} of this wait for your standing order. Once collected, they do not roll. The order stays for what returns later.`
  return { calls, asset, assets, warnings: waiting > 0n ? [warning] : [] }
}
