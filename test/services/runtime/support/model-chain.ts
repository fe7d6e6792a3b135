import type { Answer } from '@nexus/practice/sandbox/faulty-endpoint'
import { type Address, getAddress, keccak256, numberToHex, pad, toHex, zeroHash } from 'viem'

const TRANSFER = keccak256(toHex('Transfer(address,address,uint256)'))

export const account = (n: number): Address => getAddress(numberToHex(n, { size: 20 }))

interface Transfer {
  address: Address
  to: Address
  value: number
}

/** A request for the events of a range of blocks and some contracts. */
interface Scan {
  from: number
  to: number
  addresses: number
  /** Of the transfers in the answer. */
  values: number[]
}

interface Filter {
  address?: string | string[]
  topics?: (string | null)[]
  fromBlock: string
  toBlock?: string
}

export interface ModelChain {
  finalized: number | 'refused' | 'null'
  /** The node has dropped the blocks before this one. */
  firstBlock: number
  /** Those that were answered. */
  scans: Scan[]
  /** Called before the answer is sent; may throw a refusal. */
  onScan?: ((scan: Scan) => void) | undefined
  head(): number
  mine(blocks: number, transfersIn: (block: number) => Transfer[]): void
  /** Drops the blocks after this one. */
  revert(block: number): void
  /** The right answer to a query, straight from the blocks. */
  values(query: { address: Address; to?: Address; fromBlock?: number; toBlock?: number }): number[]
  answer: Answer
}

const refusal = (code: number, message: string) => Object.assign(new Error(message), { code })

/** A chain in memory that has only transfers of tokens. No two blocks ever have the same hash. */
export function modelChain(): ModelChain {
  const blocks: { hash: string; transfers: Transfer[] }[] = [{ hash: zeroHash, transfers: [] }]
  let mined = 0

  const logsOf = (block: number) =>
    (blocks[block]?.transfers ?? []).map(({ address, to, value }, index) => ({
      address: address.toLowerCase(),
      topics: [TRANSFER, zeroHash, pad(to).toLowerCase()],
      data: numberToHex(value, { size: 32 }),
      blockNumber: numberToHex(block),
      logIndex: numberToHex(index),
    }))

  function header(tag: string) {
    if (tag === 'finalized' && chain.finalized === 'refused') throw refusal(-32602, 'unknown block tag')
    const number = tag === 'latest' ? chain.head() : Number(tag === 'finalized' ? chain.finalized : tag)
    if (number < chain.firstBlock) throw refusal(4444, 'pruned history unavailable')
    const block = blocks[number]
    if (!block) return null
    const logsBloom = block.transfers.length > 0 ? '0x01' : '0x00'
    return { number: numberToHex(number), hash: block.hash, timestamp: '0x0', logsBloom, transactions: [] }
  }

  function logs({ address, topics = [], fromBlock, toBlock }: Filter) {
    const [from, to] = [Number(fromBlock), Number(toBlock ?? chain.head())]
    if (from < chain.firstBlock) throw refusal(4444, 'pruned history unavailable')
    const all = Array.from({ length: to - from + 1 }, (_, n) => logsOf(from + n)).flat()
    if (address === undefined) return all
    const addresses = [address].flat().map(one => one.toLowerCase())
    const found = all.filter(
      log => addresses.includes(log.address) && topics.every((topic, n) => topic === null || topic === log.topics[n]),
    )
    const scan = { from, to, addresses: addresses.length, values: found.map(({ data }) => Number(data)) }
    chain.onScan?.(scan)
    chain.scans.push(scan)
    return found
  }

  const chain: ModelChain = {
    finalized: 0,
    firstBlock: 0,
    scans: [],
    head: () => blocks.length - 1,
    mine(count, transfersIn) {
      for (let n = 0; n < count; n++)
        blocks.push({ hash: numberToHex(++mined, { size: 32 }), transfers: transfersIn(blocks.length) })
    },
    revert: block => void blocks.splice(block + 1),
    values: ({ address, to, fromBlock = 0, toBlock = chain.head() }) =>
      blocks
        .slice(fromBlock, toBlock + 1)
        .flatMap(({ transfers }) => transfers)
        .filter(transfer => transfer.address === address && (to === undefined || transfer.to === to))
        .map(({ value }) => value),
    async answer(method, [first]) {
      if (method === 'eth_chainId') return '0x7'
      if (method === 'eth_blockNumber') return numberToHex(chain.head())
      if (method === 'eth_getBlockByNumber') return header(first as string)
      if (method === 'eth_getBlockReceipts') return [{ logs: logsOf(Number(first)) }]
      if (method === 'eth_getLogs') return logs(first as Filter)
      throw refusal(-32601, `no ${method}`)
    },
  }
  return chain
}
