import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { verificationError } from '@nexus/kit/errors'
import type { ProofFile } from '@nexus/kit/proof-file'
import { readEvents } from '@nexus/runtime/events/read'
import { type Abi, type AbiEvent, type Address, isAddressEqual } from 'viem'
import { once } from '../book.ts'
import type { ChainReader, Position } from '../reader.ts'
import type { SettlementTransaction } from '../settlement.ts'

export interface Query {
  address?: Address | Address[] | undefined
  abi: Abi
  eventName?: string
  /** Values of indexed arguments. */
  args?: Record<string, unknown>
  /** Left out, the newest block. */
  toBlock?: bigint
}

export interface FoundEvent extends Position {
  address: Address
  eventName: string
  args: Record<string, unknown>
}

/** Returns real events of the chain in their order, but maybe not all. */
export type Find = (query: Query) => Promise<FoundEvent[]>

export type BlockHints = Pick<ProofFile, 'blocks' | 'toBlock'>

const PARALLEL_REQUESTS = 8

export const eventsNamed = (abi: Abi, ...names: string[]): AbiEvent[] =>
  abi.filter((item): item is AbiEvent => item.type === 'event' && names.includes(item.name))

const eventsOfAllBooks = [
  ...eventsNamed(termsStoreAbi, 'FeedPublished', 'FormulaPublished', 'TermsPublished'),
  ...eventsNamed(coverProductsAbi, 'ProductPublished', 'BondsSet'),
  ...eventsNamed(evidenceBondsAbi, 'EvidenceProvedFalse'),
  ...windowRegistryAbi.filter(item => item.type === 'event'),
  ...coverPoolsAbi.filter(item => item.type === 'event'),
]
/** Only read where needed: every token transfer of a block has the topic of `Transfer`. */
const eventsOfEarlierBooks = [
  ...eventsNamed(policyBookAbi, 'PolicyBound', 'Settled', 'Transfer'),
  ...eventsNamed(coverBookAbi, 'CoverBound', 'CoverSettled'),
  ...eventsNamed(coverStoreAbi, 'CoverPublished'),
]

export const isSame = (a: unknown, b: unknown): boolean => String(a).toLowerCase() === String(b).toLowerCase()

const matches = ({ address, abi, eventName, args = {} }: Query, event: FoundEvent): boolean =>
  (address === undefined || [address].flat().some(one => isAddressEqual(one, event.address))) &&
  (eventName === undefined ? eventsNamed(abi, event.eventName).length > 0 : eventName === event.eventName) &&
  Object.entries(args).every(([name, value]) => isSame(value, event.args[name]))

const byPosition = (a: Position, b: Position) => Number(a.blockNumber - b.blockNumber) || a.logIndex - b.logIndex

/** Reads events from the blocks that a proof file names, one request for each block. */
export function openHints(chain: ChainReader, transaction: SettlementTransaction, hints: BlockHints) {
  const { client, firstBlock } = chain
  const newestBlock = () => client.getBlockNumber({ cacheTime: 0 })
  const read = async (query: Query, fromBlock: bigint, toBlock: bigint, source = client) =>
    (await readEvents(source, { ...query, fromBlock, toBlock, strict: true })) as unknown as FoundEvent[] // any ABI

  const loaded = once(async () => {
    const head = BigInt(Math.max(Number(await newestBlock()), Number(transaction.blockNumber)))
    const named = hints.blocks.map(BigInt).filter(block => block >= firstBlock && block <= head)
    const blocks = [...new Set([transaction.blockNumber, ...named])]
    const abi = transaction.settlements.length > 0 ? [...eventsOfAllBooks, ...eventsOfEarlierBooks] : eventsOfAllBooks
    const events: FoundEvent[][] = []
    for (let at = 0; at < blocks.length; at += PARALLEL_REQUESTS) {
      const batch = blocks.slice(at, at + PARALLEL_REQUESTS)
      events.push(...(await Promise.all(batch.map(block => read({ abi }, block, block)))))
    }
    return { head, events: events.flat().sort(byPosition) }
  })

  const inNamedBlocks: Find = async query => (await loaded()).events.filter(event => matches(query, event))

  /** Contract state describes the newest block, so it also counts events that came after the file was written. */
  const withNewerBlocks = async (query: Query, source = client) => {
    const after = BigInt(hints.toBlock) + 1n
    const fromBlock = after > firstBlock ? after : firstBlock
    const toBlock = query.toBlock ?? (await newestBlock())
    const named = await inNamedBlocks(query)
    if (fromBlock > toBlock) return named
    return [
      ...named.filter(({ blockNumber }) => blockNumber < fromBlock),
      ...(await read(query, fromBlock, toBlock, source)),
    ]
  }

  async function selectIndexed<E>(select: (find: Find) => Promise<E | undefined>) {
    const indexed = await chain.indexed?.()
    return indexed && select(query => withNewerBlocks(query, indexed))
  }

  const usedBlocks = new Set([Number(transaction.blockNumber)])
  return {
    /**
     * Finds events, and makes sure that none is missing.
     * @param select returns the events if they explain the contract's state, and otherwise undefined
     * @throws NexusError `not-checked`
     */
    async complete<E extends Position>(what: string, select: (find: Find) => Promise<E[] | undefined>): Promise<E[]> {
      const events = (await select(inNamedBlocks)) ?? (await selectIndexed(select)) ?? (await select(withNewerBlocks))
      if (!events) throw verificationError('not-checked', `the blocks of the proof file do not show ${what}`, { what })
      for (const { blockNumber } of events) usedBlocks.add(Number(blockNumber))
      return events
    },
    /** The hints that would have been enough for everything found so far. */
    used: async (): Promise<BlockHints> => ({ blocks: [...usedBlocks], toBlock: Number((await loaded()).head) }),
  }
}
export type Hints = ReturnType<typeof openHints>
