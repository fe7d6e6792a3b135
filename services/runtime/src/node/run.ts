import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { clearAlarm, listAlarms, raiseAlarm, recordAlarm } from '../alarms.ts'
import { alertsMigration } from '../alerts/journal.ts'
import { NODE_FILE } from '../config.ts'
import { startService } from '../frame.ts'
import { createLog, errorFields } from '../log.ts'
import { createMetrics } from '../metrics.ts'
import { createServer } from '../server.ts'
import { openStore } from '../sqlite.ts'
import { httpTransport } from '../transport.ts'
import { checkAlerts, type NodeConfig } from './config.ts'
import { mergeMetrics } from './merge-metrics.ts'
import { pageOf } from './page.ts'
import { keepService, PINGS_PER_LIMIT, type ServiceSpec, type ServiceState } from './service.ts'

const LOOK_MS = 5_000
const STARTING_MS = 1_000
const HUNG_MS = 120_000

/**
 * Runs the services of a node, each in a process of its own.
 * @param readSpecs the services that it should run now
 * @throws NexusError `cannot-listen`, `store-in-use`
 */
export async function startNode(
  folder: string,
  config: NodeConfig,
  specs: readonly ServiceSpec[],
  readSpecs: () => readonly ServiceSpec[] = () => specs,
): Promise<{ url: string; stop(): Promise<void> }> {
  const log = createLog('node', config.logLevel)
  const metrics = createMetrics('nexus_node')
  const readyGauge = metrics.gauge('service_ready', 'Whether a service is ready.', ['service'])
  const restartsGauge = metrics.gauge('service_restarts', 'How often in a row a service ended by itself.', ['service'])
  const scrapedGauge = metrics.gauge('service_metrics_up', 'Whether a service gave its metrics for this answer.', [
    'service',
  ])
  const names = specs.map(({ name }) => name)
  const hangs = metrics.counter('service_hangs_total', 'How often a service hung and was killed.', ['service'], names)
  return startService({ log }, async ({ life, keep, serve, repeat, tell }) => {
    const store = keep('database', openStore(path.join(folder, 'node.db'), [alertsMigration])) // also keeps out a second node
    const transport = keep('transport', httpTransport())
    let states: ServiceState[] = specs.map(({ name }) => ({
      ...{ name, pid: undefined, isReady: false, alarms: [], problems: [], restarts: 0, url: undefined },
    }))
    function createService(spec: ServiceSpec) {
      const { name } = spec
      const onEnd = (cause: string) => log.warn({ name, cause }, `${name} has ended (${cause}): it is started again`)
      return { ...keepService(spec, transport, undefined, onEnd), name, spec }
    }
    let services = specs.map(createService)
    async function followRoles(wanted: readonly ServiceSpec[]): Promise<void> {
      const gone = services.filter(({ spec }) => !wanted.some(one => isSameService(one, spec)))
      await Promise.all(gone.map(({ process }) => process.stop()))
      for (const { name } of gone) {
        for (const gauge of [readyGauge, restartsGauge, scrapedGauge]) gauge.remove({ service: name })
        for (const { code, subject } of listAlarms()) if (subject.split(' ')[0] === name) clearAlarm(code, subject)
      }
      const added = wanted.filter(one => !services.some(({ spec }) => isSameService(one, spec))).map(createService)
      services = [...services.filter(one => !gone.includes(one)), ...added]
      for (const { process } of added) process.start()
    }
    /** A mistake in the file stops no service. */
    function readWanted(): readonly ServiceSpec[] {
      try {
        const wanted = readSpecs()
        clearAlarm('bad-config', NODE_FILE)
        return wanted
      } catch (error) {
        raiseAlarm({ code: 'bad-config', subject: NODE_FILE, message: errorFields(error).error })
        return services.map(({ spec }) => spec)
      }
    }
    async function allMetrics(): Promise<string> {
      const scraped = await Promise.all(
        services.map(async ({ name: service, metrics: scrape }) => {
          const text = await scrape()
          scrapedGauge.set({ service }, Number(text !== undefined))
          return { service, text: text ?? '' }
        }),
      )
      return mergeMetrics([{ text: await metrics.text() }, ...scraped])
    }
    const withServices = { ...metrics, text: allMetrics }
    const server = createServer(log, withServices, {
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
    const url = await serve(server, config.listen)

    life.add('services', async () => {
      await Promise.all(services.map(({ process }) => process.stop()))
    })
    for (const { process } of services) process.start()
    repeat('pings', (config.hungMs ?? HUNG_MS) / PINGS_PER_LIMIT, async () => {
      for (const { name, ping } of services) {
        if (!ping()) continue
        hangs.inc({ service: name })
        log.error({ name }, `${name} hangs: it is killed and started again`)
      }
      return undefined
    })
    repeat('services', LOOK_MS, async () => {
      await followRoles(readWanted())
      states = await Promise.all(services.map(({ look }) => look()))
      for (const { name, isReady, restarts } of states) {
        readyGauge.set({ service: name }, Number(isReady ?? restarts === 0))
        restartsGauge.set({ service: name }, restarts)
      }
      passOn(states)
      return states.some(({ isReady, url }) => url && isReady !== true) ? STARTING_MS : undefined
    })
    for (const { found, remedy } of checkAlerts(config)) log.warn({}, `${found}. ${remedy}`)
    await tell(config.alerts, { store, about: 'Nexus node', sender: `node-${path.basename(path.resolve(folder))}` })
    return { url }
  })
}

const isSameService = (a: ServiceSpec, b: ServiceSpec) =>
  a.name === b.name && a.revision === b.revision && isDeepStrictEqual(a.args, b.args)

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
            message: `${name} has ended ${restarts === 1 ? 'once' : `${restarts} times in a row`} by itself`,
          },
        ]
      : []),
  ])
  for (const { code, subject } of listAlarms())
    if (states.some(({ name }) => subject === name || subject.startsWith(`${name} `)))
      if (!now.some(one => one.code === code && one.subject === subject)) clearAlarm(code, subject)
  for (const alarm of now) {
    if (alarm.code === DOWN || alarm.code === 'service-silent') raiseAlarm(alarm)
    else recordAlarm(alarm)
  }
}
