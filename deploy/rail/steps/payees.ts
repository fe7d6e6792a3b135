/** The members vote on each plan's payees, and its manager then buys their covers. */

import { amountText } from '@nexus/actions/asset'
import { planGroupPurchase } from '@nexus/cover/onchain/pools/buy'
import { compareWithHoldings } from '@nexus/cover/onchain/pools/insured-members'
import type { Household } from '@nexus/cover/terms/distribution/households'
import { type PoolInForce, readPoolInForce, type StageInForce, stageText } from '@nexus/governance/rail/file/pools'
import {
  findMotion,
  hasFailed,
  isUnderWay,
  listVotedPools,
  motionKey,
  oneLine,
  PAYEES,
  payeesHashIn,
} from '@nexus/governance/rail/file/proposals'
import { sum } from '@nexus/kit/bigint'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { wait, warning } from '../../engine/items.ts'
import { yearOf } from '../days.ts'
import type { Motion } from '../motion.ts'
import { copyName, isSameList, type PayeeList, readCopies, readPayeeTable, shareBudget, writeCopy } from '../payees.ts'
import type { RailPool } from '../pools.ts'
import { type Clerk, type RailItem, refusalText, refuseUnmeasured, send } from '../step.ts'
import type { RailWorld } from '../world.ts'

/** A correction holds up the purchase until so long before the sales end. The list that was voted on is then better than none. */
const LAST_CALL_SECONDS = DAY

interface ListPlan {
  items: RailItem[]
  /** The table differs from the list in force, and the members may still agree to that. */
  isBeingCorrected?: boolean
}

/** Purchases follow the votes, and not the file. So they go on after a plan is edited, renamed or renewed. */
export async function planPayees(world: RailWorld): Promise<RailItem[]> {
  const { network, proposals, pools, folder, now } = world
  const isCover = (poolId: string) => pools.some(pool => pool.poolId === poolId && !pool.plan)
  const voted = listVotedPools(proposals.filter(({ state }) => state === 'executed')).filter(
    ({ year, poolId }) => year >= Math.min(world.year, yearOf(now)) && !isCover(poolId),
  )
  const inForce = (await Promise.all(voted.map(one => readPoolInForce(network, one)))).flatMap(one => one ?? [])
  const copies = readCopies(folder)
  const lists = new Map<string, ListPlan>()
  for (const pool of pools) {
    const own = inForce.find(({ poolId }) => poolId === pool.poolId)
    if (!pool.plan) continue
    const list = isBoughtByHand(world, pool, own)
      ? { items: listHandSteps(world, pool) }
      : await planList(world, pool, pool.plan.payees, own, copies).catch(error => ({
          items: [warning(`${pool.name}: its payees cannot be read: ${refusalText(error)}`)],
          isBeingCorrected: true,
        }))
    lists.set(pool.poolId ?? pool.key, list)
  }
  const purchases = inForce.flatMap(pool =>
    pool.stages.map(stage => planStage(world, pool, stage, copies, lists.get(pool.poolId)?.isBeingCorrected)),
  )
  return [...[...lists.values()].flatMap(({ items }) => items), ...(await Promise.all(purchases)).flat()]
}

/** Apply knows neither the offers of an insurer, nor the terms of a pool that was endorsed without the file. */
const isBoughtByHand = ({ rail }: RailWorld, { settings, manager, poolId }: RailPool, inForce?: PoolInForce) =>
  settings.id !== undefined ||
  manager === rail?.timelock ||
  (!inForce && rail?.endorsements.some(one => one.poolId === poolId))

function listHandSteps({ now, asset }: RailWorld, { name, plan, poolId, manager, startsAt, salesEndAt }: RailPool) {
  if (!plan || !poolId || now >= salesEndAt) return []
  return plan.stages.map(({ budget }, n) =>
    wait(
      `${name}: from ${formatUtcSeconds(startsAt)} to ${formatUtcSeconds(salesEndAt)}, ${manager} names who is paid ${budget}, from ${plan.payees} (docs/how-to/early-action.md): nexus pool buy ${poolId} --offer ${n} --amount "AMOUNT ${asset.symbol}" --list LIST`,
    ),
  )
}

