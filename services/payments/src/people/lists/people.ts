import { type Destination, readAccount, readPhone } from '@nexus/kit/destination'
import { Refusal } from '@nexus/kit/refusal'
import { languageOf, smsLanguages } from '@nexus/kit/sms-languages'
import type { Trial } from '@nexus/kit/tables/ask-once'
import { printWarning } from '@nexus/kit/tables/list'
import type { DecimalMark } from '@nexus/kit/tables/numbers'
import type { ListWarning } from '@nexus/kit/tables/sheets'
import { readDeparture } from '@nexus/kit/tables/status-words'
import { isPlaceholder } from '@nexus/kit/tables/words'
import { readVoucherAccount } from '../../formats/cash/account.ts'
import { type Contact, contactOf } from '../../formats/contact.ts'
import { isArabicDecimal } from '../../formats/currency.ts'
import { type Payee, type PayeeProblem, readPayee } from '../../formats/iso20022/payee.ts'
import { hasLostLetters, latinDigits } from '../../formats/letters.ts'
import { cashDestination, personKey, plainText, targetKey } from '../../formats/same-person.ts'
import { isBank, paysCash, paysPhones, paysVouchers, type Template, usesValue } from '../../formats/template.ts'
import type { HeldRow } from '../../store/owed/held.ts'
import { readNationalId, scopedId } from '../register/identity.ts'
import { cellChecker, requireAmountAgrees, requireCodesAgree, requireHeaderAgrees } from './agreement.ts'
import { amountReader, MULTIPLIER } from './amounts.ts'
import { readBirthDate } from './birth-date.ts'
import { type Column, columnsOf, targetColumn, wordOf } from './columns.ts'
import { readCountry } from './countries.ts'
import { indexByKey } from './key-index.ts'
import { lostCorrectionFinder } from './lost-corrections.ts'
import { findOtherPhones } from './other-phones.ts'
import { type Cell, readTable, type Table, type TableChoices, type TableRow } from './people-table.ts'
import type { Problem } from './problem.ts'
import { listBody } from './records.ts'
import type { Remark } from './remarks.ts'
import type { RowChange } from './row-changes.ts'
import { readSheet, type SheetChoices } from './sheets.ts'

export interface Person extends Contact {
  /** Of the spreadsheet, as it numbers them. */
  row: number
  /** The ID in the spreadsheet, which stays the same when anything else is corrected. */
  person: string
  name: string
  /** The list's name, where `name` is empty because the provider takes none. */
  listedName?: string
  /** Phone number (E.164) or bank account. */
  to: string
  bank: string
  /** Where the person lives, if the bank needs it. */
  town?: string
  country?: string
  /** Where the person is paid, if the spreadsheet says so. */
  place?: string
  /** For a sanctions check: `1980-05-17` or `1980`, and a country's code of two letters. */
  birthDate?: string
  nationality?: string
  /** As `readNationalId` spells it. */
  nationalId?: string
  /** By which she proves to the provider who she is, such as a PIN. Left out, her ID serves. */
  verification?: string
  /** In the currency's smallest unit. */
  amount: bigint
}

export interface PeopleRead {
  people: Person[]
  problems: Problem[]
  /** Of all rows, also those with problems. */
  ids: ReadonlySet<string>
  /** Rows with a problem whose amount is owed all the same. */
  held?: HeldRow[]
  remarks?: Remark[]
}

/** The officer's answers to what a file leaves open. */
export interface ListChoices extends SheetChoices, TableChoices, Trial {
  decimalMark?: DecimalMark | undefined
  /** Whose IDs the list has. */
  cooperative?: string | undefined
  /** Lets rows with the same number through. The caller must hold them until an officer confirms it. */
  sharesPhones?: boolean | undefined
  /** What officers made of the rows of earlier uploads. */
  earlier?: readonly RowChange[] | undefined
}

