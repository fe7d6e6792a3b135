/** What the server does by itself: it sends what officers released, fetches results, and texts those who were paid. */

import type { Duty } from '@nexus/actions/duty'
import { NexusError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { httpGateway } from '@nexus/runtime/notify/sms'
import type { Hex } from 'viem'
import type { Balance } from '../formats/counterpart.ts'
import { findOrdered } from '../payouts/prepare.ts'
import { textPayouts } from '../payouts/texts.ts'
import type { ListResult } from '../policies/sell-list.ts'
import { findBatch } from '../store/batches.ts'
import { handoversIn } from '../store/handovers.ts'
import type { WithLedger } from '../store/shared-ledger.ts'
import { connectionName } from '../transfers/connections/connection.ts'
import { textPaid } from '../transfers/paid-texts.ts'
import { syncPayments } from '../transfers/sync.ts'
import { readDeskImport } from './imports.ts'
import { createJobs, waitAtMost } from './jobs.ts'
import { discardOldLists } from './lists.ts'
import { deskText, explainError } from './messages.ts'
import { type ChainContact, connectPayouts, followPayouts, hasOrdersUnderWay } from './payouts.ts'
import type { OfferMoney } from './season.ts'
import type { Provider, Settings } from './settings.ts'

/** How the last contact with a provider went. */
export interface Contact {
  at: string
  problems: string[]
  /** Whether a request got no clear answer. */
  isUnclear: boolean
  balance: Balance | null
}

interface Deps {
  withLedger: WithLedger
  now: () => string
  settings: Settings
  onError: (error: unknown) => void
}

/** A page waits so long for a round, and then shows how far it is. */
const PATIENCE_MS = 5_000
const KEPT_MS = 600_000
/** Who is owed money matters only to pages, so rounds find it out for so long after a page has asked. */
const WATCHED_MS = 120_000
/** How often a desk with no visitor and no order under way reads the chain. */
const RESTING_MS = 3_600_000

export const TEXTED_DAYS = 30
/** A text about an older payment would pass for a new one. */
export const oldestTexted = (at: string): string => new Date(Date.parse(at) - TEXTED_DAYS * 86_400_000).toISOString()

export function createBackground({ withLedger, now, settings, onError }: Deps) {
  const contacts = new Map<string, Contact>()
  const textProblems = new Map<number, string>()
  let running: Promise<void> | undefined
  let queued: Promise<void> | undefined
  let timer: NodeJS.Timeout | undefined
  let isStopped = false
  let chain: ChainContact = { problems: [] }
  let watchedMs = Date.parse(now())
  let lookedMs = 0
  const isWatched = () => Date.parse(now()) - watchedMs < WATCHED_MS

  /** One failure stops nothing else. */
  function explain(error: unknown): string {
    if (error instanceof NexusError) return deskText(explainError(error))
    onError(error)
    return "an unexpected error: see the server's log"
  }

  async function sync(store: Store, { name, connection, isOfBridge }: Provider): Promise<void> {
    if (!connection) return
    const released = store.all<{ number: number }>(
      `SELECT number FROM imports JOIN desk_imports ON import = number
       WHERE route = 'connection' AND provider = ? AND sentAt IS NULL AND isReplaced = 0 AND erasedAt IS NULL ORDER BY number`,
      name,
    )
    if (isOfBridge && released.length === 0 && handoversIn(store, connectionName(connection)).length === 0) return
    const problems = new Set<string>()
    let balance: Balance | null = null
    let isUnclear = false
    for (const which of released.length > 0 ? released : [{ fetchOnly: true }])
      try {
        const synced = await syncPayments(store, {
          connection,
          explain: explainError,
          clock: () => Date.parse(now()),
          ...which,
        })
        for (const problem of synced.problems) problems.add(deskText(problem))
        balance = synced.balance
        isUnclear ||= synced.isUnclear
      } catch (error) {
        problems.add(explain(error))
      }
    contacts.set(name, { at: now(), problems: [...problems], isUnclear, balance })
  }

  async function sendTexts(store: Store, { gateway, env }: NonNullable<Settings['sms']>): Promise<void> {
    const wanted = store.all<{ number: number }>(
      'SELECT number FROM imports JOIN desk_imports ON import = number WHERE texts IS NOT NULL AND sentAt > ?',
      oldestTexted(now()),
    )
    let payouts: ReturnType<typeof connectPayouts> | undefined
    const connect = () => (payouts ??= connectPayouts(store, settings))
    for (const { number } of wanted) {
      const wording = readDeskImport(store, number).texts
      if (!wording) continue
      let problem = ''
      try {
        const deliver = httpGateway(gateway, env, said => {
          problem = said
        })
        const request = { wording, deliver, knowsCopies: gateway.knowsCopies }
        if (findBatch(store, number)) await textPayouts(await connect(), number, request)
        else await textPaid(store, number, request)
      } catch (error) {
        problem = explain(error)
      }
      textProblems.set(number, problem)
    }
  }

  async function followChain(store: Store): Promise<void> {
    // This round sends their orders, and the first page must not offer them again meanwhile.
    const ordered = findOrdered(store, 'sent')
    if (chain.found) chain.found.owed = chain.found.owed.filter(({ id }) => !ordered.has(id))
    const findsOwed = isWatched()
    if (!findsOwed && !hasOrdersUnderWay(store) && Date.parse(now()) - lookedMs < RESTING_MS) return
    lookedMs = Date.parse(now())
    const contact = await followPayouts(store, settings, now(), explain, findsOwed)
    chain = findsOwed ? contact : { ...chain, ...contact }
  }

  const round = async (): Promise<void> =>
    withLedger(async store => {
      discardOldLists(store, now())
      for (const provider of settings.providers) await sync(store, provider).catch(onError)
      if (settings.payouts) await followChain(store)
      if (settings.sms) await sendTexts(store, settings.sms)
    })

  /** Rounds never overlap. Whoever asks during one gets the next. */
  function run(): Promise<void> {
    if (isStopped) return Promise.resolve()
    if (running) {
      queued ??= running.then(() => {
        queued = undefined
        return run()
      })
      return queued
    }
    clearTimeout(timer)
    running = round()
      .catch(onError)
      .finally(() => {
        running = undefined
        if (!isStopped) timer = setTimeout(run, settings.syncSeconds * 1_000).unref()
      })
    return running
  }

  function runWatched(): Promise<void> {
    watchedMs = Date.parse(now())
    return run()
  }

  return {
    run: runWatched,
    /** For a page that shows `chainContact`. After a rest, it waits a little for a round. */
    async watchChain(): Promise<void> {
      if (settings.payouts && !isWatched()) await waitAtMost(PATIENCE_MS, runWatched())
      watchedMs = Date.parse(now())
    },
    /** Starts a round, and waits a little for its end. */
    nudge: (): Promise<void> => waitAtMost(PATIENCE_MS, runWatched()),
    /** For a job, which can outlast its request. */
    withLedger,
    previews: createJobs<ListResult>(KEPT_MS),
    sales: createJobs<ListResult>(KEPT_MS),
    totals: createJobs<Map<Hex, OfferMoney>>(KEPT_MS),
    recoveries: createJobs<Duty[]>(KEPT_MS),
    explain,
    isRunning: (): boolean => running !== undefined,
    lastContact: (provider: string): Contact | undefined => contacts.get(provider),
    chainContact: (): ChainContact => chain,
    textProblem: (number: number): string => textProblems.get(number) ?? '',
    async stop(): Promise<void> {
      isStopped = true
      clearTimeout(timer)
      await running
    },
  }
}
export type Background = ReturnType<typeof createBackground>
