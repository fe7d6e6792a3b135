import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import type { Manifest } from '@nexus/chain/manifest'
import { productIdOf, productOf } from '@nexus/cover/onchain/pools/product'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { planFeedAndFormula } from '@nexus/cover/onchain/publish'
import { feedCatalogue } from '@nexus/cover/terms/feed-catalogue'
import { readTerms } from '@nexus/cover/terms/written'
import type { Account } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { type Address, type Hex, toHex } from 'viem'

interface FirstPool {
  manager: Address
  startsAt: number
  offers: readonly { terms: unknown; premiumPercent: number; reportDays?: number }[]
}

/** Opens a pool of nxUSD in the first `CoverPools`, by the calls that earlier releases sent. @returns its ID */
export async function openFirstPool(
  { rpc, manifest }: { rpc: LocalRpc; manifest: Manifest },
  opener: Account,
  { manager, startsAt, offers: written }: FirstPool,
): Promise<Hex> {
  const { client } = rpc
  const pools = coverPoolsOf(manifest)
  const products = await client.readContract({ ...pools, functionName: 'products' })
  const asset = manifest.assets['nxUSD'] ?? '0x'
  const offers = []
  for (const { terms, premiumPercent, reportDays } of written) {
    const read = readTerms(terms, feedCatalogue())
    const document = { ...read, terms: { ...read.terms, asset } }
    const product = { ...productOf(document), ...(reportDays && { reportSeconds: reportDays * 86_400 }) }
    for (const call of await planFeedAndFormula({ client, manifest }, document)) await rpc.send(opener, call)
    await rpc.send(opener, { address: products, abi: coverProductsAbi, functionName: 'publish', args: [product] })
    const { from, to, waitingSeconds } = document.terms
    const price = { premiumPpm: premiumPercent * 10_000, cancelFeeBps: 0, maxBps: 10_000 }
    offers.push({ productId: productIdOf(product), from, to, waitingSeconds, ...price })
  }
  const pool = {
    asset,
    manager,
    isManagerSeller: false,
    startsAt,
    seniorPerJunior: 0,
    juniorPremiumPercent: 100,
    offers,
  }
  await rpc.send(opener, { ...pools, functionName: 'open', args: [pool] })
  return toHex(await client.readContract({ ...pools, functionName: 'poolIdOf', args: [pool] }), { size: 32 })
}
