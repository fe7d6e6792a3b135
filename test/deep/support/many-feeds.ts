import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { productIdOf, productOf, windowedProductIdOf } from '@nexus/cover/onchain/pools/product'
import { canonicalJson, type Hex } from '@nexus/kit/canonical'
import { feedIdOf } from '@nexus/kit/feed'
import { leastQuorum, packAttestation, packHeader, reportDigest } from '@nexus/kit/report'
import { DAY } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import {
  encodeFunctionData,
  keccak256,
  multicall3Abi,
  serializeCompactSignature,
  signatureToCompactSignature,
  toHex,
} from 'viem'
import { sign } from 'viem/accounts'
import type { Cluster } from '../../services/evidence/relayer/support/cluster.ts'
import { deployMulticall3 } from '../../support/multicall3.ts'

/** Offers of a pool, and calls of a transaction. */
const BATCH = 50
const GAS = 16_000_000n
const UNIT = 1_000_000n
const WINDOW_SECONDS = 60 * DAY
/** So much rain that the formula pays nothing. */
const WET = 5_000n

type Call = Parameters<typeof encodeFunctionData>[0] & { address: Hex }
const batches = <T>(all: readonly T[]): T[][] =>
  Array.from({ length: Math.ceil(all.length / BATCH) }, (_, n) => all.slice(n * BATCH, (n + 1) * BATCH))

/**
 * Publishes feeds, sells a cover on each, and moves the chain to the end of their first window. A third of the covers pay on any reading
 * and have a second window to come; the others pay on the first.
 */
export async function sellManyFeeds({ rpc, manifest, actions, scenario, clock }: Cluster, count: number) {
  const { client } = rpc
  const { underwriter: user, sponsor } = accounts
  const pools = { address: manifest.contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi } as const
  const products = { address: await client.readContract({ ...pools, functionName: 'products' }), abi: coverProductsAbi }
  const multicall = await deployMulticall3(rpc)

  async function send(to: Hex, data: Hex): Promise<void> {
    const hash = await rpc.walletOf(user).sendTransaction({ to, data, gas: GAS })
    const { status } = await client.waitForTransactionReceipt({ hash })
    if (status !== 'success') await client.call({ account: user.address, to, data, gas: GAS }) // throws the reason
  }
  async function sendAll(calls: readonly Call[]): Promise<void> {
    for (const some of batches(calls)) {
      const all = some.map(call => ({ target: call.address, allowFailure: false, callData: encodeFunctionData(call) }))
      await send(multicall, encodeFunctionData({ abi: multicall3Abi, functionName: 'aggregate3', args: [all] }))
    }
  }
  const sendToPools = (calls: readonly (readonly [string, readonly unknown[]])[]) => {
    const data = calls.map(([functionName, args]) => encodeFunctionData({ ...pools, functionName, args } as Call))
    return send(pools.address, encodeFunctionData({ ...pools, functionName: 'multicall', args: [data] }))
  }

  const { dry } = scenario.covers
  const base = productOf(await actions.publish(dry))
  const startsAt = (Math.ceil((await clock.nowSeconds()) / DAY) + 2) * DAY
  const window = { from: startsAt + 20 * DAY, to: startsAt + 20 * DAY + WINDOW_SECONDS }
  const windows = { lengthSeconds: WINDOW_SECONDS, stepSeconds: WINDOW_SECONDS }
  const feeds = Array.from({ length: count }, (_, n) => {
    const feed = { ...dry.feed, params: { ...dry.feed.params, days: 1 + n } }
    const product = { ...base, feedId: feedIdOf(feed), paysAnyReading: n % 3 === 0 }
    return { feed, feedId: product.feedId, product, kind: n % 3 }
  })
  const termsStore = { address: manifest.termsStore, abi: termsStoreAbi }
  await sendAll(
    feeds.map(({ feed }) => ({ ...termsStore, functionName: 'publishFeed', args: [toHex(canonicalJson(feed))] })),
  )
  await sendAll(
    feeds.map(({ product }) =>
      product.paysAnyReading
        ? { ...products, functionName: 'publishWithWindows', args: [product, windows] }
        : { ...products, functionName: 'publish', args: [product] },
    ),
  )

  const token = { address: actions.asset, abi: testStablecoinAbi } as const
  const assets = 100n * UNIT * BigInt(count + BATCH)
  await rpc.send(user, { ...token, functionName: 'mint', args: [user.address, assets] })
  await rpc.send(user, { ...token, functionName: 'approve', args: [pools.address, assets] })
  const coverIds: bigint[] = []
  for (const some of batches(feeds)) {
    const offers = some.map(({ product }) => ({
      productId: product.paysAnyReading ? windowedProductIdOf(product, windows) : productIdOf(product),
      from: window.from,
      to: window.to + (product.paysAnyReading ? WINDOW_SECONDS : 0),
      waitingSeconds: DAY,
      premiumPpm: 50_000,
      cancelFeeBps: 0,
      maxBps: 10_000,
    }))
    const terms = {
      asset: actions.asset,
      manager: user.address,
      isManagerSeller: false,
      startsAt,
      seniorPerJunior: 4,
      juniorPremiumPercent: 300,
      offers,
    }
    const poolId = await client.readContract({ ...pools, functionName: 'poolIdOf', args: [terms] })
    await sendToPools([
      ['open', [terms]],
      ['deposit', [poolId, 20n * UNIT * BigInt(BATCH), user.address]],
    ])
    coverIds.push(...offers.map((_, n) => poolId + 2n + BigInt(n)))
  }
  await clock.moveTo(startsAt)
  for (const some of batches(coverIds)) await sendToPools(some.map(id => ['buy', [id, 10n * UNIT, sponsor.address]]))
  await clock.moveTo(window.to)

  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const operators = accounts.operators.map(({ address }) => address.toLowerCase() as Hex) // still hex
  const signing = accounts.operators.slice(0, leastQuorum(operators.length))
  async function anchorCall(feedId: Hex, { from, to }: typeof window): Promise<Call> {
    const aepRoot = keccak256(feedId)
    const report = {
      feedId,
      aepRoot,
      value: WET,
      from,
      to,
      sequence: 1,
      eql: 3,
      flags: 0,
      receiptsRoot: aepRoot,
      configVersion: 1,
    }
    const hash = reportDigest(manifest.chainId, manifest.registry, report)
    const signed = new Map<Hex, Hex>()
    for (const [n, { privateKey }] of signing.entries())
      signed.set(
        operators[n] ?? '0x',
        serializeCompactSignature(signatureToCompactSignature(await sign({ hash, privateKey }))),
      )
    const { signers, signatures } = packAttestation(operators, signed)
    return {
      ...registry,
      functionName: 'anchor',
      args: [feedId, aepRoot, aepRoot, packHeader(report, signers), signatures],
    }
  }

  const ofKind = (kind: number) => feeds.filter(one => one.kind === kind)
  return {
    window,
    /** The feeds of covers that pay on any reading, and two groups of the others. */
    groups: [ofKind(0), ofKind(1), ofKind(2)] as const,
    /** Anchors the first pack of each feed, signed by the committee. */
    async anchor(some: readonly { feedId: Hex }[], period = window): Promise<void> {
      for (const batch of batches(some))
        await sendAll(await Promise.all(batch.map(one => anchorCall(one.feedId, period))))
    },
  }
}
