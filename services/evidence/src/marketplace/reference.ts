/** How a feed names the marketplace pack that it was made from. standards/packs.md has the format. */
import type { Hex } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'

export interface PackReference {
  /** One version of a pack in the component registry. */
  componentId: Hex
  /** The author's share of each premium. */
  authorBps: number
}

const REFERENCE = /; pack=(0x[0-9a-f]{64}) author=(0|[1-9]\d{0,3})$/

/** The `datasetVersion` of a feed. */
export const editionWithPack = (edition: string, { componentId, authorBps }: PackReference): string =>
  `${edition}; pack=${componentId} author=${authorBps}`

/** Null for a feed that names no pack. */
export function readPackReference({ datasetVersion }: Pick<FeedSpec, 'datasetVersion'>): PackReference | null {
  const [, componentId, authorBps] = REFERENCE.exec(datasetVersion) ?? []
  return componentId === undefined ? null : { componentId: componentId as Hex, authorBps: Number(authorBps) } // hex by the pattern
}

/** Each version has datasets of its own, so a pack cannot replace another's source, or its own earlier one. */
export const packDatasetName = (sourceId: string, componentId: Hex): string => `${sourceId}-${componentId.slice(2, 18)}`
