import type { ReadDataset } from '../../../shared/reading.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Params } from '../../../types.ts'
import { merge, parse as parseFifth } from '../v5/parse.ts'
import { explain, prepare } from './prepare.ts'

export { recognises } from '../v5/parse.ts'
export { merge }

/**
 * As version 3.0.0, by `standards/series.md`. It also reads numbered weeks by their calendar, a record under each date, and numbers of any
 * length with a `factor`. @throws Refusal
 */
export function parse(bytes: Uint8Array, options: Params, name = ''): ReadDataset {
  const prepared = prepare(bytes, options)
  try {
    const input = parseFifth(prepared.bytes, prepared.options, name)
    return { ...input, understood: input.understood + prepared.remark }
  } catch (error) {
    throw error instanceof Refusal ? explain(error, prepared) : error
  }
}

/** A series that has only one input. @throws Refusal */
export function readSeries(bytes: Uint8Array, options: Params): ReadDataset {
  const input = parse(bytes, options)
  return { ...merge([input]), understood: input.understood }
}
