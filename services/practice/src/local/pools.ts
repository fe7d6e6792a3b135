import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { productIdOf, productOf } from '@nexus/cover/onchain/pools/product'
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { type Account, accounts } from './accounts.ts'
import { until } from './poll.ts'
import type { LocalRpc } from './rpc.ts'
import { type Cover, seconds } from './scenario.ts'
import type { Suite } from './suite.ts'

/** As in CoverStatus. */
const OPEN = 0

/** A pool that sells covers as fixed offers. */
export interface Pool {
  poolId: bigint
  /** Junior capital bears losses first. */
  deposit(layer: 'junior' | 'senior', depositor: Account, assets: bigint): Promise<void>
  /** The sponsor pays the premium. @returns the ID of the cover */
  buy(cover: Cover, holder: Hex, coverAssets?: bigint): Promise<bigint>
}

/** The steps of people who use pools, each with their own key. */
export function coverPools({ send, client }: LocalRpc, manifest: Manifest, { asset, publish }: Suite) {
  const address = manifest.contracts?.['CoverPools']
  if (!address) throw new Error('the manifest has no CoverPools')
  const pools = { address, abi: coverPoolsAbi } as const
  const token = { address: asset, abi: testStablecoinAbi } as const
  const fromBlock = BigInt(manifest.deployedAtBlock)

  /** Mints what somebody pays, and lets the contract take it. */
  async function fund(account: Account, assets: bigint): Promise<void> {
    await send(account, { ...token, functionName: 'mint', args: [account.address, assets] })
    await send(account, { ...token, functionName: 'approve', args: [pools.address, assets] })
  }

  /** Publishes a product with the feed and the formula of a cover. */
  async function offerOf(products: Hex, cover: Cover) {
    const product = productOf(await publish(cover))
    const store = { address: products, abi: coverProductsAbi } as const
    await send(accounts.underwriter, { ...store, functionName: 'publish', args: [product] })
    return {
      productId: productIdOf(product),
      from: seconds(cover.from),
      to: seconds(cover.to),
      waitingSeconds: cover.waitingDays * DAY,
      premiumPpm: Number((cover.premiumAssets * 1_000_000n) / cover.coverAssets),
      cancelFeeBps: 1_000,
      maxBps: 5_000,
    }
  }

  return {
    contract: pools,
    /**
     * Opens a pool with an offer for each cover.
     * @param startsAt unix seconds: deposits until then, covers from then on
     * @param maxBondPercent limits what its covers can pay, in per cent of the operators' bonds
     */
    async open(covers: readonly Cover[], startsAt: number, maxBondPercent?: number): Promise<Pool> {
      const products = await client.readContract({ ...pools, functionName: 'products' })
      const offers: Awaited<ReturnType<typeof offerOf>>[] = []
      for (const cover of covers) offers.push(await offerOf(products, cover))
      const { underwriter, sponsor } = accounts
      const terms = {
        ...{ asset, manager: underwriter.address, isManagerSeller: false, startsAt },
        ...{ seniorPerJunior: 4, juniorPremiumPercent: 300, offers },
      }
      const limited = [terms, manifest.operatorBonds ?? '0x', maxBondPercent ?? 0] as const
      const poolId = maxBondPercent
        ? await client.readContract({ ...pools, functionName: 'poolIdWithin', args: limited })
        : await client.readContract({ ...pools, functionName: 'poolIdOf', args: [terms] })
      if (maxBondPercent) await send(underwriter, { ...pools, functionName: 'openWithin', args: limited })
      else await send(underwriter, { ...pools, functionName: 'open', args: [terms] })
      return {
        poolId,
        async deposit(layer, depositor, assets) {
          await fund(depositor, assets)
          const id = layer === 'senior' ? poolId + 1n : poolId
          await send(depositor, { ...pools, functionName: 'deposit', args: [id, assets, depositor.address] })
        },
        async buy(cover, holder, coverAssets = cover.coverAssets) {
          const coverId = poolId + 2n + BigInt(covers.indexOf(cover))
          const args = [coverId, coverAssets] as const
          await fund(sponsor, await client.readContract({ ...pools, functionName: 'premiumOf', args }))
          await send(sponsor, { ...pools, functionName: 'buy', args: [...args, holder] })
          return coverId
        },
      }
    },
    /** Waits until somebody has settled a cover. */
    async closed(coverId: bigint, withinMs: number): Promise<void> {
      const isClosed = async () =>
        (await client.readContract({ ...pools, functionName: 'coverOf', args: [coverId] })).status !== OPEN || undefined
      await until(isClosed, { what: `cover ${coverId} to be settled`, withinMs })
    },
    /**
     * Waits until a keeper has sent the holder all that a cover pays. A cover on any reading stays open after its payout.
     * @returns that amount
     */
    paidTo(coverId: bigint, holder: Hex, withinMs: number): Promise<bigint> {
      const paid = async () => {
        const { status } = await client.readContract({ ...pools, functionName: 'coverOf', args: [coverId] })
        if ((await client.readContract({ ...pools, functionName: 'collectable', args: [coverId, holder] })) > 0n)
          return undefined
        const own = (await this.eventsOf(coverId)).payments.filter(({ args }) => args.account === holder)
        if (status === OPEN && own.length === 0) return undefined
        return own.reduce((sum, { args }) => sum + args.assets, 0n)
      }
      return until(paid, { what: `the keeper to settle a cover and pay ${holder}`, withinMs, everyMs: 100 })
    },
    /** Sends an account what it was given for its capital or cover, if anything. @param by any account */
    async collect(id: bigint, account: Hex, by: Account): Promise<bigint> {
      const assets = await client.readContract({ ...pools, functionName: 'collectable', args: [id, account] })
      if (assets > 0n) await send(by, { ...pools, functionName: 'collect', args: [id, account, account] })
      return assets
    },
    /** Decisions on a cover's evidence, and its payments, oldest first. */
    async eventsOf(coverId: bigint) {
      const range = { ...pools, fromBlock, strict: true } as const
      const [readings, closings, payments] = await Promise.all([
        readEvents(client, { ...range, eventName: 'ReadingCounted', args: { coverId } }),
        readEvents(client, { ...range, eventName: 'CoverClosed', args: { coverId } }),
        readEvents(client, { ...range, eventName: 'Collected', args: { id: coverId } }),
      ])
      return { readings, closings, payments }
    },
  }
}
export type CoverPools = ReturnType<typeof coverPools>
