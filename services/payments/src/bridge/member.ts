import { existsSync } from 'node:fs'
import { contractsMigration } from '@nexus/evidence/relayer/disputes/contracts'
import { publishedMigration } from '@nexus/evidence/relayer/publish/ledger'
import { signReport } from '@nexus/evidence/relayer/signatures'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import type { Report } from '@nexus/kit/report'
import { connectChain, headOf, requireChainId } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { signerCheck } from '@nexus/runtime/doctor/signer'
import { followMigration } from '@nexus/runtime/events/follow'
import { createRegistry, registryMigration } from '@nexus/runtime/evidence-registry/registry'
import { createServer } from '@nexus/runtime/http/server'
import { openKey } from '@nexus/runtime/keys/keystore'
import { callsMigration } from '@nexus/runtime/sender/calls'
import { parseConfig } from '@nexus/runtime/service/config'
import { startService } from '@nexus/runtime/service/frame'
import { createLog, errorFields, type Log } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import type { MemberConfig } from '../formats/config/bridge.ts'
import { type Answers, aepIdOf, answersSchema, reportOf } from '../formats/orders/answers.ts'
import { feedOf } from '../formats/orders/order.ts'
import { listBlobsMigration } from '../payouts/list-store/blobs.ts'
import { openMemberLists } from '../payouts/list-store/member.ts'
import { rateFilesMigration } from '../payouts/list-store/rate-files.ts'
import { signedDecisionSchema } from '../people/payees/decision-message.ts'
import { paymentFeesMigration } from '../store/fees.ts'
import { heardDetailsMigration, heardMigration } from '../store/heard.ts'
import { ledgerMigrations } from '../store/ledger.ts'
import { orderOf } from '../store/orders.ts'
import { bookMigration, paymentIndexesMigration } from '../store/tables/bridge.ts'
import { runsMigration } from '../store/tables/runs.ts'
import { wholeFileMigration } from '../store/whole-file.ts'
import { answerFilesMigration, answerVersionsMigration, type ProviderAnswers } from '../transfers/rail/files.ts'
import type { Running } from './bridge.ts'
import type { Reply } from './committee.ts'
import { isConfirmed, openSight } from './confirm.ts'
import { openDatabase } from './database.ts'
import { isRetiredSequence, retireForgottenSequences } from './journal/member.ts'
import { createDecisionInbox } from './payees/member-decisions.ts'
import { createReportClock } from './report-clock.ts'
import { followRuns } from './runs/events.ts'
import { startMemberLoops } from './runs/member-loops.ts'
import {
  checkRequestSchema,
  reviewMs,
  sealVerdict,
  type VerdictRequest,
  verdictRequestSchema,
} from './runs/protocol.ts'
import { createReview } from './runs/review.ts'
import { createBook } from './single-orders/follow.ts'

const signedMigration = `
  CREATE TABLE signed_answers (feed_id TEXT NOT NULL, sequence INTEGER NOT NULL, aep_id TEXT NOT NULL, PRIMARY KEY (feed_id, sequence)) STRICT`

const signedPacksMigration = 'CREATE INDEX signed_answers_pack ON signed_answers (aep_id)'

/** Applied in order; never edit one that was released. */
export const memberMigrations = [
  ...[followMigration, registryMigration],
  ...ledgerMigrations,
  ...[answerFilesMigration, bookMigration, signedMigration],
  ...[heardMigration, answerVersionsMigration, heardDetailsMigration],
  wholeFileMigration,
  paymentFeesMigration,
  paymentIndexesMigration,
  runsMigration,
  listBlobsMigration,
  publishedMigration,
  rateFilesMigration,
  callsMigration,
  contractsMigration,
  signedPacksMigration,
]

/**
 * INV-FIAT-7: the orders whose answers this member does not see itself.
 * @param unpaid orders that people at this institution found not to be paid
 */
export function unconfirmedOf(
  store: Store,
  seen: ProviderAnswers,
  { answers }: Answers,
  unpaid: ReadonlySet<string> = new Set(),
  applyDecision?: (orderId: Hex, payment: string) => void,
): Hex[] {
  const known = answers.map(({ orderId, isPaid }) => ({ orderId, isPaid, found: orderOf(store, orderId) }))
  store.atomically(() => {
    for (const { found } of known) if (found) seen.expect({ id: found.paymentId, amount: found.order.amount })
  })
  seen.refresh()
  return known.flatMap(({ orderId, isPaid, found }) => {
    if (!found || found.line) return [orderId]
    applyDecision?.(orderId, found.paymentId)
    const claim = { state: found.state, isPaid, answer: seen.ask(found.paymentId), isFoundUnpaid: unpaid.has(orderId) }
    return isConfirmed(claim) ? [] : [orderId]
  })
}

