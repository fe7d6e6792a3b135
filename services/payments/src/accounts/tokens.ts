/** The chain's side of a month's end. */

import { assetAt } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { foldRuns } from '@nexus/cover/runs/history'
import { claimedAssets } from '@nexus/cover/runs/rule'
import { min } from '@nexus/kit/bigint'
import { NexusError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, erc20Abi, type Hex, isAddressEqual } from 'viem'
import { ordersAt } from '../store/onchain/contract.ts'
import type { SenderNetwork } from '../store/onchain/known-orders.ts'

export interface Holding {
  symbol: string
  decimals: number
  /** In the bridge's account, to buy covers. */
  bridgeAssets: bigint
  /** Its free balance in the contracts of orders and runs. */
  depositAssets: bigint
  /** Of its orders and lines that are neither paid nor returned. */
  escrowAssets: bigint
  bondAssets: bigint
  /** Since the start. */
  lostAssets: bigint
  /** What it gave back beyond the lines that the committee or a deadline has returned. Left out if there is none. */
  claimedAssets?: bigint
}

export interface TokenBalances {
  block: number
  /** False for a running month, and where the endpoint has forgotten the state of that block. */
  isMonthEnd: boolean
  /** Of the block. */
  atMs: number
  holdings: Holding[]
}

/** The last block before a time, or else that of the deployment. */
async function findBlock({ client, manifest }: SenderNetwork, beforeMs: number, head: bigint): Promise<bigint> {
  let [low, high] = [BigInt(manifest.deployedAtBlock), head]
  while (low < high) {
    const blockNumber = (low + high + 1n) / 2n
    const { timestamp } = await client.getBlock({ blockNumber })
    if (Number(timestamp) * 1_000 < beforeMs) low = blockNumber
    else high = blockNumber - 1n
  }
  return low
}

async function readLocked({ client, manifest }: SenderNetwork, bridge: Address, toBlock: bigint) {
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const orders = new Map<Hex, { asset: Address; assets: bigint; isOpen: boolean; hasBond: boolean; lost: bigint }>()
  for (const event of await readEvents(client, { ...ordersAt(manifest), fromBlock, toBlock, strict: true })) {
    if (event.eventName === 'OrderOpened' && isAddressEqual(event.args.provider, bridge)) {
      const { asset, assets } = event.args.order
      orders.set(event.args.orderId, { asset, assets, isOpen: true, hasBond: false, lost: 0n })
    }
    const order = event.args && 'orderId' in event.args ? orders.get(event.args.orderId) : undefined
    if (!order) continue
    if (['OrderPaid', 'OrderReturned'].includes(event.eventName)) order.isOpen = false
    if (['OrderSent', 'EscrowBonded'].includes(event.eventName)) order.hasBond = true
    if (['BondReleased', 'BondLost', 'OrderReturned'].includes(event.eventName)) order.hasBond = false
    if (event.eventName === 'BondLost') order.lost += event.args.assets
  }
  return [...orders.values()]
}

/** A run holds the escrow of its open lines, and the rest as bond. */
async function readRunHolding(
  { client, manifest }: SenderNetwork,
  bridge: Address,
  asset: Address,
  blockNumber: bigint,
) {
  const held = { depositAssets: 0n, escrowAssets: 0n, bondAssets: 0n, lostAssets: 0n, claimedAssets: 0n }
  const address = manifest.payoutRuns
  // A network can get the contract after the month's end.
  if (!address || !(await client.getCode({ address, blockNumber }))) return held
  const runs = { address, abi: payoutRunsAbi } as const
  const query = { ...runs, fromBlock: BigInt(manifest.deployedAtBlock), toBlock: blockNumber, strict: true } as const
  held.depositAssets = await client.readContract({
    ...runs,
    functionName: 'balanceOf',
    args: [asset, bridge],
    blockNumber,
  })
  const events = await readEvents(client, query)
  const losses = events.filter(event => event.eventName === 'RunBondLost')
  for (const record of foldRuns(events).runs.values()) {
    const { runId, run } = record
    if (!isAddressEqual(run.provider, bridge) || !isAddressEqual(run.asset, asset)) continue
    const progress = await client.readContract({ ...runs, functionName: 'progressOf', args: [runId], blockNumber })
    const escrowAssets = min(progress.heldAssets, run.assets - progress.paidAssets - progress.returnedAssets)
    held.escrowAssets += escrowAssets
    held.bondAssets += progress.heldAssets - escrowAssets
    held.claimedAssets += claimedAssets(record)
    for (const loss of losses) if (loss.args.runId === runId) held.lostAssets += loss.args.assets
  }
  return held
}

/** What a bridge held at the end of a month, or else holds now. @throws NexusError if the chain cannot be read */
export async function readTokenBalances(
  network: SenderNetwork,
  bridge: Address,
  assets: readonly Address[],
  endMs: number,
): Promise<TokenBalances> {
  const { client, manifest } = network
  const readAt = async (blockNumber: bigint, isMonthEnd: boolean): Promise<TokenBalances> => {
    const orders = await readLocked(network, bridge, blockNumber)
    const readHolding = async (address: Address): Promise<Holding> => {
      const { symbol, decimals } = await assetAt(network, address)
      const own = orders.filter(({ asset }) => asset.toLowerCase() === address.toLowerCase())
      const inRuns = await readRunHolding(network, bridge, address, blockNumber)
      return {
        symbol,
        decimals,
        bridgeAssets: await client.readContract({
          address,
          abi: erc20Abi,
          functionName: 'balanceOf',
          args: [bridge],
          blockNumber,
        }),
        depositAssets:
          inRuns.depositAssets +
          (await client.readContract({
            ...ordersAt(manifest),
            functionName: 'balanceOf',
            args: [address, bridge],
            blockNumber,
          })),
        escrowAssets: own.reduce((sum, order) => (order.isOpen ? sum + order.assets : sum), inRuns.escrowAssets),
        bondAssets: own.reduce((sum, order) => (order.hasBond ? sum + order.assets : sum), inRuns.bondAssets),
        lostAssets: own.reduce((sum, order) => sum + order.lost, inRuns.lostAssets),
        ...(inRuns.claimedAssets > 0n && { claimedAssets: inRuns.claimedAssets }),
      }
    }
    const holdings = await Promise.all(assets.map(readHolding))
    const { timestamp } = await client.getBlock({ blockNumber })
    return { block: Number(blockNumber), isMonthEnd, atMs: Number(timestamp) * 1_000, holdings }
  }
  const head = await withChainErrors(() => client.getBlock())
  const readNow = () => withChainErrors(() => readAt(head.number, false))
  if (Number(head.timestamp) * 1_000 < endMs) return readNow()
  return withChainErrors(async () => readAt(await findBlock(network, endMs, head.number), true)).catch(error => {
    if (!(error instanceof NexusError)) throw error
    return readNow()
  })
}

/** Adds what the same bridge holds under another account. Both list the same tokens. */
export function addBalances(total: TokenBalances, other: TokenBalances): TokenBalances {
  const holdings = total.holdings.map((holding, n) => {
    const sum = { ...holding }
    for (const field of ['bridgeAssets', 'depositAssets', 'escrowAssets', 'bondAssets', 'lostAssets'] as const)
      sum[field] += other.holdings[n]?.[field] ?? 0n
    const claimed = other.holdings[n]?.claimedAssets
    if (claimed) sum.claimedAssets = (sum.claimedAssets ?? 0n) + claimed
    return sum
  })
  return { ...total, holdings }
}
