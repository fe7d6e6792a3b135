/** What a design keeps of its pack. It needs neither the chain nor the zip afterwards. */
import { editionWithPack, packDatasetName } from '@nexus/evidence/marketplace/reference'
import { withPackSources } from '@nexus/evidence/marketplace/source'
import type { Catalogue } from '@nexus/evidence/packs/create-catalogue'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { z } from 'zod'
import { designPackSchema } from './design-schema.ts'
import type { MarketPack, PackTemplate } from './manifest.ts'

/** The ID of a pack that its author tries from a folder. */
export const UNPUBLISHED: Hex = `0x${'00'.repeat(32)}`

type WrittenPack = z.input<typeof designPackSchema>

export interface OfferedTemplate {
  /** Its name within its pack. */
  name: string
  /** Its `source` has the name that a design's `feed` uses. */
  template: PackTemplate
  authorPercent: number
  /** Fields to add to the design. The loading puts the author's share into the price. */
  design: { pack: z.infer<typeof designPackSchema>; loadings: Record<string, string> }
}

export const listTemplates = (pack: MarketPack, componentId: Hex): OfferedTemplate[] =>
  Object.entries(pack.templates).map(([key, template]) => {
    const { authorPercent } = pack
    const source = pack.datasets.find(({ id }) => id === template.source)
    const about: OfferedTemplate['design']['pack'] = {
      name: pack.id,
      version: pack.version,
      componentId,
      authorBps: pack.authorBps,
    }
    if (source) about.source = source
    if (pack.tables.some(({ id }) => id === key)) about.dataset = packDatasetName(key, componentId)
    if (pack.clauses.length > 0) about.clauses = pack.clauses
    return {
      name: key,
      template: source ? { ...template, source: packDatasetName(source.id, componentId) } : template,
      authorPercent,
      design: {
        pack: about,
        loadings: authorPercent > 0 ? { author: `${authorPercent} % of premium` } : {},
      },
    }
  })

/** Adds the source of a design's pack to a catalogue. */
export function withDesignPack(catalogue: Catalogue, written: WrittenPack | undefined): Catalogue {
  if (written === undefined) return catalogue
  const { componentId, source } = designPackSchema.parse(written)
  return withPackSources(catalogue, [{ componentId, datasets: source ? [source] : [] }])
}

/** The `datasetVersion` of a design's feed. @throws NexusError `pack-not-published` */
export function editionForDesign(edition: string, written: WrittenPack | undefined): string {
  if (written === undefined) return edition
  const pack = designPackSchema.parse(written)
  if (pack.componentId !== UNPUBLISHED) return editionWithPack(edition, pack)
  throw inputError(
    'pack-not-published',
    `the design was made from a local copy of a pack, so it cannot be sold: make it again from the certified ${pack.name}@${pack.version}`,
  )
}
