/** The keeper's work on a second chain. It has its own endpoints, database and loop, so its outage stops nothing else. */
import { evidenceGatewayAbi } from '@nexus/chain/abi/EvidenceGateway'
import { evidenceMirrorAbi } from '@nexus/chain/abi/EvidenceMirror'
import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import { tryAgainError } from '@nexus/kit/errors'
import type { Alarm } from '@nexus/runtime/alarms/alarms'
import { connectChain, type Head, headOf, requireChainId, standsStill } from '@nexus/runtime/chain/chain'
import { createPoller } from '@nexus/runtime/chain/polling'
import { chainProfile } from '@nexus/runtime/chain/profiles'
import { openStore } from '@nexus/runtime/database/sqlite'
import { gasCheck } from '@nexus/runtime/doctor/gas'
import { followMigration } from '@nexus/runtime/events/follow'
import { createGasScale } from '@nexus/runtime/gas/schedule'
import type { Account } from '@nexus/runtime/keys/keystore'
import { callsMigration, openCalls } from '@nexus/runtime/sender/calls'
import { createRetries } from '@nexus/runtime/sender/retries'
import { createSender, type SenderDeps } from '@nexus/runtime/sender/sender'
import { createSubmit, type Submit } from '@nexus/runtime/sender/submit'
import { listPendingCalls } from '@nexus/runtime/service/agenda'
import type { Clock } from '@nexus/runtime/service/clock'
import { transactionsSchema } from '@nexus/runtime/service/config'
import type { Frame } from '@nexus/runtime/service/frame'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import type { Shard } from '@nexus/runtime/service/shard'
import type { KeeperConfig } from '../config.ts'
import { NO_ANCHOR } from '../feeds/windows.ts'
import { createDeliveriesJob } from '../jobs/deliveries.ts'
import type { MirrorSettings } from '../mirror-settings.ts'
import { createAlarmSet } from '../tasks/alarms.ts'
import { openBudgets } from '../tasks/budgets.ts'
import { createSharedFollower } from '../tasks/follower.ts'
import { gasLimitOf, openQueue } from '../tasks/queue.ts'
import { createRunner } from '../tasks/runner.ts'
import { openTasks, tasksMigration } from '../tasks/tables.ts'
import { createMirror, type Mirror, type MirrorDeps, type MirrorState } from './mirror.ts'
import type { WitnessStore } from './signatures.ts'

/** Applied in order; never edit one that was released. */
const migrations = [callsMigration, followMigration, tasksMigration]
const errors = [...evidenceMirrorAbi, ...feedAggregatorAbi, ...evidenceGatewayAbi]
/** An endpoint may fail for a moment. */
const MAX_FAILING_POLLS = 30

export interface SecondChainDeps extends Pick<MirrorDeps, 'home' | 'onAccepted'>, Pick<SenderDeps, 'onStep'> {
  config: KeeperConfig
  frame: Pick<Frame, 'life' | 'keep' | 'repeat' | 'check'>
  account: Account
  clock: Clock
  log: Log
  shard: Shard
  /** The head of the keeper's last pass at home. */
  homeHead(): Head | undefined
}

export type NamedSettings = readonly [name: string, settings: MirrorSettings]

function listStores(
  { accuse, adoptedStores = [], cardStores = [] }: KeeperConfig,
  { stores = [] }: MirrorSettings,
): WitnessStore[] {
  const own = [...stores, ...(accuse?.packs ?? []).filter(at => !adoptedStores.includes(at))]
  return [...new Set([...own, ...cardStores])].map(at => ({ at, followsRedirects: own.includes(at) }))
}

