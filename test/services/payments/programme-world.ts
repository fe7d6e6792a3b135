import { readTemplate, type Template } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { stateRate } from '@nexus/payments/store/rates'
import { approve } from '@nexus/payments/transfers/approval'
import { importPeople } from '@nexus/payments/transfers/import'
import { adoptRules } from '@nexus/payments/transfers/rules/adopt'
import { send } from '@nexus/payments/transfers/send'
import type { Store } from '@nexus/runtime/database/sqlite'

export const noon = (day: string): string => `${day}T12:00:00.000Z`

export interface ListOptions {
  purpose?: string
  day?: string
  template?: Template
  retry?: boolean
  by?: string
  isAgent?: boolean
  firstDay?: string
}

/** Steps of a programme in a ledger. A person is `ID,PHONE,AMOUNT`. */
export function programme(store: Store) {
  const add = (people: readonly string[], options: ListOptions = {}): number => {
    const { purpose = 'May', day = '2026-05-04', template = readTemplate('mobile-money'), ...more } = options
    const lines = people.map(person => `${person},Amina Otieno,Garissa`)
    const read = readPeople(Buffer.from(['id,phone,amount,name,place', ...lines].join('\n')), template)
    const about = { template, purpose, isPurposeGiven: true, file: 'list.csv', at: noon(day) }
    return Number(importPeople(store, { ...read, ...about, by: 'officer', retry: false, ...more }).number)
  }
  return {
    add,
    pay(people: readonly string[], options: ListOptions = {}): number {
      const number = add(people, options)
      const at = noon(options.day ?? '2026-05-04')
      approve(store, number, 'manager', at)
      send(store, number, at)
      return number
    },
    adopt: (text: string, by = 'director') =>
      adoptRules(store, { bytes: Buffer.from(text), file: 'rules.cel', by, at: noon('2026-05-01') }),
    rate: (rate: string, day = '2026-05') =>
      stateRate(store, { rate, day, source: 'Central Bank', by: 'officer', at: noon('2026-05-01') }),
  }
}

export const MONTHLY_LIMIT = "// No household gets more than 200 USD a month.\nhousehold.month <= money('200 USD')\n"
