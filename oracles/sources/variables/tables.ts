import { areFew, MAX_WILD_TEXTS } from '../../shared/guards/wild.ts'
import type { ReadDataset } from '../../shared/reading.ts'
import { Refusal } from '../../shared/refusal.ts'
import type { Params } from '../../types.ts'

type Parse = (bytes: Uint8Array, options: Params) => ReadDataset

const OF_ONE_VALUE = ['implausible', 'negative-value', 'bad-value']
/** The ways in which the readers of tables name such a value. */
const NAMED = [/(?:add|or) missing=([^\s,;]+)/, /"([^",]+)" is no/]

/** A reader of tables to which a few different impossible values are missing, however often each comes. It refuses the first of many. */
export const tolerating =
  (parse: Parse): Parse =>
  (bytes, options) => {
    const wild: string[] = []
    let first: Refusal | undefined
    while (wild.length <= MAX_WILD_TEXTS)
      try {
        const missing = [options['missing'] ?? [], wild].flat().join()
        const { observations, coverage, understood } = parse(bytes, first ? { ...options, missing } : options)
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
