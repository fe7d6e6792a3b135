import { sha256Hex } from '@nexus/kit/canonical'
import { eqlOf } from '../aep/eql.ts'
import type { Catalogue } from './catalogue.ts'
import type { NamedInput } from './compute.ts'
import type { IndexRun } from './index-run.ts'
import { pinnedDatasetOf } from './provenance.ts'

/** The evidence quality level that these files would have once anchored. Only bytes that a pack pins have a known source, licence and uncertainty. */
export function expectedEql(
  catalogue: Catalogue,
  { model, source, result }: IndexRun,
  inputs: readonly NamedInput[],
): number {
  const datasets = inputs.map(({ bytes }) => pinnedDatasetOf(catalogue, bytes))
  const records = inputs.map(({ name, bytes }, i) => {
    const dataset = datasets[i]
    const access = dataset?.access.kind === 'pinned' ? dataset.access : null
    return {
      name,
      adapter: source.adapter,
      url: access?.url ?? null,
      licence: dataset?.licence ?? null,
      retrievedAt: access?.retrievedAt ?? null,
      sha256: sha256Hex(bytes),
      bytes: bytes.length,
    }
  })
  const pack = catalogue.packs().find(({ models }) => models.some(({ id }) => id === model.id))
  return eqlOf({
    inputs: records,
    claims: { uncertainty: datasets[0]?.uncertainty ?? null, quality: result.quality },
    model: {
      model: { version: model.version },
      catalogue: pack === undefined ? null : { pack: pack.id, version: pack.version },
    },
  })
}
