/** The options of every command that reads a list of people with accounts, and the answers that it keeps. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { makeFolder, temporaryName } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import type { KeptAnswers, ListAnswers } from '@nexus/kit/tables/answers'
import type { ListOptions } from '@nexus/kit/tables/list'
import { nexusHome } from '@nexus/runtime/files/home'
import { z } from 'zod'
import { encodingOption } from './encoding.ts'
import { optional, optionalRepeated } from './fields.ts'

export const peopleListOptions = {
  sheet: optional('name', 'Sheet of the workbook, if several have such a list'),
  ...encodingOption,
  ignoreColumn: optionalRepeated(
    'name',
    'Column that is harmless, although it could hold a status, a remark, the amount or the account. Repeat it for others. It is kept for the next table with these headers',
  ),
}

const answersFile = () => path.join(nexusHome(), 'harmless-columns.json')

function readAnswers(): Record<string, string[]> {
  const file = answersFile()
  if (!existsSync(file)) return {}
  try {
    return z.record(z.string(), z.array(z.string())).parse(JSON.parse(readFileSync(file, 'utf8')))
  } catch (cause) {
    throw inputError('bad-config', `${file} cannot be read: delete it, and give --ignore-column again`, { file }, cause)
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
export const peopleListChoices = ({ sheet, encoding, ignoreColumn }: ListAnswers): ListOptions => ({
  sheet,
  encoding,
  ignoreColumn,
  kept,
})
