import { partsOf } from '../../../shared/parts.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Params } from '../../../types.ts'
import { readSettings } from '../../series/v3/settings.ts'
import { parse as parseSeries } from '../../series/v5/parse.ts'
import { type PlanInput, parse as parseSecond } from '../v2/parse.ts'

export { merge } from '../v2/parse.ts'

/** As the second version. A few impossible readings of a gauge are missing, and no longer silence it. @throws Refusal */
export function parse(bytes: Uint8Array, options: Params, name = ''): PlanInput {
  const input = parseSecond(bytes, options, name)
  if (input.kind !== 'gauge' || bytes.length === 0) return input
  const { kind: _, ...own } = partsOf(options).get(input.source) ?? {}
  try {
    readSettings(own) // `merge` knows no newer options
    const read = parseSeries(bytes, own, name)
    return { ...input, observations: read.observations, understood: `${input.source}: ${read.understood}`, read }
  } catch (error) {
    if (error instanceof Refusal) return input
    throw error
  }
}
