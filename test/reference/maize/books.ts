/** Compares the insurer's accounts with the provider's wallet, the chain's events and the public lists. */
import { expect } from 'chai'
import { readJson } from '../engine/people.ts'
import { PROVIDER_LOG, readProviderLog } from '../engine/provider.ts'
import { waitUntil } from '../engine/time.ts'
import { sum } from '../engine/troubles.ts'
import { computeGain, computeShare, toCents } from './checker.ts'
import { listGenerations, locate } from './generations.ts'
import { readGroups, readRuns } from './runs.ts'
import type { World } from './world.ts'

function describeClose(world: World, generation: number): string {
  const { book, services } = locate(world, generation)
  return `${book} pay close --config ${services}payments/bridge.json --by officer`
}

/** In cents. Debits are positive. */
async function computeBalances(world: World) {
  const { wallet, premiums, payouts, fees, bank } = readProviderLog(world.network.file(PROVIDER_LOG))
  const gains = (await readRuns(world)).flatMap(({ lines, states }, run) =>
    lines.map(({ assets, cents }, n) =>
      states[n] === 'paid' ? computeGain(assets, cents, world.runRates[run] ?? Number.NaN) : 0,
    ),
  )
  const shares = [...(await readGroups(world)).values()].flatMap(({ insured, received, cover }) =>
    [...insured.values()].map(own => computeShare(own, received, cover)),
  )
  const dueCents = sum(shares.map(toCents))
  return {
    wallet,
    clearing: 0,
    held: 0,
    premiums: 0 - premiums,
    fees: 0 - fees,
    bank: 0 - bank,
    owed: 0 - payouts - dueCents,
    exchange: 0 - sum(gains),
  }
}

/** Of all books together. They share one wallet. */
async function readBalances(world: World): Promise<Map<string, number>> {
  const balances = new Map<string, number>()
  for (const generation of listGenerations(world)) {
    const { trialBalance, differences, unexplainedAmount, warnings } = await readJson(
      world,
      `${describeClose(world, generation)} --preview`,
    )
    const doubts = JSON.stringify([unexplainedAmount, differences, warnings])
    expect(doubts, `book ${generation}: ${doubts}`).to.equal('["0",[],[]]')
    for (const { account, closingAmount } of trialBalance) {
      const name = account === 'shared' ? 'wallet' : account
      balances.set(name, (balances.get(name) ?? 0) + Number(closingAmount))
    }
  }
  return balances
}

/** The officer also closes the months that have ended. */
export async function auditBooks(world: World): Promise<void> {
  const { calendar, openMonths } = world
  await waitUntil(world, 'the books to balance', async () => {
    const balances = await readBalances(world)
    expect(sum([...balances.values()]), 'debits less credits').to.equal(0)
    for (const [account, cents] of Object.entries(await computeBalances(world)))
      expect(balances.get(account) ?? 0, `the account "${account}"`).to.equal(cents)
  })
  const [today, month] = [calendar.today(), calendar.today().slice(0, 7)]
  for (const [n, generation] of listGenerations(world).entries()) {
    openMonths[n] ??= month
    if (month === openMonths[n] || today.endsWith('-01')) continue
    expect((await readJson(world, describeClose(world, generation))).closedNow).to.include(openMonths[n])
    openMonths[n] = month
  }
}
