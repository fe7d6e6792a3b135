import { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { excerpt, Refusal } from '@nexus/kit/refusal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyDecimals, moneyText } from '../../formats/currency.ts'
import { type Answer, type Money, readAnswers } from '../../formats/iso20022/answers.ts'
import { sumCharges } from '../../formats/iso20022/charges-reader.ts'
import { isCause, isDuplicate } from '../../formats/iso20022/reasons.ts'
import { isSameAccount } from '../../formats/same-person.ts'
import { keepFee } from '../../store/fees.ts'
import { type Heard, hear } from '../../store/heard.ts'
import type { Word } from '../../store/verdict.ts'
import { isFileCode, spreadAcceptance } from '../../store/whole-file.ts'
import { bankOrders, type Order, type Orders } from './orders.ts'

/** External status codes of ISO 20022. `PART` accepts the payments that have no status of their own. */
const STATUSES: readonly (readonly [Word, string])[] = [
  ['accepted', 'RCVD PDNG PATC PRES ACTC ACCP ACFC ACSP ACWC ACWP BLCK PART'],
  ['refused', 'RJCT CANC'],
  ['settled', 'ACSC ACCC'],
]
const wordOf = (status: string): Word | undefined =>
  STATUSES.find(([, codes]) => codes.split(' ').includes(status))?.[0]

/** Verification of payee. It says nothing of the money: the bank waits for the payer. Null needs no action. */
const NAME_CHECKS = new Map([
  ['RCVC', null],
  ['RVCM', null],
  ['RVNM', 'the name does not match the account'],
  ['RVMC', 'the name nearly matches the account'],
  ['RVNA', 'the bank could not check the name'],
])

export interface BankResults {
  /** Payments that got further by this file. */
  changed: number
  /** Answers that the ledger knew, or that an entry is not booked yet. */
  known: number
  /** Entries of the account that are no payments of this ledger. */
  others: number
  /** Set if the file has two transfers of one payment. */
  hasDoublePayment?: true
  /** Problems that somebody must look at. Only the bank's close match names a person. */
  problems: string[]
  /** The list has only the first 100. */
  problemCount: number
  /** Imports whose payments are in the file. */
  imports: number[]
}
const MAX_PROBLEMS = 100

export interface BankReading {
  /** Where a payment was to go; undefined if nobody here knows. */
  accountOf?: (payment: Order) => string | undefined
  /** How much of a reason the ledger may keep. */
  reasonOf?: (reason: string) => string
}

/**
 * INV-PAY-5: takes over a bank's file (pain.002, camt.054 or camt.053). What contradicts the ledger is named, and changes nothing.
 * @throws Refusal also if the file is about other accounts only
 */
export function applyBankFile(
  store: Store,
  chunks: Iterable<Uint8Array>,
  { accountOf = ({ destination }) => destination, reasonOf = reason => reason }: BankReading = {},
): BankResults {
  const results = { changed: 0, known: 0, others: 0, problems: [] as string[], problemCount: 0 }
  const imports = new Set<number>()
  const orders = bankOrders(store)
  /** Payments whose own status is in the file: that of their group or file does not count for them. */
  const named = new Set<string>()
  const problem = (text: string) => {
    results.problemCount++
    if (results.problems.length < MAX_PROBLEMS) results.problems.push(text)
  }

  const advance = (order: Order, said: Word, source: string, more: Partial<Heard> = {}) => {
    imports.add(order.import)
    const change = hear(store, order.id, { said, source, ...more, reason: reasonOf(more.reason ?? '') })
    if (change.hasMoved) results.changed++
    else results.known++
    if (change.problem !== null) problem(change.problem)
  }

  const takeStatus = (answer: Of<'status'>) => {
    const { payment, group, message, status, code, reason, money } = answer
    const source = `status of ${answer.createdAt}`
    const what = excerpt((payment ?? group ?? message) || 'a payment without an ID')
    const found = payment === null ? orders.under(message, group) : [orders.find(payment)].flatMap(one => one ?? [])
    const [first] = found
    const known = wordOf(status)
    const isWhole = status === 'RJCT' && (answer.isWholeRejected || isFileCode(code))
    const said = known !== 'refused' ? known : !isCause(code) ? 'declined' : isWhole ? 'file refused' : known
    const more = { reason, day: answer.createdAt.slice(0, 10) }
    if (first && payment !== null) named.add(payment)
    if (!first) problem(`${what}: this ledger sent nothing with this ID`)
    else if (NAME_CHECKS.has(status)) {
      const finding =
        NAME_CHECKS.get(status) ??
        (status === 'RVCM' && named.size === 0 ? 'some names do not match their accounts' : null)
      const close = status === 'RVMC' && reason ? `: the bank has "${excerpt(reasonOf(reason))}"` : ''
      if (finding)
        problem(`${what}: ${finding}${close}. Ask the person, then release or cancel the payment at the bank`)
      else results.known++
    } else if (!said) problem(`${what}: unknown status "${excerpt(status)}": ask the bank what it means`)
    else if (said === 'declined' && isDuplicate(code, reason))
      problem(`${what}: the bank refused a copy (${excerpt(reason)}). The first one counts, and nothing changes`)
    else if (money && !isAmount(money, first)) problem(differs(money, first))
    else if (payment !== null) advance(first, said, source, more)
    else
      for (const one of found.filter(({ id }) => !named.has(id))) {
        // "Partly accepted" is no news to people, but it shows that the bank has the file.
        if (status === 'PART' && one.answer !== 'file refused' && one.answer !== 'declined')
          hear(store, one.id, { said, source, day: more.day })
        else advance(one, said, source, more)
        if (known === 'refused') named.add(one.id) // the file's status does not undo that of its group
      }
  }

  const takeEntry = (entry: Of<'entry'>) => {
    const { isCredit, isBooked, money, booked, receipt, day, to } = entry
    const source = `account at ${entry.createdAt}`
    const order = entry.payment === null ? null : orders.find(entry.payment)
    const fee = order && isCredit ? feeOf(booked, order) : null
    const approved = order && !isCredit && to ? accountOf(order) : undefined
    if (!order) takeOther(entry, source)
    else if (order.settings.debtor.account !== entry.account)
      problem(`${order.id}: this is the statement of another account than it was paid from`)
    else if (fee === null && !isAmount(money, order)) problem(differs(money, order))
    else if (entry.isReversal && !isCredit)
      problem(`${order.id}: the bank took back a return. Ask it who has the money`)
    else if (entry.isMixed)
      problem(`${order.id}: returned by its details, in an entry that left the account. Ask the bank who has the money`)
    else if (!isBooked) results.known++
    else if (isCredit)
      advance(order, 'returned', source, { reason: `returned: ${entry.reason}`, receipt, day, fee: `${fee ?? 0n}` })
    else if (approved !== undefined && !isSameAccount(to, approved))
      advance(order, 'misdirected', source, { reason: 'paid to another account than the approved one', receipt, day })
    else advance(order, 'booked', source, { receipt, day })
  }

  /** An entry without a payment of ours can be a group that was booked as one sum. */
  const takeOther = ({ payment, group, isCredit, isBooked, booked, receipt, day }: Of<'entry'>, source: string) => {
    const inGroup = payment === null && group !== null && !isCredit ? orders.bookedAs(group, booked) : null
    if (inGroup?.length && isBooked) {
      for (const order of inGroup) advance(order, 'booked', source, { receipt, day })
      return
    }
    results.others++
    if (/^N[0-9A-F]{19}$/.test(payment ?? ''))
      problem(
        `${payment}: this looks like a payment of \`nexus pay\`, but this ledger did not send it. Is there another ledger?`,
      )
    if (inGroup?.length === 0)
      problem(
        `${excerpt(group ?? '')}: booked as one sum, which is not that of its payments. Ask the bank for a notification (camt.054) with each payment`,
      )
  }

  const takeCharges = (payment: string, charges: readonly Money[]) => {
    const fee = sumCharges(charges)
    if (fee && orders.find(payment)) keepFee(store, payment, fee.units, fee.currency)
  }

  const own = ownAccounts(orders)
  readAnswers(
    chunks,
    answer => {
      if (answer.kind === 'status') takeStatus(answer)
      else if (own.has(answer.account) && answer.kind === 'entry') takeEntry(answer)
    },
    takeCharges,
  )
  own.requireOne()
  for (const change of spreadAcceptance(store)) if (change.problem !== null) problem(change.problem)
  return { ...results, imports: [...imports].sort((a, b) => a - b) }
}
type Of<K extends Answer['kind']> = Extract<Answer, { kind: K }>

/** Banks write several accounts into one file. Those of others are left out, but one must be ours. */
export function ownAccounts(orders: Orders) {
  const named = new Set<string>()
  return {
    has(account: string): boolean {
      named.add(account)
      return orders.accounts.has(account)
    },
    /** @throws Refusal `other-account` */
    requireOne() {
      const [other] = named
      if (other !== undefined && !named.values().some(one => orders.accounts.has(one))) requireAccount(orders, other)
    },
  }
}

/** @throws Refusal `other-account` */
export function requireAccount({ accounts }: Orders, account: string): void {
  if (accounts.has(account)) return
  throw new Refusal(
    'other-account',
    `this file is about the account that ends in ${excerpt(account.slice(-4))}, and this ledger paid nothing from it: look whether file and ledger are the right ones`,
  )
}

const unitsOf = ({ amount, currency }: Money, { settings }: Order): bigint | null =>
  currency === settings.currency && /^\d{1,18}(\.\d{1,5})?$/.test(amount) ? scaleDecimal(amount, 5) : null
const sentOf = ({ amount, settings }: Order): bigint =>
  scaleDecimal(unscaleDecimal(BigInt(amount), currencyDecimals(settings.currency)), 5)

export const isAmount = (money: Money, order: Order): boolean => unitsOf(money, order) === sentOf(order)

/**
 * The fee that banks kept of money that came back, in the currency's smallest unit, rounded up; null if it is no return of this payment. Less than half of the
 * amount can be something else, such as a fee that the bank gives back.
 */
export function feeOf(money: Money, order: Order): bigint | null {
  const [back, sent] = [unitsOf(money, order), sentOf(order)]
  if (back === null || back > sent || back * 2n < sent) return null
  const unit = 10n ** BigInt(5 - currencyDecimals(order.settings.currency))
  return (sent - back + unit - 1n) / unit
}

export const differs = ({ amount, currency }: Money, { id, amount: units, settings }: Order): string =>
  `${id}: the bank has ${excerpt(`${amount} ${currency}`)} instead of ${moneyText(BigInt(units), settings.currency)}. Ask it why`
