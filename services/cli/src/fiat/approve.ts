import { existsSync } from 'node:fs'
import { amountText, assetAt } from '@nexus/cover/onchain/asset'
import { csvText } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { currencyDecimals, moneyText } from '@nexus/payments/currency'
import { planApproval } from '@nexus/payments/fiat-bridge/approve-orders'
import { ordersAt } from '@nexus/payments/fiat-bridge/contract'
import { currencyCode } from '@nexus/payments/fiat-bridge/order'
import { nextPartName, type OrderFile, readOrderFile } from '@nexus/payments/fiat-bridge/order-file'
import { findingText } from '@nexus/payments/finding'
import { countNames } from '@nexus/payments/name-check'
import { journalOrders } from '@nexus/payments/payouts/journal'
import { reviewOrderFile } from '@nexus/payments/payouts/review-file'
import { reviewWarnings } from '@nexus/payments/review/review'
import { maskAccount } from '@nexus/payments/same-person'
import { readTemplate } from '@nexus/payments/template'
import { ledgerOptions } from '../pay/fields.ts'
import { namesText, now, writePrivate } from '../pay/shared.ts'
import { flag, optional } from '../shared/fields.ts'
import { readJson, requireAbsent } from '../shared/files.ts'
import { type Row, rows } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'
import { vaultOptions } from './fields.ts'
import { changeRows, planChanges, readOrderChanges, signChanges } from './payee-changes.ts'
import { type Known, openRegister, withProgramme } from './shared.ts'

const MAX_SHOWN = 20

/** Whom the orders pay, by the approver's own copy of the vault. */
function listOf(orders: OrderFile['orders'], known: readonly Known[]) {
  const byPayee = new Map(known.map(one => [one.payee, one]))
  const byPerson = Map.groupBy(known, ({ person }) => person)
  return orders.map(({ orderId, order }) => {
    const { person = '', name = '', listedName = '', to = '', at = '' } = byPayee.get(order.payee) ?? {}
    const before = byPerson.get(person)?.findLast(one => one.at < at && one.to !== to)
    return {
      orderId,
      person,
      name: name || listedName,
      to: maskAccount(to),
      amount: order.amount,
      currency: currencyCode(order.currency),
      change: before ? `another number than ${maskAccount(before.to)} before` : '',
    }
  })
}

/** Those whose number changed come first, because they need the second person most. */
const listText = (list: ReturnType<typeof listOf>): Row[] => [
  ...list
    .toSorted((a, b) => Number(b.change !== '') - Number(a.change !== ''))
    .slice(0, MAX_SHOWN)
    .map(({ name, to, amount, currency, change }): Row => {
      const money = moneyText(amount, currency)
      return [name, change ? `${to}, ${money}: ${change}` : `${to}, ${money}`]
    }),
  ...(list.length > MAX_SHOWN ? [['', `and ${list.length - MAX_SHOWN} more: add --people FILE`] as const] : []),
]

/** The page for staff reads it too. */
const tableOf = (list: ReturnType<typeof listOf>): string =>
  csvText([
    ['ID', 'Name', 'Number', 'Amount', 'Currency', 'Changed', 'Order'],
    ...list.map(({ person, name, to, amount, currency, change, orderId }) => [
      person,
      name,
      to,
      unscaleDecimal(amount, currencyDecimals(currency)),
      currency,
      change,
      orderId,
    ]),
  ])

export const approve = transaction({
  description: 'Approve orders that another person signed: their money goes into escrow, and the provider can pay',
  example: 'orders.json',
  args: { file: optional('file', 'File from `nexus fiat order`') },
  options: {
    people: optional('file', 'New table (CSV) of whom it pays, for you and for the page for staff'),
    template: optional('name', 'How the provider pays, as for `nexus fiat order`, if a rule asks about the provider'),
    payees: flag('In place of a file: sign the heirs and changed numbers that wait. It sends no transaction'),
    initiator: optional('address', 'With --payees: the account that signs the orders of these people'),
    ledger: ledgerOptions.ledger,
    ...vaultOptions,
  },
  requires: ordersAt,
  async plan(input, deps) {
    const { file: name, people } = input
    if ((name === undefined) !== (input.payees === true))
      throw inputError('usage', 'give either the file from `nexus fiat order`, or --payees')
    if (name === undefined) return planChanges(input, deps)
    if (people) await requireAbsent(people)
    const file = readOrderFile(name, await readJson(name))
    const vault = await openRegister(input)
    const { network, account } = deps
    const { calls, orders: open } = await planApproval(network, { name, file, approver: account.address, vault })
    const [first] = open
    if (!first) return { calls: [], effects: { orders: 0 }, text: 'all orders of this file were sent already' }
    const template = input.template === undefined ? undefined : readTemplate(input.template)
    const review = await withProgramme(input, store =>
      reviewOrderFile({ store, vault, network }, { ...file, orders: open }, now(), template),
    )
    const { findings, exchange } = review
    if (findings.length > 0)
      throw inputError('not-allowed', `${name} cannot be approved. ${findings.map(findingText).join('. ')}`, {
        findings,
      })
    const changes = await readOrderChanges(input, vault, open)
    const cautions = reviewWarnings(review)
    if (existsSync(nextPartName(name))) cautions.push(`More orders follow: approve ${nextPartName(name)} too`)
    const list = listOf(open, vault.all())
    if (people) await writePrivate(people, tableOf(list))
    const warnings = list.filter(({ change }) => change !== '').length
    const names = countNames(open.map(({ order }) => vault.get(order.payee)?.nameCheck?.result))
    const sum = (field: 'assets' | 'amount') => open.reduce((total, { order }) => total + order[field], 0n)
    const asset = await assetAt(network, first.order.asset)
    return {
      calls,
      async before() {
        await signChanges(input, deps, changes)
        await withProgramme(input, store => journalOrders(store, open))
      },
      effects: {
        orders: open.length,
        assets: sum('assets'),
        amount: sum('amount'),
        names,
        exchange,
        cautions,
        ...(changes.length > 0 && { changes: changes.length }),
      },
      text: rows('Approve payment orders', [
        ['people', `${new Set(open.map(({ recipient }) => recipient.id)).size}`],
        ['they get', moneyText(sum('amount'), currencyCode(first.order.currency))],
        ['for', amountText(sum('assets'), asset)],
        ...(names.unchecked < open.length ? [['names at the bank', namesText(names)] as const] : []),
        ['rate', exchange ?? ''],
        ...(review.rules?.sentences ?? []).map(sentence => ['passes the rule', sentence] as const),
        ...cautions.map(caution => ['look at', caution] as const),
        ['provider', first.order.provider],
        ['signed by', first.recipient.initiator],
        ...(process.stderr.isTTY ? listText(list) : []), // logs must not name people
        ...changeRows(changes),
        ...(warnings > 0 ? [['look at', `${warnings} with another number than before: ask them`] as const] : []),
      ]),
    }
  },
})
