import { csvText } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds } from '@nexus/kit/time'
import { currencyDecimals } from '@nexus/payments/currency'
import { knownOrders } from '@nexus/payments/fiat-bridge/known-orders'
import { currencyCode } from '@nexus/payments/fiat-bridge/order'
import { followOrders } from '@nexus/payments/payouts/follow'
import { count, lines, now, writePrivate } from '../pay/shared.ts'
import { requireAbsent } from '../shared/files.ts'
import { type LookOptions, look } from '../shared/look.ts'
import { emit } from '../shared/output.ts'
import { openRegister, type VaultOptions, vaultOf, withProgramme } from './shared.ts'

/** The answer for a person who asks. */
const WORDS = {
  none: '',
  open: 'The payment will be sent soon',
  sent: 'The payment is on the way',
  paid: 'Paid',
  returned: 'The payment did not arrive: check the account',
  late: 'The payment is late: we are waiting for the bank',
}

/** Shows what became of the orders whose payees are in the vault. */
export async function show(options: LookOptions & VaultOptions & { out?: string; ledger?: string }): Promise<void> {
  const vault = options.ledger === undefined ? vaultOf(options) : await openRegister(options)
  if (options.out) await requireAbsent(options.out)
  const orders = await look(options, async network => {
    if (options.ledger !== undefined)
      await withProgramme(options, store => followOrders({ store, vault, network }, now()))
    return knownOrders(network)
  })
  const replaced = new Set(orders.map(({ order }) => order.replaces))
  const found = orders.flatMap(one => {
    const known = vault.get(one.order.payee)
    return known && !replaced.has(one.orderId) ? [{ ...one, person: known.person }] : []
  })
  const states = Object.fromEntries(
    [...Map.groupBy(found, ({ state }) => state)].map(([state, { length }]) => [state, length]),
  )
  const late = found.filter(({ isLate }) => isLate).length
  if (options.out) {
    const rows = found.map(({ orderId, code, person, order, state, isLate }) => {
      const currency = currencyCode(order.currency)
      const amount = unscaleDecimal(order.amount, currencyDecimals(currency))
      return [
        person,
        amount,
        currency,
        state,
        formatUtcSeconds(order.answerBy),
        WORDS[isLate ? 'late' : state],
        orderId,
        code,
      ]
    })
    await writePrivate(
      options.out,
      csvText([['ID', 'Amount', 'Currency', 'State', 'Answer by', 'What to say', 'Order', 'Receipt'], ...rows]),
    )
  }
  emit(options.json === true, { states, late, out: options.out ?? null }, () =>
    lines(
      Object.entries(states)
        .map(([state, n]) => `${n.toLocaleString('en')} ${state}`)
        .join(', ') || 'no orders',
      late > 0 && `${count(late, 'payment')} late: tell these people. Add --out FILE for a list`,
    ),
  )
}
