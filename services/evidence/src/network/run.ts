import { mkdirSync } from 'node:fs'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { clearAlarm, listAlarms, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import { type Chain, connectChain } from '@nexus/runtime/chain/chain'
import { scheduleRoutine } from '@nexus/runtime/node/shared-reads'
import { systemClock } from '@nexus/runtime/service/clock'
import type { Running } from '@nexus/runtime/service/lifecycle'
import { createLog, errorFields, type Log } from '@nexus/runtime/service/log'
import { startLoop } from '@nexus/runtime/service/loop'
import { keepValid, readAdopted, writeAdopted } from './adopted.ts'
import type { Follower, FollowingConfig, Obstacle, ServiceConfig } from './follower.ts'
import { type Published, readPublished } from './published.ts'
import { applyAdopted, planUpdate } from './update.ts'

const ALARM = 'network-not-followed'
/** The last good copy serves meanwhile, so a short outage wakes nobody. */
const MAX_FAILED_CHECKS = 60

export interface FollowDeps {
  chain?: Chain | undefined
  log?: Log | undefined
}

/** Unchanged files are compared with the chain once in so many checks. Only the first committee can start without notice. */
const RESTING_CHECKS = 10

/** Keeps the last good copy and the alarm up to date. */
function createTracker<Config extends ServiceConfig>(
  { chain, log }: { chain: Chain; log: Log },
  follower: Follower<Config>,
  first: FollowingConfig<Config>,
  readConfig: () => Config,
) {
  let adopted = readAdopted(first)
  let published: Published = { failures: [] }
  let obstacles: Obstacle[] = []
  let raised: Obstacle[] = []
  let failedChecks = 0
  /** What last agreed with the chain. */
  let agreed: { inputs: unknown; atMs: number } | undefined

  async function update(): Promise<void> {
    const config = { ...first, network: readConfig().network ?? first.network }
    const {
      manifest = published.manifest,
      cards = published.cards,
      failures,
    } = await readPublished(config.network.source)
    published = { manifest, cards, failures }
    const inputs = { network: config.network, published }
    const restMs = RESTING_CHECKS * config.network.checkMs
    const isResting = agreed && Date.now() >= agreed.atMs && Date.now() < scheduleRoutine(restMs, agreed.atMs)
    if (isResting && isDeepStrictEqual(agreed?.inputs, inputs)) return
    agreed = undefined
    const planned = await planUpdate(chain, follower, config, published, keepValid(config, adopted))
    if (!isDeepStrictEqual(planned.adopted, adopted)) {
      mkdirSync(path.dirname(config.databaseFile), { recursive: true })
      await writeAdopted(config, planned.adopted)
    }
    adopted = planned.adopted
    obstacles = planned.obstacles
    if (obstacles.length === 0 && planned.hasCommittee) agreed = { inputs, atMs: Date.now() }
  }

  /** @returns the configuration to run with */
  return async function check(): Promise<Config> {
    const failure = await update().then(
      () => published.failures.join('; '),
      error => errorFields(error).error,
    )
    failedChecks = failure ? failedChecks + 1 : 0
    if (failedChecks === 1) log.warn({ error: failure }, 'the network cannot be checked: the last good copy serves')
    const outage = { subject: 'source', found: failure, remedy: 'The last good copy serves. Run `nexus node doctor`.' }
    const now = failedChecks < MAX_FAILED_CHECKS ? obstacles : [outage, ...obstacles]
    for (const { subject } of raised) if (!now.some(one => one.subject === subject)) clearAlarm(ALARM, subject)
    for (const { subject, found, remedy } of now) {
      const message = `${found}. ${remedy}`
      raiseAlarm({ code: ALARM, subject, message })
    }
    raised = now
    return applyAdopted<Config>(follower, first, adopted)
  }
}

/** For a single run: the configuration with what the network says now. */
export async function followOnce<Config extends ServiceConfig>(
  follower: Follower<Config>,
  config: Config,
): Promise<Config> {
  const { network } = config
  if (!network) return config
  const deps = { chain: connectChain(config.chain), log: createLog('network', config.logLevel) }
  return createTracker(deps, follower, { ...config, network }, () => config)()
}

/**
 * Starts a service, and reloads it in this process when it adopts a change. Services resume from their databases after any stop, so
 * none of their parts needs to know of changes.
 */
export async function startFollowing<Config extends ServiceConfig, Service extends Running & { url: string }>(
  follower: Follower<Config>,
  readConfig: () => Config,
  start: (config: Config) => Promise<Service>,
  deps: FollowDeps = {},
): Promise<Service> {
  const first = readConfig()
  const { network } = first
  if (!network) return start(first)
  const { log = createLog('network', first.logLevel), chain = connectChain(first.chain) } = deps
  const check = createTracker({ chain, log }, follower, { ...first, network }, readConfig)
  let config = await check()
  let service = await start(config)
  const listen = { ...first.listen, port: first.listen.port || Number(new URL(service.url).port) }
  const { promise: failed, reject } = Promise.withResolvers<never>()
  service.failed?.catch(reject)

  async function reload(): Promise<void> {
    await service.stop()
    // Whoever raised these is gone, and could never clear them.
    for (const { code, subject } of listAlarms()) if (code !== ALARM) clearAlarm(code, subject)
    service = await start({ ...config, listen })
    service.failed?.catch(reject)
    log.info({}, 'adopted a change of the network')
  }

  async function step(signal: AbortSignal): Promise<undefined> {
    const next = await check()
    if (signal.aborted || isDeepStrictEqual(next, config)) return
    config = next
    await reload().catch(reject)
  }

  const loop = startLoop(
    { clock: systemClock, random: Math.random, log },
    { name: 'network', idleMs: network.checkMs, step, sharedPollMs: network.checkMs },
  )
  return {
    ...service,
    failed,
    async stop() {
      await loop.stop()
      await service.stop()
    },
  }
}
