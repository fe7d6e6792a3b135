/** The history of a treasury. */

import { type Asset, assetAt } from '@nexus/actions/asset'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { DAY } from '@nexus/kit/time'
import { blockTimes } from '@nexus/runtime/chain-reader'
import { readEvents } from '@nexus/runtime/events'
import { type Address, erc20Abi, type Hex, isAddressEqual } from 'viem'
import type { Network, Rail } from '../contracts.ts'

export interface Movement {
  /** Unix seconds. */
  at: number
  tx: Hex
  logIndex: number
  /** Who paid, or was paid. */
  account: Address
  asset: Asset
  /** Negative if they left the treasury. */
  assets: bigint
  /** The proposal that made the payment. */
  proposalId: bigint | null
}

/** Endpoints give the logs of so many blocks in one request. */
const RECENT_BLOCKS = 2_000n

/** Whether the same transfer was made within a day, as far as the recent blocks tell. */
export async function hasJustGiven(
  { client }: Network,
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

/** The newest transfers of some tokens, newest first. Those of nothing are left out: anybody can make one to plant an address. */
export async function readMovements(
  network: Network,
  { governor, treasury }: Pick<Rail, 'governor' | 'treasury'>,
  tokens: readonly Address[],
  limit: number,
): Promise<{ movements: Movement[]; total: number }> {
  if (tokens.length === 0) return { movements: [], total: 0 }
  const { client, manifest } = network
  const since = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const transfers = { ...since, address: [...tokens], abi: erc20Abi, eventName: 'Transfer' as const }
  const [received, paid, executed] = await Promise.all([
    readEvents(client, { ...transfers, args: { to: treasury } }),
    readEvents(client, { ...transfers, args: { from: treasury } }),
    readEvents(client, { ...since, address: governor, abi: railGovernorAbi, eventName: 'ProposalExecuted' }),
  ])
  const all = [...received, ...paid]
    .filter(({ args }) => args.value > 0n && args.from !== args.to)
    .sort((a, b) => Number(b.blockNumber - a.blockNumber) || b.logIndex - a.logIndex)
  const timeOf = blockTimes(network)
  const movements = all.slice(0, limit).map(async ({ address, args, blockNumber, transactionHash: tx, logIndex }) => {
    const isPaid = isAddressEqual(args.from, treasury)
    const [at, asset] = await Promise.all([timeOf(blockNumber), assetAt(network, address)])
    const execution = isPaid ? executed.find(one => one.transactionHash === tx && one.logIndex > logIndex) : undefined
    return {
      at,
      tx,
      logIndex,
      account: isPaid ? args.to : args.from,
      asset,
      assets: isPaid ? -args.value : args.value,
      proposalId: execution?.args.proposalId ?? null,
    }
  })
  return { movements: await Promise.all(movements), total: all.length }
}
