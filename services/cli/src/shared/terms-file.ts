import { feedCatalogue } from '@nexus/cover/terms/feed-catalogue'
import { type Phase, readPhases } from '@nexus/cover/terms/phases'
import { readTerms, type WrittenTerms } from '@nexus/cover/terms/written'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { inputError } from '@nexus/kit/errors'
import { tableText } from '@nexus/kit/tables/table-text'
import { parseJson, readBytes, readDocument, readJson } from './files.ts'

/** Terms from a file that people write: with units, percentages, and feeds without hashes. */
export const readTermsFile = async (file: string): Promise<WrittenTerms> =>
  readTerms(await readJson(file), feedCatalogue())

export type CoverFile = { kind: 'terms'; document: WrittenTerms } | { kind: 'phases'; phases: readonly Phase[] }

/** Terms, or a trigger table as insurers write them. */
export async function readCoverFile(file: string, encoding?: string): Promise<CoverFile> {
  const text = /\.json$/i.test(file) ? await readDocument(file) : await readTable(file, encoding)
  if (/^\s*[{[]/.test(text)) return { kind: 'terms', document: readTerms(parseJson(file, text), feedCatalogue()) }
  const phases = phasesIn(text, file)
  if (phases !== null) return { kind: 'phases', phases }
  throw inputError(
    'bad-json',
    `cannot read ${file}: expected a terms document (JSON), or a table (CSV) with the columns Trigger, Exit, Payout per mm and Maximum payout`,
    { file },
  )
}

async function readTable(file: string, encoding: string | undefined): Promise<string> {
  const bytes = await readBytes(file)
  try {
    return tableText(bytes, encoding)
  } catch (error) {
    throw refusalAsInputError(error, { file })
  }
}

function phasesIn(text: string, file: string): readonly Phase[] | null {
  try {
    return readPhases(text)
  } catch (error) {
    throw refusalAsInputError(error, { file })
  }
}
