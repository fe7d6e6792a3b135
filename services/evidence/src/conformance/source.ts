import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { good, unknown } from '@nexus/runtime/doctor/finding'
import { z } from 'zod'
import { readSeries } from '../../../../oracles/sources/series/v3/parse.ts'
import { prepare } from '../../../../oracles/sources/series/v6/prepare.ts'
import type { Catalogue } from '../packs/catalogue.ts'
import { attempt, type Conformity } from './conformity.ts'
import { levelOf } from './sector.ts'

/** The output of `nexus source new --json`, with the fields that its owner adds. */
export const sourceSchema = z.object({
  file: z.string(),
  options: z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()])),
  listed: z.object({ licence: z.string() }).nullish(),
  uncertainty: z.strictObject({ value: z.string(), source: z.string() }).nullish(),
})

/** Reads a sample of a described source as operators will. */
export function checkSource(path: string, source: z.infer<typeof sourceSchema>, catalogue: Catalogue): Conformity {
  const { file, options, listed, uncertainty } = source
  const read = attempt('source', 'Describe it anew: nexus source new', () => {
    const sample = prepare(
      readFileSync(resolve(dirname(path), file)),
      catalogue.source('series').normaliseOptions(options),
    )
    return readSeries(sample.bytes, sample.options)
  })
  if ('finding' in read) return { findings: [read.finding], level: null }
  const licence = listed?.licence ?? 'unknown'
  const reach = levelOf({ adapter: 'series', licence, uncertainty: uncertainty ?? null })
  return {
    findings: [
      good('source', read.value.understood),
      options['expects'] === undefined
        ? unknown(
            'changes',
            'only the names of its fields must stay the same: if it says its unit, add that to expects',
          )
        : good('changes', `data without ${options['expects']} are refused`),
      licence === 'unknown' ? unknown('licence', 'not known: ask the publisher') : good('licence', licence),
      reach > 1
        ? good('listed', `a pack that lists it raises evidence on it to level ${reach}`)
        : unknown('listed', 'a pack that lists it with licence and uncertainty raises evidence on it'),
    ],
    level: 'evidence level 1',
  }
}
