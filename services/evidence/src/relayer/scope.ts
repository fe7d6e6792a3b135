import type { Hex } from '@nexus/kit/canonical'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY_MS, HOUR_MS } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import type { SigningKey } from '@nexus/runtime/keys/device-key'
import type { Clock } from '@nexus/runtime/service/clock'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import type { UnpaidWatch } from '@nexus/runtime/unpaid/watch'
import type { PackReport } from '../aep/build.ts'
import type { Catalogue } from '../packs/catalogue.ts'
import type { SuspensionCheck } from '../recall/suspension.ts'
import {
  budgetRemedy,
  feedObjections,
  isListed,
  objectionText,
  packObjection,
  paysOn,
  windowObjection,
} from '../scope/rules.ts'
import { scopeOf } from '../scope/scope.ts'
import { signStatement, statementPath } from '../scope/statement.ts'
import type { FeedWindow } from '../scope/windows.ts'
import type { RelayerConfig } from './config.ts'
import type { State } from './state.ts'

/** When an observatory last asked for the scope, in unix milliseconds. It is 0 once that one counts as gone. */
const OBSERVATORY_CURSOR = 'observatory-seen'
/** When the relayer noticed its silence. It is 0 after a call. */
const MISSED_CURSOR = 'observatory-missed'

export interface ScopeDeps {
  config: Pick<RelayerConfig, 'sources' | 'chain' | 'feeds' | 'scope'>
  catalogue: Catalogue
  database: Store
  state: Pick<State, 'cursor' | 'setCursor'>
  registry: Pick<Registry, 'head' | 'anchor'>
  unpaid: Pick<UnpaidWatch, 'sold'>
  checkSuspension?: SuspensionCheck
  identity: { clock: Clock; operator: Hex; privateKey: SigningKey }
}

export interface RelayerScope {
  /** @throws NexusError `no-access` for a feed whose sources or marketplace pack the operator has not allowed */
  requireAllowed(feedId: Hex, feed: FeedSpec): void
  /** @throws NexusError `no-access`, `window-not-allowed`, `over-budget`; `covers-unknown`, retryable */
  admit(report: PackReport, feed: FeedSpec): Promise<void>
  /** Why this window is not signed; undefined if it is. @throws NexusError `covers-unknown`, retryable */
  windowObjection(report: PackReport, feed: FeedSpec): Promise<string | undefined>
  /** Lists the open covers of pools, with all that were sold on this window. @throws NexusError `covers-unknown`, retryable */
  soldCovers(window: FeedWindow): Promise<SoldWindow[]>
  /** The signed statement. Its bytes change once a day, and when an observatory appears or goes. */
  statement(): Promise<Uint8Array>
  /** @returns whether the statement may have changed */
  observatoryCalled(): boolean
  /**
   * Call it at the start and every few minutes, so that the relayer's own outage does not count as the observatory's silence.
   * Without any call, an observatory counts as gone two hours after its last request.
   */
  checkObservatory(): void
}

