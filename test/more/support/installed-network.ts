/** A network that is made and run by the installed `nexus` command alone, as docs/deploy.md and docs/pay.md say. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { freePorts } from '@nexus/runtime/ports'
import { expect } from 'chai'
import { type Address, erc20Abi, getAddress, toHex } from 'viem'
import { agingChain } from '../../support/aging-chain.ts'
import { installedPackage } from '../../support/installed.ts'
import { startPlainNode } from '../../support/plain-node.ts'
import { eventually } from '../../support/process.ts'
import { staticHost } from '../../support/static-host.ts'

export const OPERATORS = [1, 2, 3, 4]
/** The endpoint gives the events of so many blocks at once. */
const MAX_LOG_BLOCKS = 10_000
/** Documented settings. Days pass in seconds here, and the services ask for more blocks than the endpoint gives. */
const QUICK_CHAIN = { pollMs: 400, idleMs: 2_000, logBlocks: 5 * MAX_LOG_BLOCKS }

/** Words as a shell splits them; quotes keep spaces. */
const words = (line: string) => [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, word]) => quoted ?? word ?? '')
export const secondsAt = (time: string): number => Date.parse(time) / 1_000

// biome-ignore lint/suspicious/noExplicitAny: files and answers of the command, which the tests look into
type Json = any

/** Deploys the contracts on anvil, with a keystore, through an endpoint that limits log ranges. */
export async function deployNetwork(startsAt: string, { operatorBond }: { operatorBond?: string } = {}) {
  const installed = installedPackage()
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-network-'))
  const file = (name: string) => path.join(folder, name)
  const chain = await startPlainNode({ rich: [], blockTime: 0.2, startsAt: secondsAt(startsAt) })
  const aging = agingChain(passOnTo(chain.url))
  const endpoint = await startFaultyEndpoint(aging.answer, { kind: 'few-blocks', most: MAX_LOG_BLOCKS })
  const web = await staticHost(file('www'))
  const running = new Map<string, ChildProcess>()
  const env = {
    HOME: folder,
    NEXUS_RPC: endpoint.url,
    NEXUS_MANIFEST: 'manifest.json',
    NEXUS_EVENT_CACHE: file('cache'),
  }

  /** @param who the folder of the keystore that signs */
  const attempt = (line: string, who?: string) =>
    installed.run(words(line), {
      cwd: folder,
      env: { ...env, ...(who && { NEXUS_KEYSTORE: `${who}/keystore.json`, NEXUS_PASSPHRASE: `${who}/passphrase` }) },
    })
  async function nexus(line: string, who?: string): Promise<string> {
    const { status, stdout, stderr } = await attempt(line, who)
    expect(status, `nexus ${line}: ${stderr}${stdout}`).to.equal(0)
    return stdout
  }
  const read = (name: string): Json => JSON.parse(readFileSync(file(name), 'utf8'))
  function write(name: string, content: string | object): void {
    mkdirSync(path.dirname(file(name)), { recursive: true })
    writeFileSync(file(name), typeof content === 'string' ? content : JSON.stringify(content))
  }
  const fund = (address: string) => chain.request('anvil_setBalance', address, toHex(10n ** 19n))
  const addressIn = (who: string) => getAddress(`0x${read(`${who}/keystore.json`).address.replace(/^0x/, '')}`)

  async function stopProcess(name: string): Promise<void> {
    const child = running.get(name)
    running.delete(name)
    if (!child || child.exitCode !== null) return
    child.kill()
    await once(child, 'exit')
  }

  const network = {
    chain,
    endpoint,
    web,
    installed,
    file,
    read,
    write,
    attempt,
    nexus,
    fund,
    addressIn,
    addEmptyBlocks: aging.addEmptyBlocks,
    json: async (line: string, who?: string): Promise<Json> => JSON.parse(await nexus(`${line} --json`, who)),
    /** Makes a keystore with some ether. */
    async person(who: string): Promise<Address> {
      await nexus(`deploy key ${who}`)
      await fund(addressIn(who))
      return addressIn(who)
    },
    /** Runs a command in the background until it is ready. Its output goes to NAME.log. */
    async start(name: string, line: string, readyUrl: string): Promise<void> {
      await stopProcess(name)
      const log = openSync(file(`${name}.log`), 'a')
      const child = spawn(installed.command, words(line), {
        cwd: folder,
        env: { ...installed.env, ...env },
        stdio: ['ignore', log, log],
      })
      closeSync(log)
      running.set(name, child)
      const isUp = await eventually(`${name} to be ready`, async () => {
        if (child.exitCode !== null) return false
        return (await fetch(readyUrl).catch(() => undefined))?.ok || undefined
      })
      if (!isUp) throw new Error(`${name} ended: ${readFileSync(file(`${name}.log`), 'utf8').slice(-2_000)}`)
    },
    stopProcess,
    moveTo: (time: string) => chain.moveTo(secondsAt(time)),
    passHours: async (hours: number) => chain.moveTo(Number((await chain.client.getBlock()).timestamp) + hours * 3_600),
    balanceOf: (account: Address): Promise<bigint> =>
      chain.client.readContract({
        address: read('manifest.json').assets.nxUSD,
        abi: erc20Abi,
        functionName: 'balanceOf',
        args: [account],
      }),
    async stop(): Promise<void> {
      await Promise.all([...running.keys()].map(stopProcess))
      await Promise.all([endpoint.close(), web.close(), chain.stop()])
      rmSync(folder, { recursive: true, force: true })
    },
  }
  await network.person('deployer')
  write('parameters.json', { version: 2, preset: 'testnet', asset: 'test token', operatorBond })
  await nexus('deploy --parameters parameters.json --yes', 'deployer')
  return network
}
export type Network = Awaited<ReturnType<typeof deployNetwork>>

