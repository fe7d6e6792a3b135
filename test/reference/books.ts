/** Compares the insurer's accounts with the provider's wallet and the chain's events. */
import { expect } from 'chai'
import { findContracts, readEvents, readPayouts, waitUntil } from './chain.ts'
import { computeGain, sum, toCents } from './checker.ts'
import { run } from './people.ts'
import type { World } from './world.ts'

const CLOSE = 'pay close --config node/payments/bridge.json --by officer'

/** In cents. Debits are positive. */
async function computeBalances(world: World) {
  const { wallet, payouts } = world.pawapay
  const { orders } = findContracts(world)
  const paid = new Set((await readEvents(world, orders, 'OrderPaid')).map(({ args }) => args.orderId))
  const gains = (await readEvents(world, orders, 'OrderOpened')).map(({ args: { orderId, order } }, n) =>
    paid.has(orderId) ? computeGain(Number(order.assets), Number(order.amount), world.orderRates[n] ?? Number.NaN) : 0,
  )
  const policies = Map.groupBy(await readPayouts(world, world.seasons), ({ args }) => `${args.id} ${args.account}`)
  const dueCents = sum([...policies.values()].map(all => toCents(sum(all.map(({ args }) => Number(args.assets))))))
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
