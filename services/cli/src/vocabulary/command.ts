import { openPack } from '@nexus/cover/marketplace/archive'
import { readLocalZip } from '@nexus/cover/marketplace/folder'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { buildVocabulary, type Term } from '@nexus/evidence/packs/vocabulary'
import { printable } from '@nexus/kit/printable'
import { action } from '../shared/define.ts'
import { flag, optional } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'

export const termText = ({ id, unit, definition }: Term): string =>
  printable(`${id}${unit ? ` (${unit})` : ''}: ${definition}`)

export const readMarketPack = async (place: string) => ({
  ...openPack(await readLocalZip(place), loadCatalogue()),
  models: [],
})

export const vocabulary = action({
  description: 'List the terms of the vocabulary (GRIx) with their IDs and units',
  example: '--json',
  options: {
    pack: optional('folder|zip', 'Add the terms of this marketplace pack'),
    json: flag('Print one JSON-LD document'),
  },
  async run({ pack, json }) {
    const added = pack === undefined ? [] : [await readMarketPack(pack)]
    const document = buildVocabulary([...loadCatalogue().packs(), ...added])
    emit(json === true, document, () => document.terms.map(termText).join('\n'))
  },
})
