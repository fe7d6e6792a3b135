import type { ReadDataset } from '../../../shared/reading.ts'
import { isRClimDex, withRClimDex } from '../../../shared/table/v2/headers.ts'
import { withPlaceColumn } from '../../../shared/table/v2/place-column.ts'
import type { Params } from '../../../types.ts'
import { parse as parseThird, recognises as recognisesThird } from '../v3/parse.ts'

export { merge } from '../v3/parse.ts'

export const recognises = (start: Uint8Array): boolean => recognisesThird(start) || isRClimDex(start)

/** As the third version. It also reads a column of places with any name, and the form of RClimDex. @throws Refusal */
export const parse = (bytes: Uint8Array, options: Params): ReadDataset =>
  withRClimDex(bytes, table => withPlaceColumn(table, options, parseThird))
