import { readFileSync } from 'node:fs'
import type { Hex } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { feedIdOf } from '@nexus/kit/feed'
import { parseConfig } from '@nexus/runtime/service/config'
import type { Move } from '../../packs/http-access.ts'
import type { Sources } from '../../packs/sources-config.ts'
import { type ScheduleConfig, type ScopeConfig, scopeConfigSchema } from '../../scope/config.ts'
import { nameRailFeed, type RailFeed, type RepeatRequest, toRepeatSettings } from '../../scope/repeats.ts'
import { type Schedule, toSchedule } from '../../scope/scope.ts'
import { readRelayerConfig } from '../config.ts'

export interface Allowance {
  /** By name, as the configuration has them. */
  sources: Readonly<Record<string, object>>
  /** Adds each URL to the addresses of its dataset, and leaves the first one in place. */
  also?: boolean | undefined
  pools: readonly Hex[]
  /** Added to `feeds`, if the operator keeps such a list. */
  feed?: Hex | undefined
  schedule?: ScheduleConfig | undefined
  maxPacksPerDay?: number | undefined
}

const conflicts = (a: Schedule, b: Schedule): boolean =>
  a.feedId === b.feedId &&
  a.from < b.to &&
  b.from < a.to &&
  (a.windowSeconds !== b.windowSeconds || a.stepSeconds !== b.stepSeconds || (a.from - b.from) % a.stepSeconds !== 0)

const isSamePeriod = (a: Schedule, b: Schedule): boolean => a.feedId === b.feedId && a.from === b.from && a.to === b.to

function withSchedule(listed: readonly ScheduleConfig[], added: ScheduleConfig): ScheduleConfig[] {
  const schedule = toSchedule(added)
  const other = listed.find(one => conflicts(toSchedule(one), schedule))
  if (other)
    throw inputError(
      'schedule-conflict',
      `from ${other.from} to ${other.to}, this feed is listed with other windows, of ${other.windowHours} hours. Covers on both would pay on each other's readings: the new one needs a feed of its own`,
    )
  return [...listed.filter(one => !isSamePeriod(toSchedule(one), schedule)), added]
}

async function writeConfig(configFile: string, config: object): Promise<void> {
  await writeFileDurably(configFile, new TextEncoder().encode(`${JSON.stringify(config, null, 2)}\n`))
}

/** Terms can name an address that was listed before, so it stays listed for them. */
function mergeSource(name: string, before: Sources[string] | undefined, given: object, also = false): object {
  const url = 'baseUrl' in given ? `${given.baseUrl}` : undefined
  if (also && before && (before.kind !== 'http' || url === undefined || 'loginFile' in given))
    throw inputError(
      'usage',
      `--also adds a URL without a login to a dataset that has a URL: leave it out for "${name}"`,
    )
  if (before?.kind !== 'http' || url === undefined) return given
  const { baseUrl, alsoAt = [], moves } = before
  const others = new Set([baseUrl ?? [], alsoAt, url].flat().filter(one => one !== (also ? baseUrl : url)))
  return { ...(also ? before : given), alsoAt: others.size > 0 ? [...others] : undefined, moves }
}

export async function saveMoves(configFile: string, dataset: string, moves: readonly Move[]): Promise<void> {
  const config = JSON.parse(readFileSync(configFile, 'utf8'))
  config.sources[dataset].moves = moves
  await writeConfig(configFile, config)
}

/** Takes pools, and the schedule of a feed and period, off the lists. @throws NexusError `bad-config`, `not-listed` */
export async function disallow(configFile: string, { pools, schedule }: Allowance): Promise<ScopeConfig> {
  const { scope: before = scopeConfigSchema.parse({}) } = readRelayerConfig(configFile)
  const scope = {
    ...before,
    pools: before.pools.filter(id => !pools.includes(id)),
    schedules: before.schedules.filter(one => !schedule || !isSamePeriod(toSchedule(one), toSchedule(schedule))),
  }
  if (scope.pools.length + scope.schedules.length === before.pools.length + before.schedules.length)
    throw inputError('not-listed', `${configFile} lists no such pool or period: see "scope" in that file`)
  await writeConfig(configFile, { ...JSON.parse(readFileSync(configFile, 'utf8')), scope })
  return scope
}

