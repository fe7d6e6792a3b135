import { readFileSync } from 'node:fs'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { parseConfig } from '@nexus/runtime/config'
import { writeFileDurably } from '../../aep/durable.ts'
import { type ScheduleConfig, type ScopeConfig, scopeConfigSchema } from '../../scope/config.ts'
import { type Schedule, toSchedule } from '../../scope/scope.ts'
import { readRelayerConfig } from '../config.ts'

export interface Allowance {
  /** By name, as the configuration has them. */
  sources: Readonly<Record<string, object>>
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

function withSchedule(listed: readonly ScheduleConfig[], added: ScheduleConfig): ScheduleConfig[] {
  const schedule = toSchedule(added)
  const other = listed.find(one => conflicts(toSchedule(one), schedule))
  if (other)
    throw inputError(
      'schedule-conflict',
      `from ${other.from} to ${other.to}, this feed is listed with other windows, of ${other.windowHours} hours. Covers on both would pay on each other's readings: the new one needs a feed of its own`,
    )
  const isSame = (one: Schedule) =>
    one.feedId === schedule.feedId && one.from === schedule.from && one.to === schedule.to
  return [...listed.filter(one => !isSame(toSchedule(one))), added]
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
  config.sources = { ...config.sources, ...sources }
  if (feed && feeds) config.feeds = [...new Set([...feeds, feed])]
  await writeFileDurably(configFile, new TextEncoder().encode(`${JSON.stringify(config, null, 2)}\n`))
  return scope
}
