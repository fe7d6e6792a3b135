import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { serveSmsGateway } from '@nexus/practice/sandbox/sms-gateway'
import { expect } from 'chai'
import { type Hex, parseAbi } from 'viem'
import { nexus } from '../../../support/nexus.ts'
import { compileCache } from '../../../support/process.ts'
import type { RecordsWorld } from '../../cli/records.ts'
import { servePawaPayRelay } from './relays.ts'

const cli = path.resolve(import.meta.dirname, '../../../../services/cli/src/main.ts')
const exitWithParent = fileURLToPath(import.meta.resolve('@nexus/runtime/process/exit-with-parent'))
export const seller = accounts.providers.phones
/** Buys and cancels covers for itself. */
export const rival = accounts.sponsor

/** The pools and the token, as the test and the rival use them. */
export function poolsOn(rpc: LocalRpc, { manifest }: RecordsWorld) {
  const pools = { address: manifest.contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi } as const
  const token = {
    address: manifest.assets['nxUSD'] ?? '0x',
    abi: parseAbi(['function mint(address, uint256)', 'function approve(address, uint256)']),
  }
  return {
    mint: (to: Hex, assets: bigint) => rpc.send(rival, { ...token, functionName: 'mint', args: [to, assets] }),
    approve: () => rpc.send(rival, { ...token, functionName: 'approve', args: [pools.address, 2n ** 90n] }),
    rivalDoes: (functionName: 'buy' | 'cancel', cover: Hex, assets: bigint) =>
      rpc.send(rival, { ...pools, functionName, args: [BigInt(cover), assets, rival.address] }),
    /** Each purchase of the seller, by the chain's events. */
    async purchases(cover: Hex) {
      const events = await rpc.client.getContractEvents({
        ...pools,
        eventName: 'CoverBought',
        args: { coverId: BigInt(cover), payer: seller.address },
        fromBlock: 0n,
        strict: true,
      })
      return events.map(({ args }) => args)
    },
  }
}

interface SellerOptions {
  name: string
  rpcUrl: string
  offers: { cover?: Hex; pool?: Hex; name?: string; rate: string }[]
  times?: { confirmMs?: number; buyMs?: number; lateMs?: number }
  /** Further settings of `premiums`. */
  more?: object
  shop?: { maxOrdersPerHour?: number }
  /** The operators' list stores. With them, it sells in groups. */
  listStores?: string[]
  /** In place of the file `bridge.db`. */
  databaseUrl?: string
  /** Dates pawaPay's transactions. */
  now?: () => Promise<number>
}

