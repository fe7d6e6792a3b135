import { gunzipSync } from 'node:zlib'
import { localFetch } from '@nexus/runtime/http/local-fetch'
import { createPublicClient, http } from 'viem'
import { spawnAnvil } from './anvil.ts'
import { WITHIN_MS } from './process.ts'

export interface PlainNode {
  url: string
  pid: number | undefined
  client: ReturnType<typeof createPublicClient>
  request(method: string, ...params: unknown[]): Promise<unknown>
  /** Makes a block with this time, in unix seconds; the following ones go on from there. */
  moveTo(seconds: number): Promise<void>
  /** Neither makes blocks nor answers, until it is resumed. */
  halt(): void
  resume(): void
  stop(): Promise<void>
}

export interface PlainNodeOptions {
  /** Accounts that have 1,000 ether in the first block. */
  rich: readonly `0x${string}`[]
  /** Seconds between blocks. */
  blockTime: number
  /** Time of the first block, in unix seconds (default: now). */
  startsAt?: number
  chainId?: number
  /** Default: any free one. */
  port?: number
  /** Rules of an older Ethereum. */
  hardfork?: 'shanghai' | 'cancun' | 'prague'
  /** It keeps the state of only so many blocks, as a full node does (default: 36,000). */
  stateBlocks?: number
  /** A block is final at this depth, which is even (default: 64). */
  finalityBlocks?: number
  /** What `anvil_dumpState` of another node has answered. It is too large for a request. */
  state?: unknown
}

/** A node as public ones are: it has no accounts of its own, takes only signed transactions, and makes a block every few seconds. */
export async function startPlainNode(options: PlainNodeOptions): Promise<PlainNode> {
  const { rich, blockTime, startsAt, chainId = 31_337, port = 0, hardfork, stateBlocks } = options
  const genesis = {
    config: { chainId },
    difficulty: '0x0',
    gasLimit: `0x${(60_000_000).toString(16)}`,
    timestamp: `0x${(startsAt ?? Math.floor(Date.now() / 1000)).toString(16)}`,
    alloc: Object.fromEntries(rich.map(account => [account.slice(2), { balance: `0x${(10n ** 21n).toString(16)}` }])),
  }
  const state = options.state ? gunzipSync(Buffer.from(`${options.state}`.slice(2), 'hex')) : JSON.stringify(genesis)
  const args = ['--accounts', '0', options.state ? '--load-state' : '--init', 'genesis.json', '--port', `${port}`]
  args.push('--block-time', String(blockTime), '--chain-id', String(chainId))
  if (options.finalityBlocks) args.push('--slots-in-an-epoch', String(options.finalityBlocks / 2))
  if (hardfork) args.push('--hardfork', hardfork)
  if (stateBlocks) args.push('--prune-history', String(stateBlocks))
  // By default Anvil keeps about 3,600 states, which ten blocks a second pass in six minutes.
  else args.push('--max-persisted-states', '36000')
  const { url, process: node, stop } = await spawnAnvil(args, { 'genesis.json': state })
  const client = createPublicClient({
    transport: http(url, { timeout: WITHIN_MS, fetchFn: localFetch }),
    cacheTime: 0,
    pollingInterval: 100,
  })
  const request: PlainNode['request'] = (method, ...params) => client.request({ method, params } as never) // the node's own methods have no types
  return {
    url,
    pid: node.pid,
    client,
    request,
    async moveTo(seconds) {
      await request('evm_setNextBlockTimestamp', seconds)
      await request('evm_mine')
    },
    halt: () => void node.kill('SIGSTOP'),
    resume: () => void node.kill('SIGCONT'),
    stop,
  }
}
