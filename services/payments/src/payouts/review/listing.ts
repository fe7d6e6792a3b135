import { readReference } from '@nexus/cover/runs/order'
import { csvText, spreadsheetLines } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyDecimals, moneyText } from '../../formats/currency.ts'
import { countNames, type NameResult } from '../../formats/name-check.ts'
import { maskAccount, maskId, personKey, plainText, targetKey } from '../../formats/same-person.ts'
import { readDeadEntries } from '../../people/payees/deaths.ts'
import { readNewest } from '../../people/register/entries.ts'
import { insuredName, isOtherName as isOtherPerson, knownName } from '../../people/register/identity.ts'
import { eachOrder, findBatch } from '../../store/batches.ts'
import { findLastPayments, hasEarlierPayments, type LastPayment } from '../../store/earlier-payments.ts'
import { eachPage, hasNameChecks, importOf, nameBook, type Payment } from '../../store/ledger.ts'
import { findUnusual } from './unusual.ts'

/** A payment as the second person sees it before the approval. */
export interface Listed {
  row: number
  name: string
  /** Whole if the view says so, and otherwise with its first and last characters. */
  to: string
  amount: string
  /** The change since the last payment to this person, or empty. */
  change: string
}

/** What the web page adds to the list. */
export interface View {
  masksIds?: boolean
  /** By row: what an officer typed in place of the file's cells. */
  typed: ReadonlyMap<number, readonly string[]>
  /** Whether numbers are shown in full. Two can differ in their hidden digits alone. */
  showsNumbers: boolean
  /** By person: the number that the register had before, for those who were never paid. */
  earlierNumbers?: ReadonlyMap<string, string> | undefined
}

const LISTED_COLUMNS = 'row, person, name, destination, bank, amount'
const HEIR = 'heir of'
const UNUSUAL = 'unusual amount'
const TYPED_URGENCY = Number.MAX_VALUE / 2

/** Each payment of an import, with the last approved one of the same person before it. */
function* withLastPayments(
  store: Store,
  number: number,
  { columns, hasEarlier }: { columns: string; hasEarlier: boolean },
): Generator<[Payment, LastPayment | undefined]> {
  for (const page of eachPage(store, number, { columns })) {
    const people = page.map(({ person }) => person)
    const last = hasEarlier ? findLastPayments(store, people, number) : undefined
    for (const payment of page) yield [payment, last?.get(personKey(payment.person))]
  }
}

/** Rows that pay a cover at its published rate. Nobody types their amounts, and each phase pays another. */
const findPromisedRows = (store: Store, number: number): Set<number> =>
  new Set(
    findBatch(store, number) &&
      eachOrder(store, number).flatMap(({ row, order }) => (readReference(order) > 0 ? [row] : [])),
  )

/** `urgency` orders the approver's list: a new number, then typed cells, then a new amount by how many times it differs, then a new name. 0 is no warning. */
function compare(
  payment: Payment,
  currency: string,
  before: LastPayment,
  { isFull, isPromised }: { isFull: boolean; isPromised: boolean },
): { change: string; urgency: number } {
  const { import: number, currency: paidIn, amount, name, destination, bank } = before
  const isOtherNumber = targetKey(destination, bank) !== targetKey(payment.destination, payment.bank)
  const isOtherAmount = paidIn !== currency || (!isPromised && amount !== payment.amount)
  // A provider that takes no names may have had a list without them.
  const isOtherName = isOtherNumber
    ? isOtherPerson(name, payment.name)
    : name !== '' && payment.name !== '' && plainText(name) !== plainText(payment.name)
  const changes = [
    isOtherNumber && `another number than ${isFull ? destination : maskAccount(destination)}`,
    isOtherAmount && `another amount than ${moneyText(BigInt(amount), paidIn)}`,
    isOtherName && 'another name than',
  ].filter(Boolean)
  if (changes.length === 0) return { change: '', urgency: 0 }
  const ratio = Number(payment.amount) / Number(amount)
  const urgency = isOtherNumber ? Number.MAX_VALUE : isOtherAmount ? 1 + Math.max(ratio, 1 / ratio) : 1
  return { change: changes.map(change => `${change} in import ${number}`).join('; '), urgency }
}