/** The people of a spreadsheet (CSV or Excel) who can be paid, and the rows that must be corrected first. @throws Refusal */
export function readPeople(
  bytes: Uint8Array,
  template: Template,
  decimalMark?: DecimalMark,
  encoding?: string,
): PeopleRead {
  const { read, warnings } = readList(bytes, template, { decimalMark, encoding })
  warnings.forEach(printWarning)
  return read
}

/** As `readPeople`, with all choices, and with the table that was read. @throws Refusal, which is a `Question` if a choice would end it */
export function readList(
  bytes: Uint8Array,
  template: Template,
  choices: ListChoices,
): { read: PeopleRead; table: Table; sheet: string | null; warnings: ListWarning[]; otherPhones: string[] } {
  const sheet = readSheet(bytes, template, choices)
  const table = readTable(sheet, template, choices)
  requireHeaderAgrees(table.header, template, listBody(sheet.text, table.header).readFooter())
  requireCodesAgree(sheet.text, table.header, template)
  const readAmount = listAmounts(table, template, choices)
  table.reading.requireTotals(template.currency)
  choices.onReading?.(table.reading.describe)
  const readRow = rowReader(template, readAmount, choices.cooperative)
  const findLost = lostCorrectionFinder(table, choices, readRow)
  const held: HeldRow[] = []
  const remarks: Remark[] = []
  const submissions = new Map<number, string>()
  const isCash = paysCash(template)
  const problems: Problem[] = []
  const people: Person[] = []
  /** IDs of rows with problems. */
  const others: string[] = []
  table.eachRow(row => {
    let found = readRow(row)
    // One release ends both doubts, so the officer sees both.
    const lost = !('problem' in found) || found.column === 'status' ? findLost(row) : undefined
    if (lost) found = 'problem' in found ? { ...found, problem: `${found.problem}. Also, ${lost.problem}` } : lost
    if (row.remark) remarks.push({ row: row.row, text: row.remark, isHeld: 'problem' in found })
    if ('problem' in found) {
      problems.push({ row: row.row, ...found })
      const person = row.cell('person') && scopedId(choices.cooperative, row.cell('person'))
      others.push(person)
      const amount =
        row.held || found.column === 'currency' ? '' : readAmount(row.cell('amount'), row.cell('multiplier'))
      if (typeof amount === 'bigint' && person !== '' && (row.cell('name') || row.cell(targetColumn(template))))
        held.push({ row: row.row, person, amount, kind: found.kind })
    } else {
      people.push(found)
      if (isCash && row.submission) submissions.set(row.row, row.submission)
    }
  })
  const { twice, copies } = duplicates(people, targetColumn(template), submissions, choices)
  for (const { row, person, amount } of twice.size === 0 ? [] : people)
    if (twice.has(row) && !copies.has(row)) held.push({ row, person, amount, kind: 'duplicate' })
  const read = {
    held,
    remarks,
    people: twice.size === 0 ? people : people.filter(({ row }) => !twice.has(row)),
    problems: [...problems, ...twice.values()].sort((a, b) => a.row - b.row),
    // Only who corrects an earlier list needs them.
    get ids() {
      return new Set([...people.map(({ person }) => person), ...others])
    },
  }
  return {
    read,
    table,
    sheet: sheet.name,
    warnings: [...sheet.warnings, ...(table.findWarnings?.() ?? []), ...warnOfLanguages(read.people)],
    otherPhones: findOtherPhones(sheet.text, table.header, template),
  }
}

function warnOfLanguages(people: readonly Person[]): ListWarning[] {
  const [first, ...others] = people.filter(({ language }) => language && !languageOf(language))
  if (!first) return []
  const rows = `row ${first.row}${others.length > 0 ? ` and ${others.length} more` : ''}`
  const message = `there are no texts in the language of ${rows}, so your default language is used. To choose another, write one of ${smsLanguages.join(', ')}`
  return [{ code: 'unknown-language', message }]
}

/** Whom a row with a problem is about, as typed. */
export interface ProblemRow {
  person: string
  name: string
  phone: string
  place: string
  nationalId: string
  remark: string
  status: 'deceased' | 'withdrawn' | undefined
}

