import { scaleDecimal } from '@nexus/kit/decimal'
import { plainNumber } from '@nexus/kit/tables/numbers'
import { currencyDecimals } from '../../formats/currency.ts'
import { latinDigits } from '../../formats/letters.ts'
import { isArabicDecimal, splitAmount } from '../../people/lists/amounts.ts'

export interface Amounts {
  /** Either decimal mark will do: a wrong reading does not give the amount that was sent. */
  isAmount(text: string, units: string): boolean
  /** Null if the text is no amount of this currency, or can be read in two ways. */
  read(text: string): bigint | null
}

/** Reads amounts as providers print them. @param isSigned whether money that leaves may have a minus, as on a statement */
export function amountReader(currency: string, isSigned: boolean): Amounts {
  const decimals = currencyDecimals(currency)
  const withoutUnit = (text: string): string => {
    if (/^[-\d.,]*$/.test(text)) return text
    const { number, codes } = splitAmount(latinDigits(text.normalize('NFKC')))
    return codes.length === 0 || codes.includes(currency) ? number : ''
  }
  const readings = (text: string, marks: readonly ('.' | ',')[]): bigint[] =>
    marks.flatMap(mark => {
      const number = plainNumber(withoutUnit(text), mark)
      if (number === null || /[1-9]/.test((number.split('.')[1] ?? '').slice(decimals))) return []
      return scaleDecimal(isSigned ? number.replace('-', '') : number, decimals)
    })
  return {
    isAmount: (text, units) => readings(text, ['.', ',']).includes(BigInt(units)),
    read(text) {
      // 1,250 can only be 1250 in a currency without thousandths, and so can 1.250 in one without decimals.
      const [, group] = /[1-9]\d*([.,])\d{3}(?!\d|[.,])/.exec(text) ?? []
      const isGrouped = group === ',' ? decimals < 3 : group === '.' && decimals === 0
      const mark = isArabicDecimal(text, currency) ? '.' : isGrouped ? (group === ',' ? '.' : ',') : null
      const [units = null, other] = new Set(readings(text, mark ? [mark] : ['.', ',']))
      return other === undefined && units !== null && units >= 0n ? units : null
    },
  }
}