/** Finds the insured whose heir a payout goes to. */
function insuredFinder(store: Store): (payment: Payment) => string | undefined {
  const keyOf = (person: string, name: string, to: string) => JSON.stringify([person, name, to])
  const insured = new Map(
    readDeadEntries(store).flatMap(entries =>
      entries
        .filter(({ isHeir }) => isHeir)
        .map(heir => [keyOf(heir.person, knownName(heir), heir.to), insuredName(entries) || 'the insured'] as const),
    ),
  )
  return ({ person, name, destination }) =>
    insured.size > 0 ? insured.get(keyOf(person, name, destination)) : undefined
}

/** Cash has no number to compare. */
const showNumber = (to: string, isFull: boolean): string => (isFull && !/^cash/i.test(to) ? to : maskAccount(to))

const showId = (person: string, view: View | undefined): string => (view?.masksIds ? maskId(person) : person)

/** How the approver sees a payee. */
const showPayee = ({ person, name, destination }: Payment, view: View | undefined): Pick<Listed, 'name' | 'to'> => ({
  name: name || showId(person, view),
  to: showNumber(destination, view?.showsNumbers === true),
})

/** Compares the payments of an import with what was approved before. A new number can be a correction, or somebody else's. */
function openComparison(store: Store, number: number, view: View | undefined) {
  const hasEarlier = hasEarlierPayments(store, number)
  const { currency, approvedAt } = importOf(store, number)
  // Orders take their numbers from the register.
  const accounts = approvedAt === null && !findBatch(store, number) ? readNewest(store) : undefined
  const findInsured = findBatch(store, number) && insuredFinder(store)
  const isFull = view?.showsNumbers === true
  const promised = findPromisedRows(store, number)
  const unusual = findUnusual(store, number).amounts
  function describe(payment: Payment, before: LastPayment | undefined): { change: string; urgency: number } {
    const { row, person, destination, amount } = payment
    let { change, urgency } = before
      ? compare(payment, currency, before, { isFull, isPromised: promised.has(row) })
      : { change: hasEarlier ? 'new' : '', urgency: 0 }
    const registered = before ? undefined : (view?.earlierNumbers?.get(person) ?? accounts?.get(personKey(person))?.to)
    if (registered && registered !== destination) {
      change = `another number than ${isFull ? registered : maskAccount(registered)} before`
      urgency = Number.MAX_VALUE
    }
    const insured = findInsured?.(payment)
    if (insured) {
      change = [`${HEIR} ${insured}`, ...change.split('; ').filter(part => hasOtherAmount({ change: part }))].join('; ')
      urgency = Number.MAX_VALUE
    }
    // A person's own last amount says more than those of the others.
    if (unusual.has(amount) && !hasOtherAmount({ change })) {
      change = change ? `${change}; ${UNUSUAL}` : UNUSUAL
      urgency = Math.max(urgency, TYPED_URGENCY / 2)
    }
    return { change, urgency: view?.typed.has(row) ? Math.max(urgency, TYPED_URGENCY) : urgency }
  }
  return {
    /** Whether the ledger knows of any payee. If not, a change follows from the row and the amount alone. */
    knowsPayees: Boolean(hasEarlier || findInsured || accounts?.size || view?.earlierNumbers?.size),
    *eachChange(columns: string): Generator<{ payment: Payment; change: string; urgency: number }> {
      for (const [payment, before] of withLastPayments(store, number, { columns, hasEarlier }))
        yield { payment, ...describe(payment, before) }
    },
  }
}

/** The payments of an import beside what was approved before. */
export function* listImport(store: Store, number: number, view?: View): Generator<Listed & { payment: Payment }> {
  for (const { payment, change } of openComparison(store, number, view).eachChange('*'))
    yield { row: payment.row, ...showPayee(payment, view), amount: payment.amount, change, payment }
}

