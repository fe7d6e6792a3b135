/** The doctor runs a check once. A node or a service repeats it, and raises an alarm for each fault that it finds. */
import { clearAlarm, raiseAlarm } from '../alarms/alarms.ts'
import { type Clock, systemClock } from '../service/clock.ts'
import { errorFields } from '../service/log.ts'
import { bad, type Cause, type Finding } from './finding.ts'

export interface Check {
  /** Unique in its process. */
  name: string
  everyMs: number
  /** A fault is an alarm once so many runs in a row have found it, half a minute apart. Left out, 1. */
  confirmations?: number
  /** Findings with a `cause` are faults. If it throws, its alarms stay as they are. */
  run(signal?: AbortSignal): Promise<Finding[]>
}

export interface RunningChecks {
  /** Runs the checks now, unless they just did. @returns all faults, confirmed or not */
  refresh(): Promise<Cause[]>
  /** Ends their alarms too. It does not wait for a slow check. */
  close(): void
}

const RETRY_MS = 30_000
const MAX_UNCHECKED_MS = 3_600_000
const FAILING = 'check-failing'

export const runOnce = (check: Check): Promise<Finding[]> =>
  check
    .run()
    .catch(error => [bad(check.name, `it cannot be checked: ${errorFields(error).error}`, 'Mend what it names.')])

/** Each check has its own loop, so that a slow one holds up no other. */
export function startChecks(checks: readonly Check[], clock: Clock = systemClock): RunningChecks {
  const running = checks.map(check => startCheck(check, clock))
  return {
    refresh: async () => (await Promise.all(running.map(one => one.refresh()))).flat(),
    close() {
      for (const one of running) one.close()
    },
  }
}

function startCheck(check: Check, clock: Clock): RunningChecks {
  const { name, confirmations = 1 } = check
  const stopping = new AbortController()
  const { signal } = stopping
  let faults = new Map<string, { cause: Cause; count: number }>()
  /** Runs are counted, not time: a clock that jumps raises nothing. */
  let failures = 0
  let ranAtMs = Number.NEGATIVE_INFINITY
  let current: Promise<void> | undefined

  function record(findings: readonly Finding[]): void {
    const before = faults
    faults = new Map()
    for (const { cause, found, remedy } of findings) {
      if (!cause) continue
      const key = `${cause.code} ${cause.subject}`
      const count = (before.get(key)?.count ?? 0) + 1
      faults.set(key, { cause, count })
      if (count >= confirmations) raiseAlarm({ ...cause, message: found, ...(remedy && { remedy }) })
    }
    for (const [key, { cause }] of before) if (!faults.has(key)) clearAlarm(cause.code, cause.subject)
    failures = 0
    clearAlarm(FAILING, name)
  }

  async function attempt(): Promise<void> {
    try {
      const findings = await check.run(signal)
      if (!signal.aborted) record(findings)
    } catch (error) {
      if (signal.aborted || failures++ * check.everyMs < MAX_UNCHECKED_MS) return
      raiseAlarm({ code: FAILING, subject: name, message: `${name} cannot be checked: ${errorFields(error).error}` })
    }
  }

  const run = () =>
    (current ??= attempt().finally(() => {
      ranAtMs = clock.nowMs()
      current = undefined
    }))

  async function repeat(): Promise<void> {
    while (!signal.aborted) {
      await run()
      const isInDoubt = failures === 1 || [...faults.values()].some(({ count }) => count < confirmations)
      await clock.sleep(isInDoubt ? Math.min(RETRY_MS, check.everyMs) : check.everyMs, signal)
    }
  }
  void repeat()

  return {
    async refresh() {
      if (clock.nowMs() - ranAtMs >= RETRY_MS) await run()
      return [...faults.values()].map(({ cause }) => cause)
    },
    close() {
      stopping.abort()
      record([])
    },
  }
}
