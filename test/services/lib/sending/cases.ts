/** What hosted endpoints do to a payment. Every face runs this table; the page does in test/dapp/sending.test.ts. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { passOnTo } from '@nexus/practice/sandbox/faulty-endpoint'
import { type Hex, parseTransaction, toFunctionSelector } from 'viem'
import { eventually } from '../../../support/process.ts'

export interface Fault {
  /** The error with which it answers a payment that it has passed on; `lost` breaks the connection. */
  answer?: string
  /** So many requests for the payment's receipt find none. */
  lateReceipts?: number
  /** After each transaction, so many calls and estimates for `latest` get the block before it. */
  staleReads?: number
  /** So many requests for the pending nonce get one too few. */
  staleNonces?: number
  /** So many requests for the head get the block before the payment, whose count already includes the payment. */
  earlyCounts?: number
  /** It answers nothing more after the payment, until it is healed. */
  goesDown?: true
  /** It never passes the payment on. */
  swallows?: true
  /** The tip that it suggests. */
  tip?: Hex
  /** So many payments go through first. */
  skips?: number
}

export const cases: Record<string, Fault> = {
  'answers "already known"': { answer: 'already known' },
  'answers "nonce too low"': { answer: 'nonce too low' },
  'answers with an error that nobody knows': { answer: 'backend 7 failed' },
  'loses its answer': { answer: 'lost' },
  'has the receipt late': { lateReceipts: 2 },
  'loses its answer and has the receipt late': { answer: 'lost', lateReceipts: 2 },
  'reads from a replica that lags': { staleReads: 1, staleNonces: 1 },
  'counts the payment before its block': { earlyCounts: 1, lateReceipts: 1 },
  'goes down with the payment': { answer: 'lost', goesDown: true },
}

const APPROVE = toFunctionSelector('approve(address,uint256)')
const LOST = Symbol('lost')

interface RpcCall {
  id: number
  method: string
  params?: unknown[]
}

/** Stands before a chain. It also serves as a wallet, for the accounts that the chain has keys of. */
export async function startEndpoint(chainUrl: string) {
  const chain = passOnTo(chainUrl)
  let fault: Fault = {}
  let stale = { block: '', reads: 0 }
  let paid = Promise.withResolvers<Hex | undefined>()
  let hasStruck = false
  let isBuilding = false

  /** Anvil answers before it has mined. An impatient client would then give up at the approval, and never meet the fault. */
  async function mine(method: string, params: unknown[]): Promise<Hex> {
    const hash = (await chain(method, params)) as Hex // as JSON-RPC defines
    await eventually(`transaction ${hash}`, async () => (await chain('eth_getTransactionReceipt', [hash])) ?? undefined)
    return hash
  }

  async function send(method: string, params: unknown[]): Promise<unknown> {
    const [given] = params as [Hex | { data?: Hex }] // signed, or for the wallet
    const { data } = typeof given === 'string' ? parseTransaction(given) : given
    stale = { block: `${await chain('eth_blockNumber', [])}`, reads: fault.staleReads ?? 0 }
    if (hasStruck || data?.startsWith(APPROVE) || (fault.skips && fault.skips--)) return mine(method, params)
    const hash = fault.swallows ? undefined : await mine(method, params)
    hasStruck = true
    paid.resolve(hash)
    if (fault.answer) throw fault.answer === 'lost' ? LOST : { code: -32000, message: fault.answer }
    return hash
  }

  async function answer({ method, params = [] }: RpcCall): Promise<unknown> {
    if (hasStruck && fault.goesDown) throw LOST
    if (method === 'eth_maxPriorityFeePerGas' && fault.tip) return fault.tip
    if (/^eth_send(Raw)?Transaction$/.test(method)) return send(method, params)
    if (method === 'eth_getTransactionReceipt' && hasStruck && fault.lateReceipts && fault.lateReceipts--) return null
    if (method === 'eth_getTransactionCount' && params[1] === 'pending' && fault.staleNonces && fault.staleNonces--)
      return `0x${Math.max(0, Number(await chain(method, params)) - 1).toString(16)}`
    if (method === 'eth_blockNumber') {
      isBuilding = Boolean(hasStruck && fault.earlyCounts && fault.earlyCounts--)
      if (isBuilding) return stale.block
    }
    if (method === 'eth_getTransactionCount' && isBuilding && params[1] === stale.block)
      return chain(method, [params[0], 'latest'])
    const readsLatest = ['eth_call', 'eth_estimateGas'].includes(method) && (params[1] ?? 'latest') === 'latest'
    return chain(method, readsLatest && stale.reads-- > 0 ? [params[0], stale.block] : params)
  }

  const reply = (call: RpcCall) =>
    answer(call).then(
      result => ({ jsonrpc: '2.0', id: call.id, result }),
      error => (error === LOST ? Promise.reject(error) : { jsonrpc: '2.0', id: call.id, error }),
    )
  const server = createServer(async (request, response) => {
    response.setHeader('access-control-allow-origin', '*').setHeader('access-control-allow-headers', '*')
    if (request.method === 'OPTIONS') return void response.end()
    try {
      const asked = (await json(request)) as RpcCall | RpcCall[] // only our clients ask
      const body = await (Array.isArray(asked) ? Promise.all(asked.map(reply)) : reply(asked))
      response.setHeader('content-type', 'application/json').end(JSON.stringify(body))
    } catch {
      response.destroy()
    }
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    /** @returns the hash of the payment that meets the fault */
    arm(next: Fault): Promise<Hex | undefined> {
      fault = { ...next }
      hasStruck = false
      stale.reads = 0
      paid = Promise.withResolvers()
      return paid.promise
    },
    heal(): void {
      fault = {}
    },
    close(): void {
      server.closeAllConnections()
      server.close()
    },
  }
}
export type Endpoint = Awaited<ReturnType<typeof startEndpoint>>