async function planList(
  world: RailWorld,
  pool: RailPool,
  table: string,
  inForce: PoolInForce | undefined,
  copies: readonly PayeeList[],
): Promise<ListPlan> {
  const { folder, proposals, now, seconds } = world
  const { name, year, salesEndAt } = pool
  const key = motionKey(PAYEES, name, year)
  const last = proposals.findLast(one => findMotion(one, key))
  const lastMotion = last && findMotion(last, key)
  const lastHash = payeesHashIn(lastMotion)
  const votedHash = inForce?.payeesHash
  const isSameTable = lastMotion?.text.includes(oneLine(`in ${table}, whose`))
  const isSettled = now >= salesEndAt || inForce?.stages.every(({ ability }) => ability === 'ready')
  if (isSettled && !copies.some(({ hash }) => hash === votedHash)) return { items: [] }
  // The manager needs only the copy.
  if ((isSettled || isSameTable) && !folder.has(table)) return { items: [] }

  const { payees, warnings, departures } = await world.once(`payees ${table}`, async () =>
    readPayeeTable(folder, table, copies),
  )
  const same = copies.filter(copy => isSameList(copy.payees, payees))
  const isListOf = (hash: unknown) => same.some(copy => copy.hash === hash)
  const warn = (text: string) => ({ items: [warning(`${name}: ${text}`)] })
  if (isListOf(votedHash)) return { items: isSettled ? [] : departures.map(warning) }
  if (lastHash && isSameTable && !isSettled && !copies.some(({ hash }) => hash === lastHash))
    return warn(
      `${table} cannot be compared with the list of proposal ${last?.number}: get ${copyName(lastHash)} from its proposer. If that is lost, rename the table, also in "payees", and the members vote again`,
    )
  if (last && isUnderWay(last))
    return isListOf(lastHash)
      ? { items: departures.map(warning) }
      : warn(`${table} has changed since proposal ${last.number}: apply again once that is executed or has failed`)
  if (now >= salesEndAt)
    return warn(`${table} has changed, but the sales have ended: that holds only from the next year`)
  for (const stage of inForce?.stages ?? [])
    if (inForce && !(await fits(world, inForce, stage, payees))) return warn(heldByOthersText(stage, table))

  const hash = isListOf(lastHash) ? lastHash : same[0]?.hash
  const deadline = salesEndAt - (votedHash ? LAST_CALL_SECONDS : 0)
  const accounts = payees.length === 1 ? 'the account' : `the ${payees.length} accounts`
  const motion: Motion = {
    kind: 'motion',
    key,
    text: `pay the stages of ${name} of ${year} to ${accounts} in ${table}${hash ? `, whose salted hash is ${hash}` : ''}`,
    createCalls: hash && pool.poolId ? async () => [] : undefined,
    requires: [pool.key],
    deadline,
    ifTooLate: `the seller can name payees without a vote, by nexus pool buy ${pool.poolId ?? 'POOL'}`,
    isDifference: true,
    isOutsideFile: true,
  }
  const items: RailItem[] = [...[...warnings, ...departures].map(warning), motion]
  if (!hash)
    items.push({
      kind: 'change',
      text: `keep a salted copy of ${table} in payees/, which the seller of ${name} needs`,
      run: () => writeCopy(folder, payees),
    })
  const isRefused = last && hasFailed(last) && hash === lastHash
  return { items, isBeingCorrected: !isRefused && now + seconds.min < deadline }
}

const heldByOthersText = ({ name, coverId }: StageInForce, list: string): string =>
  `accounts hold more of the stage ${name} than ${list} gives them. Only they can pass the cover ${coverId} on, or give it back with nexus pool cancel if its terms allow that; then apply again`

/** Whether what is left of a stage's budget gives each payee her part. */
async function fits({ network }: RailWorld, pool: PoolInForce, stage: StageInForce, payees: readonly Household[]) {
  const { coverId, budgetAssets, namedAssets } = stage
  if (namedAssets === 0n) return true
  const members = shareBudget(budgetAssets, payees)
  const { missing } = await compareWithHoldings({ ...network, manifest: pool.manifest }, { coverId, members })
  return namedAssets + sum(missing.map(({ sumInsuredAssets }) => sumInsuredAssets)) <= budgetAssets
}

async function planStage(
  world: RailWorld,
  pool: PoolInForce,
  stage: StageInForce,
  copies: readonly PayeeList[],
  isBeingCorrected = false,
): Promise<RailItem[]> {
  const { now, proposals } = world
  const { name, year, payeesHash, salesEndAt, manifest, opened } = pool
  const { manager, startsAt, asset } = opened
  const { coverId, budgetAssets, namedAssets, ability } = stage
  if (ability === 'ready') return []
  if (ability !== 'awaits-payees' || !payeesHash) return [warning(stageText(pool, stage))]

  const text = `buy the stage ${stage.name} of ${name} for its payees: ${amountText(budgetAssets - namedAssets, asset)}`
  const applies = (from: number) =>
    `${name}: from ${formatUtcSeconds(from)} to ${formatUtcSeconds(salesEndAt)}, its seller ${manager} applies, with ${copyName(payeesHash)} in the folder, to ${text}`
  if (now < startsAt || (world.sender ?? manager) !== manager) return [wait(applies(startsAt))]
  const lastCallAt = salesEndAt - LAST_CALL_SECONDS
  const isInVote = proposals.some(one => isUnderWay(one) && findMotion(one, motionKey(PAYEES, name, year)))
  if ((isBeingCorrected || isInVote) && now < lastCallAt)
    return [wait(`${applies(lastCallAt)}. It can apply earlier once the members have agreed to the corrected table`)]
  const list = copies.find(({ hash }) => hash === payeesHash)
  if (!list)
    return [warning(`${stageText(pool, stage)}. ${copyName(payeesHash)} is missing or edited: get it from the clerk`)]
  if (!(await fits(world, pool, stage, list.payees)))
    return [warning(`${name}: ${heldByOthersText(stage, 'the vote')}`)]

  const members = shareBudget(budgetAssets, list.payees)
  async function run(clerk: Clerk): Promise<void> {
    const buyer = { ...clerk, network: { ...clerk.network, manifest } }
    const overrides = { allowUnmeasured: clerk.allowUnmeasured }
    // The members have voted on exactly this table.
    const purchase = { coverId, members, overrides, allowNewAccounts: true }
    const { calls, findings } = await planGroupPurchase(buyer, purchase).catch(refuseUnmeasured)
    for (const { message } of findings) clerk.say(`Warning: ${name}: ${message}`)
    await send(buyer, calls)
  }
  return [
    { kind: 'change', text, run },
    {
      kind: 'permanent',
      text: `the accounts in ${copyName(payeesHash)} become public, and only they can give the stage ${stage.name} back`,
    },
  ]
}