/**
 * Agrees to a repeating feed, its tolerance and its address, or takes them off the lists. Nothing else changes a partner's tolerance.
 * @throws NexusError `bad-config`, `not-listed`
 */
export async function setRepeat(configFile: string, request: RepeatRequest, isAgreed: boolean): Promise<void> {
  const { dataset, repeat, sources: ofFeed } = toRepeatSettings(request)
  const { scope, sources, feeds } = readRelayerConfig(configFile)
  const known = scope?.repeats?.[dataset]
  const feedId = feedIdOf(repeat.feed)
  if (!isAgreed && !known) throw inputError('not-listed', `${configFile} does not list the feed ${request.name}`)
  // Somebody else wrote the request. It must not move a dataset on which covers are sold.
  const isOwnName = new RegExp(`^${request.name}-[0-9a-f]{8}$`).test(dataset)
  const isTaken = Object.keys(ofFeed).some(name => Object.hasOwn(sources, name))
  if (isAgreed && (!isOwnName || (known ? feedIdOf(known.feed) !== feedId : isTaken)))
    throw inputError(
      'bad-config',
      `the feed ${request.name} names the dataset ${JSON.stringify(dataset)}, which other feeds may read: ask the network's admin for the file that apply wrote`,
    )
  const config = JSON.parse(readFileSync(configFile, 'utf8')) // parsed by readRelayerConfig above
  config.scope = { ...config.scope, repeats: { ...scope?.repeats, [dataset]: isAgreed ? repeat : undefined } }
  for (const [name, access] of Object.entries(ofFeed))
    config.sources = { ...config.sources, [name]: isAgreed ? (config.sources?.[name] ?? access) : undefined }
  if (isAgreed && feeds) config.feeds = [...new Set([...feeds, feedId])]
  await writeConfig(configFile, config)
}

/** Agrees to a rail's repeating feed, or takes it off the list. It changes no source. @throws NexusError `not-listed` */
export async function setRailFeed(configFile: string, repeat: RailFeed, isAgreed: boolean): Promise<void> {
  const { scope, feeds } = readRelayerConfig(configFile)
  const [name, feedId] = [nameRailFeed(repeat.feed), feedIdOf(repeat.feed)]
  if (!isAgreed && !scope?.repeats?.[name])
    throw inputError('not-listed', `${configFile} does not list the feed ${feedId}`)
  const config = JSON.parse(readFileSync(configFile, 'utf8')) // parsed by readRelayerConfig above
  config.scope = { ...config.scope, repeats: { ...scope?.repeats, [name]: isAgreed ? repeat : undefined } }
  if (isAgreed && feeds) config.feeds = [...new Set([...feeds, feedId])]
  await writeConfig(configFile, config)
}

/** Widens the scope in a relayer's configuration. Repeating it changes nothing. @throws NexusError `bad-config`, `schedule-conflict` */
export async function allow(configFile: string, allowance: Allowance): Promise<ScopeConfig> {
  const { sources, pools, feed, schedule, maxPacksPerDay } = allowance
  const { scope: before = scopeConfigSchema.parse({}), feeds } = readRelayerConfig(configFile)
  if (schedule) parseConfig({ schedules: [schedule] }, scopeConfigSchema, 'the options')
  const scope = {
    ...before,
    pools: [...new Set([...before.pools, ...pools])],
    schedules: schedule ? withSchedule(before.schedules, schedule) : before.schedules,
    maxPacksPerDay: maxPacksPerDay ?? before.maxPacksPerDay,
  }
  const config = JSON.parse(readFileSync(configFile, 'utf8')) // parsed by readRelayerConfig above
  config.scope = parseConfig(scope, scopeConfigSchema, configFile)
  const entries = Object.entries(sources).map(([name, given]) => [
    name,
    mergeSource(name, config.sources?.[name], given, allowance.also),
  ])
  config.sources = { ...config.sources, ...Object.fromEntries(entries) }
  if (feed && feeds) config.feeds = [...new Set([...feeds, feed])]
  await writeConfig(configFile, config)
  return scope
}
