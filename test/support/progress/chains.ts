/** Finds new transactions on the chains that keep no journal. */
import { localFetch } from '@nexus/runtime/http/local-fetch'

/** A miner that makes more blocks than this between two looks has only its newest ones read. */
const MAX_BLOCKS = 200
const ANSWER_MS = 2_000

/** By URL, the newest block that was read. */
const chains = new Map<string, number | undefined>()

/** @returns a function that ends the watch */
export function watchChain(url: string): () => void {
  chains.set(url, undefined)
  return () => void chains.delete(url)
}

async function ask(url: string, method: string, paramLists: unknown[][]): Promise<number[]> {
  const response = await localFetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(paramLists.map((params, id) => ({ jsonrpc: '2.0', id, method, params }))),
    signal: AbortSignal.timeout(ANSWER_MS),
  })
  const answers: { result?: string | null }[] = JSON.parse(await response.text())
  return answers.map(({ result }) => Number(result ?? 0))
}

async function countTransactions(url: string, last: number | undefined): Promise<number> {
  const [head = 0] = await ask(url, 'eth_blockNumber', [[]])
  if (chains.has(url)) chains.set(url, head)
  const length = Math.min(head - (last ?? head), MAX_BLOCKS)
  if (length <= 0) return 0
  const blocks = Array.from({ length }, (_, n) => [`0x${(head - n).toString(16)}`])
  return (await ask(url, 'eth_getBlockTransactionCountByNumber', blocks)).reduce((sum, count) => sum + count)
}

/** Whether a block with a transaction was mined since the last call. A chain that does not answer shows no progress. */
export async function hasNewTransactions(): Promise<boolean> {
  const counts = await Promise.all([...chains].map(([url, last]) => countTransactions(url, last).catch(() => 0)))
  return counts.some(count => count > 0)
}