/** Mirrors on one chain share the account's nonces, and so one sender. The first mirror's settings count for the chain. */
export function startSecondChain(deps: SecondChainDeps, named: readonly [NamedSettings, ...NamedSettings[]]) {
  const { config, frame, account, clock, log, shard, home } = deps
  const [[, first]] = named
  const { chainId, pollMs } = first.chain
  const payer = `${account.address} on chain ${chainId}`
  const store = frame.keep(`database of chain ${chainId}`, openStore(`${config.databaseFile}.${chainId}`, migrations))
  const chain = connectChain(first.chain, undefined, { log, signal: frame.life.signal })
  const calls = openCalls(store)
  const sender = createSender({
    chain,
    account,
    payer,
    calls,
    clock,
    log,
    config: first.transactions ?? transactionsSchema.parse({ mostGweiPerGas: chainProfile(chainId)?.maxFeeGwei }),
    errors,
    gasLimitOf: key => gasLimitOf(store, key),
    onStep: deps.onStep,
  })
  const queueCall = createSubmit(
    sender,
    createRetries(clock, config.retryMs, () => false),
  )
  const submit: Submit = call => shard.take({ kind: 'call', id: call.key }) && queueCall(call)
  const mirrors = named.map(([name, settings]) =>
    createMirror(
      { ...deps, away: { chain, account: account.address, calls, submit }, stores: listStores(config, settings) },
      name,
      settings,
    ),
  )

  const tasks = openTasks(store)
  const scale = createGasScale(chain.client)
  const ownBudgets: Record<string, number> = { ...config.gas.recipients }
  const budgets = openBudgets(store, name => scale.apply(ownBudgets[name] ?? config.gas.maxPerDay))
  const queue = openQueue({
    chain,
    store,
    account: account.address,
    calls,
    submit: queueCall,
    tasks,
    budgets,
    scale,
    shard,
    errors,
  })
  const deliveries = createDeliveriesJob({
    gateways: mirrors.flatMap(({ gateway }) => gateway ?? []),
    store: home.store,
    among: gateway => mirrors.find(mirror => mirror.gateway === gateway)?.copies() ?? NO_ANCHOR,
    tasks,
    queue,
    listed: Object.keys(ownBudgets),
  })
  const fromBlock = Math.min(...named.map(([, settings]) => settings.chain.fromBlock))
  const follower = createSharedFollower(chain, store, { fromBlock, tasks, log })
  const runner = createRunner({ chain, store, tasks, queue, follower, log }, [deliveries])

  const states = new Map<Mirror, MirrorState>()
  const failures = new Map<Mirror, { sinceMs: number; error: string }>()
  const setAlarms = createAlarmSet()
  const looks = createPoller(first.chain, clock)
  let progress = { mark: '', atMs: 0 }
  let isChecked = false

  async function readHead(): Promise<Head> {
    if (!isChecked) await requireChainId(chain)
    isChecked = true
    const head = await headOf(chain)
    if (standsStill(chain)) throw tryAgainError('chain-unavailable', `chain ${chainId} makes no blocks`)
    return head
  }

  async function deliver(head: Head): Promise<void> {
    const mark = mirrors.map(mirror => `${mirror.readable()} ${states.get(mirror)?.waiting}`).join()
    if (mark !== progress.mark) {
      progress = { mark, atMs: clock.nowMs() }
      for (const id of tasks.ids(deliveries.kind)) tasks.wake(deliveries.kind, id)
    }
    if (mirrors.some(({ gateway }) => gateway)) await runner.run(head)
  }

  function listAlarms(): Alarm[] {
    return mirrors.flatMap(mirror => {
      const failure = failures.get(mirror)
      if (!failure || clock.nowMs() - failure.sinceMs < MAX_FAILING_POLLS * pollMs)
        return states.get(mirror)?.stall ?? []
      const message = `the keeper cannot serve the mirror ${mirror.name} on chain ${chainId}: ${failure.error}`
      return { code: 'mirror-unreachable', subject: mirror.name, message }
    })
  }

  /** One mirror that fails stops no other. */
  async function pass(): Promise<number> {
    const homeHead = deps.homeHead()
    if (!homeHead) return looks.pauseMs()
    const failed = new Map<Mirror, unknown>()
    const attempt = (some: readonly Mirror[], work: () => Promise<unknown>) =>
      work().catch((error: unknown) => {
        for (const mirror of some) if (!failed.has(mirror)) failed.set(mirror, error)
      })
    const forEach = (work: (mirror: Mirror) => Promise<unknown>) =>
      Promise.all(mirrors.map(mirror => attempt([mirror], () => work(mirror))))
    await forEach(mirror => mirror.prepare(homeHead))
    await attempt(mirrors, async () => {
      const head = await readHead()
      await forEach(async mirror => {
        states.set(mirror, await mirror.advance(homeHead, head))
        await mirror.record(head)
      })
      await deliver(head)
    })
    for (const mirror of mirrors) {
      const sinceMs = failures.get(mirror)?.sinceMs ?? clock.nowMs()
      if (!failed.has(mirror)) failures.delete(mirror)
      else {
        const fields = errorFields(failed.get(mirror))
        failures.set(mirror, { sinceMs, error: fields.error })
        log.warn({ mirror: mirror.name, chainId, ...fields }, 'the mirror could not be served, will retry')
      }
    }
    setAlarms(listAlarms())
    if (calls.inState('queued').length > 0) send.wake()
    const busySince = [
      ...[...failures.values()].map(({ sinceMs }) => sinceMs),
      ...([...states.values()].some(({ waiting }) => waiting > 0) ? [progress.atMs] : []),
    ]
    return looks.pauseMs(busySince.length > 0 ? Math.max(...busySince) : undefined)
  }

  frame.life.add(`alarms of chain ${chainId}`, async () => {
    setAlarms([])
    await runner.stop()
  })
  frame.check(gasCheck(chain, account.address, { payer }))
  const send = frame.repeat(`send on chain ${chainId}`, pollMs, async () => {
    const pauseMs = await sender.step()
    if (pauseMs !== undefined) watch.wake()
    return pauseMs ?? looks.pauseMs()
  })
  const watch = frame.repeat(`mirrors on chain ${chainId}`, pollMs, pass)

  return {
    wake: watch.wake,
    /** For `/ready`: by mirror, the entries that are sent and not accepted; null while that is not known. */
    status: () =>
      mirrors.map(
        mirror =>
          [mirror.name, { waiting: failures.has(mirror) ? null : (states.get(mirror)?.waiting ?? null) }] as const,
      ),
    /** Makes a pass, and lists the work that needs no witness and is not finished. */
    async listPending(): Promise<string[]> {
      // A dead chain holds up no clock. Its alarm tells of it.
      if (listPendingCalls(calls).length > 0) await send.runOnce().catch(() => {})
      const before = listPendingCalls(calls)
      await watch.runOnce()
      return failures.size === mirrors.length ? [] : [...new Set([...before, ...listPendingCalls(calls)])]
    },
  }
}