/** By row. Unlike the problems, these name people. */
export function readProblemRows(
  { eachRow }: Table,
  problems: readonly Problem[],
  cooperative?: string,
): Map<number, ProblemRow> {
  const wanted = new Set(problems.map(({ row }) => row))
  const rows = new Map<number, ProblemRow>()
  eachRow(({ row, cell, cells, held, remark }) => {
    if (!wanted.has(row)) return
    rows.set(row, {
      person: cell('person') && scopedId(cooperative, cell('person')),
      name: cell('name'),
      phone: cell('phone'),
      place: cell('place'),
      nationalId: readNationalId(cell('nationalId')),
      remark,
      status: cells('status').map(readDeparture).find(Boolean) ?? held?.departure,
    })
  })
  return rows
}

function rowReader(
  template: Template,
  readAmount: ReturnType<typeof listAmounts>,
  cooperative: string | undefined,
): (row: TableRow) => Person | Omit<Problem, 'row'> {
  const checkCell = cellChecker(template)
  const required = (['person', 'name', 'bank', 'place'] as const).filter(column => columnsOf(template).includes(column))
  const usesPhoneCompany = !isBank(template) && usesValue(template, 'network')
  return ({ row, cell, cells, held }) => {
    if (held) return held
    for (const column of ['currency', 'country'] as const)
      for (const text of cells(column)) {
        const problem = checkCell(column, text, row)
        if (problem !== null) return { kind: 'missing field', column, problem }
      }
    const missing = required.find(column => cell(column) === '' || isPlaceholder(cell(column)))
    if (missing) return { kind: 'missing field', column: missing, problem: `the ${wordOf(missing)} is missing` }
    const [verification] = cells('verification')
    if (verification !== undefined && (verification === '' || isPlaceholder(verification)))
      return { kind: 'missing field', column: 'verification', problem: 'the verification value is missing' }
    const [person, name] = [cell('person'), cell('name')]
    const lost = hasLostLetters(name) ? 'name' : hasLostLetters(person) ? 'person' : null
    if (lost) {
      const problem = `letters of the ${wordOf(lost)} were lost when the file was saved: save the original as "CSV UTF-8" or .xlsx, or type it again`
      return { kind: 'lost letters', column: lost, problem }
    }
    // Two people with long IDs would get one.
    if (/^\d([.,]\d+)?E\+\d+$/i.test(person)) {
      const problem = 'a spreadsheet shortened the ID: format the column as text, and enter the ID again'
      return { kind: 'wrong number', column: 'person', problem }
    }
    const id = scopedId(cooperative, person)
    const destination = destinationOf(cell, template, id)
    if ('problem' in destination) return { kind: 'wrong number', column: targetColumn(template), ...destination }
    const multiplier = cell('multiplier')
    const amount = readAmount(cell('amount'), multiplier)
    if (typeof amount === 'string') {
      const column = multiplier === '' || MULTIPLIER.test(multiplier) ? 'amount' : 'multiplier'
      return { kind: 'wrong amount', column, problem: amount }
    }
    const bank = usesPhoneCompany ? cell('network') : required.includes('bank') ? cell('bank') : ''
    // One object after the other in one form takes half the memory of one that is put together from several.
    const one: Person = { row, person: id, name, bank, amount, to: destination.to }
    if (paysCash(template)) one.bank = plainText(cell('place'))
    if (verification) one.verification = verification
    if ('name' in destination) Object.assign(one, destination)
    return Object.assign(
      one,
      contactOf({ phone: cell('phone'), language: cell('language') }, template),
      readDetails(cell),
    )
  }
}

function readDetails(cell: Cell): Pick<Person, 'place' | 'birthDate' | 'nationality' | 'nationalId'> {
  const nationalId = readNationalId(cell('nationalId'))
  const place = cell('place')
  const birthDate = readBirthDate(cell('birthDate'))
  const [nationality, other] = /\p{L}/u.test(cell('nationality')) ? readCountry(cell('nationality')) : []
  return {
    ...(place ? { place } : {}),
    ...(nationalId ? { nationalId } : {}),
    ...(birthDate ? { birthDate } : {}),
    ...(nationality && !other ? { nationality } : {}),
  }
}

