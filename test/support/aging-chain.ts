import type { Answer } from '@nexus/practice/sandbox/faulty-endpoint'
import { toHex } from 'viem'

/** The place of the block among the parameters of the methods that read state. */
const BLOCK_PARAMETER: Readonly<Record<string, number>> = {
  eth_call: 1,
  eth_estimateGas: 1,
  eth_getBalance: 1,
  eth_getCode: 1,
  eth_getTransactionCount: 1,
  eth_feeHistory: 1,
  eth_getStorageAt: 2,
}
const NUMBER_FIELDS = new Set(['number', 'blockNumber', 'oldestBlock'])

const isNumber = (value: unknown): value is string => typeof value === 'string' && /^0x[0-9a-f]{1,12}$/i.test(value)

/**
 * A chain that can grow by any number of empty blocks at once. No local node mines a million in a test's time, so this inserts them
 * between two real blocks. Contracts do not see them: `block.number` is right only for what happened before.
 */
export function agingChain(upstream: Answer): { answer: Answer; addEmptyBlocks(count: number): Promise<void> } {
  let gap = { after: 0, blocks: 0 }

  const answer: Answer = async (method, given) => {
    const { after, blocks } = gap
    const params = [...given]
    const isInGap = (n: number) => n > after && n <= after + blocks
    const real = (n: unknown) => (isNumber(n) && Number(n) > after ? toHex(Math.max(after, Number(n) - blocks)) : n)

    const place = BLOCK_PARAMETER[method]
    if (place !== undefined && place < params.length) params[place] = real(params[place])
    if (method === 'eth_getLogs') {
      const filter = params[0] as { fromBlock?: string; toBlock?: string }
      const [from, to] = [Number(filter.fromBlock), Number(filter.toBlock)]
      if (isInGap(from) && isInGap(to)) return []
      params[0] = {
        ...filter,
        fromBlock: isInGap(from) ? toHex(after + 1) : real(filter.fromBlock),
        toBlock: real(filter.toBlock),
      }
    }
    if (method === 'eth_getBlockByNumber' || method === 'eth_getBlockReceipts') {
      const [number] = params
      params[0] = real(number)
      if (isNumber(number) && isInGap(Number(number))) {
        if (method === 'eth_getBlockReceipts') return []
        const last = (await upstream(method, params)) as object
        const hash = toHex(Number(number), { size: 32 })
        return { ...last, number, hash, transactions: [], logsBloom: toHex(0, { size: 256 }) }
      }
    }

    const result = await upstream(method, params)
    if (gap.blocks === 0) return result ?? null
    // By the gap of now: it may have been added while the node answered.
    const shown = (n: string) => (Number(n) > gap.after ? toHex(Number(n) + gap.blocks) : n)
    if (method === 'eth_blockNumber') return shown(result as string)
    return JSON.parse(JSON.stringify(result ?? null), (key, value) =>
      NUMBER_FIELDS.has(key) && isNumber(value) ? shown(value) : value,
    )
  }

  return {
    answer,
    async addEmptyBlocks(count) {
      if (gap.blocks > 0) throw new Error('empty blocks can be added only once')
      // Far enough ahead that no caller has seen a later block under its real number.
      gap = { after: Number(await upstream('eth_blockNumber', [])) + 20, blocks: count }
      await upstream('anvil_mine', [toHex(21)])
    },
  }
}
