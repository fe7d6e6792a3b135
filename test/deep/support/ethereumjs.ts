/**
 * Runs the execution client of EthereumJS on the rules of Prague. It is no dependency: `ETHEREUMJS` names a folder in which it is
 * installed, or else it is installed into the user's cache.
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePorts } from '@nexus/runtime/http/ports'
import { getSingletonFactoryInfo } from '@safe-global/safe-singleton-factory'
import { type Address, type Hex, parseTransaction, slice, toHex, zeroAddress, zeroHash } from 'viem'
import { eventually, failOnDeath } from '../../support/process.ts'

const VERSION = '0.10.5'
const CHAIN_ID = 31_337
const BLOCK_FORKS = 'homestead eip150 eip155 eip158 byzantium constantinople petersburg istanbul berlin london'
/** The factory's transaction has so many bytes that deploy its code, and then that code. */
const DEPLOYING_BYTES = 14
/** The client fills a block in the background, after it was asked for one. */
const BUILD_MS = 300

function install(): string {
  const cache = process.env['XDG_CACHE_HOME'] ?? path.join(homedir(), '.cache')
  const folder = process.env['ETHEREUMJS'] ?? path.join(cache, 'nexus', `ethereumjs-${VERSION}`)
  const entry = path.resolve(folder, 'node_modules/@ethereumjs/client/dist/esm/bin/cli.js')
  if (existsSync(entry)) return entry
  mkdirSync(folder, { recursive: true })
  execFileSync('npm', ['install', '--prefix', folder, '--no-audit', '--no-fund', `@ethereumjs/client@${VERSION}`])
  return entry
}

function createGenesis(rich: Address) {
  const factory = getSingletonFactoryInfo(CHAIN_ID)
  if (!factory) throw new Error(`Safe has no singleton factory for chain ${CHAIN_ID}`)
  const { data = '0x' } = parseTransaction(factory.transaction as Hex) // a signed transaction
  return {
    config: {
      chainId: CHAIN_ID,
      ...Object.fromEntries(BLOCK_FORKS.split(' ').map(fork => [`${fork}Block`, 0])),
      shanghaiTime: 0,
      cancunTime: 0,
      pragueTime: 0,
      terminalTotalDifficulty: 0,
      terminalTotalDifficultyPassed: true,
      depositContractAddress: `0x${'42'.repeat(20)}`,
    },
    nonce: '0x0',
    timestamp: '0x0',
    extraData: '0x',
    difficulty: '0x0',
    gasLimit: toHex(60_000_000),
    baseFeePerGas: toHex(1e9),
    mixHash: zeroHash,
    coinbase: zeroAddress,
    alloc: {
      [rich]: { balance: toHex(10n ** 24n) },
      [factory.address]: { balance: '0x0', nonce: '0x1', code: slice(data, DEPLOYING_BYTES) },
    },
  }
}

async function ask<T>(port: number, method: string, ...params: unknown[]): Promise<T> {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
  const headers = { 'content-type': 'application/json' }
  const response = await fetch(`http://127.0.0.1:${port}`, { method: 'POST', headers, body })
  const { result, error } = (await response.json()) as { result: T; error?: { message: string } }
  if (error) throw new Error(`${method}: ${error.message}`)
  return result
}

/** The test plays the consensus client, so it chooses the time of each block. Nothing stands between the product and the client. */
export async function startEthereumJs(folder: string, { rich, startsAt }: { rich: Address; startsAt: number }) {
  const [rpcPort = 0, enginePort = 0] = await freePorts(2)
  writeFileSync(path.join(folder, 'genesis.json'), JSON.stringify(createGenesis(rich)))
  const flags = `--gethGenesis genesis.json --dataDir chain --logLevel error --sync none --isSingleNode --discDns=false --discV4=false
    --rpc --rpcAddr 127.0.0.1 --rpcPort ${rpcPort} --rpcEngine --rpcEngineAuth=false --rpcEngineAddr 127.0.0.1 --rpcEnginePort ${enginePort}`
  const client = spawn(process.execPath, [install(), ...flags.split(/\s+/)], { cwd: folder, stdio: 'ignore' })
  failOnDeath(client, 'EthereumJS')
  let { hash } = await eventually('EthereumJS', () =>
    ask<{ hash: Hex }>(rpcPort, 'eth_getBlockByNumber', 'latest', false).catch(() => undefined),
  )
  let [time, isRunning] = [startsAt, true]

  const chooseHead = (next: object | null = null) =>
    ask<{ payloadId: Hex }>(
      enginePort,
      'engine_forkchoiceUpdatedV3',
      { headBlockHash: hash, safeBlockHash: hash, finalizedBlockHash: hash },
      next,
    )
  async function makeBlock(): Promise<void> {
    const { payloadId } = await chooseHead({
      timestamp: toHex(++time),
      prevRandao: zeroHash,
      suggestedFeeRecipient: rich,
      withdrawals: [],
      parentBeaconBlockRoot: zeroHash,
    })
    await sleep(BUILD_MS)
    type Payload = { executionPayload: { blockHash: Hex }; executionRequests: Hex[] }
    const { executionPayload, executionRequests } = await ask<Payload>(enginePort, 'engine_getPayloadV4', payloadId)
    await ask(enginePort, 'engine_newPayloadV4', executionPayload, [], zeroHash, executionRequests)
    hash = executionPayload.blockHash
    await chooseHead()
  }
  await makeBlock()
  const mining = (async () => {
    while (isRunning) await makeBlock().then(() => sleep(BUILD_MS))
  })()

  return {
    url: `http://127.0.0.1:${rpcPort}`,
    /** The next block is so much later. */
    skip(seconds: number): void {
      time += seconds
    },
    async stop(): Promise<void> {
      isRunning = false
      await mining.finally(() => client.kill('SIGKILL'))
      if (client.signalCode === null) await once(client, 'exit')
    },
  }
}
