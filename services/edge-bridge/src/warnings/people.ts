import { readPhone } from '@nexus/kit/destination'
import { readLimited } from '@nexus/kit/read-file'
import { Refusal } from '@nexus/kit/refusal'
import { languageOf } from '@nexus/kit/sms-languages'
import { formatLines } from '@nexus/kit/tables/bad-rows'
import { isDestination } from '@nexus/kit/tables/extent'
import { type ListRow, openList } from '@nexus/kit/tables/list'
import { type ListWarning, SheetQuestion } from '@nexus/kit/tables/sheets'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { WarningConfig } from './config.ts'

export interface Warned {
  phone: string
  /** As the table says it. */
  language: string
}

const PHONE = [
  'phone',
  'phone number',
  'phone no',
  'mobile',
  'mobile number',
  'mobile phone',
  'msisdn',
  'telephone',
  'telefone',
  'telemóvel',
  'tel',
]
const LANGUAGE = ['language', 'preferred language', 'lang']
const COLUMNS = {
  phone: { names: PHONE, isLeftmost: true, ifMissing: 'no column of phone numbers: call it "phone" in the header' },
  language: { names: LANGUAGE, isLeftmost: true },
}
const LIST = {
  noun: 'people',
  maxRows: Number.POSITIVE_INFINITY,
  mayBeEmpty: true,
  columns: COLUMNS,
  readsStatuses: true,
  hasPayee: ({ cell }: ListRow<string>) => isDestination(cell('phone')),
} as const

/**
 * A refused list would leave everybody without a warning. So a wrong phone stops no other, a status only gives a note, and
 * the people of all sheets are warned unless the settings name one.
 * @returns as `problems` who cannot be warned, and as `notes` what else is unusual in the file
 * @throws Error that says why nobody can be read
 */
export function readPeople({ file, country, sheet }: NonNullable<WarningConfig['people']>) {
  const people = new Map<string, Warned>()
  const problems: string[] = []
  const notes: string[] = []
  const bytes = readLimited(file)
  function readSheet(name: string | undefined, where = ''): void {
    const wrongRows: number[] = []
    const onWarning = ({ code, message }: ListWarning) =>
      (code === 'other-list' ? problems : notes).push(where + message)
    openList(bytes, LIST, { sheet: name, onWarning, onDoubt: onWarning }).readRows(({ cell, line }) => {
      const found = readPhone(cell('phone'), country)
      if ('to' in found) people.set(found.to, { phone: found.to, language: cell('language') })
      else wrongRows.push(line)
    })
    if (wrongRows.length > 0)
      problems.unshift(
        `${where}${wrongRows.length} people cannot be warned: correct the phone in rows ${formatLines(wrongRows)}`,
      )
  }
  try {
    readSheet(sheet)
  } catch (error) {
    if (!(error instanceof SheetQuestion) || sheet !== undefined) throw error
    const { choices } = error.question
    notes.push(`the people of these sheets are warned: ${choices.join(', ')}`)
    for (const name of choices)
      try {
        readSheet(name, `sheet "${name}": `)
      } catch (refusal) {
        if (!(refusal instanceof Refusal)) throw refusal
        problems.push(`sheet "${name}": ${refusal.message}`)
      }
    if (people.size === 0) throw error
  }
  return { people: [...people.values()], problems, notes }
}

/** @returns whom to warn, as the table says now; if it cannot be read any more, as it said before. Its problems are alarms: sirens work without it. */
export function openPeople({ name, people: table }: WarningConfig): () => readonly Warned[] {
  if (!table) return () => []
  let last: readonly Warned[] = []
  const subject = `${name} people`
  const read = () => {
    try {
      const { people, problems } = readPeople(table)
      last = people
      if (problems.length === 0) clearAlarm('warning', subject)
      else raiseAlarm({ code: 'warning', subject, message: `${name}: ${problems.join('; ')}` })
    } catch (error) {
      const message = `${name}: ${last.length} people are warned, as the table said before: ${(error as Error).message}`
      raiseAlarm({ code: 'warning', subject, message })
    }
    return last
  }
  read()
  return read
}

/** The language in which somebody is warned. @param known those that have texts */
export function spokenBy(wanted: string, known: readonly string[]): string {
  const plain = wanted.toLowerCase()
  const candidates = [plain, plain.split(/[-_]/)[0], languageOf(wanted)]
  const first = known[0] ?? ''
  if (plain === '') return first
  return known.find(one => candidates.includes(one.toLowerCase()) || candidates.includes(one.split('-')[0])) ?? first
}
