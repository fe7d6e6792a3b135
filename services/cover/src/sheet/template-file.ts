import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { readJsonFile } from '@nexus/kit/read-file'
import { type Template, wholeTemplate } from '../design/template.ts'
import { termSheetSchema } from './schema.ts'

/** An underwriter's own term sheet, for any place and source. @throws NexusError `bad-design` */
export function readTemplateFile(file: string): Template {
  let json: unknown
  try {
    json = readJsonFile(file)
  } catch (cause) {
    throw inputError('bad-design', `cannot read ${file}: ${cause instanceof Error ? cause.message : cause}`, { file })
  }
  const { data, error } = termSheetSchema.safeParse(json)
  if (data) return wholeTemplate(file, data)
  const fields = Object.keys(termSheetSchema.shape).join(', ')
  throw inputError('bad-design', `${file}: ${explainIssues(error, json)[0]}. A template has only: ${fields}`, { file })
}
