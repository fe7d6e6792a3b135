/** A check against repetitions is worth nothing on an endpoint that lacks the block of the first sending. */
import { tryAgainError } from '@nexus/kit/errors'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { MAX_LAG_MS } from '@nexus/runtime/transactions/follow'
import { type JournalEntry, type JournalStore, readRecord } from '@nexus/runtime/transactions/journal'
import { openJournalStore } from '@nexus/runtime/transactions/journal-store'
import { pollChain } from '@nexus/runtime/transactions/receipt'
import type { Address } from 'viem'

/** Such a chain can start again, or go back to a snapshot, so its blocks are not remembered. */
export const DEVELOPMENT_CHAINS = [31_337, 1_337]

const recordName = (chainId: number, account: Address): string => `${chainId}-${account.toLowerCase()}.block`

/** Keeps the block of an operation's last transaction, which outlives its journal. */
export async function rememberLastBlock(store: JournalStore, chainId: number, entries: readonly JournalEntry[]) {
  const last = entries.findLast(({ state }) => state === 'mined')
  if (last && !DEVELOPMENT_CHAINS.includes(chainId))
    await store.write(recordName(chainId, last.from), `${last.anchor.number}`)
}

/**
 * Waits until the endpoint's latest block has all transactions of an account: those that this machine has sent, and those that are pending.
 * @returns the number of that block
 * @throws NexusError `chain-unavailable`
 */
export async function requireCaughtUp(
  { client, manifest }: ChainReader,
  address: Address,
  timeoutMs = MAX_LAG_MS,
): Promise<bigint> {
  const [store, name] = [openJournalStore(), recordName(manifest.chainId, address)]
  const lastBlock = (await readRecord<number>(store, name)) ?? 0
  const ended = await pollChain({ client, timeoutMs }, '', null, async () => {
    const sentCount = await client.getTransactionCount({ address, blockTag: 'pending' })
    const blockNumber = await client.getBlockNumber({ cacheTime: 0 })
    const minedCount = await client.getTransactionCount({ address, blockNumber })
    return blockNumber >= lastBlock && minedCount >= sentCount ? { blockNumber } : undefined
  })
  if ('found' in ended) return ended.found.blockNumber
  const reset = lastBlock > 0 ? `. If the chain was started anew, delete ${store.locate(name)}` : ''
  throw tryAgainError(
    'chain-unavailable',
    `the endpoint does not show the last transaction of ${address} in a block yet, so a repeated payment could go unnoticed. Nothing was sent. Try again when it is mined, or use another endpoint${reset}`,
    { account: address },
    ended.problem,
  )
}
