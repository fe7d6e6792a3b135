/** Compares the chain and the provider's books with the checker's. */
import { execFile } from 'node:child_process'
import path from 'node:path'
import { promisify } from 'node:util'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { expect } from 'chai'
import type { Address } from 'viem'
import { asStranger } from '../../more/support/stranger.ts'
import { DAY_MS } from '../engine/calendar.ts'
import { readBalance, readEvents } from '../engine/events.ts'
import { applyNetwork, usdc } from '../engine/network.ts'
import { hear, run } from '../engine/people.ts'
import { comparePhones, PROVIDER_LOG } from '../engine/provider.ts'
import { passTime, waitUntil } from '../engine/time.ts'
import { has, isOneOf, pick, sum } from '../engine/troubles.ts'
import { findContracts, listAnchors, listCoverIds, readPayouts, readSlashed } from './chain.ts'
import { BONDS, computeBooks, computeFunds, shareFees } from './checker.ts'
import { findHonest, findSeller, listGenerations, locate } from './generations.ts'
import { countLines } from './runs.ts'
import { findGeneration, isStranded, LIES } from './schedule.ts'
import type { World } from './world.ts'

/** Each collection from a pool rounds off less than one base unit, and timing decides how many there are. */
const MAX_ROUNDING = 4

const readBooks = ({ schedule, seasons }: World) => computeBooks(schedule, seasons)

export const auditPhones = (world: World): void =>
  comparePhones(world.network.file(PROVIDER_LOG), readBooks(world).phones)

export async function auditDonor(world: World): Promise<void> {
  const left = computeFunds(world.schedule).donor - readBooks(world).donorPaid
  await waitUntil(world, "the rest of the donor's budgets to come back", async () =>
    expect(await readBalance(world, world.network.addressIn('donor'))).to.equal(left),
  )
}

/** Timing decides which quorum signs a pack, so the checker is told that. */
export async function auditFees(world: World): Promise<void> {
  const { client } = world.network.chain
  const { feedFees, assets } = world.network.read('manifest.json')
  const [contract, { registry }] = [{ address: feedFees, abi: feedFeesAbi } as const, findContracts(world)]
  const signers = new Map<string, Address[]>()
  const operators = new Set<Address>()
  for (const { aepId, configVersion, signers: bits } of await listAnchors(world)) {
    const [committee] = await client.readContract({ ...registry, functionName: 'configuration', args: [configVersion] })
    signers.set(
      aepId,
      committee.filter((_, n) => (bits >> n) & 1),
    )
    for (const operator of committee) operators.add(operator)
  }
  const ids = world.seasons.filter(one => one.generation === world.ports.length).flatMap(listCoverIds)
  const fees = readBooks(world).fees.slice(-ids.length)
  await waitUntil(world, "each operator's fees", async () => {
    const budgets = await readEvents(world, contract, 'CoverBudgetOpened')
    const covers = ids.map((id, n) => {
      const { args } = budgets.find(one => one.args.coverId === id) ?? {}
      expect(Number(args?.assets ?? 0), `the fees of cover ${n}`).to.equal(fees[n])
      return { fee: pick(fees, n), packs: args?.counted.map(aepId => signers.get(aepId) ?? []) ?? [] }
    })
    const sent = await readEvents(world, contract, 'FeesWithdrawn')
    for (const operator of operators) {
      const own = sent.filter(({ args }) => args.account?.toLowerCase() === operator.toLowerCase())
      const due = await client.readContract({ ...contract, functionName: 'dueOf', args: [assets.USDC, operator] })
      expect(Number(own.reduce((sum, { args }) => sum + (args.assets ?? 0n), due)), operator).to.equal(
        shareFees(covers, operator),
      )
    }
  })
}

export async function auditCapital(world: World): Promise<void> {
  const { network, seasons } = world
  const books = readBooks(world)
  const { facility } = seasons.find(one => one.generation === world.ports.length) ?? expect.fail('no season')
  for (const layer of ['junior', 'senior']) await run(world, `pool collect ${facility} --yes`, layer)
  expect(await readBalance(world, network.addressIn('senior'))).to.equal(books.senior)
  expect(await readBalance(world, network.addressIn('junior'))).to.be.within(books.junior - MAX_ROUNDING, books.junior)
  const holders = listGenerations(world)
    .map(one => network.read(locate(world, one).manifest).contracts)
    .flatMap(({ CoverPools, Facilities }) => [CoverPools, Facilities])
    .concat(seasons.map(one => one.facility))
  expect(sum(await Promise.all(holders.map(one => readBalance(world, one)))), 'locked').to.be.at.most(MAX_ROUNDING)
}

