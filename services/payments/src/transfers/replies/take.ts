import { excerpt, Refusal } from '@nexus/kit/refusal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../../formats/currency.ts'
import { paysCash, paysVouchers } from '../../formats/template.ts'
import { keepFee } from '../../store/fees.ts'
import { hear } from '../../store/heard.ts'
import { importOf, type Payment } from '../../store/ledger.ts'
import { describeOverpaid, type Movement, takeMovements } from '../../store/owed/parts.ts'
import { amountReader } from './amounts.ts'
import type { Applied } from './applied.ts'
import { doubtFinder, refusesCopy } from './doubts.ts'
import { REVERSAL, readMovement, withIncoming } from './movements.ts'
import { otherReceipt, takeRepeated } from './paid-twice.ts'
import { CAUTION, type Match, type Reply, type Status, type StatusWords, type Target } from './reply.ts'
import { hearAgain } from './reread.ts'
import { plainWord, type ReplyRow } from './table.ts'

export interface Taken extends Applied {
  /** How many payments the file is about. */
  answered: number
  /** Rows of a payment before this import's. */
  earlier: number[]
  /** Rows that can be about this import's payment, or about another. They change nothing. */
  ambiguous: number[]
  /** Status words that mean neither paid nor refused. */
  unknownWords: string[]
}

export const USUAL_RETURNED: readonly string[] = ['reversed']
const MAX_WORDS = 30
const MAX_PROBLEMS = 1_000
const ROWS_AT_ONCE = 2_000

/** INV-PAY-3: keeps no rows. It reads them to choose each payment's row, and again to record it. */
export function takeReply(store: Store, given: Reply): Taken {
  const statusOf = statusReader(given.words)
  const reply = { ...given, eachRow: withIncoming(given.eachRow, statusOf) }
  const { currency, eachRow, amounts, match, source, reasonOf = reason => reason } = reply
  const { layout } = importOf(store, reply.number)
  if (paysCash(layout) || paysVouchers(layout))
    throw new Refusal('paid-in-cash', "only a cell's signed report answers for cash: nexus pay cash read FILE")

  const left: Record<'unmatched' | 'earlier' | 'ambiguous', number[]> = { unmatched: [], earlier: [], ambiguous: [] }
  const unknownWords = new Set<string>()
  const problems: string[] = []
  const note = (problem: string) => problems.length < MAX_PROBLEMS && problems.push(problem)
  /** Line and status in one number, to save memory. */
  const chosen = new Map<string, number>()
  const lineIn = (packed: number) => Math.floor(packed / CAUTION.length)
  const parts = new Set<number | null>()
  const finder = doubtFinder(store, reply, statusOf)
  const repeated = new Map<number, string>()
  const fees = amountReader(currency, true)
  const movements = new Map<string, Movement[]>()
  /** Payments with a row that is pending or unclear: their parts may not be all. */
  const pending = new Set<string>()
  let feeRows = 0
  eachRow(row => {
    const said = statusOf(row.status)
    const target = match(row, said)
    if (said === 'paid' && typeof target === 'string') finder.see(row, null)
    if (typeof target === 'string') return void left[target].push(row.line)
    const moved = amounts && readMovement(row, said, target, fees)
    if (moved === 'fee' || moved === 'unclear') {
      feeRows++
      if (said === 'paid') keepFee(store, target.id, fees.read(row.amount) ?? 0n, currency)
      else
        note(
          `row ${row.line}: ${moved === 'fee' ? 'a fee was reversed, and not the payment' : 'the reversed amount cannot be read, so nothing changes. Ask the provider'}`,
        )
      return
    }
    if (moved !== null && [currency, ''].includes(row.currency.toUpperCase()))
      movements.set(target.id, [
        ...(movements.get(target.id) ?? []),
        { units: moved, receipt: row.receipt, day: row.date },
      ])
    if (moved !== null && moved < 0n) return
    if (said === 'unknown') pending.add(target.id)
    parts.add(target.part)
    if (said === 'unknown' && row.status !== '' && unknownWords.size < MAX_WORDS)
      unknownWords.add(excerpt(plainWord(row.status)))
    const isOtherAmount = said === 'paid' && amounts?.isAmount(row.amount, target.amount) === false
    if (said === 'paid') finder.see(row, isOtherAmount ? null : target)
    const rank = CAUTION.indexOf(isOtherAmount || (said === 'refused' && refusesCopy(row)) ? 'unknown' : said)
    const before = chosen.get(target.id)
    if (CAUTION[rank] === 'paid' && before !== undefined && rank === before % CAUTION.length)
      repeated.set(lineIn(before), target.id).set(row.line, target.id)
    if (before === undefined || rank > before % CAUTION.length) chosen.set(target.id, row.line * CAUTION.length + rank)
  })

  const doubts = finder.find()
  for (const [id, { line }] of doubts)
    if (CAUTION[(chosen.get(id) ?? 0) % CAUTION.length] === 'returned') doubts.delete(id)
    else chosen.set(id, line * CAUTION.length + CAUTION.indexOf('unknown'))
  for (const [line, id] of repeated) if (doubts.has(id)) repeated.delete(line)
  const paidTwice = takeRepeated(store, reply, repeated)
  for (const problem of paidTwice) note(problem)

  const paymentAt: string[] = []
  for (const [id, packed] of chosen) paymentAt[lineIn(packed)] = id
  const contradictions: number[] = []
  eachRow(row => {
    const id = paymentAt[row.line]
    if (id === undefined) return
    const status = CAUTION[(chosen.get(id) ?? 0) % CAUTION.length] ?? 'unknown'
    const written = statusOf(row.status)
    const doubt = doubts.get(id)?.reason ?? (written === 'refused' && status === 'unknown' ? COPY_REFUSED : null)
    const news = {
      said: status === 'paid' ? ('settled' as const) : status,
      source,
      reason: reasonOf(doubt ?? (status === written ? reasonIn(row, status) : OTHER_AMOUNT)),
      receipt: row.receipt,
      day: row.date,
    }
    const change = hearAgain(store, id, news, reply.hasNewWords === true)
    if (doubts.has(id) || (doubt !== null && change.state === 'unknown'))
      note(`row ${row.line}: ${doubt}. Ask the provider`)
    const twice = status === 'paid' && !change.hasMoved ? otherReceipt(store, id, row) : null
    if (twice !== null && note(twice)) paidTwice.push(twice)
    if (status === 'refused' && change.state === 'paid') contradictions.push(row.line)
    else if (change.problem !== null) note(change.problem)
    if (row.status === REVERSAL) note(`row ${row.line}: ${id} was reversed, and is owed again`)
    if (row.fee === '' || doubts.has(id)) return
    const fee = fees.read(row.fee)
    if (fee === null) note(`row ${row.line}: the fee is no clear amount in ${currency}, so it stays unknown`)
    else keepFee(store, id, fee, currency)
  })

  for (const [id, all] of movements) {
    const isWhole = CAUTION[(chosen.get(id) ?? 0) % CAUTION.length] !== 'unknown'
    const counted = isWhole || pending.has(id) || doubts.has(id) ? all.filter(({ units }) => units < 0n) : all
    const problem = counted.length === 0 ? null : takeMovements(store, id, counted, currency)
    if (problem !== null) note(problem)
  }
  for (const problem of describeOverpaid(store, id => chosen.has(id), currency)) note(problem)
  const explained = new Set<number>()
  for (const [id, { line, amount }] of chosen.size === 0 ? [] : (reply.nearMisses ?? [])) {
    const payment = store.get<Payment>('SELECT row, amount, state FROM payments WHERE id = ?', id)
    if (chosen.has(id) || (payment?.state !== 'sent' && payment?.state !== 'unknown')) continue
    const units = amounts?.read(amount) ?? null
    const stated = units === null ? 'another amount' : moneyText(units, currency)
    const difference = `${stated} instead of ${moneyText(BigInt(payment.amount), currency)}`
    hear(store, id, {
      said: 'unknown',
      source,
      reason: `the results have this person with ${difference}: ${ASK_FIRST}`,
    })
    note(`row ${line} has the person of the list's row ${payment.row} with ${difference}: ${ASK_FIRST}`)
    explained.add(line)
  }
  left.unmatched = left.unmatched.filter(line => !explained.has(line))

  let unanswered = 0
  for (const { id, part } of chosen.size === 0 ? [] : awaitingAnswer(store, reply.number, parts)) {
    if (!parts.has(part) || chosen.has(id)) continue
    hear(store, id, { said: 'unknown', source, reason: 'not in the results' })
    unanswered++
  }
  return {
    ...left,
    answered: chosen.size || movements.size || feeRows,
    unanswered,
    contradictions,
    problems,
    ...(paidTwice.length > 0 && { paidTwice }),
    unknownWords: [...unknownWords],
  }
}

