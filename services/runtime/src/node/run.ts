import path from 'node:path'
import { clearAlarm, listAlarms, raiseAlarm } from '../alarms.ts'
import { startAlarmTeller } from '../alerts/alarms.ts'
import { alertsMigration } from '../alerts/journal.ts'
import { systemClock } from '../clock.ts'
import { createLifecycle, terminationSignal } from '../lifecycle.ts'
import { createLog } from '../log.ts'
import { startLoop } from '../loop.ts'
import { createMetrics } from '../metrics.ts'
import { createServer, listen } from '../server.ts'
import { openStore } from '../sqlite.ts'
import { httpTransport } from '../transport.ts'
import type { NodeConfig } from './config.ts'
import { pageOf } from './page.ts'
import { keepService, type ServiceSpec, type ServiceState } from './service.ts'

const LOOK_MS = 5_000
const STARTING_MS = 1_000

/** Runs the services of a node, each in a process of its own. @throws NexusError `cannot-listen`, `store-in-use` */
export async function startNode(
  folder: string,
  config: NodeConfig,
  specs: readonly ServiceSpec[],
): Promise<{ url: string; stop(): Promise<void> }> {
  const log = createLog('node', config.logLevel)
  const metrics = createMetrics('nexus_node')
  const readyGauge = metrics.gauge('service_ready', 'Whether a service is ready.', ['service'])
  const restartsGauge = metrics.gauge('service_restarts', 'How often in a row a service ended by itself.', ['service'])
  const life = createLifecycle(log)
  try {
    const store = openStore(path.join(folder, 'node.db'), [alertsMigration]) // also keeps out a second node
    life.add('database', () => store.close())
    const transport = httpTransport()
    life.add('transport', () => transport.close())
    let states: ServiceState[] = specs.map(({ name }) => ({
      ...{ name, pid: undefined, isReady: false, alarms: [], problems: [], restarts: 0, url: undefined },
    }))
    const server = createServer(log, metrics, {
      ...{ mostBodyBytes: 1_000, requestTimeoutMs: 10_000, mostConnections: 64 },
      watchesReadiness: false,
      readiness: () => ({
        ready: states.every(({ isReady, restarts }) => isReady ?? restarts === 0),
        services: states.map(({ alarms: _, ...state }) => state),
      }),
    })
    server.get('/', async (_, reply) =>
      reply
        .type('text/html; charset=utf-8')
        .header('content-security-policy', "default-src 'none'; style-src 'unsafe-inline'")
        .send(pageOf(states)),
    )
    const url = await listen(server, config.listen)
    life.add('server', () => server.close())

    const services = specs.map(spec => keepService(spec, transport))
    life.add('services', async () => {
      await Promise.all(services.map(({ process }) => process.stop()))
    })
    for (const { process } of services) process.start()
    const loopDeps = { clock: systemClock, random: Math.random, log }
    const loop = startLoop(loopDeps, {
      name: 'services',
      idleMs: LOOK_MS,
      async step() {
        states = await Promise.all(services.map(({ look }) => look()))
        for (const { name, isReady, restarts } of states) {
          readyGauge.set({ service: name }, Number(isReady ?? restarts === 0))
          restartsGauge.set({ service: name }, restarts)
        }
        passOn(states)
        return states.some(({ isReady, url }) => url && isReady !== true) ? STARTING_MS : undefined
      },
    })
    life.add('look', () => loop.stop())
    if (config.alerts) {
      const about = { about: 'Nexus node', sender: `node-${path.basename(path.resolve(folder))}` }
      life.add('alerts', await startAlarmTeller({ ...loopDeps, store, config: config.alerts, ...about }))
    }
    return { url, stop: life.stop }
  } catch (error) {
    await life.stop()
    throw error
  }
}

const DOWN = 'service-down'

/** The alarms of the services are the node's, each with the service's name. */
function passOn(states: readonly ServiceState[]): void {
  const now = states.flatMap(({ name, alarms, isReady, restarts }) => [
    ...alarms.map(alarm => ({
      ...alarm,
      subject: `${name} ${alarm.subject}`,
      message: `${name}: ${alarm.message}`,
      isBlocking: false,
    })),
    ...(restarts > 0 && isReady !== true
      ? [
          {
            code: DOWN,
            subject: name,
            message: `${name} has ended ${restarts === 1 ? 'once' : `${restarts} times in a row`} by itself: its last lines in the log say why, and so does "nexus node doctor"`,
          },
        ]
      : []),
  ])
  for (const { code, subject } of listAlarms())
    if (states.some(({ name }) => subject === name || subject.startsWith(`${name} `)))
      if (!now.some(one => one.code === code && one.subject === subject)) clearAlarm(code, subject)
  for (const alarm of now) raiseAlarm(alarm)
}

/** Runs a node until it is told to stop. `onServing` learns where its page is. */
export async function runNode(
  folder: string,
  config: NodeConfig,
  specs: readonly ServiceSpec[],
  onServing: (url: string) => void,
): Promise<void> {
  const stopped = terminationSignal()
  const node = await startNode(folder, config, specs)
  onServing(node.url)
  await stopped
  await node.stop()
}
