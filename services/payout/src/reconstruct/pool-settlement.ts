import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { type Address, type GetContractEventsReturnType, getAddress, type Log, parseEventLogs } from 'viem'

const names = ['ReadingCounted', 'ProductReplaced', 'CoverClosed', 'Collected'] as const
export type PoolEvent = GetContractEventsReturnType<typeof coverPoolsAbi, (typeof names)[number], true>[number]

/** The effect of one transaction on a cover of `CoverPools`: settled it for all its holders, or paid some of them. */
export interface PoolSettlement {
  /** The contract. */
  book: Address
  coverId: bigint
  blockNumber: bigint
  /** In order. */
  events: readonly PoolEvent[]
}

/** The last bits of a token ID: 0 and 1 are capital, the others covers. */
const INDEX_MASK = 0xffffn
const FIRST_COVER = 2n

export const tokenOf = (event: PoolEvent): bigint =>
  event.eventName === 'Collected' ? event.args.id : event.args.coverId

export function poolSettlementsIn(logs: readonly Log<bigint, number, false>[]): PoolSettlement[] {
  const found = new Map<string, PoolSettlement & { events: PoolEvent[] }>()
  for (const event of parseEventLogs({ abi: coverPoolsAbi, eventName: [...names], logs: [...logs] })) {
    const [book, coverId] = [getAddress(event.address), tokenOf(event)]
    if ((coverId & INDEX_MASK) < FIRST_COVER) continue
    const key = `${book} ${coverId}`
    const known = found.get(key) ?? { book, coverId, blockNumber: event.blockNumber, events: [] }
    found.set(key, known)
    known.events.push(event)
  }
  return [...found.values()]
}
