import { localRpc } from '@nexus/practice/local/rpc'
import { toHex } from 'viem'
import { type Exchange, lyingNode } from './tamper.ts'

const MAX_RANGE = 10_000
const isBlockNumber = (value: unknown) => typeof value === 'string' && /^0x[0-9a-f]{1,12}$/.test(value)

/**
 * A hosted node in front of a local chain. It has no block 0 and no old state, limits the range of events, and lists its requests.
 * @param emptyBlocks so many blocks without events follow the first block of the deployment
 */
export async function hostedNode(url: string, emptyBlocks: number) {
  const { client } = localRpc(url)
  const head = Number(await client.getBlockNumber({ cacheTime: 0 })) + emptyBlocks
  const [firstEvent] = await client.getLogs({ fromBlock: 0n })
  const deployedAtBlock = Number(firstEvent?.blockNumber)
  const requests: string[] = []
  const isLater = (value: unknown) => isBlockNumber(value) && Number(value) > deployedAtBlock
  const real = (value: unknown) =>
    isLater(value) ? toHex(Math.max(deployedAtBlock, Number(value) - emptyBlocks)) : value
  const shown = (value: unknown) => (isLater(value) ? toHex(Number(value) + emptyBlocks) : value)

  function toRealBlocks(body: string): string {
    const { params = [], ...call } = JSON.parse(body) as { params?: unknown[] }
    const inRange = (key: string, value: unknown) => (key === 'fromBlock' || key === 'toBlock' ? real(value) : value)
    return JSON.stringify({ ...call, params: params.map(real) }, inRange)
  }

  function answer({ method, params, result }: Exchange): unknown {
    requests.push(method)
    const [first, block] = params as [{ fromBlock?: string; toBlock?: string }, string?]
    if (method === 'eth_blockNumber') return shown(result)
    if (method === 'eth_getBlockByNumber' && Number(first) === 0) throw new Error('pruned history unavailable')
    if (method === 'eth_getBlockByNumber' && isLater(first) && Number(real(first)) === deployedAtBlock)
      return { ...(result as object), number: first, logsBloom: toHex(0, { size: 256 }), transactions: [] }
    if (method === 'eth_call' && Number(block) < head) throw new Error('historical state is not available')
    if (method === 'eth_getLogs' && Number(first.toBlock) - Number(first.fromBlock) >= MAX_RANGE)
      throw new Error(`eth_getLogs is limited to a ${MAX_RANGE} block range`)
    const renumbered = (key: string, value: unknown) =>
      key === 'blockNumber' || key === 'number' ? shown(value) : value
    const changed = JSON.parse(JSON.stringify(result), renumbered)
    if (method !== 'eth_getLogs') return changed
    return changed.filter((log: { blockNumber: string }) => Number(log.blockNumber) >= Number(first.fromBlock))
  }

  return { ...(await lyingNode(url, answer, toRealBlocks)), requests, deployedAtBlock }
}
