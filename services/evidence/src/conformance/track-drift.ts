/** Compares what a publisher of storm tracks answers with its description. */
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { bad, good, unknown } from '@nexus/runtime/doctor/finding'
import { parseInputs } from '../packs/compute.ts'
import { variablesSource } from '../packs/feed-sources.ts'
import { feedSpecFor } from '../packs/feed-spec.ts'
import { obtainSource } from '../packs/fetch.ts'
import { bindSource, type NamedSource, publisherUrl } from '../packs/named-sources.ts'
import { type Asking, secondsAt } from '../packs/read-named.ts'
import type { Drift } from './drift.ts'

/** A file grows only while there is a storm somewhere, and the whole globe can be calm for some weeks. */
const MAX_CALM_DAYS = 45
/** A season and its wait for late rows must fit into the file. */
const MIN_KEPT_DAYS = 520
const GLOBE = { south: -90, north: 90, west: -180, east: 180 }
const REMEDY = 'Sell nothing on this source until it is updated again, or its description in the pack is.'

/** Reads the whole file with the operators' code, and reports how far it is complete. */
export async function checkTracks(source: NamedSource, { mirror, login: _, ...asking }: Asking): Promise<Drift> {
  const { id, adapter, datasetVersion, licence, uncertainty, service } = source
  const { catalogue, clock } = asking
  const { dataset, options } = bindSource(source, { finalAfterDays: '0' })
  const parts = variablesSource({ wind: { adapter, dataset, options: { ...options, ...GLOBE } } })
  const feed = feedSpecFor({ catalogue, model: 'series', params: {}, ...parts, datasetVersion, uncertainty })
  const now = clock.nowSeconds()
  try {
    const access = { kind: 'http', baseUrl: mirror ?? publisherUrl(source), licence } as const
    const { inputs } = await obtainSource({ ...asking, feed, window: { from: now - DAY, to: now }, access })
    const read = await parseInputs({ source: catalogue.source(parts.adapter), options: feed.source.options, inputs })
    const { from, to } = read.dataset.coverage
    const storms = read.dataset.observations.filter(({ value }) => value !== null).length
    const isCurrent = to !== null && storms > 0 && now - secondsAt(to) <= (service.delayDays + MAX_CALM_DAYS) * DAY
    const isLong = from !== null && now - secondsAt(from) >= MIN_KEPT_DAYS * DAY
    const found = `${id} has ${storms} storms with winds, and is complete until ${to ?? 'no day'}`
    const findings = [
      isCurrent ? good('wind', found) : bad('wind', found, REMEDY),
      isLong
        ? good('retention', `it has all storms since ${from}`)
        : bad('retention', `it should have all storms of the last ${MIN_KEPT_DAYS} days`, REMEDY),
      unknown('terms', `revisions, rate limit and licence cannot be asked: compare with ${service.docs}`),
    ]
    return { findings, isComplete: true }
  } catch (error) {
    if (!(error instanceof NexusError) || error.exitCode === ExitCode.bug) throw error
    const isDown = error.exitCode === ExitCode.tryAgain
    return {
      findings: [isDown ? unknown('wind', error.message) : bad('wind', error.message, REMEDY)],
      isComplete: !isDown,
    }
  }
}
