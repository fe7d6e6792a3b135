/** Each pool is opened, endorsed, funded and subsidised. */

import { amountText } from '@nexus/actions/asset'
import { readIsListed } from '@nexus/cover/onchain/pools/listing'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { readSeller } from '@nexus/cover/onchain/pools/read-seller'
import { findPlaybookRisks } from '@nexus/cover/playbooks/risks'
import { isRecalled } from '@nexus/evidence/recall/code'
import { endorsementCall } from '@nexus/governance/rail/actions/pools'
import { readPoolInForce } from '@nexus/governance/rail/file/pools'
import { findMotion, hasFailed, isUnderWay, listVotedPools, motionKey } from '@nexus/governance/rail/file/proposals'
import { sum } from '@nexus/kit/bigint'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { listingAdvice } from '../../doctor/remedy.ts'
import { wait, warning } from '../../engine/items.ts'
import { badRail } from '../input.ts'
import type { Motion } from '../motion.ts'
import { listPriceDoubts, openPool, poolFileName } from '../open-pool.ts'
import { designContext, type RailPool } from '../pools.ts'
import { listUnmetProjects } from '../projects.ts'
import { amountAt, findExecuted, listTreasuryCalls } from '../state.ts'
import { callsOf, type RailItem } from '../step.ts'
import type { RailWorld } from '../world.ts'
import { holdCapital } from './indices.ts'
import { FEE, findDisabling, plannedFeeBps } from './settings.ts'

const PPM_PER_PERCENT = 10_000

export async function planPools(world: RailWorld): Promise<RailItem[]> {
  const { pools, proposals, year } = world
  const dropped = proposals
    .filter(one => !hasFailed(one))
    .flatMap(({ motions }) => motions)
    .filter(({ key }) => key.startsWith('pool:') && key.endsWith(`:${year}`) && !pools.some(pool => pool.key === key))
  const planned =
    dropped.length === 0
      ? pools
      : pools.filter(({ key, settings }) => settings.id || proposals.some(one => findMotion(one, key)))
  return [
    ...dropped.map(({ key, poolId }) =>
      warning(
        `the file has no playbook ${key.split(':')[1]} any more, but its pool ${poolId} runs on. Under a new name, it would get its money again, so apply opens no other pool of ${year}: put it back until you raise "year"`,
      ),
    ),
    ...(await Promise.all(planned.map(pool => planPool(world, pool)))).flat(),
  ]
}

async function planPool(world: RailWorld, pool: RailPool): Promise<RailItem[]> {
  const { network, rail, proposals } = world
  const { name, key, poolId } = pool
  if (pool.isUnknown)
    return [
      warning(
        `a proposal names a pool ${name} of ${pool.year} that these contracts lack, so apply opens no other: check the manifest and that proposal`,
      ),
    ]
  const isEndorsed = rail?.endorsements.some(one => one.poolId === poolId)
  const withdrawal = poolId && !isEndorsed && endorsementCall(network, 'withdrawEndorsement', poolId)
  const withdrawn = withdrawal && findExecuted(world, withdrawal.to, withdrawal.data)
  if (withdrawn)
    return [
      warning(
        `the members withdrew their endorsement of the pool ${name} by proposal ${withdrawn.number}, so apply proposes nothing for it`,
      ),
    ]
  if (!poolId && world.models.some(one => pool.modelKeys.includes(one.key) && isRecalled(one.component?.status)))
    return [warning(`${name}: apply opens no pool on a model that is suspended or delisted`)]
  const risks = await world.once(`risks ${name}`, () =>
    findPlaybookRisks(world.book, name, {
      ...designContext(world),
      folder: world.folder.at(),
      year: pool.year,
      catalogue: world.catalogue,
    }),
  )
  const warnings = risks.warnings.map(text => warning(`${name}: ${text}`))
  if (risks.neverPays && !poolId) return [...warnings, warning(`${name}: apply opens no pool that can never pay`)]
  const capital = await planUsableCapital(world, pool)
  const isByHand = isEndorsed && !proposals.some(one => one.state === 'executed' && findMotion(one, key))
  return [
    ...warnings,
    ...(poolId ? await listWaits(world, pool, poolId) : await planOpening(world, pool)),
    ...(isByHand ? [] : [endorsement(world, pool)]),
    ...(await Promise.all(capital.map(item => (item.kind === 'motion' ? holdCapital(world, pool, item) : item)))),
    ...planSubsidies(world, pool),
  ]
}

