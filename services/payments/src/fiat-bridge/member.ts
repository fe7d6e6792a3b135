import { existsSync } from 'node:fs'
import { publishedMigration } from '@nexus/evidence/relayer/publish/ledger'
import { signReport } from '@nexus/evidence/relayer/signatures'
import type { Hex } from '@nexus/kit/canonical'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { connectChain, headOf, requireChainId } from '@nexus/runtime/chain'
import { parseConfig } from '@nexus/runtime/config'
import { followMigration } from '@nexus/runtime/follow'
import { startService } from '@nexus/runtime/frame'
import { openKey } from '@nexus/runtime/keystore'
import { createLog, errorFields, type Log } from '@nexus/runtime/log'
import { createMetrics } from '@nexus/runtime/metrics'
import { createRegistry, registryMigration } from '@nexus/runtime/registry'
import { createServer } from '@nexus/runtime/server'
import type { Store } from '@nexus/runtime/sqlite'
import { voucherRail } from '../cash/rail.ts'
import { currencyDecimals } from '../currency.ts'
import { paymentFeesMigration } from '../fees.ts'
import { heardDetailsMigration, heardMigration } from '../heard.ts'
import { wholeFileMigration } from '../iso20022/whole-file.ts'
import { ledgerMigrations } from '../ledger.ts'
import { createBook } from '../legacy/single-orders/follow.ts'
import { listBlobsMigration } from '../list-store/blobs.ts'
import { openMemberLists } from '../list-store/member.ts'
import { signedDecisionSchema } from '../payees/decision-message.ts'
import { createDecisionInbox } from '../payees/member-decisions.ts'
import { paysVouchers, readTemplate } from '../template.ts'
import { type Answers, aepIdOf, answersSchema, reportOf } from './answers.ts'
import { bookMigration, orderOf } from './book.ts'
import type { Running } from './bridge.ts'
import type { Reply } from './committee.ts'
import type { MemberConfig } from './config.ts'
import { openDatabase } from './database.ts'
import { openDelivery } from './delivery.ts'
import {
  answerFilesMigration,
  answerVersionsMigration,
  listPayments,
  type ProviderAnswers,
  providerAnswers,
} from './files.ts'
import { currencyCode, feedOf } from './order.ts'
import { paymentIndexesMigration } from './provider-answers.ts'
import { runsMigration } from './runs/tables.ts'

const signedMigration = `
  CREATE TABLE signed_answers (feed_id TEXT NOT NULL, sequence INTEGER NOT NULL, aep_id TEXT NOT NULL, PRIMARY KEY (feed_id, sequence)) STRICT`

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
    if (!found) return [orderId]
    applyDecision?.(orderId, found.paymentId)
    const { kind } = seen.ask(found.paymentId)
    // A "paid" is corrected only by what the bank or two people said since. Silence is not enough.
    if (found.state === 'paid') return !isPaid && kind === 'refused' ? [] : [orderId]
    if (found.state !== 'sent') return [orderId]
    const isRight = isPaid ? kind === 'paid' : kind === 'refused' || (kind === 'unknown' && unpaid.has(orderId))
    return isRight ? [] : [orderId]
  })
}

/** Remembers what is signed under a number: two packs with one number cost the bond. @returns whether this one may be signed */
export function claimSequence(store: Store, answers: Answers): boolean {
  const { feedId, sequence } = answers
  store.run('INSERT OR IGNORE INTO signed_answers VALUES (?, ?, ?)', feedId, sequence, aepIdOf(answers))
  const signed = store.get<{ aep_id: Hex }>(
    'SELECT aep_id FROM signed_answers WHERE feed_id = ? AND sequence = ?',
    ...[feedId, sequence],
  )
  return signed?.aep_id === aepIdOf(answers)
}

/** Order IDs of a file that people keep. It is read each time, so that they need not restart anything. */
const unpaidIn = (file: string | undefined): Set<string> =>
  new Set(file !== undefined && existsSync(file) ? readLimited(file).toString().toLowerCase().split(/\s+/) : [])

