/** Compares the chain and the provider's books with the checker's. */
import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import { erc20Abi } from 'viem'
import { asStranger } from '../../more/support/stranger.ts'
import { readPayouts, waitUntil } from './chain.ts'
import { computeBooks, sum, sumInsured } from './checker.ts'
import type { World } from './world.ts'

/** Each collection from a pool rounds off less than one base unit, and timing decides how many there are. */
const MAX_ROUNDING = 4

const readBooks = ({ schedule, seasons }: World) =>
  computeBooks(
    schedule,
    seasons.map(one => one.premiums),
  )

export function auditPhones(world: World): void {
  const phones = [...Map.groupBy(world.pawapay.wallet.entries, one => one.phone)].map(([phone, entries]) => [
    phone,
    {
      paidCents: sum(entries.map(one => Math.max(one.cents, 0))),
      gotCents: sum(entries.map(one => Math.max(-one.cents, 0))),
    },
  ])
  expect(Object.fromEntries(phones)).to.deep.equal(readBooks(world).phones)
}

export async function auditPremiums(world: World): Promise<void> {
  const { network, schedule, seasons } = world
  const { donorPaid, operators } = readBooks(world)
  const { contracts, assets } = network.read('manifest.json')
  await waitUntil(world, "the donor's budgets and the operators' share to leave the pools", async () => {
    expect(Number(await network.balanceOf(network.addressIn('donor')))).to.equal(
      2 * sumInsured(schedule.members) - donorPaid,
    )
    const args = { to: contracts.FeedFees }
    const fees = await network.chain.client.getContractEvents({
      address: assets.USDC,
      abi: erc20Abi,
      eventName: 'Transfer',
      args,
      fromBlock: 0n,
    })
    expect(sum(fees.map(one => Number(one.args.value))), `fees of ${seasons.length} seasons`).to.equal(operators)
  })
}

export async function auditCapital(world: World): Promise<void> {
  const { network, seasons } = world
  const books = readBooks(world)
  const { contracts } = network.read('manifest.json')
  const readBalance = async (who: string) => Number(await network.balanceOf(network.addressIn(who)))
  for (const layer of ['junior', 'senior'] as const)
    await network.nexus(`pool withdraw ${seasons[0]?.facility} --yes`, layer)
  expect(await readBalance('senior')).to.equal(books.senior)
  expect(await readBalance('junior')).to.be.within(books.junior - MAX_ROUNDING, books.junior)
  const holders = [contracts.CoverPools, contracts.Facilities, ...seasons.map(one => one.facility)]
  expect(sum((await Promise.all(holders.map(network.balanceOf))).map(Number)), 'still locked').to.be.at.most(
    MAX_ROUNDING,
  )
}

export async function reconstructPayouts(world: World): Promise<void> {
  const hashes = new Set((await readPayouts(world, world.seasons)).map(one => one.transactionHash))
  expect(hashes.size).to.be.above(0)
  for (const hash of hashes) {
    const { status, stdout, stderr } = await asStranger(world.network, 'reconstruct', hash)
    expect(status, `${hash}: ${stderr}${stdout}`).to.equal(0)
  }
}

/** Services log each alarm as an error. Officers are always called to approve payouts. */
export function auditAlarms({ network, schedule }: World): void {
  const errors = readFileSync(network.file('node.log'), 'utf8').match(/^\{"level":"error".*/gm) ?? []
  if (schedule.troubles.length === 0)
    expect(errors.filter(line => !line.includes('premium-payouts-due'))).to.deep.equal([])
}
