import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import type { Observation } from '@nexus/kit/observation'
import { readSeries } from '../../../../oracles/sources/series/v3/parse.ts'

/** The values of a forecast or a gauge, by the reader that operators use. @param input its name in errors */
export function readValues(bytes: Uint8Array, options: Record<string, string>, input: string): readonly Observation[] {
  try {
    return readSeries(bytes, options).observations
  } catch (error) {
    throw refusalAsInputError(error, { input })
  }
}
