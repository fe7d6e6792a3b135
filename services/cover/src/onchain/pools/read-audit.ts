import { type Asset, assetAt } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { tryAgainError } from '@nexus/kit/errors'
import { blockTimes } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { indexUseOf, withFullScan } from '@nexus/runtime/events/reader'
import { erc20Abi, type PublicClient } from 'viem'
import { auditPools, type PoolAudit } from './audit.ts'
import { matchesState } from './audit-state.ts'
import { coverPoolsOf, tokenIdText } from './read.ts'

export interface Balance {
  asset: Asset
  /** The balance that the contract needs for all pools of this asset. */
  neededAssets: bigint
  balanceAssets: bigint
}

interface Audit {
  chosen: PoolAudit[]
  others: number
  balances: Balance[]
}

/**
 * Audits pools at the latest block, and reads the contract's balances. If the events came through an index, and they show a fault or do not
 * explain the contract's state, it audits again by a full scan.
 * @param prefix of a pool's ID. Without one, only pools in tokens of the manifest: a stranger's token could make the audit fail.
 * @throws NexusError `events-missing` if the scanned events show no wrong payment, and still do not explain the contract's state
 */
export async function readAudit(network: Readable, prefix: string | undefined): Promise<Audit> {
  const client = network.client as PublicClient // commands give a whole client
  const { audit, ...read } = await auditEvents(network, prefix)
  const { chosen: pools, balances } = audit
  const hasFault = pools.some(({ faults }) => faults.length > 0)
  const isExplained = !hasFault && (await matchesState({ ...network, client }, { pools, ...read }))
  const scanning = withFullScan(client)
  if (scanning !== client && indexUseOf(client).trusted.length > 0) {
    const isSound =
      isExplained &&
      (pools.length > 0 || prefix === undefined) &&
      balances.every(({ balanceAssets, neededAssets }) => balanceAssets >= neededAssets)
    return isSound ? audit : readAudit({ ...network, client: scanning }, prefix)
  }
  if (hasFault || isExplained) return audit
  throw tryAgainError(
    'events-missing',
    "the endpoint's events do not explain the state of the pools, so it has left some out, now or when they were cached: try another endpoint, or delete the event cache (~/.cache/nexus/events) and try again",
  )
}

async function auditEvents(network: Readable, prefix: string | undefined) {
  const { client, manifest } = network
  const contract = coverPoolsOf(manifest)
  const read = (fromBlock: bigint, toBlock: bigint) =>
    readEvents(client, { ...contract, strict: true, fromBlock, toBlock })
  let block = await client.getBlock()
  let logs = await read(BigInt(manifest.deployedAtBlock), block.number)
  // After a long read, a node may no longer have the state of that block.
  const newest = await client.getBlock()
  if (newest.number > block.number) {
    logs = logs.concat(await read(block.number + 1n, newest.number))
    block = newest
  }
  const pools = await auditPools(logs, blockTimes(network), Number(block.timestamp))
  const known = new Set(Object.values(manifest.assets).map(asset => asset.toLowerCase()))
  const chosen = pools.filter(({ poolId, asset }) =>
    prefix === undefined ? known.has(asset.toLowerCase()) : tokenIdText(poolId).startsWith(prefix),
  )
  const needed = new Map(chosen.map(({ asset }) => [asset, 0n]))
  for (const { asset, heldAssets } of pools)
    if (needed.has(asset)) needed.set(asset, (needed.get(asset) ?? 0n) + heldAssets)
  const balances = [...needed].map(async ([asset, neededAssets]): Promise<Balance> => {
    const balance = { address: asset, abi: erc20Abi, functionName: 'balanceOf', args: [contract.address] } as const
    const [found, balanceAssets] = await Promise.all([
      assetAt(network, asset),
      client.readContract({ ...balance, blockNumber: block.number }),
    ])
    return { asset: found, neededAssets, balanceAssets }
  })
  const others = prefix === undefined ? pools.length - chosen.length : 0
  return { audit: { chosen, others, balances: await Promise.all(balances) }, logs, blockNumber: block.number }
}
