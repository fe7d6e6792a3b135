/** Money that waits for a holder, the deadlines at which it would go elsewhere, and a manager's pool that lacks capital. */

import { assetAt, isListedAsset } from '@nexus/actions/asset'
import { type Duty, type DutyArea, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { nameValue } from '@nexus/actions/names'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { sum } from '@nexus/kit/bigint'
import { amountValue } from '@nexus/kit/message'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, getContractAddress, type Hex, isAddressEqual, toHex } from 'viem'
import { readClaimWindow } from '../distribution/claim-window.ts'
import { moneyOf } from '../distribution/read.ts'
import { countWaiting } from '../facilities/invest.ts'
import { describeFacility, facilitiesContract, hasFacilities, readHolding } from '../facilities/read.ts'
import { readReceivedTokens } from '../pools/holdings.ts'
import { coverIdOf, coverPoolsOf, isCoverId, poolIdOf } from '../pools/read.ts'
import { allotToMembers, buyForGroup, collectFromGroup, joinGroup } from '../shared-limits/declared.ts'
import {
  buyCover,
  buyForMembers,
  collectFromFacility,
  collectFromPool,
  depositCapital,
  payHouseholds,
  stopStandingOrder,
} from './declared.ts'
import { say } from './messages.ts'

const collect: DutyKind = { name: 'holder.collect', role: 'holder', action: collectFromPool }
const collectCapital: DutyKind = { name: 'holder.collectFromFacility', role: 'holder', action: collectFromFacility }
const checkOrder: DutyKind = { name: 'holder.checkOrder', role: 'holder', action: stopStandingOrder }
const fund: DutyKind = { name: 'holder.fundPool', role: 'holder', action: depositCapital }
const buy: DutyKind = { name: 'holder.buyForGroup', role: 'holder', action: buyForGroup }
const pay: DutyKind = { name: 'holder.payHouseholds', role: 'holder', action: payHouseholds, hasOwnForm: true }

/** Anyone can give an account a cover in a false token, so only the manifest's tokens count. */
async function findInPool(
  { chain, account, readItem }: DutyContext,
  poolId: Hex,
  ids: readonly Hex[],
): Promise<Duty[]> {
  const pools = coverPoolsOf(chain.manifest)
  const amounts = await Promise.all(
    ids.map(id => chain.client.readContract({ ...pools, functionName: 'collectable', args: [BigInt(id), account] })),
  )
  const [only, another] = ids.filter((_, n) => amounts[n] !== 0n)
  if (!only) return []
  const { asset } = await chain.client.readContract({ ...pools, functionName: 'poolOf', args: [BigInt(poolId)] })
  if (!isListedAsset(chain.manifest, asset)) return []
  const amount = amountValue(sum(amounts), await assetAt(chain, asset))
  const isOneCover = !another && isCoverId(BigInt(only))
  // A pool goes by its first offer. Few accounts have this duty, so pages load the names only for them.
  const name = await readItem(`the name of pool ${poolId}`, async () =>
    (await import('./cover-name.ts')).readCoverName(chain, isOneCover ? only : coverIdOf(poolId, 0)),
  )
  return [
    toDuty(collect, poolId, {
      task: say('collectTask', { amount }),
      headline: isOneCover
        ? say('collectOnCover', { amount, cover: nameValue(name, only) })
        : say('collectOnPool', { amount, pool: nameValue(name, poolId) }),
      ifSilent: say('collectSilent'),
      deadline: null,
      page: isOneCover ? `#/cover/${only}` : `#/pool/${poolId}`,
      input: { pool: poolId, owner: account },
    }),
  ]
}

