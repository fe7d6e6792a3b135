import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { type Alarm, clearAlarm, listAlarms, raiseAlarm, recordAlarm } from '../alarms/alarms.ts'
import { allowCatchingUp } from '../alerts/causes.ts'
import { alertsMigration } from '../alerts/journal.ts'
import { isDevelopmentChain } from '../chain/profiles.ts'
import { openStore } from '../database/sqlite.ts'
import { startChecks } from '../doctor/check.ts'
import { createServer } from '../http/server.ts'
import { httpTransport } from '../http/transport.ts'
import { serveAgenda } from '../service/agenda.ts'
import { type Clock, systemClock } from '../service/clock.ts'
import { NODE_FILE } from '../service/config.ts'
import { startService } from '../service/frame.ts'
import { createLog, errorFields } from '../service/log.ts'
import { createMetrics } from '../service/metrics.ts'
import { listOwnChecks, listSharedChecks, readShared } from './checks.ts'
import { checkAlerts, type NodeConfig } from './config.ts'
import { heartbeatCheck } from './heartbeat.ts'
import { mergeAlarms } from './merge-alarms.ts'
import { mergeMetrics } from './merge-metrics.ts'
import { dependsOnChain } from './outage.ts'
import { type Measuring, pageOf } from './page.ts'
import { resetRateLimits } from './rate-limits.ts'
import { createReadCache } from './read-cache.ts'
import { isStarting, keepService, PINGS_PER_LIMIT, type ServiceSpec, type ServiceState } from './service.ts'

const LOOK_MS = 5_000
const STARTING_MS = 1_000
const HUNG_MS = 120_000

/**
 * Runs the services of a node, each in a process of its own.
 * @param readSpecs the services that it should run now
 * @param onReady is told once, when all of them are ready for the first time
 * @throws NexusError `cannot-listen`, `store-in-use`
 */
export async function startNode(
  folder: string,
  config: NodeConfig,
  specs: readonly ServiceSpec[],
  readSpecs: () => readonly ServiceSpec[] = () => specs,
  clock: Clock = systemClock,
  onReady?: (node: { url: string; serviceCount: number }) => void,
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
  return startService({ log, clock }, async ({ life, keep, serve, repeat, tell }) => {
    const store = keep('database', openStore(path.join(folder, 'node.db'), [alertsMigration])) // also keeps out a second node
    resetRateLimits(folder)
    const transport = keep('transport', httpTransport())
    let states: ServiceState[] = specs.map(({ name }) => ({
      ...{ name, pid: undefined, isReady: false, alarms: [], problems: [], restarts: 0, url: undefined },
    }))
    const isNodeReady = () => states.every(({ isReady, restarts }) => isReady ?? restarts === 0)
    let wasReady = false
    const readCache = createReadCache()
    function createService(spec: ServiceSpec) {
      const { name } = spec
      const onEnd = (cause: string) => log.warn({ name, cause }, `${name} has ended (${cause}): it is started again`)
      return { ...keepService(spec, transport, undefined, onEnd, readCache), name, spec }
    }
    let services = specs.map(createService)
    /** The alarms of the services, which are the node's too. */
    let passed: Alarm[] = []
    const startShared = () =>
      startChecks(
        listSharedChecks(
          readShared(
            folder,
            services.map(({ spec }) => spec),
          ),
          clock,
        ),
        clock,
      )
    let shared = startShared()
    keep('shared checks', { close: () => shared.close() })
    async function followRoles(wanted: readonly ServiceSpec[]): Promise<void> {
      const gone = services.filter(({ spec }) => !wanted.some(one => isSameService(one, spec)))
      await Promise.all(gone.map(({ process }) => process.stop()))
      for (const { name } of gone)
        for (const gauge of [readyGauge, restartsGauge, scrapedGauge]) gauge.remove({ service: name })
      const added = wanted.filter(one => !services.some(({ spec }) => isSameService(one, spec))).map(createService)
      services = [...services.filter(one => !gone.includes(one)), ...added]
      for (const { process } of added) process.start()
      if (gone.length + added.length === 0) return
      shared.close()
      shared = startShared()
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
        ready: isNodeReady(),
        services: states.map(({ alarms: _, ...state }) => state),
      }),
    })
    /** The relayers are asked only when somebody looks at the page. */
    async function readMeasuring(): Promise<Measuring> {
      const signing = services.filter(({ spec }) => spec.role?.evidence === 'signs')
      return {
        operators: await Promise.all(signing.map(async ({ name, measuring }) => ({ name, report: await measuring() }))),
        observatories: services.filter(({ spec }) => spec.role?.evidence === 'measures').map(({ name }) => name),
      }
    }
    server.get('/', async (_, reply) => {
      const measuring = await readMeasuring()
      return reply
        .type('text/html; charset=utf-8')
        .header('content-security-policy', "default-src 'none'; style-src 'unsafe-inline'")
        .send(
          pageOf(
            states,
            listAlarms().filter(alarm => !isAmong(passed, alarm)),
            measuring,
          ),
        )
    })
    // The second chain of a practice network's mirror can have any ID.
    serveAgenda(server, Object.keys(config.endpoints).map(Number).filter(isDevelopmentChain), async () => {
      await looking.runOnce()
      return { pending: states.filter(isStarting).map(({ name }) => `${name} is starting`), deadlines: [] }
    })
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
    const looking = repeat('services', LOOK_MS, async () => {
      await followRoles(readWanted())
      states = await Promise.all(services.map(({ look }) => look()))
      for (const { name, isReady, restarts } of states) {
        readyGauge.set({ service: name }, Number(isReady ?? restarts === 0))
        restartsGauge.set({ service: name }, restarts)
      }
      passed = passOn(passed, mergeAlarms(states))
      if (!wasReady && isNodeReady()) {
        wasReady = true
        onReady?.({ url, serviceCount: states.length })
      }
      return states.some(({ isReady, url }) => url && isReady !== true) ? STARTING_MS : undefined
    })
    for (const { found, remedy } of checkAlerts(config)) log.warn({}, `${found}. ${remedy}`)
    const heartbeat = config.heartbeat ? [heartbeatCheck(config.heartbeat)] : []
    keep('own checks', startChecks([...listOwnChecks(folder, config), ...heartbeat], clock))
    await tell(config.alerts, {
      store,
      about: 'Nexus node',
      sender: `node-${path.basename(path.resolve(folder))}`,
      findCauses: () => shared.refresh(),
      dependsOnChain: (effect, chainId) =>
        dependsOnChain({ folder, specs: services.map(({ spec }) => spec), states }, effect, chainId),
      filter: allowCatchingUp(),
    })
    return { url }
  })
}

const isSameService = (a: ServiceSpec, b: ServiceSpec) =>
  a.name === b.name && a.revision === b.revision && isDeepStrictEqual(a.args, b.args)

const isAmong = (alarms: readonly Alarm[], { code, subject }: Alarm) =>
  alarms.some(one => one.code === code && one.subject === subject)

function passOn(before: readonly Alarm[], now: Alarm[]): Alarm[] {
  for (const alarm of before) if (!isAmong(now, alarm)) clearAlarm(alarm.code, alarm.subject)
  for (const alarm of now) {
    if (alarm.code === 'service-down' || alarm.code === 'service-silent') raiseAlarm(alarm)
    else recordAlarm(alarm)
  }
  return now
}
