/** A network of `nexus deploy` with four operators, made by public commands. The first operator has a node with all services. */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import type { BucketConfig } from '@nexus/evidence/relayer/publish/config'
import { formatUtcSeconds } from '@nexus/kit/time'
import { createVaultKey } from '@nexus/payments/people/vault/vault'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { type Address, erc20Abi, keccak256, stringToHex, toHex } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { nexus } from '../../support/nexus.ts'
import { startPlainNode } from '../../support/plain-node.ts'

const DAY = 86_400
const KEY = keccak256(stringToHex('deployer'))
const DEPLOYER = privateKeyToAddress(KEY)
const HOLDER = privateKeyToAddress(keccak256(stringToHex('holder')))
/** Short pauses, so that the test does not wait for minutes. */
const POLLING = { pollMs: 1_000, idleMs: 3_000, confirmations: 1 }

export type OperatorNetwork = Awaited<ReturnType<typeof createOperatorNetwork>>

export async function createOperatorNetwork(folder: string) {
  mkdirSync(folder, { recursive: true })
  const at = (name: string) => path.join(folder, name)
  const start = (Math.floor(Date.now() / 1_000 / DAY) - 10) * DAY
  const day = (n: number) => formatUtcSeconds(start + n * DAY)
  const chain = await startPlainNode({ rich: [DEPLOYER], blockTime: 3_600, startsAt: start })
  await chain.request('evm_setIntervalMining', 0)
  await chain.request('evm_setAutomine', true)

  const env = { ...process.env, KEY, NEXUS_KEY_ENV: 'KEY', NEXUS_RPC: chain.url, NEXUS_MANIFEST: 'manifest.json' }
  async function run(...args: string[]): Promise<string> {
    const { status, stdout, stderr } = await nexus(args, { cwd: folder, env })
    expect(status, `nexus ${args.join(' ')}: ${stderr}`).to.equal(0)
    return stdout
  }
  const read = (name: string) => JSON.parse(readFileSync(at(name), 'utf8'))
  const write = (name: string, json: object) => writeFileSync(at(name), JSON.stringify(json))
  const manifest = () => readManifest(at('manifest.json'))
  const accountOf = (service: string): Address => `0x${read(`${service}/keystore.json`).address.replace(/^0x/, '')}`
  const fund = (service: string) => chain.request('anvil_setBalance', accountOf(service), toHex(10n ** 19n))
  function quicken(file: string, more: object = {}): void {
    const config = read(file)
    write(file, { ...config, ...more, chain: { ...config.chain, ...POLLING } })
  }

  /** Those without a command that writes their configuration. */
  async function addWritten(port: () => number): Promise<void> {
    const { chainId, registry, fiatOrders, assets } = manifest()
    const paying = async (name: string) => {
      await run('deploy', 'key', name)
      await fund(name)
      return {
        account: { keystoreFile: 'keystore.json', passphraseFile: 'passphrase' },
        chain: { chainId, rpcUrls: [chain.url], fiatOrders, registry },
        listen: { port: port() },
        databaseFile: `${name}.db`,
      }
    }
    const payments = { template: 'mobile-money', folder: 'bank' }
    const member = await paying('member')
    const bridge = await paying('bridge')
    write('member/member.json', { ...member, providers: [{ address: accountOf('bridge'), payments }] })
    createVaultKey(at('bridge/payees.key'))
    write('bridge/bridge.json', {
      ...bridge,
      payments,
      vault: { folder: 'payees', keyFile: 'payees.key' },
      purpose: 'Flood relief',
      accepts: [{ asset: assets['nxUSD'], decimals: 6, rate: '1' }],
      members: [`http://127.0.0.1:${member.listen.port}`],
    })
    write('watch.json', { alerts: { webhook: { url: `http://127.0.0.1:${port()}` } } })
    await run('node', 'add', 'payments', '--config', 'bridge/bridge.json')
    await run('node', 'add', 'payment-member', '--config', 'member/member.json')
    await run('node', 'add', 'watcher', '--config', 'watch.json', '--rpc', chain.url, '--manifest', at('manifest.json'))
  }

  return {
    chain,
    at,
    run,
    accountOf,
    /** @param host where the others reach the first operator. @param bucket for its packs */
    async setUp(host: string, bucket: BucketConfig): Promise<void> {
      const ports = await freePorts(13)
      const port = () => ports.pop() ?? 0
      write('parameters.json', { version: 2, preset: 'testnet' })
      await run('deploy', '--parameters', 'parameters.json', '--yes')
      writeFileSync(at('rain.csv'), `date,rain\n${day(-1).slice(0, 10)},0.0\n`)
      const relayer = (at: string) => ['--url', `https://${at}:${port()}`, '--source', 'village-rain=rain.csv']
      const { origin, pathname } = new URL(bucket.url)
      const packs = ['--packs', `s3:/${pathname}`, '--s3-endpoint', origin, '--s3-credentials', bucket.credentialsFile]
      await run('node', 'add', 'relayer', ...relayer(host), ...packs)
      const others = ['operator-2', 'operator-3', 'operator-4']
      for (const other of others) await run('operator', 'init', '--dir', other, ...relayer('127.0.0.1'))
      const operators = ['node/relayer', ...others]
      const files = operators.map(operator => `${operator}/operator.json`)
      await run('deploy', 'operators', ...files, '--yes')
      // A watcher follows the decisions of the institutions.
      const seats = [0, 1, 2, 3, 4, 5].map(n => ({
        name: `seat ${n}`,
        owner: privateKeyToAddress(keccak256(stringToHex(`seat ${n}`))),
        until: day(300 + 30 * n).slice(0, 10),
      }))
      write('seats.json', { version: 1, disputeBond: '500 nxUSD', seats })
      await run('deploy', 'hand-over', 'seats.json', '--yes')
      for (const operator of operators) {
        await run('operator', 'peers', ...files, '--config', `${operator}/relayer.json`)
        await fund(operator)
        quicken(`${operator}/relayer.json`)
      }
      await run('node', 'add', 'observatory', '--operator', 'node/relayer', '--listen', `${port()}`)
      quicken('node/observatory/observatory.json', { sourceRetryMs: 5_000 })
      for (const name of ['keeper', 'keeper-2']) {
        await run('node', 'add', 'keeper', '--name', name, '--listen', `${port()}`)
        await fund(`node/${name}`)
        quicken(`node/${name}/keeper.json`, { drandUrls: [] })
      }
      await run('node', 'add', 'gas-payer', '--listen', `${port()}`)
      await fund('node/gas-payer')
      await run('node', 'add', 'gateway', '--device', 'gauge', '--listen', `127.0.0.1:${port()}`)
      await run('node', 'add', 'indexer')
      await addWritten(port)
    },
    /** Sells a cover of 1,000 nxUSD against rain on one day, and lets that day pass. */
    async sellCover(): Promise<void> {
      const source = { adapter: 'csv', dataset: 'village-rain', options: {} }
      const model = { model: 'rain-sum-extreme', modelVersion: '1.1.0', params: { days: 1 } }
      write('terms.json', {
        version: 1,
        feed: { ...model, datasetVersion: '2027', decimals: 1, source, uncertainty: null },
        xDecimals: 1,
        formula: { rounding: 'down', knots: [{ x: '20 mm', below: '0 %', at: '100 %', above: '100 %' }] },
        asset: manifest().assets['nxUSD'],
        coverAssets: '1000000000',
        window: { from: day(2), to: day(3) },
        minEql: 1,
        waitingSeconds: 0,
        reportingDeadline: day(200),
      })
      write('pool.json', {
        version: 1,
        asset: 'nxUSD',
        manager: DEPLOYER,
        startsAt: day(1),
        complaintBond: '500 nxUSD',
        sources: { 'village-rain': 'rain.csv' },
        offers: [{ terms: 'terms.json', premiumPercent: 5 }],
      })
      const [pool = ''] =
        /0x[0-9a-f]{60}0000\b/.exec(await run('pool', 'create', '--allow-unmeasured', 'pool.json', '--yes')) ?? []
      await run('pool', 'deposit', pool, '--amount', '100000 nxUSD', '--yes')
      await run('clock', day(1.5))
      await run(
        'pool',
        'buy',
        '--allow-unmeasured',
        pool,
        '--offer',
        '0',
        '--amount',
        '1000 nxUSD',
        '--holder',
        HOLDER,
        '--yes',
      )
      await run('clock', day(3.5))
    },
    /** Adds the rain of that day to a gauge's file. */
    rain: (file: string) => appendFileSync(file, `${day(2).slice(0, 10)},31.5\n`),
    /** The payments to the holder of the cover, each with the account that sent its transaction. */
    async payouts() {
      const address = manifest().assets['nxUSD'] ?? '0x'
      const filter = { address, abi: erc20Abi, eventName: 'Transfer', args: { to: HOLDER }, fromBlock: 0n } as const
      return Promise.all(
        (await chain.client.getContractEvents(filter)).map(async ({ args, transactionHash: hash }) => ({
          assets: args.value,
          sender: (await chain.client.getTransaction({ hash })).from.toLowerCase(),
        })),
      )
    },
  }
}
