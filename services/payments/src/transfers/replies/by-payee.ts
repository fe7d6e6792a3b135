import { createHash } from 'node:crypto'
import { readAccount, readPhone } from '@nexus/kit/destination'
import type { Store } from '@nexus/runtime/database/sqlite'
import { addDays, isDay } from '../../formats/day.ts'
import { latinDigits } from '../../formats/letters.ts'
import { personKey } from '../../formats/same-person.ts'
import { isBank, paysPhones, type Template } from '../../formats/template.ts'
import { eachPayment, type ImportRow, importOf, type Payment } from '../../store/ledger.ts'
import type { Amounts } from './amounts.ts'
import type { Match, NearMiss, Target } from './reply.ts'
import { type EachRow, plainWord } from './table.ts'

/** Another payment to the same payee, which a row of these days may be about. */
interface Rival {
  amount: string
  from: string
  until: string
}

interface Candidate extends Target {
  replaces: string | null
  rows: number
  /** Whether the ledger ever sent another payment to this payee. */
  hasOthers: boolean
  rivals: Rival[] | null
}

const ANY_DAY = '9999'
/** How long after sending a payment may have ended, if no answer has its day. */
const SETTLING_DAYS = 7
/** The provider's clock can be so far behind UTC. */
const ZONE_MS = 12 * 3_600_000
/** The first day that a provider can give a payment. */
export const firstDay = (sentAt: string): string => new Date(Date.parse(sentAt) - ZONE_MS).toISOString().slice(0, 10)

export interface PayeeReply {
  number: number
  matchBy: 'number' | 'person'
  /** Each `date` is a day such as 2026-05-04, or empty if it is not known. */
  eachRow: EachRow
  /** False if all rows have the day that an officer stated. */
  isDated: boolean
  amounts: Amounts | null
}

/**
 * INV-PAY-41: a phone or ID names a person, not a payment. So a row counts only if its day and amount fit this import's payment, and no other in the ledger.
 * @returns also a name for the file's content, which is the same however the file was saved
 */
export function byPayee(
  store: Store,
  reply: PayeeReply,
): { match: Match; source: string; nearMisses: Map<string, NearMiss> } {
  const { number, matchBy, isDated, amounts } = reply
  const { layout, sentAt } = importOf(store, number)
  const from = firstDay(sentAt ?? '')
  const keyIn = matchBy === 'person' ? personKey : withMasked(store, numberReader(layout))
  const keyColumn = matchBy === 'person' ? 'person' : 'destination'
  const keyOf = (payment: Payment) => personKey(payment[keyColumn])

  const candidates = new Map<string, Candidate>()
  /** One account number can exist at two banks. */
  const shared = new Set<string>()
  let amount = ''
  for (const payment of eachPayment(store, number, { columns: `id, row, amount, part, replaces, ${keyColumn}` })) {
    const { id, part, replaces } = payment
    if (part === null) continue
    if (payment.amount !== amount) amount = payment.amount // equal amounts share one text
    if (candidates.has(keyOf(payment))) shared.add(keyOf(payment))
    candidates.set(keyOf(payment), { id, amount, part, replaces, rows: 0, hasOthers: false, rivals: null })
  }

  /** Receipts of this file that no other import's payment has. */
  const newReceipts = new Set<string>()
  const others = store.all<ImportRow>('SELECT * FROM imports WHERE number <> ? AND sentAt IS NOT NULL', number)
  let digest = 0n
  reply.eachRow(({ key, status, amount, receipt, date }) => {
    const payee = keyIn(key)
    if (payee === '') return
    const candidate = candidates.get(payee)
    if (candidate) candidate.rows++
    if (candidate && others.length > 0 && isReceipt(receipt)) newReceipts.add(receipt)
    const content = JSON.stringify([payee, plainWord(status), `${amounts?.read(amount)}`, receipt, isDated && date])
    digest += BigInt(`0x${createHash('sha256').update(content).digest('hex').slice(0, 32)}`) // in any order
  })
  const source = `rows ${BigInt.asUintN(128, digest).toString(16)}`

  for (const other of others) {
    const otherSentAt = other.sentAt ?? ''
    const sentOn = otherSentAt.slice(0, 10)
    const settledBy = addDays(sentOn, SETTLING_DAYS)
    const otherFrom = firstDay(otherSentAt)
    for (const payment of answeredPayments(store, other.number, keyColumn, source)) {
      const candidate = candidates.get(keyOf(payment))
      if (!candidate || payment.part === null) continue
      candidate.hasOthers = true
      newReceipts.delete(payment.receipt ?? '')
      const isOpen = payment.state !== 'paid' && payment.state !== 'refused'
      const isSameFile = !isDated && payment.fromSource > 0
      const endedOn = isDay(payment.day?.slice(0, 10) ?? '') ? payment.day?.slice(0, 10) : undefined
      const isEndless =
        isOpen || isSameFile || otherSentAt > (sentAt ?? '') || (candidate.replaces === payment.id && !endedOn)
      const ended = endedOn && endedOn >= sentOn ? endedOn : settledBy
      const until = isEndless ? ANY_DAY : ended
      if (until < from) continue
      candidate.rivals ??= []
      candidate.rivals.push({ amount: payment.amount, from: isSameFile ? '' : otherFrom, until })
    }
  }

  const nearMisses = new Map<string, NearMiss>()
  const match: Match = ({ key, amount, receipt, date, line }, status) => {
    const payee = keyIn(key)
    const candidate = candidates.get(payee)
    if (!candidate) return 'unmatched'
    if ((date !== '' && date < from) || (candidate.hasOthers && isReceipt(receipt) && !newReceipts.has(receipt)))
      return 'earlier'
    // Some providers print no amount, or 0, for a payment that failed.
    const hasAmount = amounts !== null && /[1-9]/.test(amount)
    const fits = (one: { amount: string }) => !hasAmount || amounts.isAmount(amount, one.amount)
    if (date === '' || shared.has(payee)) return 'ambiguous'
    // Hidden digits can be those of a stranger, so they free nobody for another payment.
    if (status !== 'paid' && matchBy === 'number' && MASKED.test(key)) return 'ambiguous'
    if (!fits(candidate)) {
      if (status !== 'refused' && !candidate.rivals?.some(fits)) nearMisses.set(candidate.id, { line, amount })
      return 'unmatched'
    }
    // Any earlier payment can come back, and a file without dates can list earlier ones too.
    if (candidate.hasOthers && (status === 'returned' || (!isDated && candidate.rows > 1))) return 'ambiguous'
    return candidate.rivals?.some(one => fits(one) && one.from <= date && date <= one.until) ? 'ambiguous' : candidate
  }
  return { match, source, nearMisses }
}

