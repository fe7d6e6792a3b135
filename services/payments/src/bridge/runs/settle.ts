/** The provider's own calls on a run that it took: returns, reports, and the release of its bond. */

import { payoutRunsAbi as abi } from '@nexus/chain/abi/PayoutRuns'
import { buildReturns } from '@nexus/cover/runs/formats'
import { DAY } from '@nexus/kit/time'
import { encodeFunctionData, type Hex } from 'viem'
import { linePaymentId } from '../../formats/orders/order.ts'
import { contradictionsIn } from '../../store/heard.ts'
import { isFormerAccount } from '../../store/onchain/former-accounts.ts'
import { AWAITS_RETURN, orderOfPayment } from '../../store/orders.ts'
import type { RunDeps } from './deps.ts'
import { type FollowedRun, openAssetsOf } from './events.ts'
import { createGathering } from './gather.ts'
import { sumAssets, type Tally } from './tally.ts'

/** By run: the lines that the book calls refused or reversed, and that are not returned yet. */
export function listRefused({ store }: Pick<RunDeps, 'store'>): Map<Hex, number[]> {
  const rows = store.all<{ run_id: Hex | null; line: number }>(
    `SELECT run_id, line FROM fiat_orders WHERE ${AWAITS_RETURN}`,
  )
  const byRun = [...Map.groupBy(rows, row => row.run_id)]
  return new Map(byRun.flatMap(([runId, its]) => (runId ? [[runId, its.map(({ line }) => line)]] : [])))
}

/** Of the call that makes a run's next return. */
export const returnKey = ({ runId, returnedAssets }: FollowedRun): string => `giveBack:${runId}:${returnedAssets}`

export function createSettlement(deps: RunDeps) {
  const { store, rail, runs, lists, submit, isCalled, nowSeconds, log } = deps
  const to = runs.address
  const isGathered = createGathering(deps)
  const published = new Set<Hex>()
  const releases = new WeakMap<FollowedRun, number>()
  /** Silence at `answerBy` costs the bond. */
  const isUrgent = ({ run }: FollowedRun) => nowSeconds() < run.answerBy && nowSeconds() >= run.answerBy - DAY / 12

  return {
    /** INV-FIAT-10. One return is under way at a time: the contract refuses one that does not follow the last. */
    async giveBack(
      record: FollowedRun,
      tally: Tally,
      unsent: ReadonlySet<number>,
      refused: readonly number[],
    ): Promise<void> {
      const { runId, run, steps, returnedAssets } = record
      const key = returnKey(record)
      if (unsent.size + refused.length === 0 || isCalled(key) || isFormerAccount(deps.config, run.provider)) return
      const proven = refused.filter(number => rail.ask(linePaymentId(runId, number)).kind === 'refused')
      const lines = [...new Set([...unsent, ...proven])].filter(number => tally.stateOf(number) !== 'returned')
      if (lines.length === 0) return
      const reversed = lines.filter(number => tally.stateOf(number) === 'paid')
      const earlier = steps.filter(({ kind }) => kind === 'return').length
      if (!isUrgent(record) && !isGathered(`return ${runId}`, earlier)) return
      const list = buildReturns(
        runId,
        lines.map(number => ({ number, assets: tally.assetsOf(number) })),
      )
      if (!published.has(list.root.hash)) {
        await lists.publish(list)
        published.add(list.root.hash)
        log.info({ run: runId, lines: lines.length, reversed: reversed.length }, 'lines are given back')
      }
      const args = [run, list.root, sumAssets(tally, reversed), returnedAssets] as const
      submit({ key, to, data: encodeFunctionData({ abi, functionName: 'giveBack', args }) })
    },

    report(record: FollowedRun, tally: Tally): void {
      const { runId, run, events } = record
      if (tally.openCount === 0 || nowSeconds() >= run.answerBy || isFormerAccount(deps.config, run.provider)) return
      const reports = events.flatMap(event => (event.eventName === 'RunReported' ? event.args.paidAssets : []))
      const key = `report:${runId}:${reports.length}`
      const paidAssets = tally.assets.paid + tally.paidAssets
      const last = reports.at(-1) ?? 0n
      // A report that a reversal has made too high could cost the bond.
      if (paidAssets === last || (paidAssets > last && tally.paid.length === 0) || isCalled(key)) return
      if (isUrgent(record) || isGathered(`report ${runId}`, reports.length))
        submit({ key, to, data: encodeFunctionData({ abi, functionName: 'report', args: [run, paidAssets] }) })
    },

    /** Asks the contract once when that will be. A payment with contradictory answers keeps the bond. */
    async releaseBond(record: FollowedRun): Promise<void> {
      const { runId, run } = record
      const key = `releaseRunBond:${runId}`
      if (openAssetsOf(record) > 0n || isCalled(key)) return
      const releaseAt = releases.get(record) ?? (await runs.readProgress(runId)).releaseAt
      releases.set(record, releaseAt)
      if (nowSeconds() < releaseAt) return
      const unclear = contradictionsIn(store).flatMap(payment => orderOfPayment(store, payment) ?? [])
      if (!unclear.some(({ line, state }) => line?.runId === runId && state === 'paid'))
        submit({ key, to, data: encodeFunctionData({ abi, functionName: 'releaseBond', args: [run] }) })
    },
  }
}
