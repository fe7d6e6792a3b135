/** A node fetches from publishers for the studio, since most of them refuse browsers. */
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { createDownloader } from '@nexus/evidence/packs/downloader'
import { rulesOf } from '@nexus/evidence/packs/fetch-rules'
import {
  bindSource,
  defaultExtras,
  exampleChoices,
  hasOwnServer,
  namedSource,
  namedSources,
} from '@nexus/evidence/packs/named-sources'
import { isSeriesService } from '@nexus/evidence/packs/read-named'
import type { Sources } from '@nexus/evidence/packs/sources-config'
import { inputError } from '@nexus/kit/errors'
import { bindFeed, describeFeed, takesPoint } from '../design/named-feed.ts'
import { fetchHistory } from '../design/named-history.ts'
import { findRiver, GEOGLOWS, getReturnPeriods } from '../plan/geoglows.ts'
import { requireListed } from './listed.ts'
import type { Publisher, StudioAnswer, StudioRequest } from './protocol.ts'

export interface PublisherDeps {
  catalogue: Catalogue
  listed: Sources
  clock: { nowSeconds(): number }
}

/** Those with a long past. A source whose server the user names is never one of them. */
const listPublishers = ({ catalogue, listed }: PublisherDeps) =>
  namedSources(catalogue).filter(
    one =>
      listed[one.id]?.kind === 'http' &&
      isSeriesService(one) &&
      !hasOwnServer(one) &&
      one.service.retentionDays === null,
  )

export function describeSources(deps: PublisherDeps): StudioAnswer<'sources'> {
  const { catalogue, listed } = deps
  const services = namedSources(catalogue).filter(({ options }) => options['address'] !== undefined)
  return {
    stations: Object.keys(listed).filter(name => !services.some(({ id }) => id === name)),
    publishers: listPublishers(deps).map(
      ({ id, title, licence, service }): Publisher => ({
        id,
        title,
        licence,
        variables: Object.keys(service.variables),
        takesPoint: takesPoint(catalogue, id),
        choices: Object.entries(service.choices)
          .filter(([name]) => name !== 'latitude' && name !== 'longitude')
          .map(([name, { description, example }]) => ({ name, description, example })),
      }),
    ),
  }
}

function requirePublisher(deps: PublisherDeps, name: string) {
  const access = requireListed(deps.listed, name)
  if (access.kind === 'http' && listPublishers(deps).some(({ id }) => id === name))
    return { source: namedSource(deps.catalogue, name), access }
  throw inputError('not-listed', `this node fetches no history of ${name}: use a file`)
}

/** The table and the settings that `nexus cover new --source` writes. */
export async function fetchPlaceHistory(
  deps: PublisherDeps,
  request: StudioRequest<'history'>,
): Promise<StudioAnswer<'history'>> {
  const { catalogue, clock } = deps
  const { source, access } = requirePublisher(deps, request.source)
  const { index, variable, settings } = request.template
  const { unit, step } = bindSource(source, { ...exampleChoices(source.service), ...request.choices, variable }).options
  const reading = { model: index, unit: `${settings['unit'] ?? unit}` }
  const feed = { ...defaultExtras(source.service), ...request.choices, source: source.id, variable }
  const bound = bindFeed(catalogue, feed, request.coordinates ?? undefined, reading)
  const isSeries = index === 'series'
  const { table, stopped } = await fetchHistory(source, [{ name: 'this place', choices: bound.choices }], {
    catalogue,
    clock,
    mirror: access.baseUrl ?? undefined,
    login: access.loginFile,
    from: undefined,
    column: isSeries ? variable : `${variable} (${unit})`,
  })
  const ofSeries = { unit: reading.unit, value: variable, ...(step !== undefined && { step: `${step}` }) }
  return {
    table,
    title: describeFeed(source, bound, false),
    settings: isSeries ? ofSeries : {},
    hasStopped: stopped.length > 0,
  }
}

export async function fetchRiver(deps: PublisherDeps, place: StudioRequest<'river'>): Promise<StudioAnswer<'river'>> {
  const { source, access } = requirePublisher(deps, 'geoglows')
  const { get } = createDownloader({ cacheFolder: null, rules: rulesOf(source.service) })
  const service = { baseUrl: (access.baseUrl ?? GEOGLOWS).replace(/\/+$/, ''), get }
  const river = await findRiver(service, place)
  return { river, flows: await getReturnPeriods(service, river) }
}
