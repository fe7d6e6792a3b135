/** Asks the sources of sold covers before their windows end, so that an expired login or a dead server shows in time. */

import { accessSync, constants } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { isDevelopmentChain } from '@nexus/runtime/chain/chain'
import type { Check } from '@nexus/runtime/doctor/check'
import { isOnThisMachine } from '@nexus/runtime/doctor/endpoint'
import { fault } from '@nexus/runtime/doctor/fault'
import { type Finding, good, unknown } from '@nexus/runtime/doctor/finding'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import type { ChainConfig } from '@nexus/runtime/service/config'
import { hostOf, withoutSecrets } from '@nexus/runtime/service/secrets'
import type { Catalogue } from '../packs/catalogue.ts'
import { splitFeed } from '../packs/feed-sources.ts'
import { findCutGrid, prefersGrid } from '../packs/grid-inputs.ts'
import { findNamedSource } from '../packs/named-sources.ts'
import { findPublisher } from '../packs/publishers.ts'
import { askSource } from '../packs/source-documents.ts'
import type { Sources } from '../packs/sources-config.ts'
import { httpAccessOf, type Wanted } from '../scope/collector.ts'

const EVERY_MS = 600_000
/** Publishers block those who keep asking the same. */
const AGAIN_MS = 6 * 3_600_000
/** Doctors share a result for this long, so that no caller can use up a publisher's limit. */
const SHARE_MS = 60_000
/** The observatory's server closes a connection that is silent for 20 s. */
const PROBE_MS = 15_000
const CONFIRMATIONS = 3
/** Old enough to be published, and new enough not to be forgotten. */
const AGE_DAYS = 10
/** Other refusals may be about the day that was asked for. */
const DENIED: readonly unknown[] = [401, 402, 403, 410]

const sourceFault = (subject: string, found: string, remedy?: string) =>
  fault('source', { code: 'source-failing', subject }, found, remedy)

export const checkSourceFiles = (sources: Sources): Finding[] =>
  Object.entries(sources).flatMap(([name, access]) => {
    if (access.kind !== 'pinned') return []
    try {
      accessSync(access.path, constants.R_OK)
      return good('source', `${name}: ${access.path} can be read`)
    } catch (error) {
      return sourceFault(
        access.path,
        `${name}: ${(error as Error).message}`,
        'Put the file in place, or correct its path.',
      )
    }
  })

interface SourceCheckDeps {
  catalogue: Catalogue
  sources: Sources
  chain: Pick<ChainConfig, 'chainId' | 'rpcUrls'>
  /** The most important first. */
  listWanted(): Promise<Pick<Wanted, 'feed'>[]>
  clock?: Pick<Clock, 'nowMs'>
}

interface Sample {
  /** The dataset, or the publisher of a grid. */
  name: string
  server: string
  /** Whether the server must have what is asked for. */
  isKnown: boolean
  request(): Promise<unknown>
}

interface SourcesCheck extends Check {
  /** For the doctor: asks each source now, and raises no alarm. */
  probe(): Promise<Finding[]>
}

/** Pools can read one dataset at different addresses, and each of them can fail alone. */
const findTableUrl = (feed: FeedSpec): string | undefined => findPublisher(feed, feed.source.dataset)?.url

