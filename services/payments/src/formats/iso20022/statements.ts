import { scaleDecimal } from '@nexus/kit/decimal'
import { excerpt, Refusal } from '@nexus/kit/refusal'
import { currencyDecimals, moneyText } from '../currency.ts'
import type { Balance, Money, StatementHead } from './answers.ts'

/** A statement, or a page of one, in the currency's smallest unit. */
export interface Statement extends StatementHead {
  currency: string
  from: string
  to: string
  start: bigint
  end: bigint
  /** Of all entries. */
  sum: bigint
  pages: Set<string>
}

export const unitsOf = ({ amount, currency }: Money): bigint => scaleDecimal(amount, currencyDecimals(currency))
export const signed = ({ isCredit, money }: { isCredit: boolean; money: Money }): bigint =>
  isCredit ? unitsOf(money) : -unitsOf(money)

export const notAStatement = (what: string) =>
  new Refusal('no-statement', `this is ${what}: give the statements of the account (camt.053)`)

/**
 * Finds out which statements are the same. Banks use their numbers again, each day even, so the balances and days count too.
 * @returns a function that gives the statement, or null if all its entries were counted before
 */
export function statementBook() {
  const known = new Map<string, Statement>()
  return {
    all: () => [...known.values()],
    /** @throws Refusal `no-statement` */
    take(head: StatementHead): Statement | null {
      const { account, id, sequence, page, opening, closing } = head
      if (!opening || !closing) throw notAStatement('a notification (camt.054), or a statement without balances')
      const key = JSON.stringify([account, id, sequence, opening, closing])
      const found = known.get(key) ?? newStatement(head, opening, closing)
      known.set(key, found)
      if (found.pages.has(page)) return null
      found.pages.add(page)
      return found
    },
  }
}

const newStatement = (head: StatementHead, opening: Balance, closing: Balance): Statement => ({
  ...head,
  currency: closing.money.currency,
  from: opening.date,
  to: closing.date,
  start: signed(opening),
  end: signed(closing),
  sum: 0n,
  pages: new Set(),
})

/** In the order in which they were made. */
export const inOrder = (all: readonly Statement[]): Statement[] =>
  all.toSorted(
    (a, b) =>
      a.from.localeCompare(b.from) ||
      Number(a.sequence) - Number(b.sequence) ||
      Number(a.page) - Number(b.page) ||
      a.id.localeCompare(b.id),
  )

/** Statements whose entries do not lead from one balance to the other, or between which one is missing. */
export function gapsIn(sorted: readonly Statement[]): string[] {
  const steps = sorted.slice(1).map(({ sequence }, place) => Number(sequence) - Number(sorted[place]?.sequence))
  // Some banks count the statements of all accounts together: then no step is 1.
  const isCounted = steps.length === 1 || steps.includes(1)
  return sorted.flatMap(({ id, from, to, currency, start, end, sum }, place) => {
    const text = (units: bigint) => moneyText(units, currency)
    const next = sorted[place + 1]
    const isMissing = next && (next.start !== end || (isCounted && (steps[place] ?? 0) > 1))
    return [
      ...(start + sum === end
        ? []
        : [
            `statement ${excerpt(id)} of ${from}: its entries lead to ${text(start + sum)} instead of ${text(end)}. Download it again, with all its pages`,
          ]),
      ...(isMissing ? [`a statement is missing between ${to} and ${next.from}: download it too`] : []),
    ]
  })
}
