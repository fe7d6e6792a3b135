import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'

let catalogue: Catalogue | undefined

/** The index models and source adapters of this version. They are read and checked once. */
export function getCatalogue(): Catalogue {
  catalogue ??= loadCatalogue()
  return catalogue
}
