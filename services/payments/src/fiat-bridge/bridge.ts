import { existsSync } from 'node:fs'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { type Call, callsMigration, openCalls } from '@nexus/runtime/calls'
import { connectChain, headOf, isDevelopmentChain, readChain, requireChainId, standsStill } from '@nexus/runtime/chain'
import { type Clock, systemClock } from '@nexus/runtime/clock'
import { followMigration } from '@nexus/runtime/follow'
import { startService } from '@nexus/runtime/frame'
import { openKey } from '@nexus/runtime/keystore'
import { createLog, type Log } from '@nexus/runtime/log'
import { createMetrics } from '@nexus/runtime/metrics'
import { createRegistry, registryMigration } from '@nexus/runtime/registry'
import { createRetries } from '@nexus/runtime/retries'
import { createSender } from '@nexus/runtime/sender'
import { createServer } from '@nexus/runtime/server'
import { createSubmit } from '@nexus/runtime/submit'
import { httpTransport } from '@nexus/runtime/transport'
import { encodeFunctionData, isHash } from 'viem'
import { noteChainTime } from '../accounts/calendar.ts'
import { joinBook } from '../book/bridge.ts'
import { createLossCheck } from '../book/outdated.ts'
import { bookRail } from '../book/rail.ts'
import { openBookCalls } from '../book/sender.ts'
import { railView } from '../book/transfers.ts'
import { voucherRail } from '../cash/rail.ts'
import { complaintsMigration } from '../complaints/complaints.ts'
import { paymentFeesMigration } from '../fees.ts'
import { heardDetailsMigration, heardMigration } from '../heard.ts'
import { ledgerHistory } from '../history.ts'
import { wholeFileMigration } from '../iso20022/whole-file.ts'
import { openBridgeJournal, recordTaken } from '../journal/bridge.ts'
import { journalMigration } from '../journal/tables.ts'
import { ledgerMigrations, orClose, withBookTables } from '../ledger.ts'
import { guardBook } from '../payees/bridge.ts'
import { sendDecisions } from '../payees/member-decisions.ts'
import { listPaidDecisions } from '../payees/payout-decisions.ts'
import { openSeals } from '../policies/seals.ts'
import { mayStart } from '../premiums/buy.ts'
import { prepaidMigration, salesMigration } from '../premiums/sales.ts'
import { startSeller } from '../premiums/seller.ts'
import { openSubsidyMigration } from '../premiums/subsidy.ts'
import { openScreening } from '../screening.ts'
import { openRateCopies } from '../shillings/copies.ts'
import { createPublisher, type PublishedRates, serveRates } from '../shillings/publish.ts'
import { recordAccepts } from '../shillings/rate-rule.ts'
import { outboxMigrations } from '../sms/outbox.ts'
import { paysVouchers, readTemplate } from '../template.ts'
import { reportLoss, reportPass, watchPayments } from './alarms.ts'
import type { Answers } from './answers.ts'
import { batchesMigration, createBatches } from './batches.ts'
import { createBondCheck } from './bonds.ts'
import { bookMigration, countsOf, createBook, hasWork, type OpenedOrder, orderOfPayment } from './book.ts'
import { answerOrders, askMembers, packOf, packsMigration } from './committee.ts'
import type { BridgeConfig } from './config.ts'
import { readBondSeconds } from './contract.ts'
import { openDatabase } from './database.ts'
import { openDelivery } from './delivery.ts'
import { answerFilesMigration, answerFolderMigration, answerVersionsMigration, fileRail } from './files.ts'
import { holdsMigration } from './holds.ts'
import { reopenLostCalls } from './lost-calls.ts'
import { createNotices, noticesMigration } from './notices.ts'
import { feedOf } from './order.ts'
import { payOrders, type Step } from './pay.ts'
import { paymentIndexesMigration } from './provider-answers.ts'
import { countLate, reconcileOrders } from './reconcile.ts'
import { createScreen, screeningsMigration } from './screen.ts'
import { createVaultKey, openVault } from './vault.ts'
import { recipientKeys } from './vault-entry.ts'

