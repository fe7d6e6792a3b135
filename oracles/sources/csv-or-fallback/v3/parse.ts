import type { ReadDataset } from '../../../shared/reading.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Params } from '../../../types.ts'
import { parse as parseTable } from '../../csv/v5/parse.ts'

export { merge } from '../parse.ts'

/**
 * One of two tables of rain: that of a station, or that of its fallback. One that is gone, or that this code cannot read any more, has no
 * observations and says why: the other then counts in its place.
 */
export function parse(bytes: Uint8Array, { fallback: _, ...options }: Params): ReadDataset {
  const nothing = (understood: string): ReadDataset => ({
    observations: [],
    coverage: { from: null, to: null, generatedAt: null, truncated: false },
    understood,
  })
  if (bytes.length === 0) return nothing('the source has ended: there is no file')
  const { station, ...others } = options
  try {
    try {
      return parseTable(bytes, options)
    } catch (error) {
      // the station stands in a table of several, and the fallback in one of its own
      if (station === undefined || !(error instanceof Refusal) || error.details['param'] !== 'station') throw error
      return parseTable(bytes, others)
    }
  } catch (error) {
    if (error instanceof Refusal) return nothing(`not read: ${error.message}`)
    throw error
  }
}
