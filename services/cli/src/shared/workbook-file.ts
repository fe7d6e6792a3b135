import { inputError } from '@nexus/kit/errors'
import { optional } from './fields.ts'

/** Excel refuses a workbook under another ending, and a mistyped command must not replace a design or its data. */
function parseName(text: string, name: string): string {
  if (/\.xlsx$/i.test(text)) return text
  throw inputError('usage', `invalid ${name} "${text}": expected a file name that ends in .xlsx`)
}

export const workbookField = (description: string) => optional('file.xlsx', description, parseName)
