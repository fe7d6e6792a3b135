import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { usePoolsWords } from './words.ts'

/** Any contract can call itself a dollar. */
export function UnknownToken({ pool }: { pool: Pick<PoolDescription, 'asset' | 'isAssetListed'> }) {
  const { say } = usePoolsWords()
  return pool.isAssetListed ? null : <p role="alert">{say('pool.token', { token: pool.asset.address })}</p>
}
