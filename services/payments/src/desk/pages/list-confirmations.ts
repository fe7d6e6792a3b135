/** How an officer says that a doubtful row of an uploaded list is right. */
import { html } from '@nexus/kit/markup'
import { hidden, type Submission } from '../forms.ts'
import type { Answers, List } from '../lists.ts'
import type { Content } from '../parts.ts'
import type { Visit } from '../routes.ts'
import { readCellChanges, rowsText } from './list-changes.ts'

/** The box confirms the ID that the page showed, and not the row, whose ID a correction can change. */
export const confirmInput = (forms: Visit['forms'], row: number, person: string, label: string): Content => [
  hidden(`id.${row}`, person),
  forms.checkbox(`confirm.${row}`, html`${label}<span class="unseen">: confirm row ${row}</span>`),
]

/** Returns what was typed, ticked or confirmed beside the problems, or null. */
export function readEdits(sent: Submission, list: List): { what: string; changes: Partial<Answers> } | null {
  const typed = readCellChanges(sent, list)
  const rows = [...sent.fields.keys()].flatMap(name => /^confirm\.(\d{1,9})$/.exec(name)?.slice(1).map(Number) ?? [])
  if (rows.length === 0) return typed
  const ids = rows.map(row => sent.required(`id.${row}`, 'the ID'))
  return {
    what: `${typed ? `${typed.what} and ` : ''}confirmed ${rowsText(rows)}`,
    changes: { ...typed?.changes, confirmed: [...new Set([...(list.answers.confirmed ?? []), ...ids])] },
  }
}