async function planOpening(world: RailWorld, pool: RailPool): Promise<RailItem[]> {
  const { rail, now, seconds } = world
  const { name, year, signal, startsAt, salesEndAt, settings } = pool
  if (now + seconds.min >= startsAt)
    return [
      warning(
        `it is too late for the pool ${name} of ${year}: deposits end on ${formatUtcSeconds(startsAt)}. Raise "year"${pool.plan && !settings.salesFrom ? '' : `, or write a later pools.${name}.salesFrom`}`,
      ),
    ]
  const doubts = (await listPriceDoubts(world, pool)).map(doubt => warning(`${name}: ${doubt}`))
  if (!rail) return doubts
  // Whoever opens a pool pays its manager's bond.
  if (!world.canPropose && world.sender !== pool.manager) return [wait(`the clerk applies, to open the pool ${name}`)]
  const unmet = pool.moved.length > 0 ? await listUnmetProjects({ ...world, rail }, signal, year) : []
  if (unmet.length > 0) return unmet.map(wait)
  const bond =
    settings.complaintBond && settings.complaintBond !== '0'
      ? `; you pay what its seller's bond lacks of ${settings.complaintBond}`
      : ''
  const text = `open the pool ${poolFileName(pool)}, on sale from ${formatUtcSeconds(startsAt)} to ${formatUtcSeconds(salesEndAt)}${bond}`
  return [...doubts, { kind: 'change', text, run: clerk => openPool(world, pool, rail.treasury, clerk) }]
}

async function listWaits(world: RailWorld, pool: RailPool, poolId: Hex): Promise<RailItem[]> {
  const { network, rail, now } = world
  const { name, manager, seller, startsAt, salesEndAt } = pool
  if (now >= salesEndAt) return []
  const waits: string[] = []
  const during = `from ${formatUtcSeconds(startsAt)} to ${formatUtcSeconds(salesEndAt)}`
  if (manager !== rail?.timelock && !(await readSeller(network, poolId)))
    waits.push(`its seller ${manager} accepts the pool: nexus pool accept ${poolId}`)
  if (pool.capitalAssets === 0n && pool.opened?.juniorAssets === 0n)
    waits.push(
      `investors deposit before ${formatUtcSeconds(startsAt)}, or nothing can be sold: nexus pool deposit ${poolId} --amount AMOUNT`,
    )
  if (pool.subsidyPercent > 0 || pool.settings.seller)
    waits.push(
      `${seller} sells the covers for ${pool.places.join(' and ')} ${during}. A list names them by --cover ${poolId}`,
    )
  if ((await readIsListed(network, poolId)) === false) waits.push(listingAdvice({ poolId, startsAt }))
  return waits.map(text => wait(`${name}: ${text}`))
}

function endorsement(world: RailWorld, pool: RailPool): Motion {
  const { key, name, year, poolId, termsHash, moved, places, opened } = pool
  const models = world.models
    .filter(one => pool.modelKeys.includes(one.key) && !findDisabling(world, one))
    .flatMap(one => one.certifiedId ?? [])
  // Endorsed too late for a deposit, it would take its year's place, and pay nothing.
  const isUnfundedPlan = pool.kind !== 'cover' && opened?.juniorAssets === 0n
  const settings = world.rail && { feeBps: plannedFeeBps(world, world.rail), models }
  return {
    kind: 'motion',
    key,
    poolId,
    text: [`endorse the pool ${name} of ${year} (terms ${termsHash})`, ...moved.map(({ words }) => words)].join('; '),
    createCalls: poolId && callsOf(world, { kind: 'endorse', poolId }, settings),
    readNotes: async () =>
      (opened?.terms.offers.slice(0, places.length) ?? []).map(
        ({ premiumPpm }, n) =>
          `The premium of ${name} in ${places[n]} is ${premiumPpm / PPM_PER_PERCENT} % of the sum insured`,
      ),
    requires: [FEE, ...pool.modelKeys],
    deadline: poolId && !isUnfundedPlan ? pool.salesEndAt : pool.startsAt,
    ifTooLate: isUnfundedPlan ? `write a later pools.${name}.salesFrom` : undefined,
  }
}

/** Also what members have proposed without the file. */
const listPromised = (world: RailWorld) =>
  listTreasuryCalls(
    world,
    world.proposals.filter(one => !hasFailed(one)),
  )

