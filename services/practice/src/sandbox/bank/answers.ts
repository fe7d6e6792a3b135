import { createHash } from 'node:crypto'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals } from '@nexus/payments/formats/currency'
import { bookedAfter, faultOf, RETURNED_AFTER } from './faults.ts'
import { type AnswerFile, dateOf, type Institution } from './institution.ts'
import { type Booking, fileRefusal, notification, type Status, statement, statusReport } from './messages.ts'
import { type Received, readOrders } from './orders.ts'

/** A file that came, with the number of the day. */
type Memory = Received & { day: number }

const OPENING = 1_000_000_000n
const idOf = (...parts: unknown[]) =>
  createHash('sha256').update(parts.join(' ')).digest('hex').slice(0, 20).toUpperCase()

/** Answers with ISO 20022 files. */
export const bank: Institution<Received> = {
  ending: 'xml',
  read: readOrders,
  answersUntil,
  balance(today, received) {
    const [first] = received.flatMap(({ orders }) => orders)
    if (!first) return null
    let left = OPENING
    for (let day = 0; day <= today; day++)
      for (const { order, isReturn } of received.flatMap(memory => bookingsOf(day, memory)))
        if (order.debtor === first.debtor) left += isReturn ? order.amount : -order.amount
    return { amount: unscaleDecimal(left, currencyDecimals(first.currency)), currency: first.currency }
  },
  copyRefusal(message, day) {
    const text = () => fileRefusal(`D${message.slice(0, 34)}`, day, message, 'AM05')
    return { name: `${day}-${encodeURIComponent(message)}-duplicate.xml`, text }
  },
}

function answersUntil(today: number, received: readonly Memory[]): AnswerFile[] {
  const files = received.flatMap(one => answersTo(one, today))
  for (let day = 0; day < today; day++) files.push(...statementsOf(day, received)) // a day's statement comes when it is over
  return files
}

function answersTo(received: Memory, today: number): AnswerFile[] {
  const { message, day: first, orders, isConsistent } = received
  const files: AnswerFile[] = []
  const faults = new Set(orders.map(({ account }) => faultOf(account)))
  const add = (day: number, what: string, text: (id: string) => string) => {
    const name = `${dateOf(day)}-${encodeURIComponent(message)}-${what}`
    const whole = () => text(idOf(name))
    const isCut = faults.has('cut-off') && what === 'status'
    files.push({ name: `${name}.xml`, text: isCut ? () => whole().slice(0, whole().length / 2) : whole })
    if (isCut && today > day) files.push({ name: `${name}-again.xml`, text: whole })
    if (faults.has('answered-twice')) files.push({ name: `${name}-copy.xml`, text: () => text(idOf(name, 'copy')) })
  }
  if (!isConsistent) {
    add(first, 'status', id => fileRefusal(id, dateOf(first), message, 'AM10'))
    return files
  }
  for (let day = first; day <= Math.min(today, first + RETURNED_AFTER); day++) {
    const statuses = orders.flatMap((order): Status[] => {
      const fault = faultOf(order.account)
      if (day === first && fault === 'refused') return [{ order, status: 'RJCT', reason: 'AC01' }]
      if (day === first && fault !== 'not-answered') return [{ order, status: 'ACSP' }]
      if (day === first + 1 && fault === 'refused') return [{ order, status: 'RJCT', reason: 'AC01' }] // in the report of the next day too
      if ((day === first + 1 || day === first + 2) && fault === 'refused-later')
        return [{ order, status: 'RJCT', reason: 'AC04' }]
      return []
    })
    const what = day === first ? 'status' : 'later-status'
    if (statuses.length > 0) add(day, what, id => statusReport(id, dateOf(day), message, statuses))
    const booked = bookingsOf(day, received).filter(({ order }) => faultOf(order.account) !== 'not-answered')
    for (const [account, all] of Map.groupBy(booked, ({ order }) => order.debtor))
      add(day, `booked-${account.slice(-4)}`, id => notification(id, dateOf(day), account, all))
  }
  return files
}

/** The payments from the customer's account on a day, and those that come back. */
function bookingsOf(day: number, { message, day: first, orders, isConsistent }: Memory): Booking[] {
  if (!isConsistent) return []
  return orders.flatMap((order, place) => {
    const fault = faultOf(order.account)
    const after = bookedAfter(fault)
    const booking = (isReturn: boolean) => ({ order, isReturn, reference: () => idOf(message, place, isReturn) })
    if (after !== null && day === first + after) return [booking(false)]
    return fault === 'returned' && day === first + RETURNED_AFTER ? [booking(true)] : []
  })
}

function statementsOf(day: number, received: readonly Memory[]): AnswerFile[] {
  const known = received.filter(memory => memory.day <= day && memory.isConsistent)
  const accounts = new Set(known.flatMap(({ orders }) => orders.map(({ debtor, currency }) => `${debtor} ${currency}`)))
  return [...accounts].map(both => {
    const [account = '', currency = ''] = both.split(' ')
    const name = `${dateOf(day)}-statement-${account.slice(-4)}-${currency}`
    const text = () => {
      const bookedOn = (one: number) =>
        known
          .flatMap(memory => bookingsOf(one, memory))
          .filter(({ order }) => order.debtor === account && order.currency === currency)
      const sum = (bookings: readonly Booking[]) =>
        bookings.reduce((total, { order, isReturn }) => total + (isReturn ? order.amount : -order.amount), 0n)
      let opening = OPENING
      for (let one = 0; one < day; one++) opening += sum(bookedOn(one))
      const bookings = bookedOn(day)
      const about = { day: dateOf(day), account, currency, opening, closing: opening + sum(bookings), bookings }
      return statement(idOf(name), about)
    }
    return { name: `${name}.xml`, text }
  })
}
