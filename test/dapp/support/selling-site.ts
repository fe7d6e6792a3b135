import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { readManifest } from '@nexus/chain/manifest'
import { deposit, openPool } from '@nexus/lib/actions'
import { accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { serveWebApplication, type WebConfig } from '@nexus/practice/local/web-application'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { createLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { type Address, createClient, erc20Abi, type Hex, http, keccak256 } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { droughtTerms } from '../../services/lib/pool-fixtures.ts'
import { nexus } from '../../support/nexus.ts'
import { startPlainNode } from '../../support/plain-node.ts'
import { barriers, isTooWide } from './barriers.ts'
import { builtPages } from './recorded-run.ts'

const { governor, sponsor, holders, operators, providers } = accounts

/** A network of `nexus deploy` with a cover on sale for 5 % of the sum insured, and a pool that takes deposits. */
export async function startSellingSite() {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-selling-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  const file = (name: string) => path.join(folder, name)
  const rich = [governor, sponsor, providers.phones, ...holders, ...operators].map(({ address }) => address)
  const chain = await startPlainNode({ rich, blockTime: 3_600, startsAt: seconds('2017-12-01') })
  await chain.request('evm_setIntervalMining', 0)
  await chain.request('evm_setAutomine', true)
  const manifestFile = file('manifest.json')
  writeFileSync(file('network.json'), JSON.stringify({ version: 2, preset: 'testnet' }))
  const env = {
    ...process.env,
    KEY: governor.privateKey,
    NEXUS_KEY_ENV: 'KEY',
    NEXUS_RPC: chain.url,
    NEXUS_MANIFEST: manifestFile,
  }
  const { status, stderr } = await nexus(['deploy', '--parameters', 'network.json', '--yes'], { cwd: folder, env })
  expect(status, stderr).to.equal(0)

  const manifest = readManifest(manifestFile)
  const rpc = localRpc(chain.url)
  const token = manifest.assets['nxUSD'] ?? '0x'
  const pools = { address: manifest.contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi } as const
  const mint = (to: Address, tokens: bigint) =>
    rpc.send(governor, { address: token, abi: testStablecoinAbi, functionName: 'mint', args: [to, tokens * USD] })
  for (const account of rich) await mint(account, 1_000_000n)
  await suite(rpc, manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
  const client = createClient({
    transport: http(chain.url),
    pollingInterval: 20,
    account: privateKeyToAccount(sponsor.privateKey),
  })
  const offer = {
    terms: droughtTerms('2018-03-01', '2018-03-11'),
    premiumPercent: 5,
    cancelFeePercent: 0,
    maxPercent: 100,
    reportDays: 30,
  }
  const open = (day: string) =>
    openPool(client, {
      manifest,
      allowUnmeasured: true,
      pool: { sources: { kisumu: null }, asset: 'nxUSD', startsAt: seconds(day), complaintBond: 0n, offers: [offer] },
    })
  const selling = await open('2018-01-01')
  await deposit(client, { manifest, poolId: selling.poolId, assets: 500_000n * USD })
  const { poolId } = await open('2018-02-01')
  await chainClock(rpc.request).moveTo(seconds('2018-01-02'))

  const servers: { stop(): Promise<void> }[] = []
  return {
    rpc,
    rpcUrl: chain.url,
    manifest,
    manifestFile,
    file,
    token,
    pools,
    mint,
    mine: (blocks: number) => chain.request('anvil_mine', blocks),
    poolId,
    /** Opens another pool, which takes deposits until that day. */
    openPool: open,
    coverId: selling.coverIds[0] ?? '0x',
    units: (account: Address, id: Hex) =>
      rpc.client.readContract({ ...pools, functionName: 'balanceOf', args: [account, BigInt(id)] }),
    balance: (account: Address) =>
      rpc.client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [account] }),
    /** @returns the URL of the pages */
    async serve(more: Partial<WebConfig> = {}): Promise<string> {
      const server = await serveWebApplication({
        log: createLog('web pages', 'silent'),
        folder: await builtPages(),
        config: { rpcUrls: [chain.url], manifest, relayers: [], ...more },
        listen: { host: '127.0.0.1', port: 0 },
      })
      servers.push(server)
      return server.url.replace('127.0.0.1', 'localhost')
    },
    stop: () => Promise.all([...servers, chain].map(one => one.stop())),
  }
}
export type SellingSite = Awaited<ReturnType<typeof startSellingSite>>

/** Checks a page with axe, and saves its picture into the folder NEXUS_SCREENSHOTS, if that is set. */
export async function inspect(page: Page, name: string): Promise<void> {
  const folder = process.env['NEXUS_SCREENSHOTS']
  if (folder) await page.screenshot({ path: path.join(folder, `${name}.png`) })
  expect([await isTooWide(page), await barriers(page)], name).to.deep.equal([false, []])
}
