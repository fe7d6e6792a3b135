/** Waits until the services of a network have done the work that is due. */
import { tryAgainError } from '@nexus/kit/errors'
import { httpTransport, jsonOf } from '@nexus/runtime/http/transport'
import type { Agenda } from '@nexus/runtime/service/agenda'
import type { Clock } from '@nexus/runtime/service/clock'
import type { TlsFiles } from '@nexus/runtime/service/config'

const POLL_MS = 750
/** After so long without progress, the user learns what the clock waits for. */
const TELL_MS = 15_000
/** Work that goes on and on, such as a transaction that is sent again, gets so many times the timeout. */
const MAX_TIMEOUTS = 10
const MAX_SHOWN = 5

export interface Service {
  name: string
  /** Has it make a pass. @returns undefined if it does not answer */
  ask(isFirst: boolean, timeoutMs: number): Promise<Agenda | undefined>
}

export const connectService = (name: string, url: string, tls?: TlsFiles): Service => ({
  name,
  async ask(isFirst, timeoutMs) {
    const transport = httpTransport(tls, { acceptsMoved: true })
    const answer = await transport
      .request({ method: 'POST', url: `${url}/agenda?first=${isFirst}`, timeoutMs, mostBytes: 8e6 })
      .catch(() => undefined)
    transport.close()
    if (answer?.status === 404)
      throw tryAgainError('no-node', `${name} at ${url} runs an earlier release, or on a public chain: start it again`)
    return answer?.status === 200 ? (jsonOf(answer) as Agenda) : undefined // `serveAgenda` has written it
  },
})

export interface WaitDeps {
  services: readonly Service[]
  clock: Clock
  /** Mines a block, for those who wait for confirmations. */
  mine(): Promise<unknown>
  /** Reads the chain's new events. @returns whether there were any */
  follow(): Promise<boolean>
  /** Whether the registry takes no anchor at this time, as of the events that were read. */
  isStopped?(now: number): boolean
  warn(text: string): void
}

export interface WaitOptions {
  /** For work that makes no progress. */
  timeoutMs: number
  /** After the timeout, that work is not waited for any more. */
  ignoresStuck?: boolean | undefined
}

function listPending({ name }: Service, agenda: Agenda | undefined, now: number, isStopped: boolean): string[] {
  if (!agenda) return [`${name}: it does not answer`]
  if ((agenda.seenAt ?? now) < now) return [`${name}: it has not seen this chain's time`]
  const futile = (isStopped && agenda.unanchored) || []
  return agenda.pending.filter(work => !futile.includes(work)).map(work => `${name}: ${work}`)
}

const formatList = (lines: readonly string[]): string =>
  [...lines.slice(0, MAX_SHOWN), ...(lines.length > MAX_SHOWN ? [`and ${lines.length - MAX_SHOWN} more`] : [])]
    .map(line => `\n  ${line}`)
    .join('')

/**
 * The work of one service brings work for another. So they rest only when all have made a pass with nothing pending, and the chain
 * has had no event meanwhile.
 * @returns a function that waits for that, and gives their agendas. It throws NexusError `work-stuck`
 */
export function createWaiter(deps: WaitDeps, { timeoutMs, ignoresStuck }: WaitOptions) {
  const { services, clock, warn } = deps
  const ignored = new Set<string>()

  function giveUp(pending: readonly string[]): void {
    const text = `work is stuck, after ${timeoutMs / 1_000} s of waiting:${formatList(pending)}`
    const advice = '`nexus node doctor` finds the cause. Then repeat this command, or add --ignore-stuck to go on'
    if (!ignoresStuck) throw tryAgainError('work-stuck', `${text}\n${advice}`, { pending })
    warn(text)
    for (const work of pending) ignored.add(work)
  }

  return async function awaitRest(now: number): Promise<Agenda[]> {
    const endMs = clock.nowMs() + MAX_TIMEOUTS * timeoutMs
    const agendas = new Map<Service, Agenda | undefined>()
    const pendingOf = (one: Service) =>
      listPending(one, agendas.get(one), now, deps.isStopped?.(now) ?? false).filter(work => !ignored.has(work))
    const listAgendas = () => services.flatMap(one => agendas.get(one) ?? [])
    const seen = new Set<string>()
    let [asked, progressAtMs, hasTold] = [services, clock.nowMs(), false]
    for (;;) {
      await Promise.all(asked.map(async one => agendas.set(one, await one.ask(!agendas.get(one), timeoutMs))))
      const hasEvents = await deps.follow()
      const pending = services.flatMap(pendingOf)
      if (pending.length === 0 && !hasEvents && asked === services) return listAgendas()
      if (hasEvents || !seen.has(pending.join())) progressAtMs = clock.nowMs()
      seen.add(pending.join())
      const quietMs = clock.nowMs() - progressAtMs
      if (clock.nowMs() >= endMs || (pending.length > 0 && quietMs >= timeoutMs)) {
        giveUp(pending.length > 0 ? pending : ['the chain keeps getting transactions'])
        return listAgendas()
      }
      asked = pending.length > 0 ? services.filter(one => pendingOf(one).length > 0) : services
      if (pending.length === 0) continue
      if (quietMs >= TELL_MS && !hasTold) warn(`still waiting:${formatList(pending)}`)
      hasTold ||= quietMs >= TELL_MS
      // Each request costs a pass, so slow work is asked for less often.
      await clock.sleep(POLL_MS + quietMs / 5)
      await deps.mine()
    }
  }
}
