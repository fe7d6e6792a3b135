import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { juniorSharesAbi } from '@nexus/chain/abi/JuniorShares'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { type CoverQuote, coverQuoteTypedData } from '@nexus/cover/legacy/cover/quote'
import { policyIdOf } from '@nexus/cover/legacy/policy/quote'
import { NO_LIMIT } from '@nexus/cover/terms/covers/formula'
import { type CoverTerms, coverHash, coverStruct } from '@nexus/cover/terms/covers/terms'
import { createList } from '@nexus/cover/terms/distribution/list'
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import type { HouseholdsOutcome } from '@nexus/practice/local/outcome'
import { until } from '@nexus/practice/local/poll'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { type Cover, seconds, USD } from '@nexus/practice/local/scenario'
import { readEvents } from '@nexus/runtime/events/read'
import { zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { distribute, holderOf } from './distribute.ts'
import { ASSET, SEASON_POOL, type Suite } from './suite.ts'

/** The largest payout of each part of the cover. */
const PART_ASSETS = 21_000n * USD
const PREMIUM = 2_000n * USD
const SENIOR = 180_000n * USD
const JUNIOR = 40_000n * USD
/** People in each household: its share of the payout. */
const MEMBERS = [2n, 4n, 3n, 5n, 1n, 6n]

/** One cover for several households, on two earthquake indices, backed by a pool with seasons. */
export function households(rpc: LocalRpc, manifest: Manifest, suite: Suite) {
  const { send, client } = rpc
  const { covers, distributions } = manifest
  const pool = manifest.pools[SEASON_POOL]
  const asset = manifest.assets[ASSET]
  const juniorShares = manifest.seasonPools?.[SEASON_POOL]?.juniorShares
  if (!covers || !distributions || !pool || !asset || !juniorShares)
    throw new Error('the manifest has no cover book, distributions or pool with seasons')
  const { governor, underwriter, sponsor, people, depositors } = accounts
  const book = { address: covers.book, abi: coverBookAbi } as const
  const store = { address: covers.store, abi: coverStoreAbi } as const
  const capital = { address: pool, abi: seasonPoolAbi } as const
  const token = { address: asset, abi: testStablecoinAbi } as const
  const entries = people.map(({ address }, index) => ({
    account: address.toLowerCase() as Hex, // lower-casing keeps it hex
    weight: MEMBERS[index] ?? 1n,
    salt: zeroHash,
  }))

  const listOf = (parts: readonly Cover[]) =>
    createList(asset, Math.max(...parts.map(({ to }) => seconds(to))) + 730 * DAY, entries)

  /** Publishes the parts, and a cover that pays for each of them. */
  async function publish(parts: readonly Cover[]): Promise<CoverTerms> {
    const hashes: Hex[] = []
    for (const part of parts) hashes.push(await suite.publishTerms({ ...part, coverAssets: PART_ASSETS }))
    const terms: CoverTerms = {
      parts: hashes,
      combination: 'sum',
      occurrenceAssets: NO_LIMIT,
      annualAssets: NO_LIMIT,
      limitAssets: NO_LIMIT,
      reinstatementBps: 0,
      refundBps: 8_000,
      refundSeconds: 14 * DAY,
    }
    await send(underwriter, { ...store, functionName: 'publishCover', args: [coverStruct(terms)] })
    return terms
  }

  /** The pool's owner allows this kind of cover, with the least premium that its expected loss asks for. */
  async function allow(terms: CoverTerms): Promise<void> {
    const binding = await client.readContract({ ...store, functionName: 'bindingOf', args: [coverHash(terms)] })
    const [template] = await client.readContract({ ...store, functionName: 'termsAt', args: [binding[0]] })
    const limits = {
      maxGroupAssets: 100_000n * USD,
      expectedLossWad: 2n * 10n ** 16n,
      maxWindowSeconds: 30 * DAY,
      minWaitingSeconds: 7 * DAY,
      group: 1,
    }
    await send(governor, { ...capital, functionName: 'setTemplateLimits', args: [template, limits] })
    const args = [underwriter.address, 100_000n * USD]
    await send(governor, { ...capital, functionName: 'setUnderwriterLimit', args })
  }

  let published: CoverTerms | undefined
  let bound: { policyId: bigint; list: ReturnType<typeof listOf>; holder: Hex } | undefined

  return {
    /** Before the season starts: capital in both layers, and the limits of what may be bound. */
    async prepare(parts: readonly Cover[]): Promise<void> {
      const [senior, junior] = depositors
      for (const [depositor, address, assets] of [
        [senior, pool, SENIOR],
        [junior, juniorShares, JUNIOR],
      ] as const) {
        await send(depositor, { ...token, functionName: 'mint', args: [depositor.address, assets] })
        await send(depositor, { ...token, functionName: 'approve', args: [address, assets] })
        const layer = { address, abi: juniorSharesAbi } // both layers take deposits in the same way
        await send(depositor, { ...layer, functionName: 'deposit', args: [assets, depositor.address] })
      }
      published = await publish(parts)
      await allow(published)
    },

    /** The sponsor pays the premium; the list of households holds the policy. */
    async bind(parts: readonly Cover[]): Promise<void> {
      if (!published) throw new Error('the cover of the households is not published')
      const list = listOf(parts)
      const holder = await holderOf(rpc, distributions, list)
      const { timestamp } = await client.getBlock()
      const quote: CoverQuote = {
        coverHash: coverHash(published),
        holder,
        premium: PREMIUM,
        pool,
        nonce: 1n,
        expiry: Number(timestamp) + DAY,
      }
      const signature = await privateKeyToAccount(underwriter.privateKey).signTypedData(
        coverQuoteTypedData(manifest.chainId, covers.book, quote),
      )
      await send(sponsor, { ...token, functionName: 'mint', args: [sponsor.address, PREMIUM] })
      await send(sponsor, { ...token, functionName: 'approve', args: [pool, PREMIUM] })
      await send(sponsor, { ...book, functionName: 'bind', args: [quote, underwriter.address, signature] })
      bound = { policyId: policyIdOf(pool, quote.nonce), list, holder }
    },

    /** Waits until the keeper has settled the cover, and claims for every household: anyone may. */
    async share(withinMs: number): Promise<HouseholdsOutcome> {
      if (!bound) throw new Error('the households have no cover')
      const { policyId, list, holder } = bound
      const fromBlock = BigInt(manifest.deployedAtBlock)
      const events = { ...book, fromBlock, args: { policyId }, strict: true } as const
      await until(async () => (await readEvents(client, { ...events, eventName: 'CoverClosed' }))[0], {
        what: `cover ${policyId} to be closed`,
        withinMs,
      })
      const settled = await readEvents(client, { ...events, eventName: 'CoverSettled' })
      const [payout] = settled
      if (!payout) throw new Error('the cover of the households paid nothing')
      await distribute(rpc, distributions, list, sponsor)
      const paidTo = await Promise.all(
        people.map(({ address }) => client.readContract({ ...token, functionName: 'balanceOf', args: [address] })),
      )
      return {
        policyId: `${policyId}`,
        holder,
        paidAssets: `${settled.reduce((sum, { args: { paidAssets } }) => sum + paidAssets, 0n)}`,
        payoutTx: payout.transactionHash,
        households: people.map(({ address }, index) => ({ account: address, paidAssets: `${paidTo[index]}` })),
      }
    },
  }
}
export type Households = ReturnType<typeof households>
