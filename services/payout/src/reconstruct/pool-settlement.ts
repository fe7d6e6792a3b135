import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { isCoverId } from '@nexus/cover/onchain/pools/read'
import { type Address, type GetContractEventsReturnType, getAddress, type Log, parseEventLogs } from 'viem'
import type { Position } from './reader.ts'

const names = ['ReadingCounted', 'ProductReplaced', 'PremiumRefunded', 'CoverClosed', 'Collected'] as const
export type PoolEvent = GetContractEventsReturnType<typeof coverPoolsAbi, (typeof names)[number], true>[number]

/** The effect of one transaction on a cover of `CoverPools`: settled it for all its holders, or paid some of them. */
export interface PoolSettlement {
  /** The contract. */
  book: Address
  coverId: bigint
  blockNumber: bigint
  /** In order. */
  events: readonly PoolEvent[]
  /** For the cover of a group: the group's last event, if that comes later, and its address. */
  until?: Position
  holder?: Address
}

export const tokenOf = (event: PoolEvent): bigint =>
  event.eventName === 'Collected' ? event.args.id : event.args.coverId

export function poolSettlementsIn(logs: readonly Log<bigint, number, false>[]): PoolSettlement[] {
  const found = new Map<string, PoolSettlement & { events: PoolEvent[] }>()
  for (const event of parseEventLogs({ abi: coverPoolsAbi, eventName: [...names], logs: [...logs] })) {
    const [book, coverId] = [getAddress(event.address), tokenOf(event)]
    if (!isCoverId(coverId)) continue
    const key = `${book} ${coverId}`
    const known = found.get(key) ?? { book, coverId, blockNumber: event.blockNumber, events: [] }
    found.set(key, known)
    known.events.push(event)
  }
  return [...found.values()]
}

/** Whether a transaction paid a pool's depositors or its premium shares. Neither is a payout. */
export const paysCapitalOrShares = (logs: readonly Log<bigint, number, false>[]): boolean =>
  parseEventLogs({ abi: coverPoolsAbi, eventName: 'Collected', logs: [...logs] }).some(
    ({ args }) => !isCoverId(args.id),
  )