async function findInFacility({ chain, account, now }: DutyContext, address: Address): Promise<Duty[]> {
  const holding = await readHolding(chain, address, account)
  const dueAssets = sum(holding.positions.map(one => one.collectableAssets))
  if (dueAssets === 0n && !holding.hasStandingOrder) return []
  const facility = await describeFacility(chain, address)
  const { asset, next } = facility
  if (!facility.isAssetListed) return []
  const common = { page: `#/facility/${address}`, input: { facility: address } }
  const duties: Duty[] = []
  if (dueAssets > 0n && countWaiting({ facility, holding }) === 0n)
    duties.push(
      toDuty(collectCapital, address, {
        ...common,
        input: { ...common.input, owner: account },
        task: say('collectTask', { amount: amountValue(dueAssets, asset) }),
        ifSilent: say('collectSilent'),
        deadline: null,
      }),
    )
  // The curator can name another one, which starts the notice again.
  if (holding.hasStandingOrder && next && now < next.rollsFrom)
    duties.push(
      toDuty(checkOrder, `${address}:${next.facility}`, {
        ...common,
        task: say('orderTask', { amount: amountValue(sum(holding.positions.map(one => one.depositedAssets)), asset) }),
        ifSilent: say('orderSilent'),
        deadline: next.rollsFrom,
      }),
    )
  return duties
}

/** The chain knows a list only by its root, so the duty is with whoever bought a cover for it. */
async function listOwnDistributions({ chain: { client, manifest }, account }: DutyContext) {
  if (!manifest.distributions || !manifest.contracts?.['CoverPools']) return []
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const opened = await readEvents(client, {
    ...range,
    address: manifest.distributions,
    abi: distributionFactoryAbi,
    eventName: 'DistributionOpened',
    args: { asset: Object.values(manifest.assets) },
  })
  if (opened.length === 0) return []
  const bought = await readEvents(client, {
    ...range,
    ...coverPoolsOf(manifest),
    eventName: 'CoverBought',
    args: { payer: account },
  })
  const holders = new Set(bought.map(({ args }) => args.holder))
  return opened
    .map(({ args }) => ({ ...args, holder: getContractAddress({ from: args.distribution, nonce: 1n }) }))
    .filter(({ holder }) => holders.has(holder))
}

type Opened = Awaited<ReturnType<typeof listOwnDistributions>>[number]

async function findInDistribution({ chain }: DutyContext, opened: Opened): Promise<Duty[]> {
  const { distribution, holder, asset, depth, claimsEndAt } = opened
  const terms = { asset, depth, claimsEndAt, root: `0x${opened.root.toString(16)}` } as const
  const at = { distribution, holder, isOpen: true }
  const [money, [, payments]] = await Promise.all([
    moneyOf(chain, terms, at),
    chain.client.readContract({ address: distribution, abi: distributionAbi, functionName: 'collected' }),
  ])
  // Rounding leaves less than one base unit of each payment for each place of the list.
  const dustAssets = 2n ** BigInt(depth) * BigInt(payments)
  if (money.waiting + money.unclaimed <= dustAssets) return []
  const { isOver, restAssets, endsAt } = await readClaimWindow(chain, terms, at, money)
  const assets = money.waiting + money.unclaimed - restAssets
  if (isOver || assets <= dustAssets) return []
  return [
    toDuty(pay, distribution, {
      task: say('householdsTask', { amount: amountValue(assets, await assetAt(chain, asset)) }),
      ifSilent: say('householdsSilent'),
      deadline: endsAt,
      page: '#/claim',
      input: {},
    }),
  ]
}

