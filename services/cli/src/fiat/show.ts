import { csvText, spreadsheetLines } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds } from '@nexus/kit/time'
import { countConfirmed, readConfirmedSequence } from '@nexus/payments/desk/escrow'
import { currencyDecimals } from '@nexus/payments/formats/currency'
import { currencyCode } from '@nexus/payments/formats/orders/order'
import { type CurrentPayment, eachCurrentPayment } from '@nexus/payments/payouts/current'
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
  // The chain cannot tell one that is on its way from one that is held, or whose result is lost.
  sent: 'The provider has the order: we do not know yet whether it has paid',
  paid: 'Paid',
  returned: 'The payment did not arrive: check the account',
  claimed: 'The provider says that the payment did not arrive: the operators are checking that',
  late: 'The payment is late: we are waiting for the bank',
}

const HEADER = ['ID', 'Amount', 'Currency', 'State', 'Answer by', 'What to say', 'Order', 'Receipt']
const ROWS_AT_ONCE = 2_000

function toRow(person: string, { orderId, code, order, state, isLate, isClaimed }: CurrentPayment): string[] {
  const currency = currencyCode(order.currency)
  const amount = unscaleDecimal(order.amount, currencyDecimals(currency))
  return [
    person,
    amount,
    currency,
    state,
    formatUtcSeconds(order.answerBy),
    isClaimed && state === 'sent' ? WORDS.claimed : WORDS[isLate ? 'late' : state],
    orderId,
    code,
  ]
}

/** Shows what became of the orders whose payees are in the vault. */
export async function show(options: LookOptions & VaultOptions & { out?: string; ledger?: string }): Promise<void> {
  const vault = options.ledger === undefined ? vaultOf(options) : await openRegister(options)
  if (options.out) await requireAbsent(options.out)
  const { states, late, givenBack, confirmed, table } = await look(options, async network => {
    if (options.ledger !== undefined)
      await withProgramme(options, store => followOrders({ store, vault, network }, now()))
    const states: Record<string, number> = {}
    const table = [csvText([HEADER])]
    const rows: string[][] = []
    let late = 0
    let givenBack = 0
    for await (const one of eachCurrentPayment(network, vault)) {
      const known = vault.get(one.order.payee)
      if (!known) continue
      states[one.state] = (states[one.state] ?? 0) + 1
      if (one.isLate) late++
      if (one.isClaimed) givenBack++
      if (options.out && rows.push(toRow(known.person, one)) === ROWS_AT_ONCE)
        table.push(spreadsheetLines(rows.splice(0)))
    }
    if (rows.length > 0) table.push(spreadsheetLines(rows))
    // Only the bridge's book knows which orders a confirmation names before it is final.
    const { ledger: _, ...ofVault } = options
    const confirmed =
      vault.isOnBook && states['sent']
        ? await withProgramme(ofVault, async book => countConfirmed(book, await readConfirmedSequence(book, network)))
        : undefined
    return { states, late, givenBack, confirmed, table }
  })
  if (options.out) await writePrivate(options.out, table)
  emit(
    options.json === true,
    { states, late, ...(givenBack > 0 && { givenBack }), ...(confirmed && { confirmed }), out: options.out ?? null },
    () =>
      lines(
        Object.entries(states)
          .map(([state, n]) => `${n.toLocaleString('en')} ${state}`)
          .join(', ') || 'no orders',
        !!confirmed && `${count(confirmed, 'payment')} confirmed by the operators, and not final yet`,
        givenBack > 0 &&
          `${count(givenBack, 'payment')} given back by the provider: owed again only if the operators find that true`,
        late > 0 && `${count(late, 'payment')} late: tell these people. Add --out FILE for a list`,
      ),
  )
}
