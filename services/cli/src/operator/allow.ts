import { offersOnFeed } from '@nexus/cover/onchain/pools/offers-on-feed'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { disallow, allow as widenScope } from '@nexus/evidence/relayer/operator/allow'
import type { ScheduleConfig } from '@nexus/evidence/scope/config'
import { toSchedule } from '@nexus/evidence/scope/scope'
import { isExcluded } from '@nexus/evidence/scope/windows'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { connectChain } from '@nexus/runtime/chain'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { readSources, type SourceOptions, withSources } from '../shared/source.ts'
import { type ConfigOptions, withConfig } from './options.ts'

interface Options extends ConfigOptions, SourceOptions {
  pool?: string[]
  feed?: string
  from?: string
  to?: string
  windowHours?: string
  stepHours?: string
  maxPacksPerDay?: string
  remove?: true
  evenIfSold?: true
}

export const allow = (): Command =>
  withExample(
    withSources(withConfig(new Command('allow')))
      .description(
        'Agree to measure more: a dataset, a pool, or the windows of a cover that pays on any reading. `nexus pool offer` tells sellers which options to ask for. Restart the relayer and its observatory afterwards.',
      )
      .option('--pool <id...>', 'Measure the covers of this pool in any token, and outside the daily limit')
      .option('--feed <id>', 'Sign this feed. With --from, --to and --window-hours: only those windows in that period')
      .option('--from <time>', 'Start of the first window, in UTC')
      .option('--to <time>', 'End of the period, in UTC')
      .option('--window-hours <number>', 'Length of each window, such as 24')
      .option('--step-hours <number>', 'From the start of one window to the start of the next (default: its length)')
      .option('--max-packs-per-day <number>', 'Limit for all that is not listed; 0 measures only what is listed')
      .option('--even-if-sold', 'List the windows although a sold cover on other windows then gets no evidence')
      .option('--remove', 'Take the pools, or the windows of this feed and period, off the list')
      .action(run),
    'operator allow --source village-rain=rain.csv',
  )

function parseId(option: string, text: string): Hex {
  if (/^0x[0-9a-f]{64}$/i.test(text)) return text.toLowerCase() as Hex // lower-casing keeps it hex
  throw inputError('usage', `invalid ${option} "${text}": expected 0x and 64 hex digits`)
}

function parseCount(option: string, text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw inputError('usage', `invalid ${option} "${text}": expected a whole number`)
}

function parseSchedule(feed: Hex | undefined, { from, to, windowHours, stepHours }: Options) {
  if ([from, to, windowHours, stepHours].every(value => value === undefined)) return undefined
  if (!feed || !from || !to || !windowHours)
    throw inputError('usage', '--feed, --from, --to and --window-hours belong together: give all four')
  return {
    feed,
    from: formatUtcSeconds(parseUtcSeconds(from)),
    to: formatUtcSeconds(parseUtcSeconds(to)),
    windowHours: parseCount('--window-hours', windowHours),
    stepHours: parseCount('--step-hours', stepHours ?? windowHours),
  }
}

/** @throws NexusError `covers-excluded` */
async function requireNoneExcluded(configFile: string, listed: ScheduleConfig): Promise<void> {
  const { chain } = readRelayerConfig(configFile)
  const { coverPools, fromBlock } = chain
  if (!coverPools) return
  const schedule = toSchedule(listed)
  const offers = await offersOnFeed(connectChain(chain).client, { coverPools, fromBlock, feedId: schedule.feedId })
  const covers = offers.filter(one => one.soldAssets > 0n && isExcluded(schedule, one)).map(({ coverId }) => coverId)
  if (covers.length > 0)
    throw inputError(
      'covers-excluded',
      `cover ${covers.slice(0, 5).join(', ')} is sold on another window of this feed and period, and would get no evidence. Ask the seller for a feed of its own. Add --even-if-sold if that cover is meant to cheat`,
      { covers },
    )
}

async function run(options: Options): Promise<void> {
  const { config, json, source, pool = [], maxPacksPerDay: max } = options
  const feed = options.feed === undefined ? undefined : parseId('--feed', options.feed)
  const schedule = parseSchedule(feed, options)
  if (source.length + pool.length === 0 && !feed && max === undefined)
    throw inputError('usage', 'say what to allow: --source, --pool, --feed or --max-packs-per-day')
  if (options.remove && (source.length > 0 || max !== undefined))
    throw inputError('usage', '--remove takes only pools and windows: remove a dataset from "sources" in the file')
  if (schedule && !options.remove && !options.evenIfSold) await requireNoneExcluded(config, schedule)
  const sources = await readSources(options)
  const scope = await (options.remove ? disallow : widenScope)(config, {
    sources,
    pools: pool.map(id => parseId('--pool', id)),
    feed,
    schedule,
    maxPacksPerDay: max === undefined ? undefined : parseCount('--max-packs-per-day', max),
  })
  emit(json === true, { scope, sources: Object.keys(sources) }, () =>
    rows(`${config} is changed. Restart the relayer and its observatory.`, [
      ...Object.keys(sources).map((name): Row => ['dataset', name]),
      ...scope.pools.map((id): Row => ['pool', id]),
      ...scope.schedules.map(
        (one): Row => ['windows', `${one.windowHours} hours each, from ${one.from} to ${one.to}, of feed ${one.feed}`],
      ),
      ['all else', scope.maxPacksPerDay === undefined ? 'no limit' : `${scope.maxPacksPerDay} packs a day`],
    ]),
  )
}
