import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { withVersions } from '@nexus/evidence/packs/versions'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Address } from 'viem'
import { RESULTS, type ResultUnit } from './pays.ts'
import type { ResultsPlan, ResultsSite } from './read.ts'

/** The feed of one site: operators compute its result for each period. */
export function feedOfSite(
  plan: ResultsPlan,
  { site, pays, rated, meter }: ResultsSite,
  catalogue: Catalogue,
  register: Address,
) {
  const { metric, model } = RESULTS[pays.unit]
  const { dataset, maxPauseMinutes, inspectionDays, lateDays } = plan
  return feedSpecFor({
    catalogue: withVersions(catalogue, plan.versions),
    model,
    params: rated === null ? {} : { unit: pays.unit },
    adapter: 'stations',
    options: {
      register: register.toLowerCase(),
      sites: site,
      metric,
      maxPauseMinutes,
      inspectionDays,
      lateDays,
      ...(rated !== null && { rated }),
      ...meter,
    },
    dataset,
    datasetVersion: 'as signed',
    uncertainty: null,
  })
}

/** Null for a feed that measures no result of a site. */
export function unitOfFeed({ model, source }: FeedSpec): ResultUnit | null {
  const units = Object.keys(RESULTS) as ResultUnit[] // its own keys
  const isOf = (unit: ResultUnit) => RESULTS[unit].model === model && RESULTS[unit].metric === source.options['metric']
  return source.adapter === 'stations' ? (units.find(isOf) ?? null) : null
}
