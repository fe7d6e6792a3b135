import { existsSync, mkdirSync } from 'node:fs'
import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { refusal } from '@nexus/kit/refusal'
import { paysCash, type Template } from '../formats/template.ts'
import { type Column, columnsOf } from '../people/lists/columns.ts'
import type { KeptColumns } from '../people/lists/header.ts'
import { type ListChoices, readList, readProblemRows } from '../people/lists/people.ts'
import { toKeptColumns } from '../people/lists/people-table.ts'
import { usedHeaders } from './import-list.ts'

/**
 * Reads a list of people for a vault, whose folder keeps the chosen columns as a ledger does.
 * @returns also `keepColumns`, to call once the people are in the vault, with the columns that the officer did not choose
 * @throws Refusal
 */
export function readPayees(folder: string, bytes: Uint8Array, template: Template, choices: ListChoices) {
  if (paysCash(template))
    throw refusal('wrong-template', 'cash is ordered by the table of `nexus pay cash escrow`', {}, [
      { name: 'template', value: 'voucher' },
    ])
  const file = path.join(folder, 'columns.json')
  const kept = readMappings(file)
  const { read, table, sheet, warnings } = readList(bytes, template, { ...choices, kept })
  // A name is part of a payee's hash. Where the provider takes none, one more column must not make a new payee.
  if (!columnsOf(template).includes('name'))
    for (const person of read.people) {
      if (person.name) person.listedName = person.name
      person.name = ''
    }
  async function keepColumns(inferred: readonly Column[] = []): Promise<void> {
    const isChosen = ([column]: [string, string]) => !inferred.some(one => one === column)
    const toKeep = toKeptColumns(
      table,
      undefined,
      Object.fromEntries(Object.entries(table.header.mapping).filter(isChosen)),
    )
    if (!toKeep) return
    kept.set(table.header.signature, toKeep)
    mkdirSync(folder, { recursive: true, mode: 0o700 }) // a seller's vault can be on another computer
    await writeFileDurably(file, [JSON.stringify(Object.fromEntries(kept))], 0o600)
  }
  const problemRows = () => readProblemRows(table, read.problems, choices.cooperative)
  const columns = usedHeaders(table.header, template)
  return { read, problemRows, sheet, warnings, columns, table, header: table.header, keepColumns }
}

function readMappings(file: string): Map<string, KeptColumns> {
  try {
    return new Map(existsSync(file) ? Object.entries(JSON.parse(readLimited(file).toString())) : [])
  } catch (cause) {
    throw inputError(
      'vault-damaged',
      `${file} cannot be read: delete it, and choose the columns again`,
      { file },
      cause,
    )
  }
}
