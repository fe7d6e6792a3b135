/** What the insurer and the sponsor do before the season. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { factoryOf, structOf } from '@nexus/cover/onchain/distribution/read'
import { productIdOf, productOf } from '@nexus/cover/onchain/pools/product'
import { createList } from '@nexus/cover/terms/distribution/list'
import { parseTerms } from '@nexus/cover/terms/terms'
import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import type { Hex } from '@nexus/kit/canonical'
import { feedSpecBytes } from '@nexus/kit/feed'
import { encodeFormula } from '@nexus/kit/formula'
import { parseUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import type { Call, LocalRpc } from '@nexus/practice/local/rpc'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import { encodeFunctionData, maxUint256, toHex } from 'viem'
import { listText } from '../../support/list-text.ts'
import { COVER_ASSETS, type District, FULL_PAYOUT_TENTHS_MM, WINDOW } from './districts.ts'

const COVERS_PER_POOL = 100
const SALES_START_AT = parseUtcSeconds('2012-02-01T00:00:00Z')
const CLAIMS_END_AT = parseUtcSeconds('2015-01-01T00:00:00Z')
const CALLS_PER_BLOCK = 100
const MAX_GAS = toHex(15_000_000)
const WAD = `${10n ** 18n}`

export interface Sale {
  district: District
  feedId: Hex
  coverId: bigint
  /** The file for the keepers. */
  list: string
}

function termsOf(catalogue: Catalogue, { name }: District, asset: Hex) {
  const feed = feedSpecFor({
    catalogue,
    model: 'rain-sum-extreme',
    params: { days: 1 },
    adapter: 'csv',
    dataset: name,
    datasetVersion: '2012',
    uncertainty: null,
  })
  const knots = [
    { x: '0', below: '0', at: '0', above: '0' },
    { x: `${FULL_PAYOUT_TENTHS_MM}`, below: WAD, at: WAD, above: WAD },
  ]
  const document = parseTerms({
    version: 1,
    feed,
    xDecimals: 1,
    formula: { rounding: 'down', knots },
    asset,
    coverAssets: `${COVER_ASSETS}`,
    window: WINDOW,
    minEql: 1,
    waitingSeconds: 0,
    reportingDeadline: '2013-03-01T00:00:00Z',
  })
  return { feed, document }
}

/**
 * Mines the calls in few blocks. The chain signs, and nothing is estimated: `rpc.send` would take a block for each of 3,000 calls.
 * The chain must not mine by itself meanwhile.
 */
async function sendAll({ request }: LocalRpc, from: Hex, calls: readonly Call[]): Promise<void> {
  await request('anvil_impersonateAccount', from)
  for (let first = 0; first < calls.length; first += CALLS_PER_BLOCK) {
    const some = calls.slice(first, first + CALLS_PER_BLOCK)
    for (const call of some)
      await request('eth_sendTransaction', { from, to: call.address, data: encodeFunctionData(call), gas: MAX_GAS })
    await request('evm_mine')
    const receipts = (await request('eth_getBlockReceipts', 'latest')) as { status: string }[] // as the method gives them
    const mined = receipts.map(({ status }, n) => `${some[n]?.functionName} ${status}`)
    expect(mined).to.deep.equal(some.map(({ functionName }) => `${functionName} 0x1`))
  }
}

/** Opens the pools, and buys one cover for each district's list. */
export async function sellCovers(rpc: LocalRpc, manifest: Manifest, districts: readonly District[]) {
  const { client, request } = rpc
  const asset = manifest.assets['nxUSD'] ?? expect.fail('the manifest has no nxUSD')
  const address = manifest.contracts?.['CoverPools'] ?? expect.fail('the manifest has no CoverPools')
  const pools = { address, abi: coverPoolsAbi } as const
  const products = { address: await client.readContract({ ...pools, functionName: 'products' }), abi: coverProductsAbi }
  const store = { address: manifest.termsStore, abi: termsStoreAbi }
  const token = { address: asset, abi: testStablecoinAbi }
  const factory = { address: factoryOf(manifest), abi: distributionFactoryAbi } as const
  const { address: insurer } = accounts.underwriter

  const calls: Call[] = []

  calls.push({ ...token, functionName: 'mint', args: [insurer, 3n * COVER_ASSETS * BigInt(districts.length)] })
  calls.push({ ...token, functionName: 'approve', args: [pools.address, maxUint256] })
  const catalogue = loadCatalogue()
  const poolIds: bigint[] = []
  const offered: Omit<Sale, 'list'>[] = []
  for (let first = 0; first < districts.length; first += COVERS_PER_POOL) {
    const some = districts
      .slice(first, first + COVERS_PER_POOL)
      .map(district => ({ district, ...termsOf(catalogue, district, asset) }))
    for (const [n, { feed, document }] of some.entries()) {
      const { header, words } = encodeFormula(document.formula)
      if (first + n === 0) calls.push({ ...store, functionName: 'publishFormula', args: [header, words] })
      calls.push({ ...store, functionName: 'publishFeed', args: [toHex(feedSpecBytes(feed))] })
      calls.push({ ...products, functionName: 'publish', args: [productOf(document)] })
    }
    const offers = some.map(({ document }) => ({
      productId: productIdOf(productOf(document)),
      from: document.terms.from,
      to: document.terms.to,
      waitingSeconds: 0,
      premiumPpm: 50_000,
      cancelFeeBps: 1_000,
      maxBps: 5_000,
    }))
    const terms = {
      asset,
      manager: insurer,
      isManagerSeller: false,
      startsAt: SALES_START_AT,
      seniorPerJunior: 4,
      juniorPremiumPercent: 300,
      offers,
    }
    const poolId = await client.readContract({ ...pools, functionName: 'poolIdOf', args: [terms] })
    calls.push({ ...pools, functionName: 'open', args: [terms] })
    calls.push({ ...pools, functionName: 'deposit', args: [poolId, 2n * COVER_ASSETS * BigInt(some.length), insurer] })
    poolIds.push(poolId)
    for (const [n, { district, document }] of some.entries())
      offered.push({ district, feedId: document.terms.feedId, coverId: poolId + 2n + BigInt(n) })
  }

  await sendAll(rpc, insurer, calls.splice(0))
  await chainClock(request).moveTo(SALES_START_AT)
  const sales: Sale[] = []
  for (const offer of offered) {
    const list = createList(asset, CLAIMS_END_AT, offer.district.households)
    const holder = await client.readContract({ ...factory, functionName: 'holderOf', args: [structOf(list.terms)] })
    calls.push({ ...pools, functionName: 'buy', args: [offer.coverId, COVER_ASSETS, holder] })
    sales.push({ ...offer, list: listText(list) })
  }
  await sendAll(rpc, insurer, calls.splice(0))
  return { poolIds, sales }
}
