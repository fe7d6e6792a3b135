import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { scopeConfigSchema } from '@nexus/evidence/scope/config'
import { type Scope, type ScopeSettings, scopeOf } from '@nexus/evidence/scope/scope'
import type { Hex } from '@nexus/kit/canonical'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import { toHex } from 'viem'

export const catalogue = loadCatalogue()
export const DAY = 86_400
export const MARCH = Date.UTC(2027, 2, 1) / 1_000
export const TOKEN: Hex = `0x${'aa'.repeat(20)}`

export const rain: FeedSpec = feedSpecFor({
  catalogue,
  model: 'rain-sum',
  adapter: 'csv',
  params: {},
  options: {},
  dataset: 'rain',
  datasetVersion: '2027',
  uncertainty: null,
})
export const RAIN = feedIdOf(rain)

export const plan: FeedSpec = {
  ...rain,
  model: 'plan',
  modelCodeHash: catalogue.model('plan').codeHash,
  source: {
    adapter: 'plan',
    codeHash: catalogue.source('plan').codeHash,
    dataset: 'river',
    options: { 'river.kind': 'forecast', 'river.address': 'https://forecasts.example/{issue}' },
  },
}

export const sources: ScopeSettings['sources'] = {
  rain: { kind: 'pinned', path: '/data/rain.csv', url: 'file:///data/rain.csv', licence: 'none' },
  river: { kind: 'http', baseUrl: 'https://forecasts.example/v2?key=secret', licence: 'none' },
}

/** An operator with both sources. @param scope as `relayer.json` has it */
export const operatorScope = (scope: object = {}, settings: Partial<ScopeSettings> = {}): Scope =>
  scopeOf({ sources, chain: { assets: [TOKEN] }, scope: scopeConfigSchema.parse(scope), ...settings }, catalogue)

export const DAILY = { feed: RAIN, from: '2027-03-01T00:00:00Z', to: '2027-04-01T00:00:00Z', windowHours: 24 }

/** From the start of one day of March to the start of another. */
export const days = (first: number, end: number, feedId = RAIN) => ({
  feedId,
  from: MARCH + (first - 1) * DAY,
  to: MARCH + (end - 1) * DAY,
})

export const poolId = (n: number): Hex => toHex(BigInt(n) << 16n, { size: 32 })

/** A cover of the nth pool that was opened. */
export const cover = (n: number, window: ReturnType<typeof days>, more: Partial<SoldWindow> = {}): SoldWindow => ({
  coverId: `${n}`,
  ...window,
  paysAnyReading: false,
  expiresAt: window.to + 30 * DAY,
  waitsSince: undefined,
  soldAssets: 1_000n,
  pool: { id: poolId(n), asset: TOKEN, openedInBlock: n },
  ...more,
})

/** A cover of the second version, whose product states windows of so many days. */
export const statedInMarch = (n: number, lengthDays = 1, stepDays = lengthDays) =>
  cover(n, days(1, 32), {
    paysAnyReading: true,
    windows: { lengthSeconds: lengthDays * DAY, stepSeconds: stepDays * DAY },
  })

export const anyDayOfMarch = (n: number, feedId = RAIN) => cover(n, days(1, 32, feedId), { paysAnyReading: true })
