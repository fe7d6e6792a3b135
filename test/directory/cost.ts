/** What a reading costs a new client that has nothing cached. */
import type { Manifest } from '@nexus/chain/manifest'
import { getDirectory, getDuties } from '@nexus/lib/index'
import { type Address, type Client, createClient, custom } from 'viem'
import { post } from './limited-endpoint.ts'

export interface Cost {
  /** Each JSON-RPC call counts. */
  requests: number
  kB: number
  ms: number
  methods: string[]
}

interface Endpoint {
  rpcUrl: string
  manifest: Manifest
  /** The endpoint refuses the events of more blocks. */
  maxBlocks?: number | undefined
}

export async function measure<T>(
  { rpcUrl, maxBlocks = Number.POSITIVE_INFINITY }: Endpoint,
  read: (client: Client) => Promise<T>,
) {
  const methods: string[] = []
  let bytes = 0
  async function request({ method, params }: { method: string; params?: [{ fromBlock: string; toBlock: string }] }) {
    methods.push(method)
    const range = method === 'eth_getLogs' && params?.[0]
    if (range && Number(range.toBlock) - Number(range.fromBlock) >= maxBlocks)
      throw { code: -32600, message: `up to a ${maxBlocks} block range` }
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
    const answer = await post(rpcUrl, body)
    bytes += body.length + answer.length
    const { result, error } = JSON.parse(answer)
    if (error) throw error
    return result
  }
  const startedMs = performance.now()
  const result = await read(createClient({ transport: custom({ request }, { retryCount: 0 }) }))
  const ms = Math.round(performance.now() - startedMs)
  return { result, requests: methods.length, kB: Math.round(bytes / 1_000), ms, methods }
}

export async function compareCosts(endpoint: Endpoint, account: Address) {
  const { manifest } = endpoint
  const open = (client: Client) => getDirectory(client, { manifest })
  return {
    duties: await measure(endpoint, client => getDuties(client, { manifest, account })),
    offers: await measure(endpoint, async client => (await open(client)).offers({ isOnSale: true })),
    decisions: await measure(endpoint, async client => (await open(client)).decisions({ isOpen: true })),
  }
}
