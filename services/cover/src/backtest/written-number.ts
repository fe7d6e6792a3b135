import { findTwoReadings } from '@nexus/kit/decimal'
import { Refusal } from '@nexus/kit/refusal'
import { type DecimalMark, decimalMarkOf, plainNumber } from '@nexus/kit/tables/numbers'

type Refuse = (problem: string) => Error

/** One number as people type it, such as `12,5` or `1 200.50`, as exact decimal text. What can be two numbers is refused. */
export function writtenNumber(text: string, refuse: Refuse, mark: DecimalMark = markOf(text, refuse)): string {
  const readings = mark === '.' && findTwoReadings(text)
  if (readings) throw refuse(`"${text}" can be ${readings.join(' or ')}: write it so`)
  const number = plainNumber(text, mark)
  if (number === null) throw refuse(`"${text}" is not a number such as 60 or 12.5`)
  return number
}

function markOf(text: string, refuse: Refuse): DecimalMark {
  try {
    return decimalMarkOf([{ value: text, line: 1 }])
  } catch (error) {
    throw error instanceof Refusal ? refuse(error.message.replace(/^line 1: /, '')) : error
  }
}

/** Of amounts of money: three digits after a comma are thousands, since no amount is written with three decimals. */
export function moneyMarkOf(amounts: readonly string[]): DecimalMark {
  try {
    return decimalMarkOf(amounts.map(value => ({ value, line: 0 })))
  } catch (error) {
    if (error instanceof Refusal) return '.'
    throw error
  }
}