export function sourcesCheck({
  catalogue,
  sources,
  chain,
  listWanted,
  clock = systemClock,
}: SourceCheckDeps): SourcesCheck {
  /** A network for practice troubles no publisher. */
  const isPractice = isDevelopmentChain(chain.chainId) || chain.rpcUrls.every(isOnThisMachine)
  const nowSeconds = () => Math.floor(clock.nowMs() / 1_000)
  let results = new Map<string, { nextAtMs: number; failures: Finding[] }>()
  let isStarting = true
  let probed: { atMs: number; findings: Promise<Finding[]> } | undefined

  async function toSample(feed: FeedSpec): Promise<Sample | null> {
    const { dataset, options } = feed.source
    const probe = catalogue.cutGrid?.probe
    const grid = prefersGrid(feed, sources[dataset]) && findCutGrid({ catalogue, feed, sources })
    if (grid && probe) {
      const { baseUrl } = grid.access
      const request = () => probe({ ...grid, now: nowSeconds() })
      return { name: grid.publisher, server: baseUrl ?? '', isKnown: !baseUrl, request } // a mirror may have only some months
    }
    const access = httpAccessOf(catalogue, sources, dataset)
    const from = (Math.floor(nowSeconds() / DAY) - AGE_DAYS) * DAY
    const tableUrl = findTableUrl(feed)
    return (
      access && {
        name: dataset,
        server: tableUrl ?? access.baseUrl ?? `${options['address']}`,
        isKnown: tableUrl !== undefined || findNamedSource(catalogue, feed.source) !== null,
        request: () =>
          askSource(access, { from, to: from + DAY }, { catalogue, feed, clock: { nowSeconds } }, { exact: true }),
      }
    )
  }

  /** One for each name and table. Its job reports a feed that cannot be read. */
  async function listSamples() {
    const samples = new Map<string, Sample>()
    for (const wanted of await listWanted()) {
      const whole = await wanted.feed().catch(() => null)
      for (const feed of whole ? splitFeed(whole) : []) {
        const keyOf = (name: string) => `${name} ${findTableUrl(feed) ?? ''}`
        const sample = samples.has(keyOf(feed.source.dataset)) ? null : await toSample(feed).catch(() => null)
        if (sample && !samples.has(keyOf(sample.name)) && (!isPractice || isOnThisMachine(sample.server)))
          samples.set(keyOf(sample.name), sample)
      }
    }
    return samples
  }

  async function ask({ name, server, isKnown, request }: Sample): Promise<Finding | 'answers' | 'not-asked'> {
    try {
      await request()
      return 'answers'
    } catch (error) {
      if (!(error instanceof NexusError)) return 'not-asked' // strangers write feeds, and one must not stop the others
      const { status, url, isQueued } = error.details
      if (isQueued) return 'not-asked'
      const hasMoved = status === 404 && isKnown
      const isDenied = DENIED.includes(status) || /login|secret/.test(error.code)
      if (error.exitCode !== ExitCode.tryAgain && !isDenied && !hasMoved) return 'answers'
      const asked = URL.canParse(server) ? server : url // as the messages of late windows name it
      return sourceFault(typeof asked === 'string' ? hostOf(asked) : name, `a cover needs ${name}: ${error.message}`)
    }
  }

  async function probeOne(sample: Sample): Promise<Finding> {
    const outcome = await Promise.race([ask(sample), delay(PROBE_MS, 'slow' as const, { ref: false })])
    if (outcome === 'answers') return good('source', `${sample.name} answers`)
    if (outcome === 'slow') return unknown('source', `${sample.name} has not answered in ${PROBE_MS / 1_000} s`)
    if (outcome === 'not-asked') return unknown('source', `${sample.name} cannot be asked now`)
    return { ...outcome, found: withoutSecrets(outcome.found) }
  }

  return {
    name: 'the sources',
    everyMs: EVERY_MS,
    probe() {
      if (!probed || Math.abs(clock.nowMs() - probed.atMs) >= SHARE_MS) {
        const findings = listSamples().then(samples => Promise.all([...samples.values()].map(probeOne)))
        probed = { atMs: clock.nowMs(), findings }
      }
      return probed.findings
    },
    async run(signal) {
      // After a start, work that is due comes first.
      const samples = isStarting ? [] : await listSamples()
      isStarting = false
      const next: typeof results = new Map()
      for (const [dataset, sample] of samples) {
        const last = results.get(dataset) ?? { nextAtMs: 0, failures: [] }
        const outcome = signal?.aborted || clock.nowMs() < last.nextAtMs ? 'not-asked' : await ask(sample)
        if (outcome === 'not-asked') next.set(dataset, last)
        else if (outcome === 'answers') next.set(dataset, { nextAtMs: clock.nowMs() + AGAIN_MS, failures: [] })
        else next.set(dataset, { nextAtMs: 0, failures: [...last.failures, outcome].slice(-CONFIRMATIONS) })
      }
      results = next
      return [
        ...checkSourceFiles(sources),
        ...[...results.values()].flatMap(({ failures }) => failures[CONFIRMATIONS - 1] ?? []),
      ]
    },
  }
}
