import { readPhone } from '@nexus/kit/destination'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readCurrency } from '../../formats/currency-signs.ts'
import { latinDigits, plainWords } from '../../formats/letters.ts'
import { isBank, paysPhones } from '../../formats/template.ts'
import { importOf } from '../../store/ledger.ts'
import type { Reply, Status, Target } from './reply.ts'
import type { ReplyRow } from './table.ts'

const COPY =
  /duplicat|dupliqu|duplicad|doublon|مكرر|already (been )?(paid|processed|completed|used|exist|submitted|received|sent)|deja (ete )?(paye|traite|utilise|recu)|ya (fue |ha sido )?(pagad|procesad|existe)/

/** Whether a refusal is about a second upload. The first one may well be paid. */
export const refusesCopy = ({ status, reason }: ReplyRow): boolean => COPY.test(plainWords(`${status} ${reason}`))

/** Why a row that says "paid" does not show that this payment was made. */
export interface Doubt {
  line: number
  reason: string
}

type Sign = 'minus' | 'plus'
const signOf = (amount: string): Sign | null =>
  !/\p{Nd}/u.test(amount) ? null : /^\P{Nd}*[-−]/u.test(amount) ? 'minus' : 'plus'

/** Compares the rows that say "paid" with each other. Give it each of them with `see`, then call `find`. */
export function doubtFinder(store: Store, reply: Reply, statusOf: (text: string) => Status) {
  const { currency, eachRow, match, amounts } = reply
  const phoneIn = phoneReader(store, reply.number)
  const signs = { all: { minus: 0, plus: 0 }, own: { minus: 0, plus: 0 } }
  const phones = { first: '', doVary: false, agreeing: 0, others: 0 }
  const doubts = new Map<string, Doubt>()
  const isApproved = (phone: string, { id }: Target): boolean => {
    const to = store.get<{ destination: string }>('SELECT destination FROM payments WHERE id = ?', id)?.destination
    return to === phone || !to?.startsWith('+') // an erased number contradicts nothing
  }
  const isOtherCurrency = (text: string): boolean => {
    const codes = text === '' || text === currency ? [] : readCurrency(text, currency)
    return codes.length > 0 && !codes.includes(currency)
  }
  const signIn = (row: ReplyRow, target: Target) =>
    amounts?.isAmount(row.amount, target.amount) ? signOf(row.amount) : null

  /** The sign of money that leaves; null if the file does not show which. */
  const outgoingSign = (): Sign | null => {
    const { all, own } = signs
    if (own.minus > own.plus || all.minus > all.plus) return 'minus'
    return own.plus > own.minus ? 'plus' : null
  }

  return {
    /** @param target null if the row is about no payment of this import, or has another amount */
    see(row: ReplyRow, target: Target | null): void {
      const sign = signOf(row.amount)
      if (sign) signs.all[sign]++
      if (!target) return
      if (sign) signs.own[sign]++
      if (isOtherCurrency(row.currency))
        doubts.set(target.id, {
          line: row.line,
          reason: `paid, but the results have another currency than ${currency}`,
        })
      const phone = phoneIn(row.phone)
      if (phone === '') return
      phones.first ||= phone
      phones.doVary ||= phone !== phones.first
      phones[isApproved(phone, target) ? 'agreeing' : 'others']++
    },

    /** @returns by payment ID */
    find(): Map<string, Doubt> {
      const hasBothSigns = signs.all.minus > 0 && signs.all.plus > 0
      // One other number in every row is the payer's own.
      const hasOtherPhones = phones.others > 0 && (phones.agreeing > 0 || phones.doVary)
      if (!hasBothSigns && !hasOtherPhones) return doubts
      const outgoing = outgoingSign()
      eachRow(row => {
        const target = statusOf(row.status) === 'paid' ? match(row, 'paid') : 'unmatched'
        if (typeof target === 'string') return
        const sign = hasBothSigns ? signIn(row, target) : null
        const phone = hasOtherPhones ? phoneIn(row.phone) : ''
        if (sign !== null && sign !== outgoing)
          doubts.set(target.id, {
            line: row.line,
            reason: 'the amount has the opposite sign of other rows, so this can be money that came in',
          })
        else if (phone !== '' && !isApproved(phone, target))
          doubts.set(target.id, {
            line: row.line,
            reason: 'paid, but the results have another phone than the approved one',
          })
      })
      return doubts
    },
  }
}

/** Empty for a cell that is no whole phone number: masked, or rounded by a spreadsheet. */
function phoneReader(store: Store, number: number): (text: string) => string {
  const { layout } = importOf(store, number)
  if (isBank(layout) || !paysPhones(layout)) return () => ''
  return text => {
    const found = readPhone(latinDigits(text), layout.country)
    return 'to' in found && !found.to.endsWith('0000') ? found.to : ''
  }
}
