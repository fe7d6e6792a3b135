/** Reads what has happened, from the node itself and not through a faulty endpoint. */
import type { Abi, Address, ContractEventName, Log, parseEventLogs } from 'viem'
import type { World } from './world.ts'

const finalEvents = new WeakMap<World, Map<string, { next: bigint; events: Log[] }>>()

/** The events of final blocks. Each block is read once. */
export async function readEvents<const A extends Abi, N extends ContractEventName<A>>(
  world: World,
  contract: { address: Address; abi: A },
  eventName: N,
) {
  const { client } = world.network.chain
  const all = finalEvents.get(world) ?? new Map()
  finalEvents.set(world, all)
  const key = `${contract.address} ${eventName}`
  let { next, events } = all.get(key) ?? { next: 0n, events: [] }
  const { number: toBlock } = await client.getBlock({ blockTag: 'finalized' })
  const abi: Abi = contract.abi
  for (; next <= toBlock; next = next + 100n > toBlock ? toBlock + 1n : next + 100n) {
    const range = { fromBlock: next, toBlock: next + 99n > toBlock ? toBlock : next + 99n }
    events = events.concat(await client.getContractEvents({ ...contract, abi, eventName: `${eventName}`, ...range }))
  }
  all.set(key, { next, events })
  return events as ReturnType<typeof parseEventLogs<A, true, N>>
}

/** In base units of the network's token. */
export const readBalance = async ({ network }: World, account: Address) => Number(await network.balanceOf(account))
