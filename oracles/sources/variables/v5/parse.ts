import { partsOf } from '../../../shared/parts.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Params } from '../../../types.ts'
import { findInputPart } from '../names.ts'
import { parse as parseFourth } from '../v4/parse.ts'
import { parseStorms } from './storms/parse.ts'

export { merge } from '../parse.ts'

type Input = ReturnType<typeof parseFourth>

/** Reads one input as version 3.0.0 does, but the reader `storms` knows circles, modelled wind, and the publishers' formats. @throws Refusal */
export function parse(bytes: Uint8Array, options: Params, name = ''): Input {
  const { reader, dataset: _, ...own } = partsOf(options).get(findInputPart(name)) ?? {}
  if (reader !== 'storms' || bytes.length === 0) return parseFourth(bytes, options, name)
  return asInput(() => parseStorms(bytes, own), options, name)
}

/** Wraps what a reader gives, or its refusal of the data: a fallback may stand in, which only `merge` knows. */
function asInput(readPart: () => ReadDataset, options: Params, name: string): Input {
  const empty = parseFourth(new Uint8Array(), options, name)
  try {
    const read = readPart()
    return { ...empty, read, observations: read.observations, understood: `${empty.part}: ${read.understood}` }
  } catch (error) {
    if (!(error instanceof Refusal) || ['bad-param', 'unknown-param'].includes(error.code)) throw error
    return { ...empty, read: error, understood: `${empty.part}: not read: ${error.message}` }
  }
}