/** Looks at all amounts first: together they show the decimal mark, and one in another currency stops the import. */
function listAmounts({ eachRow }: Table, template: Template, { amount, decimalMark }: ListChoices) {
  /** Each amount once, with its first row: most people get the same. */
  const lines = new Map<string, number>()
  if (amount !== undefined) requireAmountAgrees(latinDigits(amount), 'the amount for everybody', template, 0)
  const marks = new Set<string>()
  eachRow(({ row, cell, written, held }) => {
    const text = cell('amount')
    if (!held && /\d[.,]\d/.test(text))
      marks.add(isArabicDecimal(written('amount'), template.currency) ? 'Arabic' : 'other')
    if (held || lines.has(text)) return
    requireAmountAgrees(text, `the amount in row ${row}`, template, row)
    lines.set(text, row)
  })
  const readAmount = amountReader(
    lines,
    template,
    decimalMark ?? (marks.has('Arabic') && marks.size === 1 ? '.' : undefined),
  )
  const forAll = amount === undefined ? 0n : readAmount(latinDigits(amount).trim(), '')
  if (typeof forAll === 'string') throw new Refusal('bad-amount', `invalid amount for everybody: ${forAll}`)
  return readAmount
}

function destinationOf(cell: Cell, template: Template, person: string): Destination | Payee | PayeeProblem {
  if (paysCash(template)) return { to: cashDestination(cell('place'), person) }
  if (paysVouchers(template))
    return readVoucherAccount(cell('account'))
      ? { to: cell('account') }
      : { problem: 'the account is no voucher: take the table of `nexus pay cash escrow`' }
  if (!isBank(template))
    return paysPhones(template)
      ? readPhone(cell('phone'), template.country)
      : readAccount(cell('account'), template.file.accountLength)
  const [name, account, bic, clearing] = [cell('name'), cell('account'), cell('bic'), cell('clearing')]
  return readPayee({ name, account, bic, clearing, town: cell('town'), country: cell('country') }, template)
}

/** Nobody can tell which of the rows is right: none of them is paid. */
function duplicates(
  people: readonly Person[],
  target: Column,
  submissions: ReadonlyMap<number, string>,
  { sharesPhones }: ListChoices,
) {
  /** All but the first row of each person. */
  const copies = new Set<number>()
  const found = new Map<number, Problem>()
  const compare = (keyOf: (person: Person) => string, column: Column, what: string, remedy: string) => {
    const findFirst = indexByKey(people, keyOf)
    const named = new Set<number>()
    const name = (row: number, other: number) => {
      named.add(row)
      found.set(row, { row, kind: 'duplicate', column, problem: `${what} as row ${other}: ${remedy}` })
    }
    for (const person of people) {
      const before = people[findFirst(keyOf(person))]?.row ?? person.row
      if (before === person.row) continue
      name(person.row, before)
      copies.add(person.row)
      if (!named.has(before)) name(before, person.row)
    }
  }
  if (!sharesPhones)
    compare(
      ({ to, bank }) => targetKey(to, bank),
      target,
      'the same number',
      'remove one, or add both amounts up in one row',
    )
  // Cash has no account that would show a person who is listed under two IDs.
  if (target === 'place') {
    const withName = (key: string | undefined, { name, row }: Person) =>
      key && name ? `${key} ${plainText(name)}` : `${row}`
    compare(one => withName(one.phone, one), 'person', 'the same name and phone', 'remove one')
    compare(one => withName(submissions.get(one.row), one), 'person', 'the same name and form', 'remove one')
  }
  compare(({ person }) => personKey(person), 'person', 'the same ID', 'remove one, or correct its ID')
  return { twice: found, copies }
}