/** When every liability is over, only the bonds of the serving committees are still locked. */
export async function auditBonds(world: World): Promise<void> {
  const { network, schedule, calendar } = world
  await passTime(world, calendar.nowMs() + 91 * DAY_MS)
  if (has(schedule, 'operator-replaced', 'lost-operator', ...LIES)) {
    await hear(world, 'admin', 'staking.withdraw')
    await applyNetwork(world)
  }
  for (const generation of listGenerations(world)) {
    const { operatorBonds, disputeBond, feedFees } = network.read(locate(world, generation).manifest)
    await waitUntil(world, `the bonds of generation ${generation} to be free`, async () => {
      const { paid, released } = await countLines(world)
      expect(released, "the provider's bonds").to.equal(paid)
      expect(await readBalance(world, operatorBonds), "the operators' bonds").to.equal(4 * BONDS.operator)
      expect(await readBalance(world, disputeBond), 'the bonds of disputes').to.equal(0)
    })
    const hasLied = schedule.troubles.some(
      one => isOneOf(LIES, one) && findGeneration(schedule, one.year) === generation,
    )
    const honest = network.addressIn(findHonest(world, generation))
    expect(await readSlashed(world, generation))
      .to.have.length(hasLied ? 3 : 0)
      .and.not.include(honest)
    // Apply refills an operator whose tokens are in a dispute.
    const earned = BONDS.dispute + (hasLied ? 3 * BONDS.reward : 0)
    await waitUntil(world, "the honest operator's money", async () => {
      const sent = await readEvents(world, { address: feedFees, abi: feedFeesAbi }, 'FeesWithdrawn')
      const own = sent.filter(({ args }) => args.account?.toLowerCase() === honest.toLowerCase())
      const fees = sum(own.map(({ args }) => Number(args.assets)))
      expect((await readBalance(world, honest)) - fees).to.be.oneOf([earned, earned + BONDS.dispute])
    })
  }
}

/** Each seller has bought the covers, and has had the farmers' tokens for its shillings. */
export async function auditSellers(world: World): Promise<void> {
  const { network, schedule, seasons } = world
  const { premiums, bonds } = computeFunds(schedule)
  await Promise.all([...world.machines].map(network.stopProcess))
  for (const generation of listGenerations(world)) {
    let [paid, got, carried] = [0, 0, 0]
    for (const [n, season] of seasons.entries()) {
      if (season.generation !== generation) continue
      const [before, after] = [
        computeBooks(schedule, seasons.slice(0, n)),
        computeBooks(schedule, seasons.slice(0, n + 1)),
      ]
      // A key that replaces a stolen one is funded anew.
      if (!schedule.troubles.some(one => one.kind === 'hostile-provider' && one.year === season.year))
        paid += after.farmersPaid - before.farmersPaid
      if (isStranded(schedule, season.year)) continue
      got += after.farmersGot - before.farmersGot
      carried += after.carried - before.carried
    }
    const { book, services } = locate(world, generation)
    await run(world, `${book} fiat withdraw "${usdc(bonds + got - carried)}" --yes`, `${services}payments`)
    expect(await readBalance(world, findSeller(world, generation))).to.equal(premiums - paid + bonds + got - carried)
    expect(await readBalance(world, findContracts(world, generation).runs.address), 'locked').to.be.at.most(carried)
  }
}

const CHECK_PAYOUTS = `
  import { checkPayout } from 'nexus'
  const [options, ...hashes] = process.argv.slice(1)
  for (const hash of hashes) {
    const { ok, steps } = await checkPayout(hash, JSON.parse(options))
    console.log(ok ? 'holds' : hash + JSON.stringify(steps.filter(step => !step.ok)))
  }`

/** The first by the command, and all by the installed SDK. */
export async function reconstructPayouts(world: World): Promise<void> {
  const { network } = world
  const hashes = [...new Set((await readPayouts(world, world.seasons)).map(one => one.transactionHash))]
  const first = await asStranger(network, 'reconstruct', pick(hashes, 0))
  expect(first.status, first.stderr + first.stdout).to.equal(0)
  const { publicStores } = network.read('manifest.json')
  const books = listGenerations(world).map(one => findContracts(world, one).pools.address)
  const options = JSON.stringify({ rpc: network.endpoint.url, packs: publicStores, books })
  const { stdout } = await promisify(execFile)(process.execPath, ['--eval', CHECK_PAYOUTS, options, ...hashes], {
    cwd: path.dirname(network.installed.modules),
    env: { ...network.installed.env, HOME: network.file('stranger') },
  })
  expect(stdout.trim().split('\n').join()).to.equal(hashes.map(() => 'holds').join())
}
