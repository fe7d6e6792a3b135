import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Metrics } from '@nexus/runtime/service/metrics'
import type { Problem, ReadSources } from './sources.ts'

/** The process keeps 100 alarms, and many silent devices must not push the others out. */
const MAX_ALARMS = 30

/** Serves the state at `/sources`, and brings alarms and metrics up to it before `/ready` and `/metrics` answer. */
export function serveSources(
  server: FastifyInstance,
  { readSources, metrics, clock }: { readSources: ReadSources; metrics: Metrics; clock: Clock },
): void {
  const connected = metrics.gauge('link_connected', 'Whether the last attempt of a link worked.', ['kind', 'link'])
  const lastGood = metrics.gauge('last_good_reading_timestamp_seconds', 'Time of the last reading with a value.', [
    'device',
  ])
  const refusals = metrics.gauge('refusals', 'Values and messages of a device that did not count.', ['device'])
  const problems = metrics.gauge('device_problems', 'What is wrong with a device.', ['device', 'kind'])
  let raised: Problem[] = []

  function setAlarms(next: Problem[]): void {
    for (const { kind, subject } of raised)
      if (!next.some(one => one.kind === kind && one.subject === subject)) clearAlarm(kind, subject)
    for (const { kind, subject, message } of next) raiseAlarm({ code: kind, subject, message })
    raised = next
  }

  const read = () => readSources(Math.floor(clock.nowMs() / 1_000))
  server.get('/sources', async () => read())
  server.addHook('onClose', async () => setAlarms([]))
  server.addHook('onRequest', async ({ routeOptions: { url } }) => {
    if (url !== '/ready' && url !== '/metrics') return
    const { links, devices } = read()
    setAlarms(devices.flatMap(device => device.problems.filter(({ isAlarm }) => isAlarm)).slice(0, MAX_ALARMS))
    for (const { kind, name, isConnected } of links) connected.set({ kind, link: name }, Number(isConnected))
    problems.reset()
    for (const { name: device, lastGoodAt, refused, problems: found } of devices) {
      lastGood.set({ device }, lastGoodAt ?? 0)
      refusals.set({ device }, refused?.count ?? 0)
      for (const { kind } of found) problems.inc({ device, kind })
    }
  })
}
