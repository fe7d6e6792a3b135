/** Finds the block at which a Safe's history begins, without old state. */
import { max } from '@nexus/kit/bigint'
import { tryAgainError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type PublicClient, parseAbi } from 'viem'
import { safeAbi } from '../safe-abi.ts'

type Client = Pick<PublicClient, 'getContractEvents' | 'readContract'>

/** Only their names and blocks are used, because versions of Safe index other arguments. */
const historyAbi = parseAbi([
  'event SafeSetup(address indexed initiator, address[] owners, uint256 threshold, address initializer, address fallbackHandler)',
  'event ExecutionSuccess(bytes32 txHash, uint256 payment)',
  'event ExecutionFailure(bytes32 txHash, uint256 payment)',
])

const FIRST_STEP_BLOCKS = 1_024n

/**
 * Searches backwards for the Safe's creation. Nodes prune the oldest events first, so an endpoint that gives this event has all
 * later ones. A Safe that was created before version 1.3.0 has no such event: its first transaction counts, if all of them are seen.
 * @param block the network's first block, from which the endpoint must have the events anyway
 * @throws NexusError `events-missing`
 */
export async function findSafeStart(client: Client, safe: Address, block: bigint): Promise<bigint> {
  const nonce = await client.readContract({ address: safe, abi: safeAbi, functionName: 'nonce' })
  const read = (fromBlock: bigint, toBlock: bigint | 'latest') =>
    readEvents(client, { address: safe, abi: historyAbi, fromBlock, toBlock })
  let events = await read(block, 'latest')
  const findSetup = () => events.find(({ eventName }) => eventName === 'SafeSetup')
  let [from, step] = [block, FIRST_STEP_BLOCKS]
  let failure: unknown
  while (!findSetup() && from > 1n && step > 0n) {
    const next = max(1n, from - step)
    try {
      events = [...(await read(next, from - 1n)), ...events]
      from = next
      if (!failure) step *= 2n
    } catch (error) {
      // The step may have passed the creation, into blocks that the endpoint has pruned.
      failure = error
      step = (from - next) / 2n
    }
  }
  const first = findSetup() ?? (BigInt(events.length) >= nonce ? events[0] : undefined)
  if (first) return first.blockNumber
  throw tryAgainError(
    'events-missing',
    `the endpoint gives neither the state of block ${block} nor the events since the Safe ${safe} was created, so it cannot show that its owners left the NVM's contracts alone: use another endpoint, which keeps those events`,
    { safe, block: Number(block) },
    failure,
  )
}