/** Holds a relayer to the scope of its configuration, and states that scope to others. */
export function openScope(deps: ScopeDeps): RelayerScope {
  const { config, catalogue, database, state, registry, unpaid, checkSuspension, identity } = deps
  const { clock, operator, privateKey } = identity
  const scope = scopeOf(config, catalogue)
  let signed: { hasObservatory: boolean; atMs: number; bytes: Uint8Array } | undefined
  let isPolled = false

  /** Sales stop without an observatory. After an hour of silence it gets another, because this relayer may itself have been down. */
  function isObserved(nowMs: number): boolean {
    const seenAtMs = state.cursor(OBSERVATORY_CURSOR)
    if (!seenAtMs) return false
    if (!isPolled) return nowMs - seenAtMs < 2 * HOUR_MS
    if (nowMs - seenAtMs < HOUR_MS) return true
    const missedAtMs = state.cursor(MISSED_CURSOR)
    if (!missedAtMs) state.setCursor(MISSED_CURSOR, Math.round(nowMs))
    if (!missedAtMs || Math.abs(nowMs - missedAtMs) < HOUR_MS) return true
    state.setCursor(OBSERVATORY_CURSOR, 0)
    return false
  }

  /** Policies of the first book are left out: its underwriters were approved, and their packs were always made by hand. */
  async function soldCovers({ to }: FeedWindow): Promise<SoldWindow[]> {
    if (!config.chain.coverPools) return []
    const head = registry.head()
    if (!head)
      throw tryAgainError('covers-unknown', 'the sold covers could not be read: the chain has not answered yet')
    return (await unpaid.sold(head, to)).filter(({ pool }) => pool !== undefined)
  }

  /** One cover that is in force is reason enough to sign its window. */
  async function findObjection(report: PackReport, feed: FeedSpec, sold: readonly SoldWindow[]) {
    let objection = windowObjection(scope, feed, report, sold)
    if (objection) return objection
    for (const cover of sold.filter(one => paysOn(one, report))) {
      objection = await checkSuspension?.(feed, cover)
      if (!objection) break
    }
    return objection
  }

  /** Counts a pack when it arrives: its cover is no longer known once it has closed. */
  function requireBudget(report: PackReport, sold: readonly SoldWindow[]): void {
    const { maxPacksPerDay } = scope
    const isFree = isListed(scope, report) || sold.some(cover => paysOn(cover, report) && isListed(scope, cover))
    if (maxPacksPerDay === null || isFree) return
    const nowMs = Math.round(clock.nowMs())
    database.run('DELETE FROM unlisted_packs WHERE at_ms <= ?', nowMs - DAY_MS)
    // Packs that were refused or only archived have cost nothing.
    const used = database.get<{ n: number }>(
      `SELECT count(*) AS n FROM unlisted_packs JOIN packs USING (aep_id) WHERE state IN ('received', 'accepted')`,
    )
    if ((used?.n ?? 0) < maxPacksPerDay) {
      database.run('INSERT OR REPLACE INTO unlisted_packs VALUES (?, ?)', report.aepRoot, nowMs)
      return
    }
    const remedy = budgetRemedy(sold.find(cover => paysOn(cover, report)) ?? {})
    const message = `this operator has taken its ${maxPacksPerDay} unlisted packs of the last 24 hours. ${remedy}`
    throw inputError('over-budget', message, { maxPacksPerDay })
  }

  function requireAllowed(feedId: Hex, feed: FeedSpec): void {
    const [unlisted] =
      config.scope?.catalogue === false ? feedObjections(scope, feedId, feed) : [packObjection(scope, feed)]
    if (unlisted) throw inputError('no-access', objectionText(unlisted), { dataset: feed.source.dataset })
  }

  return {
    requireAllowed,
    soldCovers,
    async admit(report, feed) {
      if (registry.anchor(report.aepRoot)) return // it is only archived, which costs no gas
      requireAllowed(report.feedId, feed)
      const sold = await soldCovers(report)
      const objection = await findObjection(report, feed, sold)
      if (objection) throw inputError('window-not-allowed', objectionText(objection), { feedId: report.feedId })
      requireBudget(report, sold)
    },
    async windowObjection(report, feed) {
      return (await findObjection(report, feed, await soldCovers(report)))?.reason
    },
    async statement() {
      const nowMs = clock.nowMs()
      const hasObservatory = isObserved(nowMs)
      if (signed?.hasObservatory !== hasObservatory || Math.abs(nowMs - signed.atMs) >= DAY_MS) {
        const { chainId, registry } = config.chain
        const fields = { chainId, registry, operator, statedAt: Math.floor(nowMs / 1_000), hasObservatory, scope }
        signed = { hasObservatory, atMs: nowMs, bytes: await signStatement(fields, privateKey) }
      }
      return signed.bytes
    },
    checkObservatory() {
      isPolled = true
      isObserved(clock.nowMs())
    },
    observatoryCalled() {
      const nowMs = Math.round(clock.nowMs())
      const seenAtMs = state.cursor(OBSERVATORY_CURSOR) ?? -Infinity
      if (Math.abs(nowMs - seenAtMs) < HOUR_MS / 2) return false
      state.setCursor(MISSED_CURSOR, 0)
      state.setCursor(OBSERVATORY_CURSOR, nowMs)
      return true
    },
  }
}

/** `/scope` is for observatories. The other path is that of a public store, for networks whose relayers are their stores. */
export function addScopeRoutes(
  server: FastifyInstance,
  scope: RelayerScope,
  operator: Hex,
  onChange: () => void,
): void {
  server.get('/scope', async (_, reply) => {
    if (scope.observatoryCalled()) onChange()
    return reply.type('application/json').send(Buffer.from(await scope.statement()))
  })
  server.get(`/${statementPath(operator)}`, async (_, reply) =>
    reply
      .type('application/json')
      .header('access-control-allow-origin', '*')
      .send(Buffer.from(await scope.statement())),
  )
  // Web pages ask each store for the statements of all operators.
  server.get('/scopes/:file', (_, reply) => reply.header('access-control-allow-origin', '*').callNotFound())
}
