import { listReadings, readUnits } from '../../formats/currency.ts'

export interface Amounts {
  /** Either decimal mark will do: a wrong reading does not give the amount that was sent. */
  isAmount(text: string, units: string): boolean
  /** Null if the text is no amount of this currency, or can be read in two ways. */
  read(text: string): bigint | null
}

/** Reads amounts as providers print them. @param isSigned whether money that leaves may have a minus, as on a statement */
export function amountReader(currency: string, isSigned: boolean): Amounts {
  return {
    isAmount: (text, units) =>
      (['.', ','] as const).some(mark => {
        const read = readUnits(text, currency, mark)
        return read === BigInt(units) || (isSigned && read === -BigInt(units))
      }),
    read(text) {
      const [units, other] = listReadings(text, currency)
      if (units === undefined || other !== undefined) return null
      return units >= 0n ? units : isSigned ? -units : null
    },
  }
}
