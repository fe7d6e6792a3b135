import { areFew, MAX_WILD_TEXTS } from '../../shared/guards/wild.ts'
import { tableText } from '../../shared/intake/table-text.ts'
import { isZip } from '../../shared/intake/zip.ts'
import type { ReadDataset } from '../../shared/reading.ts'
import { Refusal } from '../../shared/refusal.ts'
import type { Params } from '../../types.ts'

type Parse = (bytes: Uint8Array, options: Params) => ReadDataset

const OF_ONE_VALUE = ['implausible', 'negative-value', 'bad-value']
/** The ways in which the readers of tables name such a value. */
const NAMED = [/(?:add|or) missing=([^\s,;]+)/, /"([^",]+)" is no/]
/** Such as 9.96921e+36, which grids write for no value. The readers refuse it before they look at `missing`. */
const HUGE = /(?<![\w.])-?\d(?:\.\d{1,20})?e\+?0?(?:1[6-9]|[2-9]\d)(?!\w)/gi

function parseWithoutHuge(parse: Parse, bytes: Uint8Array, options: Params): ReadDataset {
  try {
    return parse(bytes, options)
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== 'bad-number' || isZip(bytes)) throw error
    return parse(new TextEncoder().encode(tableText(bytes).replace(HUGE, 'NaN')), options)
  }
}

/** A reader of tables to which a few different impossible values are missing, however often each comes. It refuses the first of many. */
export const tolerating =
  (parse: Parse): Parse =>
  (bytes, options) => {
    const wild: string[] = []
    let first: Refusal | undefined
    while (wild.length <= MAX_WILD_TEXTS)
      try {
        const missing = [options['missing'] ?? [], wild].flat().join()
        const { observations, coverage, understood } = parseWithoutHuge(
          parse,
          bytes,
          first ? { ...options, missing } : options,
        )
        if (first && !areFew(wild.length, observations.filter(({ value }) => value !== null).length + wild.length))
          break
        return {
          // The variable's calendar says how long a dekad is.
          observations: observations.map(one => (one.unit.startsWith('mm/') ? { ...one, unit: 'mm' } : one)),
          coverage,
          understood: first ? `${understood} (impossible: ${wild.join(', ')})` : understood,
        }
      } catch (error) {
        if (!(error instanceof Refusal) || !OF_ONE_VALUE.includes(error.code)) throw error
        first ??= error
        const [text] = NAMED.flatMap(pattern => pattern.exec(error.message)?.[1] ?? [])
        if (text === undefined || wild.includes(text)) break
        wild.push(text)
      }
    throw first
  }
