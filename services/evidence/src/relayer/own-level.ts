import type { FeedSpec } from '@nexus/kit/feed'
import type { Observation } from '@nexus/kit/observation'
import { codeOfFeed } from '../aep/catalogued.ts'
import { eqlOf } from '../aep/eql.ts'
import type { Catalogue } from '../packs/catalogue.ts'
import type { OwnReading } from './own-reading.ts'

/** As `nexus up` and `nexus operator init` write it for a file of which the operator has not said the licence. */
const NOT_STATED = 'none'

/**
 * The evidence level of this operator's own reading.
 * @param used the observations that decide the index
 * @param claimedLicence of an input whose licence the operator has not stated
 */
export function computeLevel(
  catalogue: Catalogue,
  feed: FeedSpec,
  { inputs, result }: OwnReading,
  used: Observation[],
  claimedLicence: (name: string) => string | null,
): number {
  return eqlOf({
    inputs: inputs.map(({ name, url, licence, retrievedAt, sha256, bytes }) => ({
      name,
      adapter: feed.source.adapter,
      url,
      // Who obtained the data knows that it can. Under which licence, the pack says, unless the operator has said it.
      licence: licence === NOT_STATED ? claimedLicence(name) : licence,
      retrievedAt,
      sha256,
      bytes: bytes.length,
    })),
    claims: { feed, uncertainty: feed.uncertainty, quality: result.quality, observations: used },
    model: {
      catalogue: codeOfFeed(catalogue, feed).catalogue,
      model: { version: feed.modelVersion },
    },
  })
}

/** The highest level at which this operator would sign its reading, whatever licence a pack claims. */
export function computeMaxLevel(catalogue: Catalogue, feed: FeedSpec, own: OwnReading): number {
  const ids = new Set(own.result.used)
  const used = own.dataset.observations.filter(({ id }) => ids.has(id))
  return computeLevel(catalogue, feed, own, used, () => 'public-domain')
}
