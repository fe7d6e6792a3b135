/** A network by `nexus deploy` that sells cover for Seattle's dry summer of 2015. Its packs have level 3, so a cap can harm them. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync, openSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { readManifest } from '@nexus/chain/manifest'
import { coverIdOf, coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { type FeedSpec, feedSpecBytes } from '@nexus/kit/feed'
import { buyCover, deposit, getCover, openPool } from '@nexus/lib/actions'
import { createOffers } from '@nexus/lib/index'
import { expect } from 'chai'
import { type Address, createWalletClient, erc20Abi, type Hex, http, publicActions, toHex } from 'viem'
import { hardhat } from 'viem/chains'
import { QUICK, secondsAt, words } from '../more/support/installed-network.ts'
import { keyAt, openNetworkFolder, person } from './growing-network.ts'
import { nexus } from './nexus.ts'
import { reserveNodePorts } from './node-ports.ts'
import { startPlainNode } from './plain-node.ts'
import { eventually, failOnDeath } from './process.ts'
import { useReleasedRegistry } from './released-registry.ts'

export const USD = 1_000_000n
export const [ADMIN, PUBLISHER, STRANGER] = [0, 7, 8]
const WEATHER = 'node_modules/vega-datasets/data/seattle-weather.csv'
const data = readFileSync(WEATHER, 'utf8')
const history = data.slice(0, data.indexOf('2015-01-01'))
const STATIONS = ['seattle', 'tacoma']

export interface Offered {
  poolId: Hex
  coverId: Hex
  feedId: Hex
  feed: FeedSpec
}

export type RecallNetwork = Awaited<ReturnType<typeof openRecallNetwork>>

/** @param isReleased the network gets the component registry of the releases before 0.6.0 */
export async function openRecallNetwork({ isReleased = false } = {}) {
  const rich = Array.from({ length: 10 }, (_, n) => person(n).address)
  const chain = await startPlainNode({ rich, blockTime: 3_600, startsAt: secondsAt('2015-01-01') })
  await chain.request('evm_setAutomine', true)
  const folder = await openNetworkFolder(chain)
  const port = await reserveNodePorts()
  const manifest = () => readManifest(folder.at('manifest.json'))
  const clientOf = (n: number) =>
    createWalletClient({ account: person(n), chain: hardhat, transport: http(chain.url), pollingInterval: 20 }).extend(
      publicActions,
    )
  let node: ChildProcess | undefined
  const readLog = () => (node ? readFileSync(folder.at('node.log'), 'utf8').slice(-6_000) : '')

  await folder.run(
    `deploy init --systems covers --organisation Mutual --admin ${rich[0]} --token test --site http://127.0.0.1:${port + 10} --port ${port}`,
  )
  copyFileSync(WEATHER, folder.at('weather.csv'))
  const source = { kind: 'pinned', path: 'weather.csv', url: 'https://example.org/weather.csv', licence: 'CC0-1.0' }
  folder.edit({ sources: Object.fromEntries(STATIONS.map(name => [name, source])), settings: QUICK })
  await folder.apply()
  if (isReleased) await useReleasedRegistry(({ method, params }) => chain.request(method, ...params), manifest())
  await folder.run(`deploy mint ${rich[ADMIN]} ${rich[STRANGER]} --amount "100000 nxUSD" --yes`)

  async function send(
    n: number,
    call: { address: Address; abi: readonly unknown[]; functionName: string; args: unknown[] },
  ) {
    const client = clientOf(n)
    const { status } = await client.waitForTransactionReceipt({ hash: await client.writeContract(call as never) })
    expect(status).to.equal('success')
  }
  const components = () => ({ address: manifest().registries?.component as Address, abi: componentRegistryAbi })

  async function createPool({ name = 'seattle', season = '06-01..07-31', isStated = true, startsAt = '2015-03-01' }) {
    const uncertainty = { value: '±5 %', source: 'certificate of the gauge' }
    const design = { name, season, pays: 'below 35 mm: 100 %', limit: '900 USD', ...(isStated && { uncertainty }) }
    const { offers } = await createOffers({ design, history, year: 2015 })
    return { asset: 'nxUSD', startsAt, complaintBond: '0', offers, sources: { [name]: history } }
  }

  /** Opens a pool of one offer, with capital. */
  async function offer(options: Parameters<typeof createPool>[0] = {}): Promise<Offered> {
    const [client, pool] = [clientOf(ADMIN), await createPool(options)]
    const { poolId } = await openPool(client, {
      manifest: manifest(),
      pool,
      skipRehearsal: true,
      allowUnmeasured: true,
    })
    await deposit(client, { manifest: manifest(), poolId, assets: 5_000n * USD })
    const coverId = coverIdOf(poolId, 0)
    const { feedId, untrusted } = await getCover(client, { manifest: manifest(), coverId })
    return { poolId, coverId, feedId, feed: untrusted?.feed ?? expect.fail() }
  }

  const mineUntil = (what: string, isDone: () => Promise<boolean | undefined>) =>
    eventually(what, async () => {
      if (await isDone()) return true
      await chain.request('anvil_mine', 2)
      await new Promise(resolve => setTimeout(resolve, 500)) // each block makes every service read
      return undefined
    }).catch(error => expect.fail(`${error.message}\n${readLog()}`))

  return {
    ...folder,
    chain,
    manifest,
    clientOf,
    createPool,
    offer,
    mineUntil,
    moveTo: (day: string) => chain.moveTo(secondsAt(day)),
    /** Returns what a command shows before it asks. */
    async preview(line: string): Promise<string> {
      const env = { ...folder.env, KEY: keyAt(ADMIN) }
      const { status, stderr } = await nexus(words(`${line} --dry-run`), { cwd: folder.at('.'), env })
      expect(status, stderr).to.equal(0)
      return stderr
    },
    /** Runs a command that must fail. @returns its error */
    async refuse(line: string, signer = ADMIN): Promise<{ code: string; message: string }> {
      const env = { ...folder.env, KEY: keyAt(signer) }
      const { status, stderr } = await nexus(words(`${line} --json`), { cwd: folder.at('.'), env })
      expect(status, line).not.to.equal(0)
      return JSON.parse(stderr)
    },
    /** Proposes a feed's model or reader, and certifies it as the admin. @returns its ID */
    async certify(
      kind: 'model' | 'data-source',
      codeHash: string,
      { eql = 3, expires = '2016-12-01' } = {},
    ): Promise<Hex> {
      const from = `--sbom network.json --uri https://example.org/${kind} --yes --json`
      const line = `registry propose --kind ${kind} --name ${kind} --component-version 1.0.0 --content ${codeHash} ${from}`
      const { componentId } = JSON.parse(await folder.run(line, PUBLISHER)).effects
      await folder.run(`registry certify ${kind} --cl 1 --eql ${eql} --expires ${expires} --reason checked --yes`)
      return componentId
    },
    /** Insures 900 for a holder, by the SDK. */
    buy: ({ coverId }: Offered, holder: Address) =>
      buyCover(clientOf(ADMIN), {
        manifest: manifest(),
        coverId,
        holder,
        sumInsuredAssets: 900n * USD,
        allowUnmeasured: true,
      }),
    /** Insures 900 for a holder, from the contract and past all checks. */
    async buyDirectly({ coverId }: Offered, holder: Address): Promise<void> {
      const pools = coverPoolsOf(manifest())
      const token = { address: manifest().assets['nxUSD'] as Address, abi: erc20Abi }
      await send(STRANGER, { ...token, functionName: 'approve', args: [pools.address, 900n * USD] })
      await send(STRANGER, { ...pools, functionName: 'buy', args: [BigInt(coverId), 900n * USD, holder] })
    },
    linkDirectly: ({ feed }: Offered) =>
      send(STRANGER, { ...components(), functionName: 'linkFeed', args: [toHex(feedSpecBytes(feed))] }),
    capOf: ({ feedId }: Offered, address = manifest().registry) =>
      chain.client.readContract({ address, abi: evidenceRegistryAbi, functionName: 'capOf', args: [feedId] }),
    balanceOf: (account: Address) =>
      chain.client.readContract({
        address: manifest().assets['nxUSD'] as Address,
        abi: erc20Abi,
        functionName: 'balanceOf',
        args: [account],
      }),
    /** Starts the real operators, observatory and keeper. */
    async startNode(): Promise<void> {
      const log = openSync(folder.at('node.log'), 'a')
      const env = { ...process.env, ...folder.env, NEXUS_PRACTICE: 'on' }
      node = spawn(path.resolve('nexus'), ['node', 'run'], { cwd: folder.at('.'), env, stdio: ['ignore', log, log] })
      failOnDeath(node, 'the node', readLog)
      await mineUntil(
        'the node',
        async () => (await fetch(`http://127.0.0.1:${port}/ready`).catch(() => undefined))?.ok,
      )
    },
    async stop(): Promise<void> {
      if (node?.kill()) await once(node, 'exit')
      await chain.stop()
      folder.remove()
    },
  }
}