function configure(network: Network, name: string, settings: object): void {
  const config = network.read(name)
  network.write(name, { ...config, ...settings, chain: { ...config.chain, ...QUICK_CHAIN } })
}

/** Four operators with a node each, which speak https to each other. The first two run an observatory, and the third a keeper. */
export async function setUpNodes(network: Network, { bondedFrom }: { bondedFrom?: string } = {}) {
  const { nexus, read, write, fund, addressIn, web } = network
  const ports = await freePorts(2 * OPERATORS.length + 3)
  const take = () => ports.pop() ?? 0
  const pages = new Map<number, string>()
  await Promise.all(
    OPERATORS.map(async n => {
      const publish = `--publish www/${n} --public-url ${web.url}/${n}`
      await nexus(`node add --dir node-${n} relayer --url https://127.0.0.1:${take()} ${publish}`)
      await fund(addressIn(`node-${n}/relayer`))
      const port = take()
      write(`node-${n}/node.json`, { ...read(`node-${n}/node.json`), listen: { port } })
      pages.set(n, `http://127.0.0.1:${port}`)
      configure(network, `node-${n}/relayer/relayer.json`, {
        attestation: { takeOverMs: 3_000, roundMs: 500 },
        packs: { pullMs: 2_000, freshMs: 500, sourceRetryMs: 500 },
      })
    }),
  )
  const files = OPERATORS.map(n => `node-${n}/relayer/operator.json`).join(' ')
  const start = bondedFrom ? `--active-from ${bondedFrom}` : ''
  for (const n of bondedFrom ? OPERATORS : [])
    await nexus(`operator bond ${files} ${start} --operator ${addressIn(`node-${n}/relayer`)} --yes`, 'deployer')
  await nexus(`deploy operators ${files} ${start} --yes`, 'deployer')
  if (bondedFrom) await network.moveTo(bondedFrom)
  await Promise.all(OPERATORS.map(n => nexus(`operator peers ${files} --config node-${n}/relayer/relayer.json`)))
  const observatories = await Promise.all(
    [1, 2].map(async n => {
      const port = take()
      await nexus(`node add --dir node-${n} observatory --operator node-${n}/relayer --port ${port}`)
      configure(network, `node-${n}/observatory/observatory.json`, { sourceRetryMs: 2_000, delivery: { retryMs: 500 } })
      return `http://127.0.0.1:${port}`
    }),
  )
  const keeperPort = take()
  await nexus(`node add --dir node-3 keeper --port ${keeperPort}`)
  await fund(addressIn('node-3/keeper'))
  configure(network, 'node-3/keeper/keeper.json', { retryMs: 1_000 })
  return {
    observatories,
    keeper: `http://127.0.0.1:${keeperPort}`,
    /** Starts all nodes, or starts them again. */
    start: () =>
      Promise.all(OPERATORS.map(n => network.start(`node-${n}`, `node run --dir node-${n}`, `${pages.get(n)}/ready`))),
    allow: (options: string) =>
      Promise.all(OPERATORS.map(n => nexus(`operator allow ${options} --config node-${n}/relayer/relayer.json`))),
  }
}
export type Nodes = Awaited<ReturnType<typeof setUpNodes>>

