import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { longestWaitSeconds } from '@nexus/evidence/packs/source-delay'
import { DAY } from '@nexus/kit/time'
import type { TermsDocument } from '../terms/terms.ts'

const SPARE_DAYS = 30
/** Harvest statistics and best tracks come months late, and their tables do not say when. */
const SLOW_DAYS = 210
const SLOW_MODELS = ['area-yield', 'storm-pressure']

/** The days after its period in which an offer's evidence counts. A dead source holds the capital for so long. */
export function reportingDays(catalogue: Catalogue, parts: readonly TermsDocument[]): number {
  const days = parts.map(({ feed }) =>
    feed === null || SLOW_MODELS.includes(feed.model)
      ? SLOW_DAYS
      : longestWaitSeconds(catalogue, feed) / DAY + SPARE_DAYS,
  )
  return Math.ceil(Math.max(...days))
}
