import { listAlarms } from '../alarms/alarms.ts'
import type { Check } from '../doctor/check.ts'
import { fault } from '../doctor/fault.ts'
import { hostOf } from '../service/secrets.ts'
import { watchdog } from '../service/watchdog.ts'
import type { NodeConfig } from './config.ts'

const TIMEOUT_MS = 20_000

/** Calls an outside monitor for as long as the node can tell people itself. The doctor never does: that would hide a dead node. */
export const heartbeatCheck = ({ url, everySeconds }: NonNullable<NodeConfig['heartbeat']>): Check => ({
  name: 'the heartbeat',
  everyMs: everySeconds * 1_000,
  confirmations: 10,
  async run() {
    if (watchdog.hung().length > 0 || listAlarms().some(({ code }) => code === 'not-told')) return []
    const answer = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(() => null)
    await answer?.body?.cancel()
    if (answer?.ok) return []
    const cause = { code: 'heartbeat-failing', subject: hostOf(url) }
    return [fault('heartbeat', cause, `${hostOf(url)} does not take the heartbeat: ${answer?.status ?? 'no answer'}`)]
  },
})
