/** The recorded demo's chain with a market on it, and the real graph-node. */
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { readManifest } from '@nexus/chain/manifest'
import { encodeOpening, type PoolTerms } from '@nexus/cover/onchain/pools/pool-terms'
import { coverPoolsOf, readOpening, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { canonicalBytes } from '@nexus/kit/canonical'
import { createOffers, getPool, openPool } from '@nexus/lib/index'
import { type Indexer, startIndexer } from '@nexus/practice/indexer/start'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { identifyChain } from '@nexus/runtime/chain/identity'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { createHardhatRuntimeEnvironment } from 'hardhat/hre'
import { type Hex, keccak256, maxUint256, toHex } from 'viem'
import { openJournal } from '../../services/runtime/src/localchain/journal.ts'

export const USD = 10n ** 6n
export const seller = accounts.underwriter
const DAY = 86_400
/** graph-node walks the last blocks by their parents' hashes, which blocks that are mined in bulk lack. */
const LINKED_BLOCKS = 300

/** The recorded blocks on a plain Hardhat node: the local chain cannot mine in bulk, or take blocks back. */
async function replayChain(folder: string) {
  const node = {
    type: 'edr-simulated',
    chainType: 'l1',
    hardfork: 'osaka',
    initialDate: '2011-12-01T00:00:00Z',
    throwOnTransactionFailures: false,
    loggingEnabled: false,
  } as const
  const paths = { cache: path.join(folder, 'cache'), artifacts: path.join(folder, 'artifacts') }
  const hre = await createHardhatRuntimeEnvironment({ paths, networks: { node } }, {}, import.meta.dirname)
  const server = await hre.network.createServer('node', '127.0.0.1', 0)
  const url = `http://127.0.0.1:${(await server.listen()).port}`
  const { request } = localRpc(url)
  const journal = openJournal(path.join(folder, 'chain.jsonl'))
  journal.close()
  for (const { method, params, timestamp } of journal.past) {
    await request('evm_setNextBlockTimestamp', timestamp)
    await request(method, ...[params].flat())
  }
  return { url, stop: () => server.close() }
}

export type MarketNetwork = Awaited<ReturnType<typeof startMarketNetwork>>

/** @param productCount the offers of a pool take turns among this many products */
export async function startMarketNetwork(productCount: number) {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-directory-'))
  chmodSync(folder, 0o711) // where tests run as root, PostgreSQL runs as somebody else
  const recording = unzipPack(new Uint8Array(brotliDecompressSync(readFileSync('test/dapp/fixture/demo.zip.br'))))
  for (const name of ['chain.jsonl', 'manifest.json']) writeFileSync(path.join(folder, name), recording.get(name) ?? '')
  const manifestFile = path.join(folder, 'manifest.json')
  const chain = await replayChain(folder)
  const rpc = localRpc(chain.url)
  const manifest = { ...readManifest(manifestFile), ...(await identifyChain(rpc.client)), publicStores: [] }
  writeFileSync(manifestFile, JSON.stringify(manifest))
  const clock = chainClock(rpc.request)
  const pools = coverPoolsOf(manifest)
  const products = { address: manifest.contracts?.['CoverProducts'] ?? '0x', abi: coverProductsAbi }
  const token = { address: manifest.assets['nxUSD'] ?? '0x', abi: testStablecoinAbi }
  await rpc.send(seller, { ...token, functionName: 'mint', args: [seller.address, 10n ** 9n * USD] })

  const startsAt = (await clock.nowSeconds()) + 30 * DAY
  const year = new Date(startsAt * 1000).getUTCFullYear() + 2
  const history = ['date,rain (mm)', ...Array.from({ length: 30 }, (_, n) => `${1981 + n}-03-01,${n % 6 ? 20 : 0}`)]
  const offers = []
  for (let n = 0; n < productCount; n++) {
    const phases = [{ season: '03-01..03-01', pays: `under ${5 + n} mm: 100 %` }]
    const design = { name: 'Sorghum', place: `Gauge ${n}`, limit: '200 USD', phases }
    offers.push(...(await createOffers({ design, history: history.join('\n'), year })).offers)
  }
  const { poolId } = await openPool(rpc.walletOf(seller), {
    manifest,
    pool: { asset: 'nxUSD', startsAt, complaintBond: '0', offers },
    skipRehearsal: true,
    allowUnmeasured: true,
  })
  const { terms: model } = await readOpening({ client: rpc.client, manifest }, poolId)
  const documents = (await getPool(rpc.client, { manifest, poolId })).offers.map(offer => offer.untrustedDocument)
  await rpc.send(seller, { ...token, functionName: 'approve', args: [pools.address, maxUint256] })

  const call = (who: Account, functionName: string, ...args: unknown[]) =>
    rpc.send(who, { ...pools, functionName, args })
  async function publish(bytes: Uint8Array): Promise<Hex> {
    await rpc.send(seller, { ...products, functionName: 'publishDocument', args: [toHex(bytes)] })
    return keccak256(bytes)
  }
  let indexer: Indexer | undefined

  return {
    rpcUrl: chain.url,
    rpc,
    clock,
    manifest,
    manifestFile,
    startsAt,
    call,
    publish,
    /** One offer for each place, each with its own document. */
    async offersAt(places: readonly string[]): Promise<PoolTerms['offers']> {
      const made = []
      for (const [n, name] of places.entries()) {
        const [offer, document] = [model.offers[n % productCount], documents[n % productCount]]
        if (!offer || !document) throw new Error('the model pool lacks an offer')
        const documentHash = await publish(canonicalBytes({ ...document, place: { name, coordinates: null } }))
        made.push({ ...offer, documentHash, cancelFeeBps: 1_000, maxBps: 10_000 })
      }
      return made
    },
    async open(changes: Partial<PoolTerms>, capitalAssets = 0n, who: Account = seller): Promise<Hex> {
      const opening = encodeOpening({ ...model, bonds: null, maxBondPercent: 0, shares: [], ...changes })
      await call(who, opening.functionName, ...opening.args)
      if (capitalAssets > 0n) await call(seller, 'deposit', opening.poolId, capitalAssets, seller.address)
      return tokenIdText(opening.poolId)
    },
    mine: (blocks: number) => rpc.request('hardhat_mine', toHex(blocks)),
    /** @returns the subgraph's URL once it has the last block, or null on a machine without graph-node */
    async index(): Promise<string | null> {
      if (!indexer) {
        for (let n = 0; n < LINKED_BLOCKS; n++) await rpc.request('evm_mine')
        const outcome = await startIndexer({ rpcUrl: chain.url, manifest, dataDir: path.join(folder, 'indexer') })
        if (outcome.kind !== 'started') {
          console.log(`skipped: ${outcome.reason}`)
          return null
        }
        indexer = outcome
      }
      await indexer.syncedTo(Number(await rpc.client.getBlockNumber({ cacheTime: 0 })), 1_200_000)
      return indexer.graphqlUrl
    },
    async stop() {
      await indexer?.stop()
      await chain.stop()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
