import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { dueFunctionOf, readUnfinishedRuns } from '@nexus/cover/runs/late'
import { readProviderDeposit } from '../../store/onchain/contract.ts'

/** How many runs get each step. */
export type LateRuns = Record<'returned' | 'bonds' | 'debts', number>

const STEPS = {
  abandon: { counted: 'returned', label: 'end a run' },
  takeBond: { counted: 'bonds', label: "take a run's bond" },
  repay: { counted: 'debts', label: "collect a run's debt" },
} as const

/** A debt is collected only as far as its provider's balance goes, oldest run first. */
export async function planLateRuns(network: Readable): Promise<{ calls: PlannedCall[]; runs: LateRuns }> {
  const calls: PlannedCall[] = []
  const runs = { returned: 0, bonds: 0, debts: 0 }
  const address = network.manifest.payoutRuns
  if (!address) return { calls, runs }
  const { timestamp } = await withChainErrors(() => network.client.getBlock())
  const balances = new Map<string, bigint>()
  for (const one of await withChainErrors(() => readUnfinishedRuns(network))) {
    const functionName = dueFunctionOf(one, Number(timestamp))
    if (!functionName) continue
    if (functionName === 'repay') {
      const { asset, provider } = one.run
      const balance = balances.get(asset + provider) ?? (await readProviderDeposit(network, asset, provider, address))
      balances.set(asset + provider, balance - one.progress.debtAssets)
      if (balance <= 0n) continue
    }
    const { counted, label } = STEPS[functionName]
    runs[counted]++
    calls.push({ label, address, abi: payoutRunsAbi, functionName, args: [one.run] })
  }
  // Pages load the readers of lists only now.
  const [{ listFrozenRuns }, { readPublicRuns }] = await Promise.all([
    import('@nexus/cover/runs/frozen'),
    import('./approve.ts'),
  ])
  for (const { run } of await listFrozenRuns(await readPublicRuns(network), Number(timestamp))) {
    const call = { address, abi: payoutRunsAbi, args: [run] } as const
    if (
      timestamp < (await withChainErrors(() => network.client.readContract({ ...call, functionName: 'abandonableAt' })))
    )
      continue
    runs.returned++
    calls.push({ ...call, label: STEPS.abandon.label, functionName: 'abandon' })
  }
  return { calls, runs }
}
