/** Compares the chain and the provider's books with the checker's. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { expect } from 'chai'
import type { Address } from 'viem'
import { asStranger } from '../more/support/stranger.ts'
import {
  findContracts,
  findSeller,
  listAnchors,
  listCoverIds,
  readEvents,
  readPayouts,
  readSlashed,
  waitUntil,
} from './chain.ts'
import { BONDS, computeBooks, computeFunds, shareFees, sum } from './checker.ts'
import { type Alarm, readStatus, run } from './people.ts'
import { countLines } from './runs.ts'
import { pick } from './schedule.ts'
import { applyNetwork, usdc } from './set-up.ts'
import { HOUR_MS } from './time.ts'
import type { World } from './world.ts'

/** Each collection from a pool rounds off less than one base unit, and timing decides how many there are. */
const MAX_ROUNDING = 4

const readBooks = ({ schedule, seasons }: World) => computeBooks(schedule, seasons)
const readBalance = async ({ network }: World, account: Address) => Number(await network.balanceOf(account))

/** A premium that went back counts as not paid. */
export function auditPhones(world: World): void {
  const { wallet, payouts } = world.pawapay
  const phones = [...Map.groupBy(wallet.entries, one => one.phone)].map(([phone, entries]) => [
    phone,
    {
      paidCents: sum(entries.map(one => (payouts.has(one.id) ? 0 : one.cents))),
      gotCents: sum(entries.map(one => (payouts.has(one.id) ? -one.cents : 0))),
    },
  ])
  const [actual, expected] = [Object.fromEntries(phones), readBooks(world).phones]
  for (const phone of Object.keys({ ...actual, ...expected }))
    expect(JSON.stringify(actual[phone]), `the phone ${phone}`).to.equal(JSON.stringify(expected[phone]))
}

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
  const { fees } = readBooks(world)
  await waitUntil(world, "each operator's fees", async () => {
    const budgets = await readEvents(world, contract, 'CoverBudgetOpened')
    const covers = world.seasons.flatMap(listCoverIds).map((id, n) => {
      const { args } = budgets.find(one => one.args.coverId === id) ?? {}
      expect(Number(args?.assets ?? 0), `the fees of cover ${n}`).to.equal(fees[n])
      return { fee: pick(fees, n), packs: args?.counted.map(aepId => signers.get(aepId) ?? []) ?? [] }
    })
    for (const operator of operators) {
      const due = await client.readContract({ ...contract, functionName: 'dueOf', args: [assets.USDC, operator] })
      expect(Number(due), operator).to.equal(shareFees(covers, operator))
    }
  })
}

export async function auditCapital(world: World): Promise<void> {
  const { network, seasons } = world
  const books = readBooks(world)
  const { contracts } = network.read('manifest.json')
  for (const layer of ['junior', 'senior']) await run(world, `pool collect ${seasons[0]?.facility} --yes`, layer)
  expect(await readBalance(world, network.addressIn('senior'))).to.equal(books.senior)
  expect(await readBalance(world, network.addressIn('junior'))).to.be.within(books.junior - MAX_ROUNDING, books.junior)
  const holders = [contracts.CoverPools, contracts.Facilities, ...seasons.map(one => one.facility)]
  expect(sum(await Promise.all(holders.map(one => readBalance(world, one)))), 'locked').to.be.at.most(MAX_ROUNDING)
}

/** When every liability is over, only the bonds of the serving committee are still locked. */
export async function auditBonds(world: World): Promise<void> {
  const { network, schedule, calendar } = world
  const { operatorBonds, disputeBond } = network.read('manifest.json')
  const has = (kind: string) => schedule.troubles.some(one => one.kind === kind)
  await calendar.skip(91 * 24 * HOUR_MS)
  if (has('lie') || has('operator-replaced')) await applyNetwork(world)
  await waitUntil(world, 'the bonds to be free', async () => {
    const { paid, released } = await countLines(world)
    expect(released, "the provider's bonds").to.equal(paid)
    expect(await readBalance(world, operatorBonds), "the operators' bonds").to.equal(4 * BONDS.operator)
    expect(await readBalance(world, disputeBond), 'the bonds of disputes').to.equal(0)
  })
  const honest = network.addressIn('node/operator-4')
  expect(await readSlashed(world))
    .to.have.length(has('lie') ? 3 : 0)
    .and.not.include(honest)
  // Apply refills an operator whose tokens are in a dispute.
  const earned = BONDS.dispute + (has('lie') ? 3 * BONDS.reward : 0)
  expect(await readBalance(world, honest), 'the honest operator').to.be.oneOf([earned, earned + BONDS.dispute])
}

/** The seller has bought the covers, and has had the farmers' tokens for its shillings. */
export async function auditSeller(world: World): Promise<void> {
  const { network, schedule } = world
  const [{ premiums, bonds }, { farmersGot, farmersPaid, carried }] = [computeFunds(schedule), readBooks(world)]
  await Promise.all(['node', 'partner'].map(network.stopProcess))
  await run(world, `fiat withdraw "${usdc(bonds + farmersGot - carried)}" --yes`, 'node/payments')
  expect(await readBalance(world, findSeller(world))).to.equal(premiums - farmersPaid + bonds + farmersGot - carried)
  expect(await readBalance(world, findContracts(world).runs.address), 'locked').to.be.at.most(carried)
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
  const { publicStores, contracts } = network.read('manifest.json')
  const options = JSON.stringify({ rpc: network.endpoint.url, packs: publicStores, books: [contracts.CoverPools] })
  const { stdout } = await promisify(execFile)(process.execPath, ['--eval', CHECK_PAYOUTS, options, ...hashes], {
    cwd: path.dirname(network.installed.modules),
    env: { ...network.installed.env, HOME: network.file('stranger') },
  })
  expect(stdout.trim().split('\n').join()).to.equal(hashes.map(() => 'holds').join())
}

export function listLoggedAlarms({ network }: World): (Pick<Alarm, 'remedy'> & { alarm: string; msg: string })[] {
  const lines = readFileSync(network.file('node.log'), 'utf8').match(/^\{.*"alarm":".*\}$/gm) ?? []
  return lines.map(line => JSON.parse(line))
}

/** A skip of the calendar between two requests looks like a day without an answer. */
const RAISED_BY_SKIPS = ['finality-stalled', 'covers-not-checked']

/** Without troubles, the only alarm calls the officers to approve payouts. With them, each alarm ends. */
export async function auditAlarms(world: World): Promise<void> {
  for (const { alarm, remedy, msg } of listLoggedAlarms(world)) {
    expect(remedy, `the remedy of ${alarm}`).to.be.a('string')

    if (world.schedule.troubles.length === 0 && !RAISED_BY_SKIPS.includes(alarm))
      expect(alarm, msg).to.equal('premium-payouts-due')
  }
  await waitUntil(world, 'every alarm to end', async () =>
    expect((await readStatus(world)).alarms.map(one => `${one.code}: ${one.message}`).join('\n')).to.equal(''),
  )
}