/**
 * Remembers what is signed under a number: two packs with one number cost the bond.
 * @param anchored the feed's last number on chain. An old or empty database may have forgotten any up to it
 * @returns whether this one may be signed
 */
export function claimReport(
  store: Store,
  { feedId, sequence, aepRoot }: Pick<Report, 'feedId' | 'sequence' | 'aepRoot'>,
  anchored = -1,
): boolean {
  if (isRetiredSequence(store, sequence)) return false
  if (sequence > anchored) store.run('INSERT OR IGNORE INTO signed_answers VALUES (?, ?, ?)', feedId, sequence, aepRoot)
  const signed = store.get<{ aep_id: Hex }>(
    'SELECT aep_id FROM signed_answers WHERE feed_id = ? AND sequence = ?',
    feedId,
    sequence,
  )
  return signed?.aep_id === aepRoot
}

/** The IDs of orders and runs in a file that people keep. It is read each time, so that they need not restart anything. */
const unpaidIn = (file: string | undefined): Set<string> =>
  new Set(file !== undefined && existsSync(file) ? readLimited(file).toString().toLowerCase().split(/\s+/) : [])

const NUMBER_USED = { problem: 'this member has signed another pack with that number, or was restored in the last day' }

/** Signs verdicts on runs and answers on orders for the payment committee, after it has looked at the answers of the provider's bank itself. */
export async function startMember(config: MemberConfig, deps: { log?: Log } = {}): Promise<Running> {
  const { log = createLog('fiat-member', config.logLevel) } = deps
  const { chainId, fiatOrders, payoutRuns, registry: registryAddress, fromBlock } = config.chain
  const { account } = await openKey(config.account)
  return startService({ log }, async ({ life, keep, repeat, serve, check }) => {
    check(signerCheck(account))
    const store = keep(
      'database',
      openDatabase(config, `member_${account.address.toLowerCase()}`, memberMigrations, log),
    )
    const lists = openMemberLists(config, { store, account, log })
    const chain = connectChain(config.chain, undefined, { log, signal: life.signal })
    await requireChainId(chain)
    const registry = createRegistry(chain, store, { address: registryAddress, fromBlock, log })
    const reportClock = createReportClock(chainId)
    const sights = new Map(
      config.providers.flatMap(one => {
        const sight = keep('delivery', openSight(store, one, log, reportClock.nowMs))
        return [one.address, ...(one.formerAccounts ?? [])].map(address => [address, sight] as const)
      }),
    )
    const providers = [...sights.keys()]
    const book = createBook(chain, store, { address: fiatOrders, fromBlock, providers })
    const runs = payoutRuns && followRuns(chain, store, { payoutRuns, fromBlock, lists })
    const readUnpaid = () => unpaidIn(config.unpaidFile)

    const decisions = createDecisionInbox(
      store,
      { client: chain.client, chainId, contract: fiatOrders },
      config.officers,
    )
    let chainSeconds = 0
    /** @returns the chain's time */
    async function readChain(): Promise<number> {
      await registry.sync()
      const head = await headOf(chain)
      chainSeconds = head.timestamp
      reportClock.see(chainSeconds)
      if (retireForgottenSequences(store, chainSeconds, config.databaseUrl !== undefined))
        log.warn({}, 'the database is from a backup, so this member confirms payments again in a day')
      await book.sync(head)
      await runs?.sync(book.finalBlock())
      return head.timestamp
    }
    /** @returns undefined if the pack's number is used: whoever asks needs another one */
    async function sign(toReport: (version: number) => Report): Promise<{ signature: Hex } | undefined> {
      const version = registry.configuration()?.version
      if (version === undefined) throw inputError('no-committee', 'no committee is in force', {})
      const report = toReport(version)
      // The registry would refuse a number above the time, and a restored member could sign it again.
      if (report.sequence > chainSeconds) return undefined
      if (!claimReport(store, report, await registry.latestSequence(report.feedId))) return undefined
      log.info({ aepId: report.aepRoot, answers: Number(report.value) }, 'answers confirmed')
      return { signature: await signReport({ chainId, registry: registryAddress }, report, account) }
    }
    async function answer(answers: Answers): Promise<Reply> {
      const [, sight] = [...sights].find(([provider]) => feedOf(chainId, fiatOrders, provider) === answers.feedId) ?? []
      if (!sight)
        throw inputError('unknown-provider', 'this member does not check that provider', { feedId: answers.feedId })
      await readChain()
      const orderIds = answers.answers.map(({ orderId }) => orderId)
      const asked = orderIds.flatMap(orderId => orderOf(store, orderId) ?? [])
      await sight.fetch(
        asked.map(({ paymentId, order: { amount, currency } }) => ({ id: paymentId, amount, currency })),
      )
      const unconfirmed = unconfirmedOf(store, sight.answers, answers, readUnpaid(), decisions.apply)
      if (unconfirmed.length > 0) return { unconfirmed }
      return (await sign(version => reportOf(answers, version))) ?? { unconfirmed: orderIds }
    }
    /** One after the other: they share the database. The first takes longest, and nobody waits for it yet. */
    let last: Promise<unknown> = readChain().catch(error => log.warn(errorFields(error), 'the chain is read later'))
    function enqueue<T>(work: () => Promise<T>): Promise<T> {
      const result = last.then(work)
      last = result.catch(() => {})
      return result
    }
    const underWay = new Map<string, Promise<object>>()
    /** A bridge that got no reply in time asks again. This must not make more work. */
    function inTurn(key: string, work: () => Promise<object>): Promise<object> {
      const known = underWay.get(key)
      if (known) return known
      const reply = enqueue(work).finally(() => underWay.delete(key))
      underWay.set(key, reply)
      return reply
    }
    const server = createServer(log, createMetrics('nexus_fiat_member'), {
      tls: config.tls,
      mostBodyBytes: 2_000_000,
      requestTimeoutMs: 10_000,
      mostConnections: 64,
      readiness: () => ({ ready: true, account: account.address }),
    })
    server.post('/answers', async ({ body }) => {
      const answers = parseConfig(body, answersSchema, 'answers')
      return inTurn(aepIdOf(answers), () => answer(answers))
    })
    server.post('/decisions', async ({ body }) => {
      const signed = parseConfig(body, signedDecisionSchema.array().max(1_000), 'decisions')
      await enqueue(() => readChain().then(() => decisions.receive(signed)))
      return {}
    })
    if (runs) {
      const hasSigned = (aepId: Hex) =>
        store.get('SELECT aep_id FROM signed_answers WHERE aep_id = ?', aepId) !== undefined
      const parts = {
        store,
        runs,
        lists,
        registry,
        account,
        sights,
        readUnpaid,
        hasSigned,
        applyDecision: decisions.apply,
      }
      const review = createReview(parts)
      const reviewAndSign = async (pack: VerdictRequest) =>
        (await review.checkVerdict(pack, await readChain())) ?? (await sign(sealVerdict(pack).reportOf)) ?? NUMBER_USED
      server.post('/runs', async ({ body }) => {
        const { runId } = parseConfig(body, checkRequestSchema, 'run')
        return inTurn(runId, async () => review.checkRun(runId, await readChain()))
      })
      server.post('/verdicts', async ({ body, socket }) => {
        const pack = parseConfig(body, verdictRequestSchema, 'verdict')
        socket.setTimeout(reviewMs(pack)) // the server ends a silent connection much sooner
        return inTurn(`${sealVerdict(pack).aepId} ${pack.signature}`, () => reviewAndSign(pack))
      })
      lists.serve(server, { keep, repeat })
      const signVerdict = (pack: VerdictRequest) => enqueue(() => reviewAndSign(pack))
      startMemberLoops({ keep, repeat }, { ...parts, config, chain, log, review, readChain, enqueue, signVerdict })
    }
    const url = await serve(server, config.listen)
    const feeds = [fiatOrders, payoutRuns ?? []]
      .flat()
      .flatMap(contract => providers.map(provider => feedOf(chainId, contract, provider)))
    log.info({ url, account: account.address, feeds }, 'member serves')
    return { url, address: account.address }
  })
}
