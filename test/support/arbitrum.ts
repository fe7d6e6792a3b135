/**
 * Makes a local chain answer as Arbitrum does. Every block number of the RPC is shifted, while contracts go on seeing the chain's own
 * numbers, as they see Ethereum's there. Headers and receipts have those as `l1BlockNumber` (docs.arbitrum.io, "RPC methods").
 */
import { toHex } from 'viem'
import type { Answer } from '../../services/practice/src/sandbox/faulty-endpoint.ts'

export const ARBITRUM = 42_161
export const SHIFT = 300_000_000

/** The place of the block among a method's parameters. */
const BLOCK_PARAMETER: Record<string, number> = {
  eth_getBlockByNumber: 0,
  eth_getBlockReceipts: 0,
  eth_getBlockTransactionCountByNumber: 0,
  eth_call: 1,
  eth_estimateGas: 1,
  eth_feeHistory: 1,
  eth_getBalance: 1,
  eth_getCode: 1,
  eth_getTransactionCount: 1,
  eth_getStorageAt: 2,
  eth_getProof: 2,
}

const isNumber = (value: unknown): value is string => typeof value === 'string' && /^0x[0-9a-f]{1,12}$/i.test(value)
const toInner = (block: unknown) => (isNumber(block) ? toHex(Math.max(0, Number(block) - SHIFT)) : block)

function shiftAll(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(shiftAll)
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.entries(value).flatMap(([name, field]) => {
    if (!['number', 'blockNumber', 'oldestBlock'].includes(name) || !isNumber(field)) return [[name, shiftAll(field)]]
    const shifted = [name, toHex(Number(field) + SHIFT)]
    return 'gasUsed' in value ? [shifted, ['l1BlockNumber', field]] : [shifted]
  })
  return Object.fromEntries(fields)
}

/** The blocks before the shift are empty, and look like the chain's first. */
export function asArbitrum(answer: Answer): Answer {
  return async (method, params) => {
    if (method === 'eth_blockNumber') return toHex(Number(await answer(method, params)) + SHIFT)
    if (method === 'eth_getLogs') {
      const filter = params[0] as { fromBlock?: string; toBlock?: string }
      const range = { fromBlock: toInner(filter.fromBlock), toBlock: toInner(filter.toBlock) }
      return shiftAll(await answer(method, [JSON.parse(JSON.stringify({ ...filter, ...range }))]))
    }
    const inner = params.map((one, place) => (place === BLOCK_PARAMETER[method] ? toInner(one) : one))
    const result = shiftAll(await answer(method, inner))
    const isEarly = method === 'eth_getBlockByNumber' && isNumber(params[0]) && Number(params[0]) < SHIFT
    return isEarly ? { ...(result as object), number: params[0] } : result
  }
}
