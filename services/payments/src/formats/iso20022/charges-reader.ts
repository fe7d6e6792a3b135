import { NexusError } from '@nexus/kit/errors'
import { readUnits } from '../currency.ts'
import type { Money } from './answer.ts'
import { type Fields, idOf, type Reader } from './fields.ts'

export type TakeCharges = (payment: string, charges: readonly Money[]) => void

const ENTRY = /^\w+\/(?:Stmt|Ntfctn)\/Ntry$/
const DETAILS = 'NtryDtls/TxDtls'
const MAX_CHARGES = 100

interface Level {
  fields: Fields
  total: Money | null
  records: Money[]
  /** A charge was given back, or is the payee's: the sum would not be what the payer paid. */
  isUnclear: boolean
}
const newLevel = (): Level => ({ fields: new Map(), total: null, records: [], isUnclear: false })
const chargesIn = ({ total, records, isUnclear }: Level): Money[] => (isUnclear ? [] : total ? [total] : records)
const paymentIn = ({ fields }: Level): string => idOf(fields, 'Refs/EndToEndId', 'Refs/InstrId')

/** Reads `Chrgs` of booked debits (camt.053 and camt.054). An entry's own charges count only if it has one transaction. */
export function chargesReader(take: TakeCharges): Reader {
  let prefix: string | null = null
  let [entry, details] = [newLevel(), newLevel()]
  let transactions = 0
  let isBookedDebit = true
  const give = (charges: Money[]) => {
    if (isBookedDebit && charges.length > 0) take(paymentIn(details), charges)
  }
  return {
    open(path) {
      if (ENTRY.test(path)) {
        prefix = `${path}/`
        entry = newLevel()
        transactions = 0
        isBookedDebit = true
      } else if (path === `${prefix}${DETAILS}`) {
        details = newLevel()
        transactions++
      }
    },
    close(element) {
      if (prefix === null) return
      if (ENTRY.test(element.path)) {
        if (transactions === 1 && chargesIn(details).length === 0 && !details.isUnclear) give(chargesIn(entry))
        prefix = null
        return
      }
      const { text, attributes } = element
      const path = element.path.slice(prefix.length)
      if (path === DETAILS) return give(chargesIn(details))
      if (path === 'CdtDbtInd' && text !== 'DBIT') isBookedDebit = false
      if ((path === 'Sts' || path === 'Sts/Cd') && text && text !== 'BOOK') isBookedDebit = false
      const [level, name] = path.startsWith(`${DETAILS}/`) ? [details, path.slice(DETAILS.length + 1)] : [entry, path]
      if (name === 'Refs/EndToEndId' || name === 'Refs/InstrId') level.fields.set(name, element)
      if (!name.startsWith('Chrgs/')) return
      const field = name.replace(/^Chrgs\/(Rcrd\/)?/, '') // the version of 2009 has no records
      const money = { amount: text, currency: attributes['Ccy'] ?? '' }
      if (field === 'TtlChrgsAndTaxAmt') level.total = money
      if ((field === 'Amt' || field === 'Tax/Amt') && level.records.length < MAX_CHARGES) level.records.push(money)
      if ((field === 'CdtDbtInd' && text === 'CRDT') || (field === 'Br' && text === 'CRED')) level.isUnclear = true
    },
  }
}

/** Null if they are in several currencies, or one is no amount: the fee then stays unknown. */
export function sumCharges(charges: readonly Money[]): { units: bigint; currency: string } | null {
  const [currency, other] = new Set(charges.map(charge => charge.currency))
  if (currency === undefined || other !== undefined) return null
  try {
    // XML has a decimal point, whatever follows it.
    const amounts = charges.map(({ amount }) => readUnits(amount, currency, '.'))
    if (!amounts.every((units): units is bigint => typeof units === 'bigint' && units >= 0n)) return null
    return { units: amounts.reduce((sum, units) => sum + units, 0n), currency }
  } catch (error) {
    if (error instanceof NexusError) return null
    throw error
  }
}
