import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { getAbiItem, parseEventLogs, type RpcLog, toEventSelector } from 'viem'
import type { RpcEvent } from '../events/late-events.ts'

const OPENINGS = [
  getAbiItem({ abi: railFactoryAbi, name: 'RailOpened' }),
  getAbiItem({ abi: roundFactoryAbi, name: 'RoundOpened' }),
  getAbiItem({ abi: distributionFactoryAbi, name: 'DistributionOpened' }),
]
export const OPENING_TOPICS = OPENINGS.map(event => toEventSelector(event))

/** Lists the contracts that factories have made, oldest first. */
export function listMade(events: readonly RpcEvent[]): { address: string; block: number; factory: string }[] {
  const logs = events as unknown as RpcLog[] // `RpcEvent` names only some of a log's fields
  return parseEventLogs({ abi: OPENINGS, logs }).flatMap(({ eventName, args, blockNumber, address }) => {
    const at = (...addresses: string[]) =>
      addresses.map(one => ({ address: one.toLowerCase(), block: Number(blockNumber), factory: address.toLowerCase() }))
    if (eventName === 'RailOpened') return at(args.governor, args.timelock, args.membership, args.treasury)
    return at(eventName === 'RoundOpened' ? args.round : args.distribution)
  })
}