/** Not a filler such as `-`, `0` or `N/A`. */
const isReceipt = (text: string): boolean => text.length >= 4 && /[1-9]/.test(text)

/** Empty for a text that is no number. Statements write the name behind it: `254712345678 - A. Otieno`. */
function numberReader(layout: Template): (text: string) => string {
  const read = !isBank(layout) && paysPhones(layout) ? (text: string) => readPhone(text, layout.country) : readAccount
  return text => {
    const found = read(latinDigits(text.normalize('NFKC')).replace(/\s+-\s+\p{L}.*$/u, ''))
    return 'to' in found ? personKey(found.to) : ''
  }
}

const MASKED = /^\+?0*(\d{3,})\s?([*xX•]{1,4})\s?(\d{3,})(?!\d)/

/** Also reads `254712***623`, if the ledger has sent money to only one such number. */
function withMasked(store: Store, read: (text: string) => string): (text: string) => string {
  const shapes = new Map<string, Map<string, string>>()
  const index = (head: number, hidden: number, tail: number) => {
    const numbers = new Map<string, string>()
    for (const { number } of store.all<ImportRow>('SELECT number FROM imports WHERE sentAt IS NOT NULL'))
      for (const { destination } of eachPayment(store, number, { columns: 'row, destination' })) {
        const visible = destination.slice(-head - hidden - tail, -hidden - tail) + destination.slice(-tail)
        numbers.set(visible, (numbers.get(visible) ?? destination) === destination ? destination : '')
      }
    return numbers
  }
  return text => {
    const [, head, hidden = '', tail = ''] = MASKED.exec(text) ?? []
    if (head === undefined) return read(text)
    const shape = `${head.length} ${hidden.length} ${tail.length}`
    if (!shapes.has(shape)) shapes.set(shape, index(head.length, hidden.length, tail.length))
    return personKey(shapes.get(shape)?.get(head + tail) ?? '')
  }
}

type Answered = Payment & { day: string | null; receipt: string | null; fromSource: number }

function answeredPayments(store: Store, number: number, keyColumn: string, source: string): Iterable<Answered> {
  const own = 'FROM payment_answers WHERE payment = id'
  const columns = `id, row, amount, part, state, ${keyColumn},
    (SELECT max(day) ${own}) AS day,
    (SELECT receipt ${own} AND receipt <> '' ORDER BY number DESC LIMIT 1) AS receipt,
    (SELECT count(*) ${own} AND source = '${source}') AS fromSource` // the source is hexadecimal
  return eachPayment(store, number, { columns }) as Iterable<Answered> // the columns above
}
