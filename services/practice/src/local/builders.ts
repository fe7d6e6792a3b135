import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { accounts } from './accounts.ts'
import { endow } from './commons/endow.ts'
import { type CoverPools, coverPools } from './pools.ts'
import type { LocalRpc } from './rpc.ts'
import { DAY, scenario, USD } from './scenario.ts'
import { ASSET, suite } from './suite.ts'

const CAPITAL = 200_000n * USD
const PURSE = 20_000n * USD

/** Prepares the chain for a builder's own covers: a holder, an investor and an underwriter with money, and seats that can pay gas. */
export async function fundBuilders(rpc: LocalRpc, manifest: Manifest): Promise<void> {
  const { [ASSET]: asset } = manifest.assets
  if (!asset) throw new Error('the manifest has no stablecoin')
  const {
    holders: [holder],
    depositors: [investor],
    underwriter,
    seats,
  } = accounts
  const token = { address: asset, abi: testStablecoinAbi } as const
  await endow(rpc, seats)
  for (const one of [holder, investor, underwriter])
    await rpc.send(one, { ...token, functionName: 'mint', args: [one.address, PURSE] })
}

/** For tests: the same, and a pool whose covers are on sale. */
export async function welcomeBuilders(
  rpc: LocalRpc,
  manifest: Manifest,
  openPool: CoverPools['open'] = coverPools(rpc, manifest, suite(rpc, manifest)).open,
): Promise<void> {
  await fundBuilders(rpc, manifest)
  const [investor] = accounts.depositors
  const { timestamp } = await rpc.client.getBlock()
  const startsAt = Number(timestamp) + DAY
  const year = new Date(startsAt * 1000).getUTCFullYear()
  const insured = scenario(loadCatalogue()).covers.hualien
  const seasons = [year + 1, year + 2].map(next => ({
    ...insured,
    name: `${insured.name} ${next}`,
    from: `${next}-02-01`,
    to: `${next}-02-07`,
  }))
  const pool = await openPool(seasons, startsAt)
  await pool.deposit('junior', investor, CAPITAL)
  await chainClock(rpc.request).moveTo(startsAt)
}
