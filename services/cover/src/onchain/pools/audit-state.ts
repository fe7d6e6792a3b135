import type { Readable } from '@nexus/actions/reading'
import type { Call } from '@nexus/runtime/rpc/multicall-batches'
import { readCalls } from '@nexus/runtime/rpc/read-calls'
import type { Client } from 'viem'
import type { PoolAudit, PoolLog } from './audit.ts'
import { coverPoolsOf } from './read.ts'

/**
 * Says whether the contract has the totals, holdings and claims that an audit has computed from events. It has others if a deposit, a sale, a
 * settlement or a payment was left out.
 */
export async function matchesState(
  { client, manifest }: Pick<Readable, 'manifest'> & { client: Client },
  { pools, logs, blockNumber }: { pools: readonly PoolAudit[]; logs: readonly PoolLog[]; blockNumber: bigint },
): Promise<boolean> {
  const readings = logs.filter(log => log.eventName === 'ReadingCounted')
  const settled = new Map(readings.map(({ args }) => [args.coverId, args.payoutWad]))
  const checks: { call: Call; value: bigint; field: string | undefined }[] = []
  const expect = (value: bigint, functionName: string, args: unknown[], field?: string) =>
    checks.push({ call: { ...coverPoolsOf(manifest), functionName, args }, value, field })
  for (const { poolId, tokens } of pools)
    for (const { id, kind, units, holdings } of tokens) {
      if (kind === 'cover') expect(units, 'coverOf', [id], 'soldAssets')
      if (kind === 'junior capital') expect(units, 'poolOf', [poolId], 'juniorAssets')
      if (kind === 'senior capital') expect(units, 'poolOf', [poolId], 'seniorAssets')
      if (kind === 'cover') expect(settled.get(id) ?? 0n, 'coverOf', [id], 'payoutWad')
      for (const holding of holdings) {
        expect(holding.units, 'balanceOf', [holding.account, id])
        expect(holding.collectableAssets, 'collectable', [id, holding.account])
      }
    }
  const results = await readCalls<Record<string, bigint>>(
    client,
    checks.map(({ call }) => call),
    blockNumber,
  )
  return checks.every(({ value, field }, n) => (field ? results[n]?.[field] : results[n]) === value)
}