/** A seller's bridge as a process of its own, with pawaPay's sandbox and a gateway for SMS. */
export async function openSeller(
  world: Pick<RecordsWorld, 'file' | 'manifest' | 'manifestFile'>,
  { name, rpcUrl, offers, times, shop, more, databaseUrl, now, listStores }: SellerOptions,
) {
  const folder = world.file(name)
  const file = (name: string) => path.join(folder, name)
  const write = (name: string, content: string | object) =>
    writeFileSync(file(name), typeof content === 'string' ? content : JSON.stringify(content), { mode: 0o600 })
  mkdirSync(file('.nexus'), { recursive: true })
  const pawapay = await servePawaPay('secret', 0, undefined, { balance: '0', ...(now && { now }) })
  const relay = await servePawaPayRelay(pawapay.url)
  const gateway = await serveSmsGateway(file('sms'), 0)
  await writeKeystore(seller, file('key.json'), file('pass'))
  write('pawapay.token', 'secret')
  write('sales.token', 'a token of the test')
  write('pawapay.json', { url: relay.url, tokenFile: 'pawapay.token', pawapay: {} })
  write('gateway.json', {
    title: 'Sandbox',
    url: gateway.url,
    json: { to: '{phone}', text: '{text}', id: '{id}' },
    accepted: '"status":"accepted"',
    knowsCopies: true,
  })
  const { chainId, fiatOrders, registry, deployedAtBlock: fromBlock, assets } = world.manifest
  write('bridge.json', {
    account: { keystoreFile: 'key.json', passphraseFile: 'pass' },
    chain: {
      chainId,
      rpcUrls: [rpcUrl],
      fiatOrders,
      payoutRuns: listStores && world.manifest.payoutRuns,
      registry,
      fromBlock,
      confirmations: 1,
      pollMs: 300,
      timeoutMs: 120_000, // a copy of a chain fetches each slot when it is first read
    },
    listen: { port: 0 },
    databaseFile: 'bridge.db',
    ...(databaseUrl && { journal: 'journal' }),
    transactions: { rebroadcastMs: 300 },
    payments: { template: 'pawapay', folder: 'payments', connection: 'pawapay.json' },
    vault: { folder: '.nexus/payees', keyFile: '.nexus/payees.key' },
    purpose: 'Cover payout',
    accepts: [{ asset: assets['nxUSD'], decimals: 6, rate: '130' }],
    members: listStores ?? [new URL(gateway.url).origin], // it signs nothing: people are paid before the committee answers
    premiums: {
      manifest: world.manifestFile,
      tokenFile: 'sales.token',
      offers,
      initiator: accounts.officer.address,
      approver: accounts.manager.address,
      sms: { gateway: 'gateway.json', pages: 'https://cover.example.org', seller: 'Shamba Coop', ask: '0800 720 600' },
      shop,
      confirmMs: 200,
      ...times,
      ...more,
    },
  })

  const env = {
    PATH: process.env['PATH'] ?? '',
    HOME: folder,
    NEXUS_RPC: rpcUrl,
    NEXUS_MANIFEST: world.manifestFile,
    OFFICER_KEY: accounts.officer.privateKey,
    MANAGER_KEY: accounts.manager.privateKey,
    SELLER_KEY: seller.privateKey,
  }
  let child: ChildProcess | undefined
  let url = ''
  const isRunning = () => child?.exitCode === null && child.signalCode === null
  async function kill9(): Promise<void> {
    if (!child || !isRunning()) return
    const gone = once(child, 'exit')
    child.kill('SIGKILL')
    await gone
  }
  const run = (...args: string[]) => nexus(args, { cwd: folder, env })
  const ask = (...args: string[]) => run('fiat', ...args, '--bridge', url, '--token-file', 'sales.token')
  const readLines = (name: string) =>
    existsSync(file(name)) ? readFileSync(file(name), 'utf8').trim().split(/\r?\n/) : []
  let tables = 0

  return {
    file,
    write,
    pawapay,
    relay,
    gateway,
    run,
    ask,
    kill9,
    isRunning,
    url: () => url,
    async start(): Promise<void> {
      const args = [exitWithParent, cli, 'fiat', 'bridge', '--config', 'bridge.json', '--json']
      const started = spawn(process.execPath, args, {
        cwd: folder,
        env: { ...compileCache, ...env, DATABASE_URL: databaseUrl },
        stdio: 'pipe',
      })
      child = started
      started.stderr.on('data', text => appendFileSync(file('bridge.log'), text))
      let printed = ''
      for await (const line of createInterface({ input: started.stdout })) {
        printed += line
        const [, listening] = /"url": ?"([^"]+)"/.exec(printed) ?? []
        if (listening === undefined) continue
        url = listening
        return
      }
      if (!started.killed) expect.fail(readLines('bridge.log').slice(-5).join('\n'))
    },
    sell: (...args: string[]) => ask('sell', ...args, '--consent', 'signed forms', '--by', 'agent'),
    /** The rows of `nexus fiat sales --out`, by the buyer's ID. */
    async sales(): Promise<{ person: string; sale: string; state: string; holder: Hex; line: string }[] | undefined> {
      const out = `sales-${++tables}.csv`
      if ((await ask('sales', '--out', out)).status !== 0) return undefined
      return readLines(out)
        .slice(1)
        .map(line => {
          const [person = '', sale = '', state = '', ...rest] = line.split(',')
          return { person, sale, state, holder: rest.at(-1) as Hex, line }
        })
    },
    /** What left (negative) and reached a phone, by pawaPay's books, in cents. */
    movesOn: (phone: string) => pawapay.wallet.entries.filter(one => one.phone === phone).map(({ cents }) => -cents),
    texts: (): { to: string; text: string }[] => readLines('sms/phones.jsonl').map(line => JSON.parse(line)),
    async close(): Promise<void> {
      await kill9()
      await Promise.all([relay.close(), pawapay.close(), gateway.close()])
    },
  }
}
export type Seller = Awaited<ReturnType<typeof openSeller>>
