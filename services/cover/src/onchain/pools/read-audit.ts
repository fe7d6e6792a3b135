import { type Asset, assetAt } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { blockTimes } from '@nexus/runtime/chain-reader'
import { readEvents } from '@nexus/runtime/events'
import { erc20Abi } from 'viem'
import { auditPools, type PoolAudit } from './audit.ts'
import { coverPoolsOf, tokenIdText } from './read.ts'

export interface Balance {
  asset: Asset
  /** The balance that the contract needs for all pools of this asset. */
  neededAssets: bigint
  balanceAssets: bigint
}

/**
 * Audits pools at the latest block, and reads the contract's balances.
 * @param prefix of a pool's ID. Without one, only pools in tokens of the manifest: a stranger's token could make the audit fail.
 */
export async function readAudit(
  network: Readable,
  prefix: string | undefined,
): Promise<{ chosen: PoolAudit[]; others: number; balances: Balance[] }> {
  const { client, manifest } = network
  const contract = coverPoolsOf(manifest)
  const block = await client.getBlock()
  const logs = await readEvents(client, {
    ...contract,
    strict: true,
    fromBlock: BigInt(manifest.deployedAtBlock),
    toBlock: block.number,
  })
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
  return { chosen, others, balances: await Promise.all(balances) }
}
