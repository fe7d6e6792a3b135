import { canonicalJson } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Vault } from '../../people/vault/types.ts'
import { orderOfPayment } from '../../store/orders.ts'
import { railView } from '../../store/transfers.ts'
import { type Exchange, fileRail } from '../../transfers/rail/files.ts'
import type { Rail } from '../../transfers/rail/rail.ts'
import { type BridgeTerms, enterOrders } from './enter-orders.ts'

/** Pays by files, and keeps its payments in the book. */
export function bookRail(store: Store, vault: Vault, terms: BridgeTerms, exchange: Exchange): Rail {
  const { template, purpose } = exchange
  const text = canonicalJson(template)
  const findLayout = () =>
    store.get<{ number: number }>('SELECT number FROM transfer_layouts WHERE template = ?', text)?.number
  if (findLayout() === undefined)
    store.run(
      'INSERT INTO transfer_layouts (number, wording, template, currency) SELECT coalesce(max(number), 0) + 1, ?, ?, ? FROM transfer_layouts',
      purpose,
      text,
      template.currency,
    )
  const layout = Number(findLayout())
  return fileRail(railView(store), exchange, payments => {
    enterOrders(
      store,
      vault,
      terms,
      payments.flatMap(({ id }) => orderOfPayment(store, id) ?? []),
    )
    for (const { id, part, country, amount } of payments) {
      store.run('UPDATE payments SET amount = ? WHERE id = ?', `${amount}`, id) // answers are compared with it
      store.run(
        'INSERT INTO transfers (id, layout, row, part, destination) SELECT ?, ?, coalesce(max(row), 0) + 1, ?, ? FROM transfers WHERE layout = ?',
        id,
        layout,
        part,
        country && `${country}00`,
        layout,
      )
    }
  })
}
