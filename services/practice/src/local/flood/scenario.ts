import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { siteIdOf } from '@nexus/evidence/stations/records/site'
import type { Hex } from '@nexus/kit/canonical'
import { feedIdOf } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { keccak256, stringToBytes } from 'viem'
import { type Account, accounts } from '../accounts.ts'
import { type Cover, seconds, USD } from '../scenario.ts'

/** Name of the gauges' readings in the configuration of operators. */
export const GAUGES = 'river-gauges'
/** Two gauges at this level sound the siren, in metres. */
export const WARNING_LEVEL = '3.50'
/** The cover pays from this level on, in metres. */
const FLOOD_LEVEL = '4.00'

export interface Station {
  name: string
  owner: Account
  /** In 1e-7 degrees. */
  latitude: number
  longitude: number
  details: Hex
  site: Hex
  /** In metres, for each day of the window. */
  levels: readonly string[]
}

const FROM = '2018-03-10'
const TO = '2018-03-19'

/** All gauges show these levels, in metres for each day. */
export const SECOND_FLOOD = { from: '2018-04-20', to: '2018-04-22', levels: ['3.70', '4.40'] } as const

const [, ...owners] = accounts.holders
/** By owner. The first gauge is washed on the second day. The third does not show the flood. */
const levels = [
  ['2.10', '6.00', '3.20', '3.30', '3.40', '3.50', '3.60', '4.35', '3.50'],
  ['2.10', '3.10', '3.21', '3.31', '3.40', '3.50', '3.60', '4.30', '3.50'],
  ['2.11', '3.12', '3.20', '3.30', '3.41', '3.50', '3.61', '2.20', '3.49'],
]

const stations = owners.map((owner, index): Station => {
  const name = `gauge-${index + 1}`
  const place = { latitude: -1_700_000 + index * 100_000, longitude: 349_200_000 }
  const details = keccak256(stringToBytes(name))
  const site = siteIdOf(owner.address, place, details)
  return { ...place, name, owner, details, site, levels: levels[index] ?? [] }
})

/** Two covers on three gauges of a long river. The readings are invented. */
export function floodScenario(catalogue: Catalogue, register: Hex) {
  const feed = feedSpecFor({
    ...{ catalogue, model: 'river-level', params: { days: 1 }, adapter: 'stations' },
    ...{ dataset: GAUGES, datasetVersion: '1' },
    options: { register: register.toLowerCase(), sites: stations.map(({ site }) => site).join(), metric: 'level' },
    uncertainty: { value: '0.02 m', source: 'the makers of the gauges' },
  })
  const all = `${10n ** 18n}`
  const cover: Cover = {
    ...{ name: 'River flood', sourceName: 'gauges', feed, feedId: feedIdOf(feed), from: FROM, to: TO },
    place: 'An invented river',
    expected: { value: '430', eql: 4 },
    ...{ coverAssets: 50_000n * USD, premiumAssets: 2_500n * USD, boundAt: '2018-03-01', waitingDays: 7 },
    ...{ trigger: `${FLOOD_LEVEL} m or more`, unit: 'm', expectedPaid: 50_000n * USD },
    knots: [{ x: FLOOD_LEVEL.replace('.', ''), below: '0', at: all, above: all }],
  }
  /** Its evidence is false at first: most operators lie. */
  const liedAbout: Cover = {
    ...cover,
    name: 'Second river flood',
    from: SECOND_FLOOD.from,
    to: SECOND_FLOOD.to,
    waitingDays: 30, // investors can collect only when every sale has ended
    expected: { value: '440', eql: 4 },
    coverAssets: 20_000n * USD,
    premiumAssets: 600n * USD,
    expectedPaid: 20_000n * USD,
  }
  return { cover, liedAbout, stations }
}
export type FloodScenario = ReturnType<typeof floodScenario>

/** When each day of the window begins, in unix seconds. */
export const dayAt = (day: number): number => seconds(FROM) + day * DAY
/** Of the window, counted from 0. */
export const days = { washed: 1, cutOff: 5, siren: 6, flood: 7, end: 9 }
