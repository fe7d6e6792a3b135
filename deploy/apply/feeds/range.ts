/** Checks a feed's history against its decimals, so that its contract neither answers 0 for a price nor stops at a large one. */
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { parseInputs } from '@nexus/evidence/packs/compute'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import { countPages } from '@nexus/evidence/packs/paging'
import {
  AMPLE_ROOM,
  adviseScale,
  DEFAULT_DECIMALS,
  EXACT_DECIMALS,
  largestOf,
  roundsToZero,
  sizeOf,
  sizeText,
  stepOf,
} from '@nexus/evidence/scope/feeds/range'
import { type Cadence, listPeriods, type RepeatRequest, toRepeatSettings } from '@nexus/evidence/scope/repeats'
import { max, min } from '@nexus/kit/bigint'
import { decimalsText, scaleDecimal } from '@nexus/kit/decimal'
import { NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import type { FeedEntry } from './schema.ts'

/** With less room above its largest value, a feed with the default decimals is refused; with less than the second, it gets a warning. */
const [MIN_ROOM, QUIET_ROOM] = [2n, 10n]
/** An address with dates is asked for so many days of history. */
const HISTORY_DAYS = 366
/** A deployed feed gets only a warning, which is not worth a long wait. */
const DEPLOYED_TIMEOUT_MS = 10_000
const A_MONDAY = '1970-01-05'

type Entry = Pick<FeedEntry, 'period' | 'aggregate' | 'decimals' | 'settings'>

export interface RangeProblem {
  text: string
  /** Whether a new feed is refused for it. */
  isFatal: boolean
  /** Whether a value of the history would be signed as 0. */
  hasZero?: boolean
}

/** The sizes that the contract would have been given. Only a sum is larger than its rows, so other aggregates are judged by their rows. */
function listSizes({ period, aggregate }: Entry, { observations }: Dataset, firstDay: Cadence['firstDay']): bigint[] {
  const rows = observations.flatMap(({ attributes, time, value }) =>
    value === null ? [] : { series: attributes['variable'], time, value: scaleDecimal(value, EXACT_DECIMALS) },
  )
  if (aggregate !== 'sum') return rows.map(({ value }) => sizeOf(value))
  // Weeks keep the feed's weekday, and begin before every row.
  const origin = new Date(Date.parse(firstDay) % (7 * DAY * 1_000)).toISOString().slice(0, 10)
  const periods = Map.groupBy(rows, ({ series, time }) => {
    const at = Date.parse(time) / 1_000
    return `${series} ${listPeriods({ period, firstDay: origin }, at, at)[0]?.from}`
  })
  return [...periods.values()].map(group => sizeOf(group.reduce((sum, { value }) => sum + value, 0n)))
}

/** Looks at both ends of a history. Stated decimals are the owner's choice, so only a value that cannot be signed at all refuses them. */
export function findRangeProblem(entry: Entry, dataset: Dataset, firstDay = A_MONDAY): RangeProblem | undefined {
  const sizes = listSizes(entry, dataset, firstDay).filter(size => size > 0n)
  if (sizes.length === 0) return undefined
  const [minSize, maxSize] = [sizes.reduce(min), sizes.reduce(max)]
  const { decimals = DEFAULT_DECIMALS } = entry
  const [isStated, step, largest] = [entry.decimals !== undefined, stepOf(decimals), largestOf(decimals)]
  const advice = adviseScale(minSize, maxSize, entry.settings?.['factor'] !== undefined)
  const holds = `${decimalsText(decimals)} hold at most ${sizeText(largest - (largest % stepOf(0)))}`
  if (maxSize * QUIET_ROOM > largest)
    return {
      text: `its history reaches a size of ${sizeText(maxSize)}, and ${holds}${maxSize > largest ? '' : ', which leaves little room to grow'}. What fits is ${advice}`,
      isFatal: maxSize * (isStated ? 1n : MIN_ROOM) > largest,
    }
  if (isStated ? 2n * minSize >= step : minSize >= AMPLE_ROOM * step) return undefined
  const roundingError = (size: bigint) => sizeOf(((2n * size + step) / (2n * step)) * step - size)
  const lost = sizes.find(size => roundingError(size) * AMPLE_ROOM > size)
  const hasZero = 2n * minSize < step
  const effect = hasZero ? 'round to 0' : 'carry with fewer than four digits'
  const consent = isStated ? '' : `. To accept the rounding, write "decimals": ${decimals}`
  const fits = advice === `"decimals": ${decimals}` ? '' : `. What fits is ${advice}`
  return {
    text: `its history has a size of ${sizeText(minSize)}, which ${decimalsText(decimals)} ${effect}${fits}${consent}`,
    isFatal: !isStated && lost !== undefined,
    hasZero,
  }
}

/** Learns how many pages an answer had. */
type OnPages = (pages: number) => void
type Asking = Omit<Parameters<typeof obtainSource>[0], 'feed' | 'window'>

async function readRows(asking: Asking, feed: FeedSpec, from: number, to: number, onPages?: OnPages): Promise<Dataset> {
  const { inputs } = await obtainSource({ ...asking, feed, window: { from, to } })
  onPages?.(countPages(inputs))
  const { adapter, codeHash, options } = feed.source
  return (await parseInputs({ source: asking.catalogue.source(adapter, codeHash), options, inputs })).dataset
}

/** An address with a range of dates gives only what it is asked for, so this asks for a year. Null for other addresses, or if the API refuses. */
export async function readLongHistory(asking: Asking, feed: FeedSpec, now: number): Promise<Dataset | null> {
  if (!JSON.stringify(feed.source.options).includes('{first')) return null
  const today = now - (now % DAY)
  return readRows(asking, feed, today - HISTORY_DAYS * DAY, today).catch((error: unknown) => {
    if (error instanceof NexusError) return null
    throw error
  })
}

/** The same check for a feed that is deployed, with the code that it was made with. @throws NexusError if its API cannot be read */
export async function checkDeployedRange(
  catalogue: Catalogue,
  entry: FeedEntry,
  request: RepeatRequest,
  now: number,
  onPages?: OnPages,
): Promise<RangeProblem | undefined> {
  const { feed, url, licence, period, firstDay, dueAfterDays } = request
  const { dataset: first, sources } = toRepeatSettings(request)
  const access = { kind: 'http', baseUrl: url, licence, login: entry.login, loginFile: entry.loginFile } as const
  const asking = {
    catalogue,
    sources: { ...sources, [first]: access },
    clock: { nowSeconds: () => now },
    timeoutMs: DEPLOYED_TIMEOUT_MS,
  }
  const today = now - (now % DAY)
  const since = today - (dueAfterDays + (period === 'month' ? 62 : 14)) * DAY
  const dataset = (await readLongHistory(asking, feed, now)) ?? (await readRows(asking, feed, since, today, onPages))
  const problem = findRangeProblem(entry, dataset, firstDay)
  // To state the default decimals, or to remove them, changes no deployed feed.
  if (roundsToZero(feed) === (entry.decimals !== undefined)) return problem
  if (roundsToZero(feed)) {
    const text = `it was deployed with "decimals": ${DEFAULT_DECIMALS}, so a tiny value is still signed as 0`
    return { text: problem ? `${text}, and ${problem.text}` : text, isFatal: false }
  }
  const text = `${problem?.text}. Although it states "decimals", a value that would round to 0 is not signed`
  return problem?.hasZero ? { ...problem, text } : problem
}
