/** The history of a treasury. */

import { DAY } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, erc20Abi } from 'viem'
import type { GovernedNetwork, Rail } from '../contracts.ts'
import { readExecutedProposals } from '../treasury/rail.ts'
import { movementsCsv, readTransfers, type TokenMovement } from '../treasury/statement.ts'

export interface Movement extends TokenMovement {
  /** The proposal that made the payment. */
  proposalId: bigint | null
}

/** Endpoints give the logs of so many blocks in one request. */
const RECENT_BLOCKS = 2_000n

/** Whether the same transfer was made within a day, as far as the recent blocks tell. */
export async function hasJustGiven(
  { client }: GovernedNetwork,
  { token, from, to, assets }: { token: Address; from: Address; to: Address; assets: bigint },
): Promise<boolean> {
  const head = await client.getBlock()
  const transfers = await readEvents(client, {
    address: token,
    abi: erc20Abi,
    eventName: 'Transfer',
    args: { from, to },
    fromBlock: head.number < RECENT_BLOCKS ? 0n : head.number - RECENT_BLOCKS + 1n,
    toBlock: head.number,
    strict: true,
  })
  const same = transfers.findLast(({ args }) => args.value === assets)
  if (!same) return false
  return head.timestamp - (await client.getBlock({ blockNumber: same.blockNumber })).timestamp < DAY
}

/** The newest transfers of some tokens, newest first, and the blocks that were read. */
export async function readMovements(
  network: GovernedNetwork,
  rail: Pick<Rail, 'governor' | 'treasury'>,
  tokens: readonly Address[],
  limit: number,
): Promise<{ movements: Movement[]; total: number; fromBlock: bigint; toBlock: bigint }> {
  const transfers = await readTransfers(network, rail.treasury, { tokens, limit })
  const executed = transfers.total === 0 ? [] : await readExecutedProposals(network, rail)
  const movements = transfers.movements.map(one => {
    const execution = executed.find(log => log.transactionHash === one.tx && log.logIndex > one.logIndex)
    return { ...one, proposalId: one.assets < 0n ? (execution?.args.proposalId ?? null) : null }
  })
  return { ...transfers, movements }
}

/** A spreadsheet would round a proposal's number, so its cell begins with a word. */
export const railMovementsCsv = (movements: readonly Movement[]): string =>
  movementsCsv(movements, {
    column: 'proposal',
    of: ({ proposalId }) => (proposalId === null ? '' : `proposal ${proposalId}`),
  })
