import { headOf, isDevelopmentChain, requireChainId, standsStill } from '@nexus/runtime/chain/chain'
import { gasCheck } from '@nexus/runtime/doctor/gas'
import { signerCheck } from '@nexus/runtime/doctor/signer'
import { createServer } from '@nexus/runtime/http/server'
import { openKey } from '@nexus/runtime/keys/keystore'
import { listPendingCalls, serveAgenda } from '@nexus/runtime/service/agenda'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import { startService } from '@nexus/runtime/service/frame'
import { createLog, type Log } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { isHash } from 'viem'
import type { BridgeConfig } from '../formats/config/bridge.ts'
import { paysVouchers } from '../formats/template.ts'
import { createBookFollower, FOLLOW_MS } from '../people/other-books/follow.ts'
import { keepReplica } from '../people/replica/loops.ts'
import { tellOldNumbers } from '../policies/farmer/number-news.ts'
import { recordAccepts, recordRevoked } from '../policies/local-currency/rate-rule.ts'
import { noteChainTime } from '../store/calendar.ts'
import { countsOf, hasWork } from '../store/orders.ts'
import type { Admission, WaitCause } from './admission.ts'
import { reportForged, reportLoss, reportPass, watchPayments } from './alarms.ts'
import { packOf } from './committee.ts'
import { followLimits } from './limits.ts'
import { reopenLostCalls } from './lost-calls.ts'
import { createNotices } from './notices.ts'
import { createPace } from './pace.ts'
import { openParts } from './parts.ts'
import { countLate, reconcileOrders } from './reconcile.ts'
import { serveRuns } from './runs/serve.ts'
import { findVerdictPack } from './runs/verdicts.ts'
import { startSelling } from './selling.ts'
import { serveOrders } from './single-orders/serve.ts'
import { sparingly } from './sparingly.ts'

const BOOK_CHECK_MS = 30_000

export interface Running {
  url: string
  address: string
  stop(): Promise<void>
}

