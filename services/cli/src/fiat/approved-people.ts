/** Whom the orders pay, by the approver's own copy of the vault. */
import { csvText, spreadsheetLines } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals, moneyText } from '@nexus/payments/formats/currency'
import { countNames, type NameResult } from '@nexus/payments/formats/name-check'
import { currencyCode } from '@nexus/payments/formats/orders/order'
import { maskAccount } from '@nexus/payments/formats/same-person'
import type { OpenVault } from '@nexus/payments/people/vault/vault'
import type { DraftOrder } from '@nexus/payments/store/batches'
import type { Row } from '../shared/output.ts'

const MAX_SHOWN = 20
const ROWS_AT_ONCE = 2_000

function* eachPerson(orders: Iterable<DraftOrder>, vault: OpenVault) {
  for (const { orderId, order } of orders) {
    const { person = '', name = '', listedName = '', to = '', at = '', nameCheck } = vault.get(order.payee) ?? {}
    const before = vault.entries(person).findLast(one => one.at < at && one.to !== to)
    yield {
      orderId,
      person,
      name: name || listedName,
      nameResult: nameCheck?.result,
      to: maskAccount(to),
      amount: order.amount,
      currency: currencyCode(order.currency),
      change: before ? `another number than ${maskAccount(before.to)} before` : '',
    }
  }
}

/** Those whose number changed are shown first, because they need the second person most. */
export function describePeople(orders: Iterable<DraftOrder>, vault: OpenVault) {
  const changed: Row[] = []
  const others: Row[] = []
  const results: (NameResult | undefined)[] = []
  for (const { name, nameResult, to, amount, currency, change } of eachPerson(orders, vault)) {
    results.push(nameResult)
    if (change) changed.push([name, `${to}, ${moneyText(amount, currency)}: ${change}`])
    else if (others.length < MAX_SHOWN) others.push([name, `${to}, ${moneyText(amount, currency)}`])
  }
  const shown = [...changed, ...others].slice(0, MAX_SHOWN)
  if (results.length > MAX_SHOWN) shown.push(['', `and ${results.length - MAX_SHOWN} more: add --people FILE`])
  return { shown, warnings: changed.length, names: countNames(results) }
}

/** The page for staff reads it too. */
export function* peopleTable(orders: Iterable<DraftOrder>, vault: OpenVault): Generator<string> {
  yield csvText([['ID', 'Name', 'Number', 'Amount', 'Currency', 'Changed', 'Order']])
  const rows: string[][] = []
  for (const { person, name, to, amount, currency, change, orderId } of eachPerson(orders, vault)) {
    if (rows.length === ROWS_AT_ONCE) yield spreadsheetLines(rows.splice(0))
    rows.push([person, name, to, unscaleDecimal(amount, currencyDecimals(currency)), currency, change, orderId])
  }
  yield spreadsheetLines(rows)
}
