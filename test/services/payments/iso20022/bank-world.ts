import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readPeople } from '@nexus/payments/people/lists/people'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { importPeople } from '@nexus/payments/transfers/import'
import { approve, send } from '@nexus/payments/transfers/send'
import { openBank } from '@nexus/practice/sandbox/bank/bank'
import type { Store } from '@nexus/runtime/database/sqlite'
import { bankSettings } from '../../../../services/payments/src/formats/iso20022/settings.ts'

export const at = '2026-03-02T08:00:00.000Z'
export const account = {
  kind: 'iso20022',
  title: 'Relief account',
  currency: 'EUR',
  debtor: {
    name: 'Example Relief Fund',
    account: 'DE02 1203 0000 0000 2020 51',
    bic: 'BYLADEM1001',
    town: 'Berlin',
    country: 'DE',
  },
}
export const settings = bankSettings.parse(account)

/** A German IBAN with these last digits, computed as ISO 7064 says. */
export function iban(number: number | string): string {
  const bban = `12030000${`${number}`.padStart(10, '0')}`
  let rest = 0
  for (const digit of `${bban}131400`) rest = (rest * 10 + Number(digit)) % 97 // D is 13, E is 14
  return `DE${`${98 - rest}`.padStart(2, '0')}${bban}`
}

/** Rows are `id,name,account,amount,bic,town,country`. */
export function importForBank(store: Store, rows: readonly string[], { layout = settings, purpose = 'flood' } = {}) {
  const text = ['id,name,account,amount,bic,town,country', ...rows].join('\n')
  const read = readPeople(Buffer.from(text), layout)
  const request = { template: layout, purpose, isPurposeGiven: true, file: 'f.csv', by: 'officer', at, retry: false }
  return importPeople(store, { ...read, ...request })
}

/** Imports, approves and sends payments from an account. */
export function payByBank(store: Store, rows: readonly string[], options: Parameters<typeof importForBank>[2] = {}) {
  const { number, ...imported } = importForBank(store, rows, options)
  if (number === null) return { number: 0, ...imported, files: [], payments: [] }
  approve(store, number, 'manager', at)
  const { files } = send(store, number, at)
  return { number, ...imported, files, payments: paymentsOf(store, number) }
}

export const newLedger = (): Store => openLedger(null)

/** The practice bank's answers to these payments within some days, in the order of names. */
export function bankAnswers(rows: readonly string[], days: number): { name: string; text: string }[] {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-bank-'))
  const ledger = newLedger()
  const bank = openBank(folder, problem => {
    throw new Error(problem)
  })
  for (const { text } of payByBank(ledger, rows).files) bank.give(Buffer.from(text))
  bank.pass(days)
  const answers = bank.answers().map(name => ({ name, text: readFileSync(path.join(folder, 'out', name), 'utf8') }))
  ledger.close()
  rmSync(folder, { recursive: true })
  return answers
}
