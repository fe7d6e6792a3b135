/** Asks the sources of sold covers before their windows end, so that an expired login or a dead server shows in time. */
import { accessSync, constants } from 'node:fs'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { isDevelopmentChain } from '@nexus/runtime/chain'
import { type Clock, systemClock } from '@nexus/runtime/clock'
import type { ChainConfig } from '@nexus/runtime/config'
import type { Check } from '@nexus/runtime/doctor/check'
import { isOnThisMachine } from '@nexus/runtime/doctor/endpoint'
import { fault } from '@nexus/runtime/doctor/fault'
import { type Finding, good } from '@nexus/runtime/finding'
import { hostOf } from '@nexus/runtime/secrets'
import type { Catalogue } from '../packs/catalogue.ts'
import { splitFeed } from '../packs/feed-sources.ts'
import type { HttpAccess } from '../packs/fetch.ts'
import { findNamedSource } from '../packs/named-sources.ts'
import { askSource } from '../packs/source-documents.ts'
import type { Sources } from '../packs/sources-config.ts'
import { httpAccessOf, type Wanted } from '../scope/collector.ts'

const EVERY_MS = 600_000
/** Publishers block those who keep asking the same. */
const AGAIN_MS = 6 * 3_600_000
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

export function sourcesCheck({ catalogue, sources, chain, listWanted, clock = systemClock }: SourceCheckDeps): Check {
  /** A network for practice troubles no publisher. */
  const isPractice = isDevelopmentChain(chain.chainId) || chain.rpcUrls.every(isOnThisMachine)
  const nowSeconds = () => Math.floor(clock.nowMs() / 1_000)
  let results = new Map<string, { nextAtMs: number; failures: Finding[] }>()
  let isStarting = true

  /** One feed for each dataset. */
  async function listSamples() {
    const samples = new Map<string, { feed: FeedSpec; access: HttpAccess }>()
    for (const wanted of await listWanted()) {
      const whole = await wanted.feed().catch(() => null) // its job reports a feed that cannot be read
      for (const feed of whole ? splitFeed(whole) : []) {
        const { dataset, options } = feed.source
        const access = samples.has(dataset) ? null : httpAccessOf(catalogue, sources, dataset)
        if (access && (!isPractice || isOnThisMachine(access.baseUrl ?? `${options['address']}`)))
          samples.set(dataset, { feed, access })
      }
    }
    return samples
  }

  async function ask(feed: FeedSpec, access: HttpAccess): Promise<Finding | 'answers' | 'not-asked'> {
    const from = (Math.floor(nowSeconds() / DAY) - AGE_DAYS) * DAY
    try {
      await askSource(access, { from, to: from + DAY }, { catalogue, feed, clock: { nowSeconds } }, { exact: true })
      return 'answers'
    } catch (error) {
      if (!(error instanceof NexusError)) return 'not-asked' // strangers write feeds, and one must not stop the others
      const { status, url, isQueued } = error.details
      if (isQueued) return 'not-asked'
      const hasMoved = status === 404 && findNamedSource(catalogue, feed.source) !== null
      const isDenied = DENIED.includes(status) || /login|secret/.test(error.code)
      if (error.exitCode !== ExitCode.tryAgain && !isDenied && !hasMoved) return 'answers'
      const { dataset } = feed.source
      return sourceFault(typeof url === 'string' ? hostOf(url) : dataset, `a cover needs ${dataset}: ${error.message}`)
    }
  }

  return {
    name: 'the sources',
    everyMs: EVERY_MS,
    async run(signal) {
      // After a start, work that is due comes first.
      const samples = isStarting ? [] : await listSamples()
      isStarting = false
      const next: typeof results = new Map()
      for (const [dataset, { feed, access }] of samples) {
        const last = results.get(dataset) ?? { nextAtMs: 0, failures: [] }
        const outcome = signal?.aborted || clock.nowMs() < last.nextAtMs ? 'not-asked' : await ask(feed, access)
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
