/** Cash in the fiat bridge and the payment committee. Each reads the signed lists and reports in its own folder, and reconciles them itself. */

import { existsSync, readdirSync, statSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { decodeText } from '@nexus/kit/tables/text'
import type { Store } from '@nexus/runtime/database/sqlite'
import { REPORT_DAYS, readVoucherAccount, voucherAccount } from '../../formats/cash/account.ts'
import { type CashDocument, documentId, MAX_DOCUMENT_BYTES, readDocument } from '../../formats/cash/documents.ts'
import { currencyCode, type Order } from '../../formats/orders/order.ts'
import { voucherPayee } from '../../people/vault/entry.ts'
import { hear } from '../../store/heard.ts'
import { type KnownOrder, ordersIn } from '../../store/orders.ts'
import { type Exchange, type ProviderAnswers, providerAnswers } from '../rail/provider-answers.ts'
import type { Rail } from '../rail/rail.ts'
import { recordOutcome } from './answers.ts'
import { type Outcome, reconcileList } from './reconcile.ts'

interface Proofs {
  /** By the payee that an order names. */
  vouchers: Map<Hex, { account: string; outcome: Outcome }>
  problems: number
}

/** @returns null if it is no signed document */
function readProof(file: string): CashDocument | null {
  const info = statSync(file)
  if (!info.isFile() || info.size > MAX_DOCUMENT_BYTES) return null
  try {
    return readDocument(decodeText(readLimited(file)))
  } catch (error) {
    if (error instanceof NexusError) return null
    throw error
  }
}

function readProofs(files: readonly string[]): Proofs {
  const documents = files.flatMap(file => readProof(file) ?? [])
  const proofs: Proofs = { vouchers: new Map(), problems: files.length - documents.length }
  const reports = documents.filter(one => one.format === 'nexus-cash-report/1')
  for (const list of documents.filter(one => one.format === 'nexus-cash-list/1')) {
    const id = documentId(list)
    const { outcomes, problems } = reconcileList(
      list,
      reports.filter(one => one.list === id && one.key === list.phone),
    )
    proofs.problems += problems.length
    for (const [index, outcome] of outcomes.entries()) {
      const account = voucherAccount(id, list, index + 1)
      proofs.vouchers.set(voucherPayee(account), { account, outcome })
    }
  }
  return proofs
}

function findMismatch(order: Order, account: string): string | null {
  const terms = readVoucherAccount(account)
  if (!terms) return 'the account is no voucher'
  if (terms.amount !== order.amount || terms.currency !== currencyCode(order.currency))
    return 'the voucher has another amount'
  return order.answerBy < terms.minAnswerBy ? `the voucher must expire ${REPORT_DAYS} days before the order` : null
}

/** The rail of a bridge, and the answers for a member of the committee. */
export function voucherRail(store: Store, exchange: Exchange): Rail & ProviderAnswers {
  const folder = path.join(exchange.folder, 'out')
  let version = ''
  let proofs = readProofs([])
  /** The payment of the one order that each voucher reimburses. */
  const claims = new Map<string, string>()
  const answers = providerAnswers(store, { ...exchange, paymentFor: account => claims.get(account) })
  const stateOf = ({ paymentId }: KnownOrder) =>
    store.get<{ state: string }>('SELECT state FROM payments WHERE id = ?', paymentId)?.state

  function readFolder(): void {
    const names = existsSync(folder) ? readdirSync(folder).filter(name => /^[^.].*\.(json|txt)$/i.test(name)) : []
    const files = names.map(name => path.join(folder, name))
    const current = files.map(file => `${file} ${statSync(file, { bigint: true }).ctimeNs}`).join()
    if (current !== version) proofs = readProofs(files)
    version = current
  }

  /** INV-CASH-5: the order that has got furthest keeps its voucher, and any other is refused. */
  function answerOrders(): void {
    const { paid = [], other = [] } = Object.groupBy(ordersIn(store, 'sent'), one =>
      stateOf(one) === 'paid' ? 'paid' : 'other',
    )
    claims.clear()
    for (const known of [...ordersIn(store, 'paid'), ...paid, ...other]) {
      const voucher = proofs.vouchers.get(known.order.payee)
      if (!voucher) continue
      const { paymentId } = known
      const reason = claims.has(voucher.account)
        ? 'another order has this voucher'
        : findMismatch(known.order, voucher.account)
      if (reason === null) claims.set(voucher.account, paymentId)
      if (stateOf(known) === undefined) continue
      const outcome: Outcome = reason === null ? voucher.outcome : { kind: 'unpaid', reason }
      // A bank must repeat a refusal before money goes back. A phone's signed one is final already.
      if (recordOutcome(store, paymentId, outcome) && outcome.kind === 'unpaid')
        hear(store, paymentId, { said: 'refused', source: 'signature of the cell', reason: outcome.reason })
    }
  }

  return {
    name: 'cash',
    currency: exchange.template.currency,
    expect: answers.expect,
    ask: answers.ask,
    check: ({ to }) => (readVoucherAccount(to) ? null : 'the account is no voucher'),
    checkOrder: (order, { to }) => findMismatch(order, to),
    isReady: ({ payee }) => proofs.vouchers.has(payee),
    async send(transfers) {
      store.atomically(() => {
        for (const { id, amount } of transfers) answers.expect({ id, amount })
      })
    },
    refresh() {
      readFolder()
      store.atomically(answerOrders)
      return proofs.problems + answers.refresh()
    },
  }
}