const ASK_FIRST = 'ask the provider what was paid before you pay again'
const OTHER_AMOUNT = 'paid, but the results have another amount'
const COPY_REFUSED = 'refused as a duplicate, so an earlier upload may be paid'

function statusReader({ paid, refused, returned = USUAL_RETURNED }: StatusWords): (text: string) => Status {
  const meanings = new Map<string, Status>([
    [REVERSAL, 'returned'],
    ...refused.map(word => [plainWord(word), 'refused'] as const),
    ...paid.map(word => [plainWord(word), 'paid'] as const),
    ...returned.map(word => [plainWord(word), 'returned'] as const),
  ])
  return text => meanings.get(plainWord(text)) ?? 'unknown'
}

function reasonIn({ reason, status: word }: ReplyRow, status: Status): string {
  if (status === 'returned') return `returned: ${reason || word}`
  if (status === 'unknown') return reason || (word === '' ? 'no status in the results' : `status ${word}`)
  return status === 'paid' ? '' : reason
}

function* awaitingAnswer(store: Store, number: number, parts: ReadonlySet<number | null>) {
  const sorted = [...parts].map(Number).sort((a, b) => a - b)
  for (let after = -1; ;) {
    const some = store.all<Pick<Payment, 'id' | 'row' | 'part'>>(
      `SELECT id, row, part FROM payments WHERE import = ? AND row > ? AND state = 'sent' AND part BETWEEN ? AND ?
       ORDER BY row LIMIT ?`,
      number,
      after,
      sorted[0] ?? 0,
      sorted.at(-1) ?? 0,
      ROWS_AT_ONCE,
    )
    yield* some
    if (some.length < ROWS_AT_ONCE) return
    after = some.at(-1)?.row ?? after
  }
}

/** By our own ID of the payment, which may stand among other text. */
export const byReference =
  (store: Store, number: number): Match =>
  ({ key }) => {
    const [id = key.toUpperCase(), other] = new Set(key.toUpperCase().match(/\bN[0-9A-F]{19}\b/g))
    if (other !== undefined) return 'ambiguous'
    const sql = 'SELECT id, amount, part FROM payments WHERE id = ? AND import = ? AND part IS NOT NULL'
    return store.get<Target>(sql, id, number) ?? 'unmatched'
  }
