import { readCode } from '@nexus/payments/formats/cash/codes'
import type { Report } from '@nexus/payments/formats/cash/documents'
import { readTemplate } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { type IssueRequest, issueLists, releaseLists } from '@nexus/payments/transfers/cash/issue'
import { addCell, requireLists } from '@nexus/payments/transfers/cash/office'
import { addList, makeReport, newPhone, type Phone, pay, record, scan } from '@nexus/payments/transfers/cash/phone'
import { takeReport } from '@nexus/payments/transfers/cash/reports'
import { describeList } from '@nexus/payments/transfers/cash/status'
import { cardSlips, voucherSlips } from '@nexus/payments/transfers/cash/vouchers'
import { importPeople } from '@nexus/payments/transfers/import'
import { decide } from '@nexus/payments/transfers/replies/decisions'
import { approve } from '@nexus/payments/transfers/send'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'

export const AT = '2027-01-15T09:00:00.000Z'
export const NOW = Date.parse(AT)
export const act = { by: 'officer', at: AT, reason: 'a reason' }
export const terms = { ...act, number: 1, expires: '2027-01-31' }
export const wording = { payer: 'Relief', ask: '0800' }
export const phones = { North: await newPhone(), South: await newPhone() }

/** Four households of 100 KES each: three at North, and one at South. */
export function openOffice(store: Store = openLedger(null)) {
  function importList(provider = 'cash', places = ['North', 'north ', 'NORTH', 'South']) {
    const template = readTemplate(provider)
    const rows = places.map((place, n) => `HH-${n},Wanjiru Kamau,${place},071234500${n},100`)
    const read = readPeople(Buffer.from(['id,name,place,phone,amount', ...rows].join('\n')), template)
    const request = {
      ...read,
      ...act,
      template,
      purpose: 'flood',
      isPurposeGiven: true,
      file: 'flood.csv',
      retry: true,
    }
    const { number, people } = importPeople(store, request)
    if (number !== null) approve(store, number, 'manager', AT)
    return people
  }
  importList()
  for (const [name, phone] of Object.entries(phones)) addCell(store, name, JSON.stringify(phone.enrolment), act)
  const issued = (name: string, number = 1) => requireLists(store, number, [name])[0] ?? expect.fail('no list')
  return {
    store,
    importList,
    issued,
    issue: (more: Partial<IssueRequest> = {}) => issueLists(store, { ...terms, ...more }),
    read: (...reports: Report[]) => reports.flatMap(report => takeReport(store, report, AT).problems),
    states: (number = 1) =>
      paymentsOf(store, number)
        .map(({ state }) => state)
        .join(' '),
    status: (at = AT) => describeList(store, issued('North'), at),
    decide: (index: number, result: string) =>
      decide(store, { ...act, payment: paymentsOf(store, 1)[index]?.id ?? '', result, approvedBy: 'manager' }, result),
    /** Each call gives a copy of the phone as it was when it got its list. */
    cashier(name: keyof typeof phones = 'North', number = 1) {
      const own = issued(name, number)
      const phone: Phone = structuredClone(phones[name])
      const book = addList(phone, own.list)
      const vouchers = voucherSlips(store, own, wording).map(({ code }) => code)
      return {
        phone,
        book,
        vouchers,
        cards: cardSlips(store, own).flatMap(({ code }) => readCode(code) ?? []),
        release() {
          for (const { code } of releaseLists(store, { ...act, number, cells: [name], approvedBy: 'manager' }))
            scan(phone, code, NOW)
          return this
        },
        pay(voucher: number | string | undefined, at = NOW) {
          const found = pay(phone, `${typeof voucher === 'number' ? vouchers[voucher] : voucher}`, at)
          return found.kind === 'refused' ? found.why : found.kind
        },
        end: (shillings: number) => record(book, { kind: 'end', at: NOW, counted: `${shillings * 100}` }),
        report: () => makeReport(phone, book),
      }
    },
  }
}
export type Office = ReturnType<typeof openOffice>
