import { parseFeedSetting } from '@nexus/evidence/packs/clause-rules'
import { type Clause, listParameters } from '@nexus/evidence/packs/clauses'
import type { PackManifest } from '@nexus/evidence/packs/manifest'
import type { FeedSpec } from '@nexus/kit/feed'

/** The value of `model.NAME` or `source.NAME`. Null if the feed does not set it. */
export function readFeedSetting(feed: FeedSpec | null | undefined, name: string): string | null {
  const setting = parseFeedSetting(name)
  if (!feed || !setting) return null
  const settings = setting.of === 'model' ? feed.params : feed.source.options
  return Object.hasOwn(settings, setting.key) ? (settings[setting.key]?.toString() ?? null) : null
}

/** The clauses of the packs that have a feed's model or dataset, in the order of the packs' IDs. */
export const listPackClauses = (packs: readonly PackManifest[], { model, source }: FeedSpec): Clause[] =>
  packs
    .filter(
      ({ models, datasets }) =>
        models.some(({ id }) => id === model) || datasets.some(({ id }) => id === source.dataset),
    )
    .sort((a, b) => Number(a.id > b.id) - Number(a.id < b.id))
    .flatMap(({ clauses = [] }) => clauses)

/** Leaves out the clauses on a setting that some part of the offer does not have. */
export const keepApplicable = (clauses: readonly Clause[], feeds: readonly (FeedSpec | null | undefined)[]): Clause[] =>
  clauses.filter(clause =>
    listParameters(clause)
      .filter(parseFeedSetting)
      .every(name => feeds.every(feed => readFeedSetting(feed, name) !== null)),
  )