/** Signs answers on orders for the payment committee, after it has looked at the answers of the provider's bank itself. */
export async function startMember(config: MemberConfig, deps: { log?: Log } = {}): Promise<Running> {
  const { log = createLog('fiat-member', config.logLevel) } = deps
  const { chainId, fiatOrders, registry: registryAddress, fromBlock } = config.chain
  const { account, signDigest } = await openKey(config.account)
  return startService({ log }, async ({ life, keep, repeat, serve }) => {
    const store = keep(
      'database',
      openDatabase(config, `member_${account.address.toLowerCase()}`, memberMigrations, log),
    )
    const lists = openMemberLists(config, { store, account, log })
    const chain = connectChain(config.chain, undefined, { log })
    await requireChainId(chain)
    const registry = createRegistry(chain, store, { address: registryAddress, fromBlock, log })
    const providers = config.providers.map(({ address }) => address)
    const book = createBook(chain, store, { address: fiatOrders, fromBlock, providers })
    const seen = new Map(
      config.providers.map(({ address, payments }) => {
        const { folder } = payments
        const template = readTemplate(payments.template)
        const delivery = openDelivery(payments, log)
        life.add('delivery', () => delivery.close())
        const openAnswers = paysVouchers(template) ? voucherRail : providerAnswers
        const answers = openAnswers(store, { template, purpose: 'checked', folder })
        return [feedOf(chainId, fiatOrders, address), { answers, delivery, folder }]
      }),
    )

    const decisions = createDecisionInbox(
      store,
      { client: chain.client, chainId, contract: fiatOrders },
      config.officers,
    )
    const readChain = async () => {
      await registry.sync()
      await book.sync(await headOf(chain))
    }
    const sign = async (answers: Answers): Promise<Reply> => {
      const answered = seen.get(answers.feedId)
      if (!answered)
        throw inputError('unknown-provider', 'this member does not check that provider', { feedId: answers.feedId })
      await readChain()
      const asked = answers.answers.flatMap(({ orderId }) => orderOf(store, orderId) ?? [])
      await listPayments(
        answered.folder,
        asked.map(({ paymentId, order: { amount, currency } }) => ({
          id: paymentId,
          amount: unscaleDecimal(amount, currencyDecimals(currencyCode(currency))),
        })),
      )
      await answered.delivery.exchange()
      const unconfirmed = unconfirmedOf(store, answered.answers, answers, unpaidIn(config.unpaidFile), decisions.apply)
      if (unconfirmed.length > 0) return { unconfirmed }
      const version = registry.configuration()?.version
      if (version === undefined) throw inputError('no-committee', 'no committee is in force', {})
      // the number is used: whoever asks needs another one
      if (!claimSequence(store, answers)) return { unconfirmed: answers.answers.map(({ orderId }) => orderId) }
      const report = reportOf(answers, version)
      log.info({ aepId: report.aepRoot, answers: answers.answers.length }, 'answers confirmed')
      return { signature: await signReport({ chainId, registry: registryAddress }, report, signDigest) }
    }
    /** One after the other: they share the database. The first takes longest, and nobody waits for it yet. */
    let last: Promise<unknown> = readChain().catch(error => log.warn(errorFields(error), 'the chain is read later'))
    const underWay = new Map<Hex, Promise<Reply>>()
    const server = createServer(log, createMetrics('nexus_fiat_member'), {
      tls: config.tls,
      mostBodyBytes: 2_000_000,
      requestTimeoutMs: 10_000,
      mostConnections: 64,
      readiness: () => ({ ready: true, account: account.address }),
    })
    server.post('/answers', async ({ body }) => {
      const answers = parseConfig(body, answersSchema, 'answers')
      const aepId = aepIdOf(answers)
      // A bridge that got no reply in time asks again. This must not make more work.
      const known = underWay.get(aepId)
      if (known) return known
      const work = last.then(() => sign(answers)).finally(() => underWay.delete(aepId))
      underWay.set(aepId, work)
      last = work.catch(() => {})
      return work
    })
    server.post('/decisions', async ({ body }) => {
      const signed = parseConfig(body, signedDecisionSchema.array().max(1_000), 'decisions')
      const work = last.then(readChain).then(() => decisions.receive(signed))
      last = work.catch(() => {})
      await work
      return {}
    })
    if (config.chain.payoutRuns) lists.serve(server, { keep, repeat })
    const url = await serve(server, config.listen)
    log.info({ url, account: account.address, feeds: [...seen.keys()] }, 'member serves')
    return { url, address: account.address }
  })
}
