import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyDecimals } from '../../formats/currency.ts'
import type { Money } from '../../formats/iso20022/answers.ts'
import type { BankSettings } from '../../formats/iso20022/settings.ts'
import { isBank, type Template } from '../../formats/template.ts'
import { type ImportRow, type Payment, paymentsOf, totalOf } from '../../store/ledger.ts'
import { groupsOf } from './transfers.ts'

export type Order = Payment & { settings: BankSettings }

/** The payments that this ledger sent to banks. */
export interface Orders {
  /** Accounts from which it paid. */
  accounts: ReadonlySet<string>
  find(id: string): Order | null
  /** All payments from an account, with the time when their file was written. */
  from(account: string): (Order & { sentAt: string })[]
  /** Payments of a file, or of one group in it, by the IDs that the file gave them. */
  under(message: string, group: string | null): Order[]
  /** The payments of a group that the bank booked as one sum: none if the sum is another one, null if the group is not ours. */
  bookedAs(group: string, sum: Money): Order[] | null
}

/** Answers after which a payment may never have been in the sum of its group. */
const LEFT_OUT = ['refused', 'file refused', 'declined']

export function bankOrders(store: Store): Orders {
  const imports = new Map(
    store.all<ImportRow>('SELECT * FROM imports WHERE sentAt IS NOT NULL').flatMap(({ number, template, sentAt }) => {
      const settings = JSON.parse(template) as Template // written by `importPeople`
      return isBank(settings) ? [[number, { settings, sentAt: sentAt ?? '' }] as const] : []
    }),
  )
  const withSettings = (payment: Payment | undefined): Order | null => {
    const found = payment && payment.part !== null ? imports.get(payment.import) : undefined
    return payment && found ? { ...payment, settings: found.settings } : null
  }
  const find = (id: string) => withSettings(store.get<Payment>('SELECT * FROM payments WHERE id = ?', id))

  const sentOf = (number: number) => paymentsOf(store, number).filter(({ part }) => part !== null)

  let groups: Map<string, string[]> | undefined
  const allGroups = () => {
    groups ??= new Map(
      [...imports].flatMap(([number, { settings }]) => {
        const sent = sentOf(number)
        return [...Map.groupBy(sent, ({ part }) => part).values()].flatMap(inFile =>
          [...groupsOf(inFile, settings.currency)].map(([group, all]) => [group, all.map(({ id }) => id)] as const),
        )
      }),
    )
    return groups
  }
  const under: Orders['under'] = (message, group) =>
    [...allGroups()]
      .filter(([id]) => (group === null ? id.startsWith(`${message}-`) : id === group))
      .flatMap(([, ids]) => ids.flatMap(id => find(id) ?? []))
  return {
    accounts: new Set([...imports.values()].map(({ settings }) => settings.debtor.account)),
    find,
    from: account =>
      [...imports]
        .filter(([, { settings }]) => settings.debtor.account === account)
        .flatMap(([number, about]) => sentOf(number).map(payment => ({ ...payment, ...about }))),
    under,
    bookedAs(group, { amount, currency }) {
      const all = under('', group)
      if (all.length === 0) return null
      const isSum = (some: readonly Order[]) =>
        some[0]?.settings.currency === currency &&
        trimDecimal(amount) === trimDecimal(unscaleDecimal(totalOf(some), currencyDecimals(currency)))
      const paid = all.filter(({ answer }) => !LEFT_OUT.includes(answer))
      return [paid, all].find(isSum) ?? []
    },
  }
}