const isHeir = ({ change }: Pick<Listed, 'change'>): boolean => change.startsWith(HEIR)
export const isWarning = ({ change }: Pick<Listed, 'change'>): boolean =>
  change.startsWith('another') || change.endsWith(UNUSUAL) || isHeir({ change })
export const hasOtherAmount = ({ change }: Pick<Listed, 'change'>): boolean => change.includes('another amount')
export const hasOtherPayee = ({ change }: Pick<Listed, 'change'>): boolean => /another (number|name)/.test(change)

function readRows(store: Store, number: number, rows: readonly number[]): Map<number, Payment> {
  const sql = `SELECT ${LISTED_COLUMNS} FROM payments WHERE import = ? AND row IN (${rows.join(', ')})`
  const payments = rows.length === 0 ? [] : store.all<Payment>(sql, number)
  return new Map(payments.map(payment => [payment.row, payment]))
}

/**
 * The list for the second person: payments with a changed number, amount or name come first, because they need it most.
 * `warnings` counts them; `otherPayees`, `otherAmounts` and `heirs` count each kind.
 * @param offset how many to skip, for a later page
 */
export function overviewOf(store: Store, number: number, maxShown: number, offset = 0, view?: View) {
  const nameOf = nameBook(store)
  const end = offset + maxShown
  let first: { payment: Payment; change: string; urgency: number }[] = []
  const trim = () => first.sort((a, b) => b.urgency - a.urgency).slice(0, end)
  const results: (NameResult | undefined)[] = []
  let [total, people, warnings, otherPayees, otherAmounts, heirs] = [0n, 0, 0, 0, 0, 0]
  const { knowsPayees, eachChange } = openComparison(store, number, view)
  // Decrypting is most of the work. Payees who are compared with nothing are read only if they are shown.
  const readsPayees = knowsPayees || hasNameChecks(store)
  for (const one of eachChange(readsPayees ? LISTED_COLUMNS : "row, amount, '' AS person")) {
    const { payment } = one
    people++
    total += BigInt(payment.amount)
    results.push(nameOf(payment)?.result)
    if (isWarning(one)) warnings++
    if (hasOtherPayee(one)) otherPayees++
    if (hasOtherAmount(one)) otherAmounts++
    if (isHeir(one)) heirs++
    if (first.push(one) > 2 * end) first = trim()
  }
  const shown = trim().slice(offset)
  const rows = shown.map(({ payment }) => payment.row)
  const payees = readsPayees ? undefined : readRows(store, number, rows)
  const list = shown.map(({ payment, change }): Listed => {
    const { row, amount } = payment
    return { row, ...showPayee(payees?.get(row) ?? payment, view), amount, change }
  })
  const { currency } = importOf(store, number)
  return {
    people,
    total,
    currency,
    names: countNames(results),
    list,
    warnings,
    otherPayees,
    otherAmounts,
    ...(heirs > 0 && { heirs }),
  }
}

/** How many people an import pays, and how much in all. */
export function sumImport(store: Store, number: number): { people: number; total: bigint } {
  const groups = store.all<{ amount: string; count: number }>(
    'SELECT amount, count(*) AS count FROM payments WHERE import = ? GROUP BY amount',
    number,
  )
  return {
    people: groups.reduce((sum, { count }) => sum + count, 0),
    total: groups.reduce((sum, { amount, count }) => sum + BigInt(amount) * BigInt(count), 0n),
  }
}

/** Everybody whom an import pays, as a table. With a view, it also has each person's ID. */
export function listingTable(store: Store, number: number, view?: View): string {
  const { currency } = importOf(store, number)
  const decimals = currencyDecimals(currency)
  const rows = listImport(store, number, view).map(({ row, name, to, amount, change, payment }) => {
    const changes = [change, ...(view?.typed.get(row) ?? [])].filter(Boolean).join('; ')
    const cells = [`${row}`, name, to, unscaleDecimal(BigInt(amount), decimals), changes]
    return spreadsheetLines([view ? [...cells, showId(payment.person, view)] : cells])
  })
  const header = ['Row', 'Name', 'Number', `Amount (${currency})`, 'Changed']
  return [csvText([view ? [...header, 'ID'] : header]), ...rows].join('')
}