/** Shillings for one token. */
export const RATE = 129

/** A provider of mobile money with its bridge and its sandbox, and three operators who check its payments. Call it before the nodes start. */
export async function setUpPayments(network: Network) {
  const { nexus, read, write, file } = network
  const [provider, officer, manager] = await Promise.all(['provider', 'officer', 'manager'].map(network.person))
  const [sandboxPort, bridgePort, ...memberPorts] = await freePorts(5)
  const sandbox = `http://127.0.0.1:${sandboxPort}`
  const { chainId, fiatOrders, registry, deployedAtBlock, assets } = read('manifest.json')
  const chain = {
    chainId,
    rpcUrls: [network.endpoint.url],
    fiatOrders,
    registry,
    fromBlock: deployedAtBlock,
    ...QUICK_CHAIN,
  }
  const payments = { template: 'mobile-money', folder: 'files', connection: file('connection.json') }
  const keyOf = (who: string) => ({
    keystoreFile: file(`${who}/keystore.json`),
    passphraseFile: file(`${who}/passphrase`),
  })
  write('connection.json', { url: sandbox })
  await network.start(
    'sandbox',
    `pay sandbox sandbox --provider mobile-money --port ${sandboxPort}`,
    `${sandbox}/answers`,
  )
  await nexus(`deploy mint ${provider} --amount "30000 nxUSD" --yes`, 'provider')
  await nexus('fiat deposit "30000 nxUSD" --yes', 'provider')

  for (const [index, port] of memberPorts.entries()) {
    const node = `node-${index + 2}`
    write(`member-${port}/member.json`, {
      account: keyOf(`${node}/relayer`),
      chain,
      listen: { port },
      databaseFile: 'member.db',
      providers: [{ address: provider, payments }],
    })
    await network.start(
      `member-${port}`,
      `fiat member --config member-${port}/member.json`,
      `http://127.0.0.1:${port}/ready`,
    )
    const [, feeds = ''] = /"feeds":(\[.*?\])/.exec(readFileSync(file(`member-${port}.log`), 'utf8')) ?? []
    configure(network, `${node}/relayer/relayer.json`, { signedElsewhere: JSON.parse(feeds) })
  }
  write('bridge/bridge.json', {
    account: keyOf('provider'),
    chain,
    listen: { port: bridgePort },
    databaseFile: 'bridge.db',
    payments,
    vault: { folder: file('.nexus/payees'), keyFile: file('.nexus/payees.key') },
    purpose: 'Relief',
    accepts: [{ asset: assets.nxUSD, decimals: 6, rate: `${RATE}` }],
    members: memberPorts.map(port => `http://127.0.0.1:${port}`),
    retryMs: 1_000,
  })
  return {
    provider,
    officer,
    manager,
    sandbox,
    startBridge: () =>
      network.start('bridge', 'fiat bridge --config bridge/bridge.json', `http://127.0.0.1:${bridgePort}/ready`),
  }
}
export type Payments = Awaited<ReturnType<typeof setUpPayments>>
