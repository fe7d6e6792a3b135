import type { Hex } from '@nexus/kit/canonical'
import { channelsOf } from '@nexus/runtime/alerts/channels'
import { openJournal } from '@nexus/runtime/alerts/journal'
import { createTeller } from '@nexus/runtime/alerts/teller'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { BridgeConfig } from '../formats/config/bridge.ts'
import { moneyText } from '../formats/currency.ts'
import { currencyCode } from '../formats/orders/order.ts'

type Notices = NonNullable<BridgeConfig['notices']>

interface Row {
  order_id: Hex
  state: 'paid' | 'returned'
  terms: string
  answer: string | null
  reason: string | null
}

const MAX_NAMED = 5

/** The event, in the words of a message. */
function kindOf({ state, answer }: Row): string {
  if (state === 'paid') return 'made'
  return answer === 'returned' ? 'returned by the bank' : 'refused or not sent'
}

/**
 * Tells the staff of a programme of each payment that was made, refused or returned. It names orders and no people.
 * @param balance what is left in the account, if the bank says so
 */
export function createNotices(
  store: Store,
  sender: string,
  config: Notices,
  balance: () => string | undefined,
): (now: number) => Promise<void> {
  const channels = channelsOf(config, 'Payments')
  const journal = openJournal(
    store,
    channels.map(({ name }) => name),
  )
  const teller = createTeller(journal, channels, { sender, pauseSeconds: config.pauseSeconds })

  const collect = (now: number) =>
    store.atomically(() => {
      const rows = store.all<Row>(
        `SELECT order_id, fiat_orders.state AS state, terms, answer, reason FROM fiat_orders LEFT JOIN payments ON id = payment_id
         WHERE fiat_orders.state IN ('paid', 'returned') AND NOT EXISTS
           (SELECT 1 FROM told_orders WHERE told_orders.order_id = fiat_orders.order_id AND told_orders.state = fiat_orders.state)
         ORDER BY order_id`,
      )
      for (const { order_id: orderId, state } of rows)
        store.run('INSERT INTO told_orders VALUES (?, ?)', orderId, state)
      for (const [kind, group] of Map.groupBy(rows, kindOf))
        journal.add({ kind, ...aboutOf(kind, group, balance()) }, now)
    })

  let collectedAt = 0
  return async now => {
    if (now - collectedAt >= config.pauseSeconds) {
      collect(now)
      collectedAt = now
    }
    await teller(now)
  }
}

function aboutOf(
  kind: string,
  rows: readonly Row[],
  balance: string | undefined,
): { subject: string; message: string } {
  const orders = rows.map(({ terms }) => JSON.parse(terms) as { amount: string; currency: Hex }) // by `addOrder`
  const sum = orders.reduce((total, { amount }) => total + BigInt(amount), 0n)
  const money = moneyText(sum, currencyCode(orders[0]?.currency ?? '0x')) // a provider has one currency
  const count = `${rows.length} payment${rows.length === 1 ? ' was' : 's were'}`
  const named = rows.slice(0, MAX_NAMED).map(({ order_id: id, reason }) => (reason ? `${id} (${reason})` : id))
  const more = rows.length > MAX_NAMED ? ` and ${rows.length - MAX_NAMED} more` : ''
  const orderText = kind === 'made' ? '' : `. Orders ${named.join(', ')}${more}`
  const left = balance === undefined ? '' : `. Left in the account: ${balance}`
  return { subject: `${rows.length}`, message: `${count} ${kind}: ${money}${orderText}${left}` }
}
