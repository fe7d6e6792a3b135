/** The rows of a file for the platform, which calls them instructions, and the faults that it finds in them. */
import { csvLines } from '@nexus/kit/csv'
import { sentRows } from '@nexus/payments/provider'
import { z } from 'zod'

export interface Row {
  /** In our file, whose header is line 1. */
  line: number
  payment: string
  phone: string
  person: string
  amount: string
  verification: string
}

export const readRows = (bytes: Uint8Array): Row[] =>
  (sentRows(bytes) ?? []).map((cell, place) => ({
    line: place + 2,
    payment: cell('paymentid'),
    phone: cell('phone'),
    person: cell('id'),
    amount: cell('amount'),
    verification: cell('verification'),
  }))

/** A file of some rows, with the columns that the platform reads. */
export const writeRows = (rows: readonly Row[]): Uint8Array =>
  new TextEncoder().encode(
    csvLines([
      ['phone', 'id', 'amount', 'verification', 'paymentID'],
      ...rows.map(({ phone, person, amount, verification, payment }) => [phone, person, amount, verification, payment]),
    ]),
  )

/** Our own words: those of the platform can have a person's number and ID. */
export const FAULTS = {
  repeated: 'the phone number is in an earlier line too',
  taken: 'the platform has another verification value for the phone number',
  id: 'the ID is empty, or has more than 64 characters',
  amount: 'the amount is invalid',
  reference: 'the reference has more than 64 characters',
  phone: 'the phone number is invalid',
  birthDate: 'the verification value is no past date such as 1990-01-30',
  month: 'the verification value is no past month such as 1990-12',
  pin: 'the verification value is no PIN of 4 to 8 characters',
  nationalId: 'the verification value is empty, or has more than 50 characters',
  other: 'the platform does not take the line',
} as const
export type Fault = keyof typeof FAULTS

/** By the platform's name of a field, as in `line 3 - year/month`. */
const FIELDS = new Map<string, Fault>([
  ['id', 'id'],
  ['amount', 'amount'],
  ['paymentID', 'reference'],
  ['phone', 'phone'],
  ['date of birth', 'birthDate'],
  ['year/month', 'month'],
  ['pin', 'pin'],
  ['national id', 'nationalId'],
])

const MAX_LINES_NAMED = 20

export function describeFaults(faults: Iterable<readonly [Row, Fault]>): string {
  const sorted = [...faults].sort(([a], [b]) => a.line - b.line)
  const kinds = [...Map.groupBy(sorted, ([, fault]) => fault)].map(([fault, group]) => {
    const lines = group.slice(0, MAX_LINES_NAMED).map(([{ line }]) => line)
    const more = group.length > MAX_LINES_NAMED ? ` and ${group.length - MAX_LINES_NAMED} more` : ''
    return `${group.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}${more}: ${FAULTS[fault]}`
  })
  return kinds.join('; ')
}

const refusal = z.object({ error: z.string().default(''), extras: z.record(z.string(), z.unknown()).nullish() })

function describeFileFault(words: string): string {
  if (/columns are not valid/.test(words)) return 'it needs the columns phone and verification: check the template'
  if (/exceeds maximum|too large/.test(words)) return 'it is too long: lower file.maxRows in the template'
  return "it names no line: look at the platform's log"
}

/** Reads the platform's answer to an upload that it refuses. @param rows those that were uploaded */
export function readRefusal(answer: unknown, rows: readonly Row[]): { problem: string; faults: Map<Row, Fault> } {
  const { error = '', extras } = refusal.safeParse(answer).data ?? {}
  const found: [Row, Fault][] = []
  for (const [key, words] of Object.entries(extras ?? {})) {
    const [, line, field = ''] = /^line (\d+) - (.+)$/.exec(key) ?? []
    const row = rows[Number(line) - 2]
    if (row) found.push([row, /^duplicate contact/.test(`${words}`) ? 'repeated' : (FIELDS.get(field) ?? 'other')])
  }
  const [, phone] = /receiver verification for (\S+) doesn't match/.exec(error) ?? []
  for (const row of rows) if (row.phone === phone) found.push([row, 'taken'])
  const why = found.length > 0 ? describeFaults(found) : describeFileFault(`${error} ${extras?.['details']}`)
  // A repeated number only needs another file.
  const faults = new Map(found.filter(([, fault]) => fault !== 'repeated'))
  return { problem: `the platform refuses the list of payments: ${why}`, faults }
}