/** Of a bridge's own database. New ones go to `bookMigrations`. */
export const bridgeMigrations = withBookTables([
  ...[callsMigration, followMigration, registryMigration],
  ...ledgerMigrations,
  ...[answerFilesMigration, bookMigration, packsMigration, batchesMigration, noticesMigration],
  ...[heardMigration, answerVersionsMigration, heardDetailsMigration, answerFolderMigration],
  screeningsMigration,
  wholeFileMigration,
  paymentFeesMigration,
  salesMigration,
  ...outboxMigrations,
  journalMigration,
  prepaidMigration,
  complaintsMigration,
  openSubsidyMigration,
  paymentIndexesMigration,
  holdsMigration,
])

/** Half of the time after which a bridge without a pass is not ready. */
const MAX_IDLE_MS = 30_000

export interface Running {
  url: string
  address: string
  stop(): Promise<void>
}

/** Pays the orders of one provider. @throws NexusError for a configuration, key or store that cannot be used */
export async function startBridge(config: BridgeConfig, deps: { clock?: Clock; log?: Log } = {}): Promise<Running> {
  const { clock = systemClock, log = createLog('fiat-bridge', config.logLevel) } = deps
  const { chainId, fiatOrders, registry: registryAddress, fromBlock } = config.chain
  const { account } = await openKey(config.account)
  // A seller's first people come through the bridge. A key that is missing beside an old vault is an error.
  if (config.premiums && !existsSync(config.vault.keyFile) && !existsSync(config.vault.folder))
    createVaultKey(config.vault.keyFile)
  const journalSecret = recipientKeys(config.vault.keyFile)(`\0journal ${chainId} ${fiatOrders} ${account.address}`)
  const metrics = createMetrics('nexus_fiat_bridge')
  const failures = metrics.counter('loop_failures_total', 'Passes that failed and were tried again.', ['loop'])
  return startService({ log, clock, failures }, async ({ life, keep, serve, repeat }) => {
    const template = readTemplate(config.payments.template)
    const own = openDatabase(config, `bridge_${account.address.toLowerCase()}`, bridgeMigrations, log)
    const joined = orClose(own, () => joinBook({ own, account: account.address, template, log }, config))
    if (joined) keep('sender', own)
    const store = keep('database', openBridgeJournal(joined?.store ?? own, config, journalSecret, log))
    const vault = joined?.vault ?? openVault(config.vault.folder, config.vault.keyFile)
    const chain = connectChain(config.chain, undefined, { log })
    const provider = account.address.toLowerCase() as `0x${string}` // still hex
    const registry = createRegistry(chain, store, { address: registryAddress, fromBlock, log })
    const book = createBook(chain, store, { address: fiatOrders, fromBlock, providers: [provider] })
    const { folder } = config.payments
    const accountOf = (payment: string) => {
      const known = orderOfPayment(store, payment)
      return known && vault.get(known.order.payee)?.to
    }
    const openRail = paysVouchers(template) ? voucherRail : fileRail
    const exchange = { template, purpose: config.purpose, folder, accountOf }
    const rail = joined ? bookRail(store, vault, joined.terms, exchange) : openRail(store, exchange)
    const screening = template.screening === undefined ? undefined : openScreening(template.screening)
    life.add('screening', () => screening?.close())
    const screen = screening && createScreen(store, screening, () => clock.nowMs())
    const delivery = keep(
      'delivery',
      openDelivery(config.payments, log, undefined, ledgerHistory(joined ? railView(store) : store)),
    )
    const describeLoss = joined && createLossCheck(own, store)
    const calls = joined ? openBookCalls(own, store, clock.nowMs()) : openCalls(own)
    const { premiums } = config
    const seals = joined && premiums && openSeals(own, store)
    const signing = { client: chain.client, chainId, contract: fiatOrders }
    const guard = joined
      ? guardBook({ store, own, vault, chain: signing, officers: config.premiums, provider: account.address, log })
      : undefined
    const errors = [...fiatOrdersAbi, ...evidenceRegistryAbi, ...coverPoolsAbi]
    const sender = createSender({
      chain,
      account,
      calls,
      clock,
      log,
      config: config.transactions,
      errors,
      mayStart(key) {
        if (!mayStart({ store, calls, clock, seals }, key)) return false
        guard?.anchorPurchase(key)
        return true
      },
    })
    const queue = createSubmit(
      sender,
      createRetries(clock, config.retryMs, () => false),
    )
    /** Each call is made once. The book shows it later, when it is permanent. */
    const submit = (call: Call) => {
      const last = sender.get(call.key)
      if (last?.state !== 'confirmed' || !last.success) queue(call)
    }
    const isUnderWay = (key: string) => ['queued', 'sent', 'mined'].includes(sender.get(key)?.state ?? '')
    const batches = createBatches({ store: own, sender, submitAlone: submit, to: fiatOrders })
    const transport = keep('transport', httpTransport(config.tls))
    async function ask(answers: Answers) {
      const orderIds = answers.answers.map(({ orderId }) => orderId)
      await sendDecisions(transport, config.members, listPaidDecisions(store, orderIds), config.chain.timeoutMs)
      return askMembers(transport, config.members, answers, config.chain.timeoutMs)
    }

    let passedAtMs = 0
    let unclear = 0
    const states = metrics.gauge('orders', 'Orders by state.', ['state'])
    const late = metrics.gauge('late_payments', 'Payments without an answer of the provider for more than a week.')
    const server = createServer(log, metrics, {
      tls: config.tls,
      mostBodyBytes: 1_024,
      requestTimeoutMs: 10_000,
      mostConnections: 64,
      readiness: () => ({
        ready: passedAtMs > clock.nowMs() - Math.max(60_000, config.chain.pollMs * 5) && !standsStill(chain),
        /** Answers of the provider that somebody has to look at. */
        unclear,
        account: account.address,
        orders: Object.fromEntries(countsOf(store).map(({ state, count }) => [state, count])),
      }),
    })
    server.get<{ Params: { aepId: string } }>('/answers/:aepId', async ({ params: { aepId } }, reply) => {
      const found = isHash(aepId) ? packOf(store, aepId) : undefined
      return found ?? reply.code(404).send({ code: 'not-found', message: 'no such answers', details: {} })
    })
    server.get('/reconciliation', async () => reconcileOrders(store, clock.nowMs()))
    recordAccepts(store, provider, config.accepts)
    let rates: PublishedRates | undefined
    if (config.premiums) {
      const copies = keep('rates', openRateCopies(config, vault))
      rates = createPublisher({ store, account, chainId, currency: template.currency, copies, clock, log })
      serveRates(server, store, rates)
      repeat('rates', config.premiums.confirmMs, async () => void (await rates?.check()))
      const parts = {
        seals,
        rates,
        vault,
        store,
        chain,
        account: account.address,
        sender,
        calls,
        clock,
        log,
        template,
        server,
        metrics,
      }
      startSeller({ keep, repeat }, parts, config, config.premiums)
    }
    const url = await serve(server, config.listen)

    const at = { chainId, registry: registryAddress, fiatOrders }
    const feedId = feedOf(chainId, fiatOrders, account.address)
    let isChecked = false
    let bondSeconds: number | undefined
    function call(functionName: Step, { orderId, order }: OpenedOrder): void {
      if (guard?.isIntact({ orderId, order }) === false) {
        log.error({ order: orderId }, "an order's terms were changed in the book")
        return
      }
      batches.add(`${functionName}:${orderId}`, () =>
        encodeFunctionData({ abi: fiatOrdersAbi, functionName, args: [order] }),
      )
    }
    const checkBonds = createBondCheck({
      readDeposit: asset =>
        readChain(() =>
          chain.client.readContract({
            address: fiatOrders,
            abi: fiatOrdersAbi,
            functionName: 'balanceOf',
            args: [asset, provider],
          }),
        ),
      isUnmined: ({ orderId }) => batches.isUnmined(`markSent:${orderId}`),
    })
    const { pollMs, idleMs = 5 * pollMs } = config.chain
    const choosePause = () => (hasWork(store) ? pollMs : Math.max(pollMs, Math.min(idleMs, MAX_IDLE_MS)))
    repeat('pay', config.chain.pollMs, async () => {
      if (!isChecked) {
        await requireChainId(chain)
        bondSeconds = await readBondSeconds(chain, fiatOrders)
      }
      isChecked = true
      const head = await headOf(chain)
      if (isDevelopmentChain(chainId)) noteChainTime(store, head.timestamp, clock.nowMs())
      await registry.sync()
      await book.sync(head, final =>
        reopenLostCalls({ chain, store: own, calls, log }, [fiatOrders, registryAddress], final),
      )
      const refusedFiles = await delivery.exchange()
      const fresh = await book.fresh(head)
      const wanted = new Map<string, OpenedOrder>()
      let questions = 0
      await guard?.beginPass()
      const unread = await payOrders({
        checkPayee: guard?.checkPayee,
        isOwnAccount: seals && premiums && (order => seals.isOwnAccount(order, vault, premiums)),
        verifyOrders: guard?.verifyOrders,
        fresh,
        store,
        vault,
        rail,
        accepts: config.accepts,
        rates,
        async screen(payee, orderId) {
          if (!screen) return 'clear'
          const result = await screen(payee, orderId)
          if (result === 'question') questions++
          return result
        },
        log,
        nowSeconds: () => head.timestamp,
        bondSeconds,
        call: (step, known) => (step === 'markSent' ? void wanted.set(known.orderId, known) : call(step, known)),
        isCalled: (functionName, { orderId }) => batches.has(`${functionName}:${orderId}`),
      })
      guard?.endPass()
      unclear = unread + refusedFiles
      const { backed, shortfalls } = await checkBonds([...wanted.values()])
      recordTaken(store, backed)
      for (const known of backed) call('markSent', known)
      batches.send()
      const lateCount = countLate(store, clock.nowMs())
      late.set(lateCount)
      reportPass({ account: account.address }, { lateCount, questions, shortfalls, accepts: config.accepts })
      states.reset()
      for (const { state, count } of countsOf(store)) states.set({ state }, count)
      passedAtMs = clock.nowMs()
      return choosePause()
    })
    /** Beside the payments: members of the committee can take their time. */
    repeat('answer', config.chain.pollMs, async () => {
      if (passedAtMs === 0) return undefined // nothing is known yet
      await answerOrders({ store, registry, at, feedId, rail, ask, submit, isUnderWay, call: batches.add, log, clock })
      batches.send()
      return choosePause()
    })
    const watched = { store, account: account.address, isCash: paysVouchers(template) }
    if (describeLoss) repeat('book', MAX_IDLE_MS, async () => void reportLoss(watched, describeLoss()))
    repeat('alarms', 5 * config.chain.pollMs, async () => void watchPayments(watched, clock.nowMs()))
    repeat('send', config.chain.pollMs, () => sender.step())
    if (config.notices) {
      const tell = createNotices(store, `${provider.slice(2, 12)}-payments`, config.notices, delivery.balance)
      const step = async () => void (await tell(Math.floor(clock.nowMs() / 1_000)))
      repeat('notices', Math.max(1_000, config.chain.pollMs), step)
    }
    log.info({ url, account: account.address, fiatOrders }, 'bridge serves')
    return { url, address: account.address }
  })
}
