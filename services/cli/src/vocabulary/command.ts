import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { buildVocabulary, type Term } from '@nexus/evidence/packs/vocabulary'
import { printable } from '@nexus/kit/printable'
import { action } from '../shared/define.ts'
import { flag } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'

export const termText = ({ id, unit, definition }: Term): string =>
  printable(`${id}${unit ? ` (${unit})` : ''}: ${definition}`)

export const vocabulary = action({
  description: 'List the terms of the vocabulary (GRIx) with their IDs and units, including those of added packs',
  example: '--json',
  options: { json: flag('Print one JSON-LD document') },
  run({ json }) {
    const document = buildVocabulary(loadCatalogue().packs())
    emit(json === true, document, () => document.terms.map(termText).join('\n'))
  },
})
