/** A network that is made and run by the installed `nexus` command alone, as docs/how-to/go-live.md and docs/how-to/pay.md say. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { mergeSettings, type Settings } from '@nexus/deploy/apply/overlay'
import { passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { freePorts, isFree } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { type Address, createWalletClient, encodeFunctionData, erc20Abi, getAddress, type Hex, http, toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { agingChain } from '../../support/aging-chain.ts'
import { installedPackage } from '../../support/installed.ts'
import { FINALITY_BLOCKS, startMiner } from '../../support/miner.ts'
import { reserveNodePorts } from '../../support/node-ports.ts'
import { type PlainNodeOptions, startPlainNode } from '../../support/plain-node.ts'
import { eventually, failOnDeath } from '../../support/process.ts'
import { staticHost } from '../../support/static-host.ts'

export const OPERATORS = [1, 2, 3, 4]
/** The endpoint gives the events of so many blocks at once. */
const MAX_LOG_BLOCKS = 10_000
/** Documented settings. Days pass in seconds here, and the services ask for more blocks than the endpoint gives. */
const QUICK_CHAIN = { pollMs: 400, idleMs: 2_000, logBlocks: 5 * MAX_LOG_BLOCKS }

const FOLLOW = { checkMs: 2_000 }
export const QUICK = {
  relayer: {
    chain: QUICK_CHAIN,
    network: FOLLOW,
    attestation: { takeOverMs: 3_000, roundMs: 500 },
    packs: { pullMs: 2_000, freshMs: 500, sourceRetryMs: 500 },
  },
  observatory: { chain: QUICK_CHAIN, sourceRetryMs: 2_000, delivery: { retryMs: 500 } },
  keeper: { chain: QUICK_CHAIN, network: FOLLOW, retryMs: 1_000 },
}
const outsider = privateKeyToAccount(toHex(1_000, { size: 32 }))

/** Words as a shell splits them; quotes keep spaces. */
export const words = (line: string) =>
  [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, word]) => quoted ?? word ?? '')
export const secondsAt = (time: string): number => Date.parse(time) / 1_000

// biome-ignore lint/suspicious/noExplicitAny: files and answers of the command, which the tests look into
type Json = any

