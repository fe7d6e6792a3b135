import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { VARIABLES } from '@nexus/evidence/packs/feed-sources'
import { currentVersions, type Versions } from '@nexus/evidence/packs/versions'
import { EXPRESSION, isSheet } from '../sheet/schema.ts'
import { RAIN, type WrittenDesign } from './schema.ts'
import { START_MODEL } from './starts.ts'

export const UPGRADE_ADVICE = 'To move it to the exact reader, run `nexus cover backtest` with --upgrade'

/** The catalogue's versions of a design's model, and of each adapter that can read its history or its feed. */
export function designVersions(catalogue: Catalogue, design: Partial<WrittenDesign>): Versions {
  if (isSheet(design)) return currentVersions(catalogue, [EXPRESSION], [VARIABLES])
  const model = design.starts === undefined ? `${design.index ?? RAIN}` : START_MODEL
  const pack = catalogue.packs().find(({ models }) => models.some(({ id }) => id === model))
  const adapters = (pack?.sources ?? [])
    .map(({ adapter }) => adapter)
    .filter(adapter => adapter !== 'stations' && (adapter !== 'variables' || model === 'expression'))
  if (design.format !== undefined) adapters.push(`${design.format}`)
  if (design.feed !== undefined) adapters.push('series')
  if (design.gauges !== undefined) adapters.push('stations')
  return currentVersions(catalogue, [model], adapters)
}
