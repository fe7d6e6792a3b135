/** How the vouchers of a list relate to earlier and later payments to the same households. */
import type { Store } from '@nexus/runtime/database/sqlite'
import { listTag } from '../../formats/cash/codes.ts'
import type { Issued } from './office.ts'

/** The numbers of open vouchers that replace a payment which was not refused after all. */
export const duplicateVouchers = (store: Store, list: string): number[] =>
  store
    .all<{ serial: number }>(
      `WITH RECURSIVE attempts (serial, earlier) AS (
         SELECT serial, replaces FROM cash_vouchers JOIN payments ON id = payment
         WHERE list = ? AND state = 'sent' AND replaces IS NOT NULL
         UNION ALL SELECT serial, replaces FROM attempts JOIN payments ON id = earlier WHERE replaces IS NOT NULL
       )
       SELECT DISTINCT serial FROM attempts JOIN payments ON id = earlier WHERE state <> 'refused' ORDER BY serial`,
      list,
    )
    .map(({ serial }) => serial)

/** A list cannot change, so only its cashier can stop a voucher. */
export const duplicateWarnings = (store: Store, { id, list }: Issued): string[] =>
  duplicateVouchers(store, id).map(
    number =>
      `${list.cell} must hand back voucher ${number} of list ${listTag(id)} before paying: its household may be paid already`,
  )

/** The approved import that retries each payment of a list, by the payment's ID. */
export const retryImports = (store: Store, list: string): Map<string, number> =>
  new Map(
    store
      .all<{ replaces: string; import: number }>(
        `SELECT replaces, import FROM payments
         WHERE state <> 'imported' AND replaces IN (SELECT payment FROM cash_vouchers WHERE list = ?)`,
        list,
      )
      .map(row => [row.replaces, row.import]),
  )
