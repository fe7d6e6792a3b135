import type { Asset } from '@nexus/actions/asset'
import { type PoolView, viewPool } from '@nexus/cover/legacy/pool/read'
import type { Address } from 'viem'
import type { Suite } from '../../../../../dapp/src/chain/open.ts'

export interface PoolState {
  pool: PoolView
  asset: Asset
  lockedAssets: bigint
  leavingAssets: bigint
}

export async function readPool(suite: Suite, address: Address): Promise<PoolState> {
  const pool = await viewPool(suite, address)
  const { asset, lockedAssets, leavingAssets } = pool
  return { pool, asset, lockedAssets, leavingAssets }
}
