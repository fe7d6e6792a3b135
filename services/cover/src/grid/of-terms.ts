import {
  describeProduct,
  findPlace,
  type GridOrigin,
  gridOriginSchema,
  gridsOfEdition,
  originConflict,
} from '@nexus/evidence/packs/grid-origin'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { sourceOfProduct } from './products.ts'

/**
 * The product and the places that a document names: terms, a feed, a pool file, a design or a certificate.
 * @param source chooses among several products
 * @throws NexusError `no-grid`, `mixed-grids`
 */
export function gridInDocument(json: unknown, file: string, source: string | null): GridOrigin {
  const all = originsIn(json)
  const [first, ...others] = all.filter(origin => source === null || sourceOfProduct(origin) === source)
  if (first === undefined) {
    const named = all[0] === undefined ? 'no grid' : `${describeProduct(all[0])}, not ${source}`
    throw inputError('no-grid', `${file} names ${named}`, { file })
  }
  const known = { ...first, places: [...first.places] }
  for (const origin of others) {
    const conflict = originConflict(known, origin)
    if (conflict !== null)
      throw refusal('mixed-grids', `${file} names several grids: one ${conflict}`, {}, [
        byInput('choose one with', 'source'),
      ])
    known.places.push(...origin.places.filter(({ name }) => findPlace(known, name) === undefined))
  }
  if (known.places.length === 0) throw inputError('no-grid', `${file} names a grid, but no cells`, { file })
  return known
}

function originsIn(value: unknown): GridOrigin[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, inner]) => {
    if (key === 'datasetVersion' && typeof inner === 'string')
      return Object.values(gridsOfEdition(inner)).filter(origin => origin !== null)
    const { data } = key === 'grid' ? gridOriginSchema.safeParse(inner) : {}
    return data === undefined ? originsIn(inner) : [data]
  })
}
