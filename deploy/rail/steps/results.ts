/** The budget of a payment for results is committed to the payees that the members voted on. */

import { amountText } from '@nexus/actions/asset'
import { describePool } from '@nexus/cover/onchain/pools/describe-pool'
import { listDiverted, listPeriods, listUncommitted, planCommitting, sumAssets } from '@nexus/cover/plan/results/commit'
import type { ResultsPlan } from '@nexus/cover/plan/results/read'
import { windowText } from '@nexus/cover/plan/results/words'
import { planFeedLinks } from '@nexus/governance/rail/actions/pools'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Hex, isAddressEqual } from 'viem'
import { wait, warning } from '../../engine/items.ts'
import type { RailPool } from '../pools.ts'
import { readPromised, readSites } from '../results.ts'
import { type Clerk, fact, type RailItem, type RailStep, refuseUnmeasured, send } from '../step.ts'
import type { RailWorld } from '../world.ts'

export const planResults: RailStep = async world => {
  const items: RailItem[] = []
  for (const pool of world.pools) {
    const { name, results, poolId, seasonEndsAt } = pool
    if (!results) continue
    if (world.now < seasonEndsAt)
      items.push(...(await checkMeters(world, pool, results.plan)).map(text => warning(`${name}: ${text}`)))
    if (poolId && world.rail?.endorsements.some(one => one.poolId === poolId))
      items.push(...(await planCommitment(world, pool, poolId)))
    else items.push(...(await planLinks(world, pool)))
  }
  return items
}

/** Each meter has a feed, and the links of many would not fit into one proposal. */
async function planLinks({ network, models }: RailWorld, { name, opened, modelKeys }: RailPool): Promise<RailItem[]> {
  if (!opened || models.some(({ key, certifiedId }) => modelKeys.includes(key) && !certifiedId)) return []
  const calls = await planFeedLinks(network, opened)
  if (calls.length === 0) return []
  return [{ kind: 'change', text: `link the meters of ${name} to their model`, run: clerk => send(clerk, calls) }]
}

async function checkMeters(world: RailWorld, { seasonEndsAt }: RailPool, plan: ResultsPlan): Promise<string[]> {
  return (await readSites(world, plan)).flatMap(({ name, refusal, problem, inspectedUntil, warning: doubt }) => {
    const expires = inspectedUntil !== null && inspectedUntil < seasonEndsAt
    const texts = [
      refusal && `is refused: ${refusal}`,
      problem && `earns nothing: ${problem}`,
      expires && `earns nothing after ${formatUtcSeconds(inspectedUntil)}, unless it is inspected again before that`,
      doubt && `is not its payee's: ${doubt}`,
    ]
    return texts.flatMap(text => (text ? `the meter ${name} ${text}` : []))
  })
}

async function planCommitment(world: RailWorld, { name, manager, opened }: RailPool, poolId: Hex): Promise<RailItem[]> {
  if (!opened) return []
  const { network, now, asset, sender } = world
  const promised = await readPromised(world, poolId)
  const lacking = await listUncommitted(network, promised)
  const due = lacking.filter(({ period }) => now < Math.min(period.from, opened.endsAt))
  const notes = [
    fact(`${name}: anyone can see what each meter earns: nexus plan report ${poolId}`),
    ...listPeriods(lacking.filter(one => !due.includes(one))).map(period =>
      warning(`${name}: the budget of ${windowText(period)} was not committed in time, and returns to the treasury`),
    ),
    ...(await listDiverted(network, promised)).map(({ period, payee, holder }) =>
      warning(`${name}: ${manager} committed ${windowText(period)} to ${holder}, but the members voted for ${payee}`),
    ),
  ]
  if (now >= opened.endsAt) return notes
  const amount = amountText(sumAssets(due), asset)
  if (now >= opened.startsAt && opened.juniorAssets < sumAssets(promised))
    return [...notes, warning(`${name} cannot pay: its pool did not get its budget before deposits ended`)]
  const text = due.length > 0 ? `commit ${amount} of ${name} to its payees` : `end the sales of ${name}`
  if (now < opened.startsAt || (sender && !isAddressEqual(sender, manager))) {
    const until = Math.min(opened.endsAt, ...due.map(({ period }) => period.from))
    const during = `from ${formatUtcSeconds(opened.startsAt)} to ${formatUtcSeconds(until)}`
    return [...notes, wait(`${during}, ${manager} applies this file, to ${text}`)]
  }
  async function run(clerk: Clerk): Promise<void> {
    const pool = await describePool(network, poolId)
    await send(clerk, (await planCommitting(network, pool, promised, clerk).catch(refuseUnmeasured)).calls)
  }
  return [...notes, { kind: 'change', text, run }]
}
