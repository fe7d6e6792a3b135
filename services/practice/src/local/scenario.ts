import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecOfDataset } from '@nexus/evidence/packs/feed-spec'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'

/** Base units of one nxUSD. */
export const USD = 1_000_000n
const FULL_PAYOUT = '1000000000000000000'
const HALF = '500000000000000000'

export const seconds = (date: string): number => Date.parse(`${date}T00:00:00Z`) / 1000
/** Two days: long enough for people to look, short enough for households to wait. */
export const CHALLENGE_SECONDS = 2 * DAY

/** `17.4 mm`, and `M 6.40` for a magnitude. */
export const withUnit = (value: string, unit = ''): string => (unit === 'M' ? `M ${value}` : `${value} ${unit}`.trim())

export interface ScenarioFeed {
  name: string
  /** For the table: what was read, from how many readings. */
  sourceName: string
  feed: FeedSpec
  feedId: `0x${string}`
  from: string
  to: string
  /** The index from the data, scaled, and the level that it earns. Anything else is a failure of the run. */
  expected: { value: string; eql: number }
}

export interface Cover extends ScenarioFeed {
  /** For the offer's document. */
  place?: string
  coverAssets: bigint
  premiumAssets: bigint
  boundAt: string
  waitingDays: number
  /** For the table: the trigger in words. */
  trigger: string
  unit: string
  knots: readonly { x: string; below: string; at: string; above: string }[]
  /** By the formula, at the expected index. */
  expectedPaid: bigint
}

function reading(
  catalogue: Catalogue,
  dataset: string,
  model: string,
  params: Record<string, string | number>,
  rest: Omit<ScenarioFeed, 'feed' | 'feedId'>,
): ScenarioFeed {
  const feed = feedSpecOfDataset(catalogue, dataset, model, params)
  return { ...rest, feed, feedId: feedIdOf(feed) }
}

/** The measurements, and the covers that depend on them: one full payout, one of nothing, one in part, one on the boundary itself. */
export function scenario(catalogue: Catalogue) {
  const quake = (name: string, lat: string, lon: string, radiusKm: string, value: string) =>
    reading(
      catalogue,
      'vega-earthquakes',
      'quake-max-magnitude',
      { lat, lon, radiusKm },
      { name, sourceName: 'USGS', from: '2018-02-01', to: '2018-02-07', expected: { value, eql: 3 } },
    )
  const seattle = (
    name: string,
    model: string,
    params: Record<string, string | number>,
    window: { from: string; to: string },
    expected: ScenarioFeed['expected'],
  ) => reading(catalogue, 'vega-seattle-weather', model, params, { name, sourceName: 'NOAA', ...window, expected })

  const dry: Cover = {
    ...seattle(
      'Seattle driest 90 days',
      'dry-spell',
      { days: 90 },
      { from: '2012-01-01', to: '2013-01-01' },
      { value: '174', eql: 3 },
    ),
    place: 'Seattle',
    coverAssets: 200_000n * USD,
    premiumAssets: 12_000n * USD,
    boundAt: '2011-12-05',
    waitingDays: 14,
    trigger: 'under 60 mm: part; 0 mm: all',
    unit: 'mm',
    knots: [
      { x: '0', below: FULL_PAYOUT, at: FULL_PAYOUT, above: FULL_PAYOUT },
      { x: '600', below: '0', at: '0', above: '0' },
    ],
    expectedPaid: 142_000n * USD, // (60 − 17.4) / 60 of it
  }
  const wet: Cover = {
    ...seattle(
      'Seattle wettest day',
      'rain-sum-extreme',
      { days: 1 },
      { from: '2015-01-01', to: '2016-01-01' },
      { value: '559', eql: 3 },
    ),
    place: 'Seattle',
    coverAssets: 150_000n * USD,
    premiumAssets: 9_000n * USD,
    boundAt: '2014-12-01',
    waitingDays: 14,
    trigger: '55.9 mm: half; more: all',
    unit: 'mm',
    knots: [{ x: '559', below: '0', at: HALF, above: FULL_PAYOUT }],
    expectedPaid: 75_000n * USD, // at the knot itself
  }
  const step = (x: string) => [{ x, below: '0', at: FULL_PAYOUT, above: FULL_PAYOUT }]
  const hualien: Cover = {
    ...quake('Hualien earthquake', '23.9769', '121.6044', '50', '640'),
    place: 'Hualien',
    coverAssets: 250_000n * USD,
    premiumAssets: 7_500n * USD,
    boundAt: '2018-01-10',
    waitingDays: 7,
    trigger: 'M 6.00 or more within 50 km',
    unit: 'M',
    knots: step('600'),
    expectedPaid: 250_000n * USD,
  }
  const tokyo: Cover = {
    ...quake('Tokyo earthquake', '35.6762', '139.6503', '100', '0'),
    place: 'Tokyo',
    coverAssets: 250_000n * USD,
    premiumAssets: 5_000n * USD,
    boundAt: '2018-01-10',
    waitingDays: 7,
    trigger: 'M 5.50 or more within 100 km',
    unit: 'M',
    knots: step('550'),
    expectedPaid: 0n,
  }
  const spi = seattle(
    'Seattle SPI-3, July 2015',
    'spi',
    { scaleMonths: 3, calFrom: 2012, calTo: 2015, minYears: 4 },
    { from: '2015-05-01', to: '2015-08-01' },
    { value: '-165', eql: 1 },
  )
  /** Of a part of Tokyo's window, for a proposal of a rail to stand on. */
  const late: ScenarioFeed = { ...tokyo, name: 'Tokyo, three days', from: '2018-02-02', to: '2018-02-05' }
  /** Of the 21,000 that their cover pays for Hualien, by the number of people in each household. */
  const householdShares = [2_000n, 4_000n, 3_000n, 5_000n, 1_000n, 6_000n].map(share => share * USD)
  return {
    householdShares,
    covers: { dry, wet, hualien, tokyo },
    spi,
    late,
    deposits: [600_000n * USD, 400_000n * USD] as const,
  }
}
export type Scenario = ReturnType<typeof scenario>
