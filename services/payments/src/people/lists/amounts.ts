import { scaleDecimal } from '@nexus/kit/decimal'
import { Refusal } from '@nexus/kit/refusal'
import { findProposal, proposing } from '@nexus/kit/tables/ask-once'
import { markOf } from '@nexus/kit/tables/list-amounts'
import type { DecimalMark } from '@nexus/kit/tables/numbers'
import { currencyDecimals, moneyText, readUnits } from '../../formats/currency.ts'
import { splitAmount } from '../../formats/currency-signs.ts'
import { isBank, type Template } from '../../formats/template.ts'
import { Question } from './question.ts'

/** Most people get one of a few amounts. */
const MAX_AMOUNTS = 1_000

/**
 * Reads amounts exactly; gives a text that says what is wrong with the others.
 * @param lines each amount of the list, with its first row
 * @throws Refusal if the decimal mark is not clear
 */
export function amountReader(
  lines: ReadonlyMap<string, number>,
  template: Template,
  given: DecimalMark | undefined,
): (text: string, multiplier: string) => bigint | string {
  const { currency } = template
  const { maxAmount } = isBank(template) ? template : template.file
  const decimals = currencyDecimals(currency)
  const max = maxAmount === undefined ? null : scaleDecimal(maxAmount, decimals)
  const cells = [...lines]
    .map(([text, line]) => ({ value: splitAmount(text, currency).number, line }))
    .filter(({ value }) => /^[\d.,' ]+$/.test(value))
  // 4,500 can only be 4500 in a currency without thousandths.
  const hasOnlyGroups = decimals < 3 && cells.every(({ value }) => /^([\d' ]+|\d{1,3}(,\d{3})+)$/.test(value))
  const mark = given ?? (hasOnlyGroups ? '.' : findMark(cells))
  const thousands = new RegExp(`^[1-9]\\d{0,2}[${mark}]\\d{3}$`)
  const read = (text: string) => {
    const amount = readUnits(text, currency, mark)
    if (amount === 'no-number') return text === '' ? 'the amount is missing' : 'the amount is no number'
    if (amount === 'too-exact')
      return `the amount has more than ${decimals} decimals, which ${currency} does not have: round it`
    // One mistyped 45,00 must not turn each 4,500 into 4.50.
    if (given === undefined && decimals < 3 && thousands.test(splitAmount(text, currency).number))
      return `"${mark}" can mark thousands here, and marks decimals in other rows: write the amount without it`
    return amount > 0n ? amount : 'the amount must be above zero'
  }
  const amounts = new Map<string, bigint | string>()
  return (text, multiplier) => {
    const base = amounts.get(text) ?? read(text)
    if (amounts.size < MAX_AMOUNTS) amounts.set(text, base)
    const amount = typeof base === 'string' || multiplier === '' ? base : multiply(base, multiplier, currency)
    if (typeof amount === 'string' || max === null || amount <= max) return amount
    return `the provider pays at most ${moneyText(max, currency)} at once`
  }
}

export const MULTIPLIER = /^(?!0*(?:[.,]0*)?$)(\d+)(?:[.,](\d{1,2}))?$/

function multiply(amount: bigint, multiplier: string, currency: string): bigint | string {
  const [, whole, fraction = ''] = MULTIPLIER.exec(multiplier) ?? []
  if (whole === undefined) return 'the multiplier must be a number above zero, with at most two decimals'
  const hundredths = amount * BigInt(whole + fraction.padEnd(2, '0'))
  return hundredths % 100n === 0n ? hundredths / 100n : `the multiplier gives more decimals than ${currency} has`
}

function findMark(cells: readonly { value: string; line: number }[]): DecimalMark {
  try {
    return markOf(cells, 'amount')
  } catch (cause) {
    if (!(cause instanceof Refusal)) throw cause
    const { code, message, details } = cause
    const remedy = { name: 'decimalMark', value: true, isAlternative: true } as const
    const question = new Question({ about: 'decimalMark', code, message, choices: ['.', ','] }, [remedy], '', details)
    throw proposing(question, () => findProposal(cause))
  }
}
