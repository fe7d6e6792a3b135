import { clearAlarm, raiseAlarm } from '../alarms/alarms.ts'
import type { Clock } from '../service/clock.ts'
import { errorFields } from '../service/log.ts'
import { type Chain, maxStillMsOf, readChain } from './chain.ts'
import type { Poller } from './polling.ts'

/** Chains make a block every few seconds. A service stays ready for longer: see `maxStillMs`. */
const NAMED_STILL_MS = 30_000
const PROBE_MS = 15_000

/**
 * Names the problems of a service's view of the chain. At rest, a service looks at the chain only once a minute. So while somebody
 * asks for its problems, it also asks for the newest block every `probeMs`: the next answer has the result.
 * @returns the problems, given the events that are missing
 */
export function watchChain(
  chain: Chain,
  looks: Pick<Poller, 'failure' | 'lastAtMs'>,
  clock: Pick<Clock, 'nowMs'>,
): (missing?: readonly string[]) => string[] {
  const { probeMs = PROBE_MS } = chain.config
  let askedAtMs = clock.nowMs()
  let checked: { atMs: number; failure?: string } = { atMs: 0 }
  async function check(): Promise<void> {
    askedAtMs = clock.nowMs()
    try {
      await readChain(() => chain.client.getBlockNumber())
      checked = { atMs: clock.nowMs() }
    } catch (error) {
      checked = { atMs: clock.nowMs(), failure: errorFields(error).error }
    }
  }
  const both = {
    failure: () => looks.failure() ?? (checked.atMs > looks.lastAtMs() ? checked.failure : undefined),
    lastAtMs: () => Math.max(looks.lastAtMs(), checked.atMs),
  }
  return (missing = []) => {
    if (clock.nowMs() - Math.max(askedAtMs, looks.lastAtMs()) >= probeMs) void check()
    return chainProblems(chain, both, missing, clock.nowMs())
  }
}

/**
 * The problems of a service's view of the chain, one sentence each.
 * @param missing events that the contracts know of, in words
 */
export function chainProblems(
  { endpoints, config }: Pick<Chain, 'endpoints' | 'config'>,
  looks: Pick<Poller, 'failure' | 'lastAtMs'>,
  missing: readonly string[],
  nowMs: number,
): string[] {
  const failure = looks.failure()
  if (failure !== undefined) return [`the chain cannot be read: ${failure}`]
  const all = endpoints?.status() ?? []
  const at = all.findIndex(({ state }) => state === 'good')
  const left = all.slice(0, Math.max(0, at)).filter(({ problem }) => problem !== null)
  const problems = left.map(({ host, problem }) => `the endpoint ${host} is not used: ${problem}`)
  const { block = null, stillMs = 0 } = all[at] ?? {}
  // Nothing is known of the time since the last look.
  const seenStillMs = stillMs - (nowMs - looks.lastAtMs())
  const maxMs = maxStillMsOf(config)
  if (Number.isFinite(maxMs) && (seenStillMs >= NAMED_STILL_MS || stillMs > maxMs))
    problems.push(`the chain has made no block for ${Math.round(stillMs / 1_000)} s, since block ${block}`)
  const more = missing.length > 1 ? `, and ${missing.length - 1} more` : ''
  if (missing.length > 0) problems.push(`the endpoint has not given these events: ${missing[0]}${more}`)
  return problems
}

const NOT_READY = 'not-ready'
/** An upgrade, or a provider's short fault, wakes nobody. */
const PATIENCE_MS = 300_000

/** Raises an alarm when a service has not been ready for five minutes. @returns a look, to be told the state now and then */
export function watchReadiness(
  nowMs: () => number,
): (state: { ready: boolean; problems?: readonly string[] | undefined; causedBy?: readonly string[] }) => void {
  let readyAtMs = nowMs()
  let wasReady = false
  let isRaised = false
  return ({ ready, problems = [], causedBy = [] }) => {
    if (ready) readyAtMs = nowMs()
    const minutes = Math.floor((nowMs() - readyAtMs) / 60_000)
    // It takes two looks: the first after a pause of the machine finds every check outdated.
    const isLate = !wasReady && nowMs() - readyAtMs >= PATIENCE_MS
    wasReady = ready
    const message = `not ready for ${minutes} minutes: ${problems.join('; ') || 'its log says why'}`
    if (isLate) raiseAlarm({ code: NOT_READY, subject: 'service', message, ...(causedBy.length > 0 && { causedBy }) })
    else if (isRaised) clearAlarm(NOT_READY, 'service')
    isRaised = isLate
  }
}