/** Payees get the budgets of their pool's vote. So a later edit of a budget neither adds capital nor cuts it. */
async function planUsableCapital(world: RailWorld, pool: RailPool): Promise<RailItem[]> {
  const { network, proposals, asset, now } = world
  const { name, year, plan, poolId, settings, capitalAssets, startsAt } = pool
  const voted = listVotedPools(proposals.filter(one => !hasFailed(one))).find(one => one.poolId === poolId)
  const inForce = plan && voted && now < startsAt ? await readPoolInForce(network, voted) : null
  const budgetAssets = sum(inForce?.stages.map(stage => stage.budgetAssets) ?? [])
  if (budgetAssets === 0n || budgetAssets === capitalAssets) return planCapital(world, pool)
  const kept = warning(
    `${name}: apply buys the budgets of the pool's vote for its payees, at most ${amountText(budgetAssets, asset)} in ${year}. An edited budget holds from the next year; to pay more now, add another plan`,
  )
  // A stated capital is the file's own choice, as for a manager who buys by hand.
  if (settings.capital) return [...(capitalAssets > budgetAssets ? [kept] : []), ...planCapital(world, pool)]
  return [kept, ...planCapital(world, { ...pool, capitalAssets: budgetAssets })]
}

function planCapital(world: RailWorld, { key, name, year, poolId, capitalAssets, startsAt }: RailPool): RailItem[] {
  const promised = sum(
    listPromised(world).map(call =>
      call.functionName === 'deposit' && poolId && call.args[1] === BigInt(poolId) ? call.args[2] : 0n,
    ),
  )
  const assets = capitalAssets - promised
  if (assets < 0n)
    return [
      warning(
        `the treasury gives the pool ${name} ${amountText(promised, world.asset)}, more than the file says: a deposit stays until the pool ends`,
      ),
    ]
  if (assets === 0n) return []
  return [
    {
      kind: 'motion',
      key: motionKey('capital', name, year),
      text: `put ${amountText(assets, world.asset)}${promised > 0n ? ' more' : ''} into the pool ${name} of ${year}, where payouts can take all of it`,
      createCalls: poolId && callsOf(world, { kind: 'fundPlan', poolId, assets }),
      assets,
      requires: [key],
      deadline: startsAt,
      isDifference: true,
    },
  ]
}

function planSubsidies(world: RailWorld, pool: RailPool): RailItem[] {
  const { name, places, opened, settings } = pool
  const { subsidy } = settings
  if (subsidy === undefined) return []
  const sponsored = [...places.entries()].filter(
    ([n]) => !opened || opened.terms.offers[n]?.sponsor === world.rail?.treasury,
  )
  if (sponsored.length === 0)
    return [warning(`pools.${name}.subsidy has no effect: no offer of that pool has the treasury as its sponsor`)]
  return sponsored.flatMap(([n, place]) => {
    const amount = typeof subsidy === 'string' ? subsidy : new Map(Object.entries(subsidy)).get(place)
    if (amount === undefined) throw badRail(world.fileName, `pools.${name}.subsidy lacks an amount for "${place}"`)
    return planSubsidy(world, pool, n, amountAt(world, `pools.${name}.subsidy`, amount))
  })
}

function planSubsidy(world: RailWorld, pool: RailPool, offer: number, wantedAssets: bigint): RailItem[] {
  const { key, name, year, poolId, seller, places, salesEndAt } = pool
  const coverId = poolId && coverIdOf(poolId, offer)
  const fundings = world.proposals
    .filter(one => !hasFailed(one))
    .flatMap(proposal =>
      listTreasuryCalls(world, [proposal]).flatMap(({ functionName, args }) =>
        functionName === 'subsidise' && coverId && args[1] === BigInt(coverId)
          ? { proposal, seller: args[2], assets: args[3] }
          : [],
      ),
    )
  const missing = wantedAssets - sum(fundings.map(one => one.assets))
  const assets = missing > 0n ? missing : 0n
  const last = fundings.at(-1)
  const isOtherSeller = last !== undefined && last.seller !== seller
  if (isOtherSeller && last.proposal.fileHash === null)
    return [
      warning(
        `proposal ${last.proposal.number} ${isUnderWay(last.proposal) ? 'names' : 'named'} ${last.seller} as the seller, and apply does not undo that: correct pools.${name}.seller`,
      ),
    ]
  if (assets === 0n && !isOtherSeller) return []
  const percent = (pool.opened?.terms.offers[offer]?.subsidyBps ?? Math.round(pool.subsidyPercent * 100)) / 100
  return [
    {
      kind: 'motion',
      key: motionKey('subsidy', name, year, offer),
      text: `set ${amountText(assets, world.asset)}${last ? ' more' : ''} aside for ${percent} % of the premiums of ${name} in ${places[offer]}, for covers that ${seller} sells`,
      createCalls: coverId && callsOf(world, { kind: 'subsidise', coverId, assets, seller }),
      assets,
      requires: [key],
      deadline: salesEndAt,
      isDifference: true,
    },
  ]
}
