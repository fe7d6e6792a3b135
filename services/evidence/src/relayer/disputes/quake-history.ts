/**
 * The earthquake catalogue as the USGS served it earlier. Its event service keeps every version of an origin, with its date.
 * https://earthquake.usgs.gov/fdsnws/event/1/, `includesuperseded`
 */
import { sha256Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import type { Clock } from '@nexus/runtime/service/clock'
import { z } from 'zod'
import { download } from '../../packs/http.ts'
import { MAX_INPUT_BYTES } from '../../packs/limits.ts'
import type { Sources } from '../../packs/sources-config.ts'
import type { OwnReading } from '../own-reading.ts'

const QUERY = '/fdsnws/event/1/query?'
/** The history of a large earthquake has megabytes. Events beyond these count as they are now. */
const MAX_EVENTS = 10
const MAX_KEPT = 1_000
const TIMEOUT_MS = 60_000

const originSchema = z.object({
  source: z.string(),
  code: z.string(),
  status: z.string(),
  preferredWeight: z.number(),
  /** Unix milliseconds. */
  updateTime: z.number(),
  properties: z.record(z.string(), z.unknown()).catch({}),
})
const historySchema = z.object({
  id: z.string(),
  properties: z.object({ ids: z.string(), products: z.object({ origin: z.array(originSchema) }) }),
})
type Origin = z.infer<typeof originSchema>
export type QuakeHistory = z.infer<typeof historySchema>

/** Each network's newest version counts, unless it is a deletion. Of these, the one with the highest weight speaks for the event. */
function findPreferred(origins: readonly Origin[], atMs: number): Origin | undefined {
  const newestFirst = origins.filter(({ updateTime }) => updateTime <= atMs).sort((a, b) => b.updateTime - a.updateTime)
  return [...Map.groupBy(newestFirst, ({ source, code }) => `${source} ${code}`).values()]
    .flatMap(versions => versions.slice(0, 1))
    .filter(({ status }) => status.toUpperCase() !== 'DELETE')
    .sort((a, b) => b.preferredWeight - a.preferredWeight)[0]
}

/** An event as a query listed it at that time. Undefined if the catalogue did not have it. */
export function featureAt({ id, properties: { ids, products } }: QuakeHistory, atMs: number) {
  const origin = findPreferred(products.origin, atMs)
  if (!origin) return undefined
  const text = (name: string) => (origin.properties[name] ? `${origin.properties[name]}` : null)
  const number = (name: string) => (text(name) === null ? null : Number(text(name)))
  return {
    type: 'Feature',
    id,
    properties: {
      mag: number('magnitude'),
      magType: text('magnitude-type'),
      time: Date.parse(text('eventtime') ?? ''),
      updated: origin.updateTime,
      status: text('review-status')?.toLowerCase() ?? 'automatic',
      type: text('event-type') ?? 'earthquake',
      ids,
    },
    geometry: { type: 'Point', coordinates: [number('longitude'), number('latitude'), number('depth')] },
  }
}

/** Our own answers, with these events as they were then. The feed's parser and model read them like any other. */
function rewind(inputs: OwnReading['inputs'], histories: readonly QuakeHistory[], atMs: number): OwnReading['inputs'] {
  const replaced = new Set(histories.flatMap(({ id, properties }) => [id, ...properties.ids.split(',')]))
  return inputs.map((input, n) => {
    const answer: { metadata: object; features: { id: string }[] } = JSON.parse(new TextDecoder().decode(input.bytes))
    const features = [
      ...answer.features.filter(({ id }) => !replaced.has(id)),
      ...(n === 0 ? histories.flatMap(history => featureAt(history, atMs) ?? []) : []),
    ]
    const metadata = { ...answer.metadata, generated: atMs, count: features.length }
    const bytes = new TextEncoder().encode(JSON.stringify({ ...answer, metadata, features }))
    return { ...input, bytes, sha256: sha256Hex(bytes) }
  })
}

/** The events that the signers name, which may have left our answer since, and the largest that have changed. */
function chooseEvents({ dataset }: OwnReading, named: readonly string[], sinceMs: number): string[] {
  const changed = dataset.observations
    .filter(({ attributes }) => Number(attributes['updated']) > sinceMs)
    .sort((a, b) => Number(b.value) - Number(a.value))
  return [...new Set([...named.slice(0, 1), ...changed.map(({ id }) => id)])].slice(0, MAX_EVENTS)
}

export interface QuakeQuestion {
  feed: FeedSpec
  own: OwnReading
  /** When the signers can have read the catalogue. */
  period: Window
  /** The events that decide the index, by the word of the pack. They only choose what the publisher is asked about. */
  named: readonly string[]
}

/**
 * @returns a function that gives the inputs for each state of the catalogue in a period, newest first; none for another source
 * @throws NexusError if the service fails, or answers in another format
 */
export function createQuakeHistory(sources: Sources, clock: Pick<Clock, 'nowMs'>) {
  const kept = new Map<string, QuakeHistory | null>()

  /** Null: the service does not give this event. */
  async function ask({ source }: FeedSpec, url: string): Promise<QuakeHistory | null> {
    const access = sources[source.dataset]
    const { requestsPerSecond, redirectsTo } = access?.kind === 'http' ? access : {}
    const answer = await download(
      { url, headers: { accept: 'application/geo+json, application/json' } },
      {
        fetch: globalThis.fetch,
        clock: { nowSeconds: () => Math.floor(clock.nowMs() / 1_000) },
        rules: { requestsPerSecond, redirectsTo },
        timeoutMs: TIMEOUT_MS,
        maxBytes: MAX_INPUT_BYTES,
        bytesBefore: 0,
      },
    )
    if (answer.kind === 'refused') {
      if ([400, 404, 409].includes(answer.status)) return null
      throw answer.error
    }
    try {
      return historySchema.parse(JSON.parse(new TextDecoder().decode(answer.bytes)))
    } catch (cause) {
      throw inputError('source-changed', `${url} gives no history of an event`, { url }, cause)
    }
  }

  return async ({ feed, own, period, named }: QuakeQuestion): Promise<OwnReading['inputs'][]> => {
    const [first] = own.inputs
    // The history comes from the server that gave our own answer, whatever the pack says.
    if (feed.source.adapter !== 'usgs-geojson' || first?.obtained !== 'own-fetch' || !first.url.includes(QUERY))
      return []
    const service = first.url.slice(0, first.url.indexOf(QUERY)) + QUERY
    const [fromMs, toMs] = [period.from * 1_000, period.to * 1_000]
    const byId = new Map<string, QuakeHistory>()
    for (const id of chooseEvents(own, named, fromMs)) {
      const url = `${service}format=geojson&eventid=${encodeURIComponent(id)}&includesuperseded=true`
      const key = `${url} ${period.to}` // the past does not change
      if (!kept.has(key)) kept.set(key, await ask(feed, url))
      const history = kept.get(key)
      if (history) byId.set(history.id, history)
    }
    for (const oldest of [...kept.keys()].slice(0, -MAX_KEPT)) kept.delete(oldest)
    const histories = [...byId.values()]
    if (histories.length === 0) return []
    const changes = histories
      .flatMap(({ properties }) => properties.products.origin.map(({ updateTime }) => updateTime))
      .filter(atMs => fromMs < atMs && atMs <= toMs)
    const moments = [toMs, ...new Set(changes.map(atMs => atMs - 1))].sort((a, b) => b - a)
    return moments.map(atMs => rewind(own.inputs, histories, atMs))
  }
}
