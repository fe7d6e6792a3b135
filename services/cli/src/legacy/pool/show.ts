import { holdingsOf, viewPool } from '@nexus/cover/legacy/pool/read'
import type { Address } from 'viem'
import type { CommandNetwork } from '../../shared/network.ts'
import { rows } from '../../shared/output.ts'
import { poolOf } from '../../shared/suite.ts'
import { holdingRows, poolRows } from './text.ts'

export async function showEarlierPool(network: CommandNetwork, name: string, account: Address | undefined) {
  const pool = await viewPool(network, poolOf(network.manifest, name))
  const holdings = account ? await holdingsOf(network, pool, account) : null
  const texts = [
    rows(`${pool.name} (${pool.symbol}), pool ${pool.address}`, poolRows(pool)),
    ...(holdings ? [rows(`Account ${account}`, holdingRows(pool, holdings))] : []),
  ]
  return { document: { ...pool, account: account ?? null, holdings }, text: texts.join('\n') }
}