async function listFacilitiesOf({ chain: { client, manifest }, account }: DutyContext): Promise<Address[]> {
  if (!hasFacilities(manifest)) return []
  const deposits = await readEvents(client, {
    ...facilitiesContract(manifest),
    eventName: 'CapitalDeposited',
    args: { account },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  return [...new Set(deposits.map(({ args }) => args.facility))]
}

/** Anyone can name any manager, so only pools that the account has accepted count. */
async function findUnfundedPools({ chain, account, now, readItem }: DutyContext): Promise<Duty[]> {
  const pools = coverPoolsOf(chain.manifest)
  const accepted = await readEvents(chain.client, {
    ...pools,
    eventName: 'PoolAccepted',
    args: { manager: account },
    fromBlock: BigInt(chain.manifest.deployedAtBlock),
    strict: true,
  })
  const found = accepted.map(async ({ args }): Promise<Duty[]> => {
    const pool = await chain.client.readContract({ ...pools, functionName: 'poolOf', args: [args.poolId] })
    if (now >= pool.startsAt || pool.juniorAssets + pool.seniorAssets > 0n) return []
    const poolId = toHex(args.poolId, { size: 32 })
    const name = await readItem(`the name of pool ${poolId}`, async () =>
      (await import('./cover-name.ts')).readCoverName(chain, coverIdOf(poolId, 0)),
    )
    return [
      toDuty(fund, poolId, {
        task: say('fundTask', { pool: nameValue(name, poolId) }),
        ifSilent: say('fundSilent'),
        deadline: pool.startsAt,
        page: `#/pool/${poolId}`,
        input: { pool: poolId },
      }),
    ]
  })
  return (await Promise.all(found)).flat()
}

async function findUnboughtGroups({ chain, account, now, readItem }: DutyContext): Promise<Duty[]> {
  if (!chain.manifest.contracts?.['SharedLimits']) return []
  const { findGroup, listGroups } = await import('../shared-limits/read.ts')
  const own = (await listGroups(chain)).filter(({ seller }) => isAddressEqual(seller, account))
  const found = own.map(async ({ coverId }): Promise<Duty[]> => {
    const args = [BigInt(poolIdOf(coverId))] as const
    const pool = await chain.client.readContract({ ...coverPoolsOf(chain.manifest), functionName: 'poolOf', args })
    // The pool has one offer, so it ends with that sale. A pool without any capital has its own duty.
    if (now >= pool.endsAt || pool.juniorAssets === 0n) return []
    const group = await findGroup(chain, coverId)
    if (!group || group.heldAssets >= group.limitAssets) return []
    const step = await (await import('../shared-limits/next-step.ts')).findSellerStep(chain, coverId, group.limitAssets)
    if (!step) return []
    const name = await readItem(`the name of cover ${coverId}`, async () =>
      (await import('./cover-name.ts')).readCoverName(chain, coverId),
    )
    const { poolId, asset } = step.pool
    if (step.kind === 'fund')
      return [
        toDuty(fund, poolId, {
          task: say('fundGroupTask', { amount: amountValue(step.lackingAssets, asset), pool: nameValue(name, poolId) }),
          ifSilent: say('fundSilent'),
          deadline: pool.startsAt,
          page: `#/pool/${poolId}`,
          input: { pool: poolId },
        }),
      ]
    return [
      toDuty(buy, coverId, {
        task: say('buyForGroupTask', { cover: nameValue(name, coverId) }),
        ifSilent: say('buyForGroupSilent'),
        deadline: pool.endsAt,
        page: `#/cover/${coverId}`,
        input: { cover: coverId },
      }),
    ]
  })
  return (await Promise.all(found)).flat()
}

async function findDuties(context: DutyContext): Promise<Duty[]> {
  const { chain, account, readItem } = context
  const hasPools = chain.manifest.contracts?.['CoverPools'] !== undefined
  const [ids = [], facilities = [], distributions = []] = await Promise.all([
    readItem('covers and deposits', async () => (hasPools ? readReceivedTokens(chain, account) : [])),
    readItem('facilities', () => listFacilitiesOf(context)),
    readItem('lists of households', () => listOwnDistributions(context)),
  ])
  const found = await Promise.all([
    readItem('pools without capital', async () => (hasPools ? findUnfundedPools(context) : [])),
    readItem('groups without their cover', () => findUnboughtGroups(context)),
    ...[...Map.groupBy(ids, poolIdOf)].map(([poolId, own]) =>
      readItem(`pool ${poolId}`, () => findInPool(context, poolId, own)),
    ),
    ...facilities.map(facility => readItem(`facility ${facility}`, () => findInFacility(context, facility))),
    ...distributions.map(one => readItem(`list ${one.distribution}`, () => findInDistribution(context, one))),
  ])
  return found.flatMap(duties => duties ?? [])
}

const kinds = [collect, collectCapital, checkOrder, fund, buy, pay]

const actions = [
  ...kinds.map(kind => kind.action),
  buyCover,
  buyForMembers,
  joinGroup,
  allotToMembers,
  collectFromGroup,
]

export const holderArea: DutyArea = { title: say('title'), kinds, actions, findDuties }
