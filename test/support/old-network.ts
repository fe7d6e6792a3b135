/** The network of a recorded demo, which then lives on for many days. Endpoints show its chain with any number of empty blocks. */

import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { json } from 'node:stream/consumers'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { readManifest } from '@nexus/chain/manifest'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { type Answer, passOnTo } from '@nexus/practice/sandbox/faulty-endpoint'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { encodeFunctionData, erc20Abi, type Hex, toHex, zeroHash } from 'viem'
import { recorded, releaseNamed } from '../releases/releases.ts'
import { layRunFolder } from '../releases/run-folder.ts'
import { withGaps } from './aging-chain.ts'

/** An endpoint gives the logs of so many blocks at once. */
export const RANGE_BLOCKS = 10_000

interface Call {
  id?: number
  method: string
  params?: unknown[]
}

export type OldNetwork = Awaited<ReturnType<typeof startOldNetwork>>
export type OldEndpoint = Awaited<ReturnType<OldNetwork['serve']>>

/** @param days on each, a holder passes on one unit of a cover. The demo itself lies in the first range. */
export async function startOldNetwork({ days = 300 } = {}) {
  const release = releaseNamed('v6')
  const folder = await mkdtemp(path.join(tmpdir(), 'nexus-old-network-'))
  await layRunFolder(release, folder)
  const manifest = { ...readManifest(path.join(folder, 'manifest.json')), publicStores: [] as string[] }
  const chain = await spawnLocalChain({ journal: path.join(folder, 'chain.jsonl') })
  const rpc = localRpc(chain.url)
  // The demo has no budget for operators' fees.
  const [token, fees] = [manifest.assets['nxUSD'] ?? '0x', manifest.feedFees ?? '0x']
  await rpc.send(accounts.holders[0], { address: token, abi: erc20Abi, functionName: 'approve', args: [fees, 1n] })
  await rpc.send(accounts.holders[0], {
    address: fees,
    abi: feedFeesAbi,
    functionName: 'open',
    args: [zeroHash, token, 1n, 86_400, 1n],
  })
  const lastOfDemo = await rpc.client.getBlock()

  const pools = coverPoolsOf(manifest)
  const [holder, heir] = [accounts.holders[0], accounts.keeper.address]
  const query = { eventName: 'TransferSingle', args: { to: holder.address }, fromBlock: 1n, strict: true } as const
  const [purchase] = await rpc.client.getContractEvents({ ...pools, ...query })
  if (!purchase) throw new Error('the demo has no purchase of its first holder')
  const args = [holder.address, heir, purchase.args.id, 1n, '0x'] as const
  const data = encodeFunctionData({ ...pools, functionName: 'safeTransferFrom', args })
  const { account } = rpc.walletOf(holder)
  const firstNonce = await rpc.client.getTransactionCount(holder)
  const transfer = { chainId: manifest.chainId, to: pools.address, data, gas: 500_000n, maxFeePerGas: 10n ** 10n }
  for (let day = 0; day < days; day++) {
    await rpc.request('evm_setNextBlockTimestamp', Number(lastOfDemo.timestamp) + (day + 1) * 86_400)
    await rpc.request('eth_sendRawTransaction', await account.signTransaction({ ...transfer, nonce: firstNonce + day }))
  }
  const moves = await rpc.client.getLogs({ address: pools.address, fromBlock: lastOfDemo.number + 1n })
  if (moves.length !== days) throw new Error(`${days} transfers left ${moves.length} events`)

  const endpoints: { close(): void }[] = []
  return {
    folder,
    manifest,
    /** The chain without empty blocks. */
    rpc,
    /** The first operator's folder of packs and lists. */
    store: path.join(folder, 'operators/0/packs'),
    /** The pool whose cover moves each day. */
    poolId: toHex(purchase.args.id & ~0xffffn, { size: 32 }),
    payouts: recorded<{ payouts: { tx: Hex; paidAssets: string }[] }>(release, 'run.json').payouts,
    /** Starts an endpoint that spreads so many empty blocks evenly before the days, or between the sale of the cover and its payout. */
    async serve(emptyBlocks: number, before: 'days' | 'payout' = 'days') {
      const after = Number(before === 'days' ? lastOfDemo.number : purchase.blockNumber)
      const gaps = { after, count: days, blocks: Math.ceil(emptyBlocks / days) }
      const answer = withGaps(passOnTo(chain.url), () => gaps)
      const endpoint = await startCountingEndpoint(answer)
      endpoints.push(endpoint)
      return { ...endpoint, gaps, answer }
    },
    async stop() {
      for (const endpoint of endpoints) endpoint.close()
      await chain.stop()
      await rm(folder, { recursive: true, force: true })
    },
  }
}

/** Starts an endpoint that limits ranges of logs, and takes batches. */
export async function startCountingEndpoint(answer: Answer) {
  const calls: Call[] = []

  async function answerWithinLimits({ method, params = [] }: Call): Promise<unknown> {
    calls.push({ method, params })
    if (method !== 'eth_getLogs') return answer(method, params)
    const { fromBlock, toBlock } = params[0] as Record<string, string | undefined>
    const numberOf = async (tag = 'latest') =>
      tag === 'earliest' ? 0 : Number(tag.startsWith('0x') ? tag : await answer('eth_blockNumber', []))
    if ((await numberOf(toBlock)) - (await numberOf(fromBlock)) < RANGE_BLOCKS) return answer(method, params)
    const message = `You can make eth_getLogs requests with up to a ${RANGE_BLOCKS} block range.`
    throw Object.assign(new Error(message), { code: -32600 })
  }

  const server = createServer(async (request, response) => {
    response.setHeader('access-control-allow-origin', '*').setHeader('access-control-allow-headers', '*')
    if (request.method !== 'POST') return void response.end()
    const reply = (call: Call) =>
      (request.url === '/unlimited' ? answer(call.method, call.params ?? []) : answerWithinLimits(call)).then(
        result => ({ jsonrpc: '2.0', id: call.id, result }),
        ({ code = -32603, message, data }) => ({ jsonrpc: '2.0', id: call.id, error: { code, message, data } }),
      )
    const body = (await json(request)) as Call | Call[]
    const replies = await (Array.isArray(body) ? Promise.all(body.map(reply)) : reply(body))
    response.setHeader('content-type', 'application/json').end(JSON.stringify(replies))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}` // it listens on a port
  return {
    url,
    /** The same chain without a limit and without counting, so that an index is built quickly. */
    unlimitedUrl: `${url}/unlimited`,
    /** Returns the calls since the last time, also those inside batches. */
    takeCalls: () => calls.splice(0),
    close() {
      server.closeAllConnections()
      server.close()
    },
  }
}