/** An empty folder, and anvil with the ID of Gnosis behind an endpoint that limits log ranges. */
export async function openWorkplace(startsAt: string, chainOptions: Partial<PlainNodeOptions> = {}) {
  const installed = installedPackage()
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-network-'))
  const file = (name: string) => path.join(folder, name)
  const chain = await startPlainNode({
    rich: [],
    blockTime: 3_600,
    finalityBlocks: FINALITY_BLOCKS,
    startsAt: secondsAt(startsAt),
    chainId: 100,
    ...chainOptions,
  })
  const miner = startMiner(chain)
  const aging = agingChain(passOnTo(chain.url))
  const endpoint = await startFaultyEndpoint(aging.answer, { kind: 'few-blocks', most: MAX_LOG_BLOCKS })
  const web = await staticHost(file('www'))
  const port = await reserveNodePorts()
  const running = new Map<string, ChildProcess>()
  const env: NodeJS.ProcessEnv = {
    HOME: folder,
    NEXUS_RPC: endpoint.url,
    NEXUS_MANIFEST: 'manifest.json',
    NEXUS_EVENT_CACHE: file('cache'),
  }

  /** @param who the folder of the keystore that signs */
  const attempt = (line: string, who?: string, more: NodeJS.ProcessEnv = {}) =>
    installed.run(words(line), {
      cwd: folder,
      env: {
        ...env,
        ...more,
        ...(who && { NEXUS_KEYSTORE: `${who}/keystore.json`, NEXUS_PASSPHRASE: `${who}/passphrase` }),
      },
    })
  async function nexus(line: string, who?: string, more?: NodeJS.ProcessEnv): Promise<string> {
    const { status, stdout, stderr } = await attempt(line, who, more)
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
    if (!child || child.exitCode !== null || child.signalCode !== null) return
    child.kill()
    await once(child, 'exit')
  }

  const token = () => Object.entries<Address>(read('manifest.json').assets)[0] ?? expect.fail('no token')
  /** Sends as somebody outside the network, such as the issuer of a token. */
  async function sendAsOutsider(request: { to?: Address; data: Hex }) {
    await fund(outsider.address)
    const wallet = createWalletClient({ account: outsider, transport: http(chain.url) })
    return chain.client.waitForTransactionReceipt({ hash: await wallet.sendTransaction({ ...request, chain: null }) })
  }

  return {
    /** Of the node's status page. */
    port,
    site: `http://127.0.0.1:${port + portOffsets.site}`,
    symbol: () => token()[0],
    /** Six decimals, a blocklist and signed transfers. */
    async deployUsdc(): Promise<Address> {
      const address = getAddress(
        `${(await sendAsOutsider({ data: ownArtifact('AuthorizedStablecoin').bytecode })).contractAddress}`,
      )
      // The symbol of an ERC20 is in slot 4: its text, and twice its length.
      await chain.request('anvil_setStorageAt', address, toHex(4, { size: 32 }), `${toHex('USDC', { size: 31 })}08`)
      return address
    },
    mint: (account: Address, assets: bigint, to = token()[1]) =>
      sendAsOutsider({
        to,
        data: encodeFunctionData({ abi: testStablecoinAbi, functionName: 'mint', args: [account, assets] }),
      }),
    /** The edit that every test makes to the network file. */
    editFile(changes: object = {}): void {
      const { rules, ...others } = read('network.json')
      const own = { rules: { ...rules, challengeWindow: '1 hour' }, settings: QUICK, declines: ['alerts', 'backup'] }
      write('network.json', { ...others, ...own, ...changes })
    },
    chain,
    miner,
    endpoint,
    web,
    installed,
    /** Of every command and service. */
    env,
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
    async start(
      name: string,
      line: string,
      readyUrl: string,
      how = { command: installed.command, cwd: folder, env },
    ): Promise<void> {
      await stopProcess(name)
      const log = openSync(file(`${name}.log`), 'a')
      const child = spawn(how.command, words(line), {
        cwd: how.cwd,
        env: { ...installed.env, ...how.env },
        stdio: ['ignore', log, log],
      })
      closeSync(log)
      running.set(name, child)
      const isUp = await eventually(`${name} to be ready`, async () => {
        if (child.exitCode !== null) return false
        return (await fetch(readyUrl).catch(() => undefined))?.ok || undefined
      })
      if (!isUp) throw new Error(`${name} ended: ${readFileSync(file(`${name}.log`), 'utf8').slice(-2_000)}`)
      failOnDeath(child, name, () => readFileSync(file(`${name}.log`), 'utf8'))
    },
    stopProcess,
    findPid: (name: string) => running.get(name)?.pid,
    moveTo: (time: string) => chain.moveTo(secondsAt(time)),
    passHours: async (hours: number) => chain.moveTo(Number((await chain.client.getBlock()).timestamp) + hours * 3_600),
    balanceOf: (account: Address): Promise<bigint> =>
      chain.client.readContract({
        address: token()[1],
        abi: erc20Abi,
        functionName: 'balanceOf',
        args: [account],
      }),
    async stop(): Promise<void> {
      await Promise.all([...running.keys()].map(stopProcess))
      await miner.stop()
      await Promise.all([endpoint.close(), web.close(), chain.stop()])
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
export type Network = Awaited<ReturnType<typeof openWorkplace>>

/** Applies the network file of one organisation, with the test token. */
export async function deployNetwork(startsAt: string): Promise<Network> {
  const network = await openWorkplace(startsAt)
  await network.nexus(`deploy init --organisation Mutual --token test --site ${network.site} --port ${network.port}`)
  await network.fund(network.addressIn('admin'))
  network.editFile()
  await network.nexus('deploy apply --yes', 'admin')
  return network
}

export function configure(network: Network, name: string, settings: Settings): void {
  network.write(name, mergeSettings(network.read(name), settings))
}

/** The node that apply has written. */
export function controlNode(network: Network) {
  const { nexus, read, write, port } = network
  const page = `http://127.0.0.1:${port}`
  return {
    observatories: [0, 1].map(n => `http://127.0.0.1:${port + portOffsets.observatories + n}`),
    /** Starts it, or starts it again. */
    start: () => network.start('node', 'node run', `${page}/ready`),
    allow: (options: string) =>
      Promise.all(OPERATORS.map(n => nexus(`operator allow ${options} --config node/operator-${n}/relayer.json`))),
    /** Ends an operator and its observatory, until the next apply. */
    async loseOperator(n: number): Promise<void> {
      const node = read('node/node.json')
      const roles = Object.entries(node.roles).filter(([name]) => !name.startsWith(`operator-${n}`))
      write('node/node.json', { ...node, roles: Object.fromEntries(roles) })
      const { listen } = read(`node/operator-${n}/relayer.json`)
      await eventually(`operator ${n} to stop`, async () => (await isFree(listen.port)) || undefined)
    },
  }
}
export type Nodes = ReturnType<typeof controlNode>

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
    `pay sandbox sandbox --provider mobile-money --listen ${sandboxPort}`,
    `${sandbox}/answers`,
  )
  await network.mint(network.addressIn('provider'), 30_000_000_000n)
  await nexus(`fiat deposit "30000 ${network.symbol()}" --yes`, 'provider')

  for (const [index, port] of memberPorts.entries()) {
    const operator = `node/operator-${index + 2}`
    write(`member-${port}/member.json`, {
      account: keyOf(operator),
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
    configure(network, `${operator}/relayer.json`, { signedElsewhere: JSON.parse(feeds) })
  }
  write('bridge/bridge.json', {
    account: keyOf('provider'),
    chain,
    listen: { port: bridgePort },
    databaseFile: 'bridge.db',
    payments,
    vault: { folder: file('.nexus/payees'), keyFile: file('.nexus/payees.key') },
    purpose: 'Relief',
    accepts: [{ asset: assets[network.symbol()], decimals: 6, rate: `${RATE}` }],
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
