/** Compares the insurer's accounts with the provider's wallet, the chain's events and the public lists. */
import { expect } from 'chai'
import { waitUntil } from './chain.ts'
import { computeGain, computeShare, sum, toCents } from './checker.ts'
import { run } from './people.ts'
import { readGroups, readRuns } from './runs.ts'
import type { World } from './world.ts'

const CLOSE = 'pay close --config node/payments/bridge.json --by officer'

/** In cents. Debits are positive. */
async function computeBalances(world: World) {
  const { wallet, payouts } = world.pawapay
  const gains = (await readRuns(world)).flatMap(({ lines, states }, run) =>
    lines.map(({ assets, cents }, n) =>
      states[n] === 'paid' ? computeGain(assets, cents, world.runRates[run] ?? Number.NaN) : 0,
    ),
  )
  const shares = [...(await readGroups(world)).values()].flatMap(({ insured, received, cover }) =>
    [...insured.values()].map(own => computeShare(own, received, cover)),
  )
  const dueCents = sum(shares.map(toCents))
  const spent = (rows: readonly { cents: number }[]) => sum(rows.map(one => -one.cents))
  return {
    wallet: wallet.cents(),
    clearing: 0,
    held: 0,
    premiums: spent(wallet.entries.filter(one => !payouts.has(one.id))),
    fees: spent(wallet.transactions().filter(one => one.type.endsWith('fee'))),
    bank: spent(wallet.transactions().filter(one => one.type === 'Top up')),
    owed: spent(wallet.entries.filter(one => payouts.has(one.id))) - dueCents,
    exchange: 0 - sum(gains),
  }
}

/** Runs after every step. The officer also closes the months that have ended. */
export async function auditBooks(world: World): Promise<void> {
  const { network, calendar, pawapay } = world
  if (pawapay.deposits.size === 0) return
  await waitUntil(world, 'the books to balance', async () => {
    const { trialBalance, differences, unexplainedAmount, warnings } = await network.json(`${CLOSE} --preview`)
    const rows: { account: string; closingAmount: string }[] = trialBalance
    const balances = new Map(rows.map(one => [one.account, Number(one.closingAmount)]))
    expect(JSON.stringify([unexplainedAmount, differences, warnings])).to.equal(
      '["0",[],[]]',
      JSON.stringify([differences, warnings]),
    )
    expect(sum([...balances.values()]), 'debits less credits').to.equal(0)
    for (const [account, cents] of Object.entries(await computeBalances(world)))
      expect(balances.get(account) ?? 0, `the account "${account}"`).to.equal(cents)
  })
  const [today, month] = [calendar.today(), calendar.today().slice(0, 7)]
  world.openMonth ||= month
  if (month === world.openMonth || today.endsWith('-01')) return
  expect(JSON.parse(await run(world, `${CLOSE} --json`)).closedNow).to.include(world.openMonth)
  world.openMonth = month
}
