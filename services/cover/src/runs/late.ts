/** What anyone can do about a run whose provider is late or in debt. It needs no list. */

import type { Readable } from '@nexus/actions/reading'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { DAY } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, ContractFunctionArgs, ContractFunctionReturnType, Hex } from 'viem'

export interface RunStanding {
  runId: Hex
  run: ContractFunctionArgs<typeof payoutRunsAbi, 'nonpayable', 'abandon'>[0]
  progress: ContractFunctionReturnType<typeof payoutRunsAbi, 'view', 'progressOf'>
}

const TAKEN = 2

export const isTaken = ({ progress }: RunStanding): boolean => progress.state === TAKEN

/** Neither confirmed as paid nor returned. */
export const openAssetsOf = ({ run, progress }: RunStanding): bigint =>
  run.assets - progress.paidAssets - progress.returnedAssets

/** The part whose bond the provider loses if it stays silent until `answerBy`; 0 once that bond is taken. */
export const silentAssetsOf = (one: RunStanding): bigint =>
  isTaken(one) && !one.progress.isPastDeadline ? openAssetsOf(one) - one.progress.reportedAssets : 0n

/** As `PayoutRuns.abandonableAt`. */
export function abandonableAt(one: RunStanding): number {
  const { run, progress } = one
  if (!isTaken(one)) return run.sendBy
  const days = progress.wasReported || progress.reportedAssets > 0n ? 90 : 30
  return Math.max(run.answerBy + days * DAY, progress.reopenedAt + 30 * DAY)
}

/** The function of PayoutRuns that is due. Each takes the run alone. `repay` reverts while the provider has no balance. */
export function dueFunctionOf(one: RunStanding, now: number): 'abandon' | 'takeBond' | 'repay' | undefined {
  const { run, progress } = one
  if (openAssetsOf(one) > 0n && now >= abandonableAt(one)) return 'abandon'
  const hasBond = progress.heldAssets > run.assets - progress.returnedAssets
  if (hasBond && silentAssetsOf(one) > 0n && now >= run.answerBy) return 'takeBond'
  return progress.debtAssets > 0n ? 'repay' : undefined
}

/** The runs with open lines or a debt, oldest first. A finished run costs no call. */
export async function readUnfinishedRuns(
  { client, manifest }: Readable,
  of: { provider?: Address; approver?: Address } = {},
): Promise<RunStanding[]> {
  if (!manifest.payoutRuns) return []
  const contract = { address: manifest.payoutRuns, abi: payoutRunsAbi } as const
  const range = { ...contract, fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const opened = await readEvents(client, { ...range, eventName: 'RunOpened', args: of })
  if (opened.length === 0) return []
  const changes = await readEvents(client, { ...range, eventName: 'RunChanged' })
  const settled = new Map(
    changes.map(({ args }) => [args.runId, args.paidAssets + args.returnedAssets - args.debtAssets]),
  )
  return Promise.all(
    opened
      .filter(({ args }) => settled.get(args.runId) !== args.run.assets)
      .map(async ({ args: { runId, run } }) => ({
        runId,
        run,
        progress: await client.readContract({ ...contract, functionName: 'progressOf', args: [runId] }),
      })),
  )
}
