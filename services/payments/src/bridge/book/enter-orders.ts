import type { Asset } from '@nexus/actions/asset'
import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Template } from '../../formats/template.ts'
import { batchKey, dropBatch, recordOpened } from '../../payouts/record.ts'
import type { Vault, VaultEntry } from '../../people/vault/types.ts'
import { ledgerTables } from '../../store/ledger-tables.ts'
import type { KnownOrder } from '../../store/orders.ts'
import { TEXT_SUFFIX } from '../../transfers/paid-texts.ts'

export interface BridgeTerms {
  chainId: number
  contract: Hex
  payoutRuns?: Hex | undefined
  template: Template
  findAsset(address: Hex): Asset
}

const ERASED: VaultEntry = {
  person: '',
  name: '',
  to: '',
  bank: '',
  town: '',
  country: '',
  consent: '',
  by: '',
  at: '',
  salt: '0x',
}

/** Gives each order its one row in `payments`, under the ID that the provider knows: the desk's row, if there is one. Call it in a transaction. */
export function enterOrders(
  store: Store,
  vault: Pick<Vault, 'get'>,
  { findAsset, payoutRuns, ...terms }: BridgeTerms,
  orders: readonly KnownOrder[],
): void {
  const findRow = ({ orderId }: KnownOrder) =>
    store.get<{ id: string | null; state: string | null; batch: number; isOpened: number }>(
      'SELECT id, state, batch, isOpened FROM payout_orders LEFT JOIN payments ON id = paymentId WHERE orderId = ?',
      orderId,
    )
  const erased = new Set<Hex>()
  for (const known of orders) {
    const row = findRow(known)
    if (row?.state === 'imported') dropBatch(store, row.batch) // its money has left another way
    if (row?.id === null && row.isOpened === 1) erased.add(known.order.payee)
  }
  const people = { get: (payee: Hex) => (!erased.has(payee) && vault.get(payee)) || ERASED }
  for (const group of Map.groupBy(
    orders.filter(known => !findRow(known)?.id),
    batchKey,
  ).values()) {
    const [first] = group
    if (!first) continue
    const at = first.sentAt ?? new Date().toISOString()
    const contract = (first.line && payoutRuns) ?? terms.contract
    recordOpened(store, people, { ...terms, contract, orders: group, at, asset: findAsset(first.order.asset) })
  }
  for (const known of orders) renamePayment(store, `${findRow(known)?.id}`, known)
}

function renamePayment(store: Store, from: string, { orderId, paymentId: to }: KnownOrder): void {
  if (from === to) return
  store.run("UPDATE payments SET id = ?, state = 'sent', reason = '' WHERE id = ?", to, from)
  store.run('UPDATE payments SET replaces = ? WHERE replaces = ?', to, from)
  store.run('UPDATE payout_orders SET paymentId = ?, isOpened = 1 WHERE orderId = ?', to, orderId)
  store.run('UPDATE sms SET id = ? WHERE id = ?', to + TEXT_SUFFIX, from + TEXT_SUFFIX)
  for (const { name, columns } of ledgerTables())
    if (columns.includes('payment')) store.run(`UPDATE ${name} SET payment = ? WHERE payment = ?`, to, from)
}
