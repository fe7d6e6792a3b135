import { parseUtcSeconds } from '@nexus/kit/time'
import { hash } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { addedPackSchema } from '../marketplace/added.ts'
import { repeatSchema } from './repeats.ts'

/** `nexus operator init` writes it, and an observatory assumes it of an operator that states no limit. */
export const DEFAULT_MAX_PACKS_PER_DAY = 100
export const MAX_SCHEDULES = 1_000
export const MAX_POOLS = 10_000

const utcTime = z.string().refine(text => {
  try {
    return parseUtcSeconds(text) >= 0
  } catch {
    return false
  }
}, 'a UTC time such as 2027-03-01T00:00:00Z')
const hours = z.int().min(1).max(87_840)

const scheduleSchema = z
  .strictObject({
    feed: hash,
    from: utcTime,
    to: utcTime,
    /** The length of each window. */
    windowHours: hours,
    /** From the start of one window to the start of the next. Left out, `windowHours`. */
    stepHours: hours.optional(),
  })
  .refine(
    ({ from, to, windowHours }) => Date.parse(from) + windowHours * 3_600_000 <= Date.parse(to),
    'a period from "from" to "to" that holds at least one window',
  )
export type ScheduleConfig = z.infer<typeof scheduleSchema>

/** The field `scope` of a relayer's configuration. */
export const scopeConfigSchema = z.strictObject({
  /** Pools whose covers are measured in any token, and outside `maxPacksPerDay`. */
  pools: z.array(hash).max(MAX_POOLS).default([]),
  /** The windows that count for covers that pay on any reading. No other window of that feed and period is signed. */
  schedules: z.array(scheduleSchema).max(MAX_SCHEDULES).default([]),
  /** Feeds that are measured in each period, by their dataset. No other window of them is signed. */
  repeats: z.record(z.string(), repeatSchema).optional(),
  /** False: only the datasets in `sources` are read, not those of the catalogue. */
  catalogue: z.boolean().default(true),
  /** Marketplace packs, as `nexus pack add` writes them. */
  packs: z.array(addedPackSchema).optional(),
  /** Packs in 24 hours outside the listed pools and schedules. Left out, there is no limit. */
  maxPacksPerDay: z.int().min(0).optional(),
})
export type ScopeConfig = z.infer<typeof scopeConfigSchema>
