import type { Manifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { csvText } from '@nexus/kit/csv'
import { DAY } from '@nexus/kit/time'
import { toHex } from 'viem'
import { accounts } from './accounts.ts'
import { testToken } from './faucet.ts'
import type { RunLayout } from './layout.ts'
import { makeList } from './lists.ts'
import type { HouseholdsOutcome } from './outcome.ts'
import { until } from './poll.ts'
import type { CoverPools, Pool } from './pools.ts'
import type { LocalRpc } from './rpc.ts'
import { type Cover, seconds, USD } from './scenario.ts'
import { openShell } from './shell.ts'
import type { Suite } from './suite.ts'

/** The sum insured against each earthquake. */
const COVER_ASSETS = 21_000n * USD
/** People in each household: its share of the payout. */
const MEMBERS = [2, 4, 3, 5, 1, 6]

export interface HouseholdsDeps {
  rpc: LocalRpc
  manifest: Manifest
  layout: RunLayout
  suite: Suite
  pools: CoverPools
  pool: Pool
}

/** Several households on one list, which holds covers on two earthquake indices. */
export function households(deps: HouseholdsDeps) {
  const { pools, pool } = deps
  const { people } = accounts
  let bought: { covers: readonly bigint[]; holder: Hex } | undefined

  return {
    async buy(insured: readonly Cover[]): Promise<void> {
      const rows = people.map(({ address }, index) => [address, `${MEMBERS[index]}`])
      const { holder } = await makeList(deps, {
        name: 'households',
        table: openShell(deps).write('households.csv', csvText([['account', 'weight'], ...rows])),
        claimsEndAt: Math.max(...insured.map(({ to }) => seconds(to))) + 730 * DAY,
      })
      const covers: bigint[] = []
      for (const cover of insured) covers.push(await pool.buy(cover, holder, COVER_ASSETS))
      bought = { covers, holder }
    },

    /** Waits until the keeper has collected for the list and paid every household. */
    async share(withinMs: number): Promise<HouseholdsOutcome> {
      if (!bought) throw new Error('the households have no cover')
      const { covers, holder } = bought
      let paidAssets = 0n
      for (const cover of covers) paidAssets += await pools.paidTo(cover, holder, withinMs)
      const [coverId = 0n] = covers
      const payment = (await pools.eventsOf(coverId)).payments.find(({ args }) => args.account === holder)
      if (!payment) throw new Error('the cover of the households paid nothing')
      const { balanceOf } = testToken(deps)
      const allPaid = async () => {
        const balances = await Promise.all(people.map(({ address }) => balanceOf(address)))
        return balances.every(balance => balance > 0n) ? balances : undefined
      }
      const paidTo = await until(allPaid, { what: 'the keeper to pay every household', withinMs })
      return {
        policyId: toHex(coverId, { size: 32 }),
        holder,
        paidAssets: `${paidAssets}`,
        payoutTx: payment.transactionHash,
        households: people.map(({ address }, index) => ({ account: address, paidAssets: `${paidTo[index]}` })),
      }
    },
  }
}
export type Households = ReturnType<typeof households>
