import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { productIdOf } from '@nexus/cover/onchain/pools/product'
import { encodeFormula, formula, formulaId } from '@nexus/cover/terms/formula'
import type { ChainClock } from '@nexus/runtime/localchain/clock'
import { zeroHash } from 'viem'
import { accounts } from '../../../../practice/src/local/accounts.ts'
import { SEASON } from '../../../../practice/src/local/early-action/scenario.ts'
import type { LocalRpc } from '../../../../practice/src/local/rpc.ts'
import { DAY, type Reading, seconds, USD } from '../../../../practice/src/local/scenario.ts'
import type { Suite } from '../../../../practice/src/local/suite.ts'

const WAD = 10n ** 18n
const REPORT_SECONDS = 30 * DAY

/** A phase of the plan, with the account that its payees share. */
export interface FundedPhase {
  feed: Reading
  budget: bigint
  holder: `0x${string}`
}

/** The donor opens a pool for the season of a year, pays the budgets into it, and buys a cover for each phase. @returns their IDs */
export async function fundSeason(
  { rpc, manifest, suite, clock }: { rpc: LocalRpc; manifest: Manifest; suite: Suite; clock: ChainClock },
  year: number,
  phases: readonly FundedPhase[],
): Promise<readonly bigint[]> {
  const { sponsor: donor } = accounts
  const { send, client } = rpc
  const pools = { address: manifest.contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi } as const
  const products = {
    address: await client.readContract({ ...pools, functionName: 'products' }),
    abi: coverProductsAbi,
  } as const
  const yes = formula('down', 0, [{ x: 1n, below: 0n, at: WAD, above: WAD }])
  const { header, words } = encodeFormula(yes)
  await send(donor, {
    address: manifest.termsStore,
    abi: termsStoreAbi,
    functionName: 'publishFormula',
    args: [header, words],
  })
  const startsAt = seconds(`${year}-${SEASON.from}`) - DAY
  const total = phases.reduce((sum, { budget }) => sum + budget * USD, 0n)
  const offers: object[] = []
  for (const { feed, budget } of phases) {
    const product = {
      ...{ feedId: feed.feedId, formulaId: formulaId(yes), insteadId: zeroHash, reportSeconds: REPORT_SECONDS },
      ...{ minEql: 1, acceptsProvisional: false, paysAnyReading: true },
    }
    await send(donor, { ...products, functionName: 'publish', args: [product] })
    offers.push({
      ...{ productId: productIdOf(product), from: startsAt + DAY, to: seconds(`${year}-${SEASON.to}`) + DAY },
      ...{ waitingSeconds: 0, premiumPpm: 0, cancelFeeBps: 10_000 },
      maxBps: Number((budget * USD * 10_000n + total - 1n) / total),
    })
  }
  const terms = {
    ...{ asset: suite.asset, manager: donor.address, isManagerSeller: true, startsAt },
    ...{ seniorPerJunior: 0, juniorPremiumPercent: 100, offers },
  }
  const poolId = await client.readContract({ ...pools, functionName: 'poolIdOf', args: [terms as never] })
  const token = { address: suite.asset, abi: testStablecoinAbi } as const
  await send(donor, { ...pools, functionName: 'open', args: [terms as never] })
  await send(donor, { ...token, functionName: 'mint', args: [donor.address, total] })
  await send(donor, { ...token, functionName: 'approve', args: [pools.address, total] })
  await send(donor, { ...pools, functionName: 'deposit', args: [poolId, total, donor.address] })
  await clock.moveTo(startsAt + 60)
  const covers = phases.map((_, n) => poolId + 2n + BigInt(n))
  for (const [n, { budget, holder }] of phases.entries())
    await send(donor, { ...pools, functionName: 'buy', args: [covers[n] ?? 0n, budget * USD, holder] })
  return covers
}
