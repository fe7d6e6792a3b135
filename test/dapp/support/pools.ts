import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import type { Manifest } from '@nexus/chain/manifest'
import { readHistory } from '@nexus/cover/onchain/history'
import { settleCall } from '@nexus/cover/onchain/pools/settle'
import { parseTerms, type Terms } from '@nexus/cover/terms/terms'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { leastQuorum } from '@nexus/kit/report'
import { DAY } from '@nexus/kit/time'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { type Cover, scenario, seconds } from '@nexus/practice/local/scenario'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { chainClock } from '@nexus/runtime/localchain/clock'
import type { BrowserContext } from 'playwright-core'
import { encodeFunctionData, erc20Abi, type Hex, toHex, zeroAddress, zeroHash } from 'viem'
import { anchorReport } from '../../services/cli/anchor-report.ts'
import { suite, termsOf } from '../../support/frozen/suite.ts'
import { changeConfig } from './config.ts'
import type { RecordedRun } from './recorded-run.ts'

const day = (time: number) => new Date(time * 1000).toISOString().slice(0, 10)

/** Pools with fixed offers on the chain of the tests, whose run was recorded before there were any. */
export async function deployCoverPools({ rpcUrl, manifest: recorded }: RecordedRun) {
  const rpc = localRpc(rpcUrl)
  const clock = chainClock(rpc.request)
  async function deploy(name: string, ...args: unknown[]): Promise<Hex> {
    const { abi, bytecode } = ownArtifact(name)
    const hash = await rpc.walletOf(accounts.sponsor).deployContract({ abi, bytecode, args })
    return (await rpc.client.waitForTransactionReceipt({ hash })).contractAddress ?? '0x'
  }
  const products = await deploy('CoverProducts', recorded.registry, recorded.termsStore)
  const address = await deploy('CoverPools', products)
  const { publishTerms, asset } = suite(rpc, recorded)
  // the committee of the recorded run has posted none of these bonds
  const settings = { asset, bondAssets: 10_000_000_000n, rewardAssets: 0n, accuseSeconds: 30 * DAY }
  const { accessManager, registry } = recorded
  const operatorBonds = await deploy('EvidenceBonds', accessManager, registry, settings, zeroAddress, [])
  const contracts = { CoverPools: address, CoverProducts: products, Facilities: await deploy('Facilities', address) }
  const manifest: Manifest = { ...recorded, operatorBonds, contracts }
  const pools = { address, abi: coverPoolsAbi } as const

  async function publish(cover: Cover): Promise<Hex> {
    await publishTerms(cover) // with its feed and formula
    const { feedId, formulaId, minEql: wanted } = parseTerms(termsOf(cover, asset)).terms as Terms
    const minEql = cover.feed.uncertainty === null ? 1 : wanted // such a feed reaches no higher level
    const product = {
      ...{ feedId, formulaId, minEql, insteadId: zeroHash, reportSeconds: 30 * DAY },
      ...{ acceptsProvisional: false, paysAnyReading: false },
    }
    const call = { address: products, abi: coverProductsAbi, functionName: 'publish', args: [product] } as const
    const { result } = await rpc.client.simulateContract({ ...call, account: accounts.underwriter.address })
    await rpc.send(accounts.underwriter, call)
    return result
  }

  return {
    ...{ rpc, clock, address, manifest },
    /**
     * Opens a pool that starts tomorrow and covers an earthquake, for ten days from a month after that. A cover costs 5 % of the sum
     * insured; who cancels gets 90 % of the price back.
     * @param feed in place of the earthquake
     */
    async open(
      feed?: FeedSpec,
      offerCount = 1,
    ): Promise<{ poolId: Hex; coverId: Hex; startsAt: number; window: { from: number; to: number } }> {
      const startsAt = (await clock.nowSeconds()) + DAY
      const from = seconds(day(startsAt + 31 * DAY))
      const window = { from, to: from + 10 * DAY }
      const quake = scenario(loadCatalogue()).covers.hualien
      const measured = feed === undefined ? quake : { ...quake, feed, feedId: feedIdOf(feed) }
      const productId = await publish({ ...measured, from: day(window.from), to: day(window.to) })
      const price = { waitingSeconds: 7 * DAY, premiumPpm: 50_000, cancelFeeBps: 1_000, maxBps: 5_000 }
      const terms = {
        ...{ asset, manager: accounts.underwriter.address, isManagerSeller: false, startsAt },
        ...{
          seniorPerJunior: 4,
          juniorPremiumPercent: 300,
          offers: Array(offerCount).fill({ productId, ...window, ...price }),
        },
      }
      await rpc.send(accounts.underwriter, { ...pools, functionName: 'open', args: [terms] })
      const id = await rpc.client.readContract({ ...pools, functionName: 'poolIdOf', args: [terms] })
      return { poolId: toHex(id, { size: 32 }), coverId: toHex(id + 2n, { size: 32 }), startsAt, window }
    },

    async deposit(who: Account, id: Hex, assets: bigint): Promise<void> {
      await rpc.send(who, { address: asset, abi: erc20Abi, functionName: 'approve', args: [address, assets] })
      await rpc.send(who, { ...pools, functionName: 'deposit', args: [BigInt(id), assets, who.address] })
    },

    /** Operators anchor the strongest earthquake of a time. */
    async measure(window: { from: number; to: number }, value: bigint, sequence: number): Promise<void> {
      const { feedId } = scenario(loadCatalogue()).covers.hualien
      const aepRoot = toHex(value * 1000n + BigInt(sequence), { size: 32 })
      await anchorReport(
        { rpc, manifest: recorded },
        { feedId, aepRoot, value, ...window, sequence, eql: 3, flags: 0 },
        { signing: leastQuorum(accounts.operators.length) },
      )
    },

    /** Counts the evidence of a time for covers, in one transaction. */
    async settle(coverIds: readonly bigint[], window: { from: number; to: number }): Promise<Hex> {
      const { feedId } = scenario(loadCatalogue()).covers.hualien
      const packs = await readHistory({ client: rpc.client, manifest }, { feedId, ...window })
      const calls = coverIds.map(id => encodeFunctionData(settleCall(address, id, packs)))
      return rpc.send(accounts.keeper, { ...pools, functionName: 'multicall', args: [calls] })
    },

    /** Gives browsers a `nexus.json` with the pools in it. */
    showIn: (context: BrowserContext) => changeConfig(context, { manifest }),
  }
}
export type CoverPools = Awaited<ReturnType<typeof deployCoverPools>>