/** Pays the runs and single orders of one provider. @throws NexusError for a configuration, key or store that cannot be used */
export async function startBridge(config: BridgeConfig, deps: { clock?: Clock; log?: Log } = {}): Promise<Running> {
  const { clock = systemClock, log = createLog('fiat-bridge', config.logLevel) } = deps
  const { chainId, fiatOrders, payoutRuns, pollMs } = config.chain
  const { account } = await openKey(config.account)
  const metrics = createMetrics('nexus_fiat_bridge')
  const failures = metrics.counter('loop_failures_total', 'Passes that failed and were tried again.', ['loop'])
  return startService({ log, clock, failures }, async frame => {
    const { serve, repeat } = frame
    const parts = openParts(frame, config, { account, clock, log })
    const { own, store, vault, calls, seals, describeLoss, chain, provider, guard, delivery } = parts

    const countOrders = sparingly(() => ({ counts: countsOf(store), lateCount: countLate(store, clock.nowMs()) }))
    let passedAtMs = 0
    let restMs = 0
    let unclear = 0
    const states = metrics.gauge('orders', 'Orders by state.', ['state'])
    const late = metrics.gauge('late_payments', 'Payments without an answer of the provider for more than a week.')
    const server = createServer(log, metrics, {
      tls: config.tls,
      mostBodyBytes: 1_024,
      requestTimeoutMs: 10_000,
      mostConnections: 64,
      readiness: () => ({
        ready: passedAtMs > clock.nowMs() - Math.max(60_000, pollMs * 5, 2 * restMs) && !standsStill(chain),
        /** Answers of the provider that somebody has to look at. */
        unclear,
        account: account.address,
        orders: Object.fromEntries(countsOf(store).map(({ state, count }) => [state, count])),
      }),
    })
    server.get<{ Params: { aepId: string } }>('/answers/:aepId', async ({ params: { aepId } }, reply) => {
      const found = isHash(aepId) ? (packOf(store, aepId) ?? findVerdictPack(own, aepId)) : undefined
      return found ?? reply.code(404).send({ code: 'not-found', message: 'no such answers', details: {} })
    })
    server.get('/reconciliation', async () => reconcileOrders(store, clock.nowMs()))
    recordAccepts(store, provider, config.accepts)
    recordRevoked(store, config.formerAccounts ?? [])
    const selling = startSelling(frame, parts, { server, metrics })
    const { premiums, accepts } = config
    const admission: Admission = {
      store,
      vault,
      accepts,
      rates: selling?.rates,
      readMinAmount: guard && followLimits(repeat, parts),
      rail: parts.rail,
      screen: parts.screen,
      checkPayee: guard?.checkPayee,
      tellOldNumbers:
        premiums &&
        (order => tellOldNumbers({ store, vault, sms: premiums.sms, nowMs: clock.nowMs() }, order.recipientId)),
      isOwnAccount: seals && premiums && (order => seals.isOwnAccount(order, vault, premiums)),
    }
    const orders = serveOrders(parts, admission)
    const pace = createPace(store, clock, config.chain)
    const runs = payoutRuns && serveRuns(frame, parts, { payoutRuns, admission, metrics, stir: pace.stir })
    let isAsked = false
    serveAgenda(server, [chainId], async () => {
      const before = listPendingCalls(calls)
      isAsked = true
      await paying.runOnce()
      await answering.runOnce()
      const agendas = [await runs?.readAgenda(), await selling?.readAgenda()]
      const singles = hasWork(store) ? ['single orders wait for the provider or the committee'] : []
      const pending = [...before, ...listPendingCalls(calls), ...singles, ...agendas.flatMap(one => one?.pending ?? [])]
      return {
        pending: [...new Set(pending)],
        unanchored: agendas.flatMap(one => one?.unanchored ?? []),
        deadlines: agendas.flatMap(one => one?.deadlines ?? []),
        notes: agendas.flatMap(one => one?.notes ?? []),
      }
    })
    const url = await serve(server, config.listen)
    frame.check(signerCheck(account), gasCheck(chain, account.address))

    const contracts = [fiatOrders, config.chain.registry, payoutRuns ?? []].flat()
    const watched = { store, account: account.address, isCash: paysVouchers(parts.template) }
    /** Beside the payments: members of the committee can take their time. */
    const answering = repeat('answer', pollMs, async () => {
      if (passedAtMs > 0) await orders.answer()
      return 2 * pace.pauseMs()
    })
    const paying = repeat('pay', pollMs, async () => {
      if (!pace.isDue(passedAtMs) && !isAsked) return undefined
      isAsked = false
      if (passedAtMs === 0) await requireChainId(chain)
      const head = await headOf(chain)
      if (isDevelopmentChain(chainId)) noteChainTime(store, head.timestamp, clock.nowMs())
      parts.reportClock.see(head.timestamp)
      const finalBlock = await orders.sync(head, final =>
        reopenLostCalls({ chain, store: own, calls, log }, contracts, final),
      )
      const refusedFiles = await delivery.exchange()
      await guard?.beginPass()
      const single = await orders.pay(head).finally(() => runs?.see(head, finalBlock))
      const waiting = single.waiting.concat(runs?.listWaiting() ?? [])
      const hint = runs ? ' (in the deposit for single orders)' : ''
      const shortfalls = [...single.shortfalls.map(one => ({ ...one, hint })), ...(runs?.shortfalls() ?? [])]
      unclear = single.unread + refusedFiles
      const { counts, lateCount } = countOrders()
      late.set(lateCount)
      states.reset()
      for (const { state, count } of counts) states.set({ state }, count)
      const countWaiting = (cause: WaitCause) => waiting.filter(one => one === cause).length
      reportPass(watched, {
        lateCount,
        questions: countWaiting('question'),
        unsigned: countWaiting('unsigned'),
        shortfalls,
        accepts,
      })
      reportForged(watched, parts.witness?.listForged() ?? [])
      passedAtMs = clock.nowMs()
      restMs = pace.pauseMs()
      answering.wake()
      return undefined
    })
    if (parts.replica) keepReplica(repeat, parts.replica, account.address, pollMs)
    if (describeLoss) repeat('book', BOOK_CHECK_MS, async () => void reportLoss(watched, describeLoss()))
    const followBooks = createBookFollower({ store, buyers: vault })
    if (guard) repeat('other-books', FOLLOW_MS, async () => void (await followBooks()))
    const watch = sparingly(() => watchPayments(watched, clock.nowMs()))
    repeat('alarms', 5 * pollMs, async () => void watch())
    repeat('send', pollMs, () => parts.sender.step())
    if (config.notices) {
      const tell = createNotices(store, `${provider.slice(2, 12)}-payments`, config.notices, delivery.balance)
      const step = async () => void (await tell(Math.floor(clock.nowMs() / 1_000)))
      repeat('notices', Math.max(1_000, pollMs), step)
    }
    log.info({ url, account: account.address, fiatOrders, payoutRuns }, 'bridge serves')
    return { url, address: account.address }
  })
}
