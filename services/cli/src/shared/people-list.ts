/** The options of every command that reads a list of people with accounts, and the answers that it keeps. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { makeFolder, temporaryName } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import type { KeptAnswers } from '@nexus/kit/tables/answers'
import type { ListOptions } from '@nexus/kit/tables/list'
import { nexusHome } from '@nexus/runtime/files/home'
import { z } from 'zod'
import { encodingOption } from './encoding.ts'
import { type Input, oneOf, optional, optionalRepeated } from './fields.ts'

/** Takes `amount=Net pay` apart. @throws NexusError `bad-option` */
export function splitColumn(text: string): [field: string, header: string] {
  const [, field, header = ''] = /^([^=]+)=(.*)$/s.exec(text) ?? []
  if (field !== undefined) return [field.trim().replace(/^id$/, 'person'), header.trim()]
  throw inputError('bad-option', `invalid --column "${text}": expected FIELD=HEADER, such as "amount=Net pay"`)
}

export const peopleListOptions = {
  sheet: optional('name', 'Sheet of the workbook, if several have such a list'),
  ...encodingOption,
  column: optionalRepeated(
    'field=header',
    'Which column has a field, such as "account=Payout address". Repeat it for others',
    splitColumn,
  ),
  ignoreColumn: optionalRepeated(
    'name',
    'Column whose values in this file are harmless. Repeat it for others. The next table with these headers is asked only about new values',
  ),
  includeRows: optionalRepeated(
    'column=value',
    'Group of rows that counts, such as "Status=Cleared" or "(colour)". Repeat it for others',
  ),
  excludeRows: optionalRepeated(
    'column=value',
    'Group of rows that does not count, such as "Approved=No" or "(crossed out)". Repeat it for others',
  ),
}

/** These are for a list with amounts. */
export const amountListOptions = {
  ...peopleListOptions,
  decimalMark: optional('mark', 'What stands before the decimals of amounts, if that is not clear', oneOf(['.', ','])),
}
export type ListInput = Input<typeof amountListOptions>

const answersFile = () => path.join(nexusHome(), 'harmless-columns.json')

function readAnswers(): Record<string, string[]> {
  const file = answersFile()
  if (!existsSync(file)) return {}
  try {
    return z.record(z.string(), z.array(z.string())).parse(JSON.parse(readFileSync(file, 'utf8')))
  } catch (cause) {
    throw inputError('bad-config', `${file} cannot be read: delete it, and answer again`, { file }, cause)
  }
}

const kept: KeptAnswers = {
  get: header => readAnswers()[header],
  set(header, columns) {
    const file = answersFile()
    const temporary = temporaryName(file)
    makeFolder(path.dirname(file))
    writeFileSync(temporary, JSON.stringify({ ...readAnswers(), [header]: columns }), { mode: 0o600 })
    renameSync(temporary, file)
  },
}

/** What a reader of lists takes from `peopleListOptions`. */
export const peopleListChoices = (input: ListInput): ListOptions => {
  const { sheet, encoding, column, ignoreColumn, includeRows, excludeRows, decimalMark } = input
  return {
    sheet,
    encoding,
    columns: column && Object.fromEntries(column),
    ignoreColumn,
    includeRows,
    excludeRows,
    decimalMark,
    kept,
  }
}
