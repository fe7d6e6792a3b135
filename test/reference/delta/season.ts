/** The clerks' own plan for a year: they open the pools, and the city sells. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { expect } from 'chai'
import { configure } from '../../more/support/installed-network.ts'
import { strike } from '../engine/faults.ts'
import { applyNetwork, startNode } from '../engine/network.ts'
import { attempt, run, type } from '../engine/people.ts'
import { passTime, waitUntil } from '../engine/time.ts'
import { sum, YEARS } from '../engine/troubles.ts'
import { computeFunds, DOLLAR } from './checker.ts'
import { applyRail, FILES, findPlan, passVotes } from './council.ts'
import { startStation } from './gauges.ts'
import { RATE } from './schedule.ts'
import { KEEPER_DUTIES } from './set-up.ts'
import { type City, RAILS, type Rail } from './world.ts'

/** A flood season has one phase, in which every fault can strike. */
export const LAST_PHASE = 2

/** In the second year, the city has a second offer behind its dyke. */
export const listCoverIds = (world: City, rail: Rail, year: number): bigint[] =>
  (rail === 'city' && year > YEARS[0] ? [2n, 3n] : [2n]).map(n => BigInt(findPlan(world, rail).pools.flood) + n)

export function readCovers(world: City, rail: Rail, year: number) {
  const { network } = world
  const pools = { address: network.read('manifest.json').contracts.CoverPools, abi: coverPoolsAbi }
  const ids = listCoverIds(world, rail, year)
  return Promise.all(
    ids.map(id => network.chain.client.readContract({ ...pools, functionName: 'coverOf', args: [id] })),
  )
}

export async function openPools(world: City, year: number): Promise<void> {
  const { network, sites, clerks } = world
  for (const rail of RAILS) configure(network, FILES[rail], { year, signals: { river: { gauges: sites } } })
  if (year > YEARS[0]) await run(world, 'rail attest dyke --rail 1 --holds "4.4 m" --yes', 'engineer')
  for (const rail of RAILS) await applyRail(world, rail)
  if (year === YEARS[0])
    await run(
      world,
      `residents load ${findPlan(world).register} households.csv --secret residents.secret --yes`,
      clerks.city,
    )
}

export async function endorsePools(world: City): Promise<void> {
  await passVotes(world)
  await applyRail(world)
}

export async function openSale(world: City, year: number): Promise<void> {
  const { network, pawapay, schedule, habits } = world
  await applyNetwork(world, { rails: ['rail.services.json'] })
  await passTime(world, `${year}-03-01`)
  if (year === YEARS[0]) {
    await network.stopProcess('watcher')
    for (const topic of KEEPER_DUTIES) habits.delete(topic)
    await startNode(world)
  }
  await startStation(world)
  await pawapay.plant({ type: 'top-up', amount: `${(2 * RATE * computeFunds(schedule).insured) / DOLLAR}` })
}

export async function sellCovers(world: City, year: number): Promise<void> {
  const bridge = `--bridge http://127.0.0.1:${world.port + portOffsets.payments} --token-file node/payments/sales.token`
  const sale = `fiat sell --list households.csv --consent forms --by clerk ${bridge}${year > YEARS[0] ? ' --column place=area' : ''}`
  await waitUntil(world, 'the bridge to offer the pool', async () => {
    const { status, stdout, stderr } = await attempt(world, `${sale} --dry-run`)
    expect(status, stdout + stderr).to.equal(0)
  })
  await type(world, sale)
  await strike(world, year, LAST_PHASE, 'sale')
  await waitUntil(
    world,
    'every household to be insured',
    async () => {
      const sold = sum((await readCovers(world, 'city', year)).map(one => Number(one.soldAssets)))
      const { insured } = computeFunds(world.schedule)
      // An outage can end a sale with a refund. The clerk then asks those households again.
      if (sold < insured && world.struck.size > 0 && world.pace.quietTicks > 4) await attempt(world, `${sale} --retry`)
      expect(sold).to.equal(insured)
    },
    3,
  )
}
