import type { ReadDataset } from '../../../shared/reading.ts'
import { withPlaceColumn } from '../../../shared/table/v2/place-column.ts'
import type { Params } from '../../../types.ts'
import { parse as parseThird } from '../v3/parse.ts'

export { merge, recognises } from '../v3/parse.ts'

/** As the third version. The column of places can have any name. @throws Refusal */
export const parse = (bytes: Uint8Array, options: Params): ReadDataset => withPlaceColumn(bytes, options, parseThird)
