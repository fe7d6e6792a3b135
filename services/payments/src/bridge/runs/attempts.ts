/** A run that cannot go on holds up no other. It is tried again ever more rarely, and raises an alarm if that lasts. */
import { isSameOfficers } from '@nexus/cover/runs/groups'
import { setAlarm } from '@nexus/runtime/alarms/alarms'
import { errorFields } from '@nexus/runtime/service/log'
import type { Hex } from 'viem'
import { findRefusal } from '../../policies/local-currency/account-orders.ts'
import type { RunDeps } from './deps.ts'
import type { FollowedRun } from './events.ts'
import { startTimer } from './gather.ts'

const MAX_PAUSE_MS = 300_000
/** About a minute with the default `pollMs`. A member may learn of a final block a little later than the bridge. */
const ALARM_FAILURES = 7
const MAX_NAMED = 5

export function createAttempts(deps: RunDeps) {
  const { config, log } = deps
  const failed = new Map<Hex, { count: number; elapsedMs(): number; problem: string }>()
  return {
    async attempt({ runId }: FollowedRun, work: () => Promise<void>): Promise<void> {
      const last = failed.get(runId)
      if (last && last.elapsedMs() < Math.min(MAX_PAUSE_MS, config.chain.pollMs * 1.5 ** last.count)) return
      try {
        await work()
        failed.delete(runId)
      } catch (error) {
        const fields = errorFields(error)
        if (fields.error !== last?.problem) log.warn({ run: runId, ...fields }, 'a run waits')
        failed.set(runId, { count: (last?.count ?? 0) + 1, elapsedMs: startTimer(deps), problem: fields.error })
      }
    },
    listLasting: (): string[] =>
      [...failed].flatMap(([runId, { count, problem }]) =>
        count < ALARM_FAILURES ? [] : `the run ${runId} waits: ${problem}`,
      ),
  }
}

const describe = (problems: readonly string[]): string | null =>
  problems.length === 0
    ? null
    : problems.slice(0, MAX_NAMED).join('; ') +
      (problems.length > MAX_NAMED ? `; and ${problems.length - MAX_NAMED} more` : '')

/** A refusal counts until its officers open another run, or until `answerBy`. */
export function reportRuns(
  { store, account, nowSeconds }: RunDeps,
  records: readonly FollowedRun[],
  waiting: readonly string[],
): void {
  const refusals = records.flatMap(({ runId, run, state }, n) => {
    if (
      state !== 'cancelled' ||
      nowSeconds() >= run.answerBy ||
      records.slice(n + 1).some(later => isSameOfficers(later.run, run))
    )
      return []
    const problem = findRefusal(store, runId)
    return problem === undefined ? [] : `the run ${runId} was given back, because ${problem}`
  })
  const watched = { account: account.address }
  setAlarm(watched, 'run-refused', describe(refusals))
  setAlarm(watched, 'run-waiting', describe(waiting))
}
