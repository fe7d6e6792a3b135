import { partsOf } from '../../../shared/parts.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { Refusal } from '../../../shared/refusal.ts'
import { findColumns, lazyDataset } from '../../../shared/table/v3/columns.ts'
import type { Dataset, Params } from '../../../types.ts'
import { findInputPart } from '../names.ts'
import { merge as mergeParts, type VariablesDataset } from '../parse.ts'
import { parse as parseFourth } from '../v4/parse.ts'
import { closeAnswers, parsePage } from './newest-first.ts'
import { parseStorms } from './storms/parse.ts'
import { isOfData, isTableReader, parseTable } from './tables/parse.ts'

type Input = ReturnType<typeof parseFourth>

/**
 * Reads one input of a variable or of its fallback, by `standards/series.md`. Tables and storms have their readers here. Series, signed
 * readings and other fixed formats have those of version 3.0.0, and series also take `newestFirst`.
 * @throws Refusal
 */
export function parse(bytes: Uint8Array, options: Params, name = ''): Input {
  const part = findInputPart(name)
  const settings = partsOf(options).get(part) ?? {}
  const { reader, dataset: _, ...own } = settings
  if (bytes.length > 0 && reader === 'storms') return asInput(() => parseStorms(bytes, own), options, name)
  if (bytes.length > 0 && isTableReader(reader)) return asInput(() => parseTable(bytes, settings, part), options, name)
  return parsePage(bytes, options, name)
}

/** Wraps what a reader gives, or its refusal of the data: a fallback may stand in, which only `merge` knows. */
function asInput(readPart: () => ReadDataset, options: Params, name: string): Input {
  const { observations: _, ...empty } = parseFourth(new Uint8Array(), options, name)
  try {
    const read = readPart()
    const understood = `${empty.part}: ${read.understood}`
    return Object.assign(
      lazyDataset(empty.coverage, () => read.observations),
      { ...empty, read, understood },
    )
  } catch (error) {
    if (!isOfData(error)) throw error
    return { ...empty, observations: [], read: error, understood: `${empty.part}: not read: ${error.message}` }
  }
}

/**
 * The final values of all variables. One table of one variable keeps its columns, since all of its rows are final.
 * @throws Refusal if a variable cannot be read, and no fallback stands in for it
 */
export function merge(datasets: readonly Dataset[]): VariablesDataset {
  const [only, second] = datasets as readonly Input[] // they come from `parse`
  if (!only || second || only.read instanceof Refusal) return mergeParts(closeAnswers(datasets))
  const columns = findColumns(only.read)
  if (columns === undefined) return mergeParts(datasets)
  const { part, parts, reader, understood } = only
  const read = { observations: [], coverage: only.read.coverage }
  const withoutRows: Input = { ...read, part, parts, reader, understood, read }
  const { coverage, series } = mergeParts([withoutRows])
  return Object.assign(
    lazyDataset(coverage, () => mergeParts(datasets).observations, columns),
    { series },
  )
}
