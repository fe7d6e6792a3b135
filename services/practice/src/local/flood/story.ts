import type { Manifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, HOUR } from '@nexus/kit/time'
import { accounts } from '../accounts.ts'
import type { RunLayout } from '../layout.ts'
import type { LocalRpc } from '../rpc.ts'
import { seconds } from '../scenario.ts'
import { type BoundCover, indexOf, type Teller } from '../teller.ts'
import type { Gauge, Level } from './gauge.ts'
import { checkGauge, qualifyTesters, registerGauge } from './register.ts'
import type { River } from './river.ts'
import { dayAt, days, type FloodScenario, SECOND_FLOOD, type Station, WARNING_LEVEL } from './scenario.ts'

export interface FloodDeps {
  river: River
  rpc: LocalRpc
  manifest: Manifest
  layout: RunLayout
  flood: FloodScenario
}

export interface FloodTold {
  /** Names of the gauges that sounded the siren. */
  highGauges: readonly string[]
  /** Only in earlier releases, where the siren waited for evidence. */
  warningAep?: Hex
  /** By the clock of the chain, in unix seconds. */
  sirenAt: number
  /** When the water was as high as the cover needs. */
  floodAt: number
}

/** Every hour. Midnight ends a day, so the first reading of all is that of the midnight before. */
const levelsOf = ({ levels }: Pick<Station, 'levels'>, from: number, to: number, beginsAt = dayAt(0)): Level[] => [
  ...(from === 0 ? [{ at: beginsAt, value: levels[0] ?? '' }] : []),
  ...levels
    .slice(from, to)
    .flatMap((value, day) =>
      Array.from({ length: 24 }, (_, hour) => ({ at: beginsAt + (from + day) * DAY + (hour + 1) * HOUR, value })),
    ),
]

/** A cover on three gauges, of which one lies, one is washed and one is cut off; and a siren that sounds before the water comes. */
export async function tellFlood(
  teller: Teller,
  { river, rpc, manifest, layout, flood }: FloodDeps,
): Promise<FloodTold & { liedAbout: BoundCover }> {
  const { progress, clock, step, buy, bind, anchorOf, settle } = teller
  const { cover } = flood
  const network = { rpc, manifest, layout }
  const { washed, cutOff, lying } = river.gauges
  const gauges = [washed, cutOff, lying]
  const measure = (gauge: Gauge, from: number, to: number) => gauge.measure(levelsOf(gauge.station, from, to))

  progress.chapter('A flood in 2018: three river gauges, and a village downstream')
  await step('three people register their river gauges', async () => {
    for (const gauge of gauges) await registerGauge(network, gauge)
    await qualifyTesters(network, dayAt(0))
  })
  await bind(cover, accounts.holders[0])
  const liedAbout = await buy(flood.liedAbout, accounts.holders[2])
  await step('a gauge is washed, and shows a wave that was none; a test puts its readings in doubt', async () => {
    const { site } = washed.station
    await clock.moveTo(dayAt(days.washed) + 8 * HOUR)
    await checkGauge(network, { site, measured: '0.40', testedAt: await clock.nowSeconds() })
    await clock.moveBy(HOUR)
    await checkGauge(network, { site, measured: '1.00', testedAt: await clock.nowSeconds() })
    await Promise.all([washed, lying].map(gauge => measure(gauge, 0, days.siren)))
    await measure(cutOff, 0, days.cutOff)
  })
  await cutOff.cutOff()
  const { sirenAt, highGauges } = await step(
    'two of three gauges are high: the siren sounds at once, one day before the water comes',
    async say => {
      await clock.moveTo(dayAt(days.siren))
      const sirenAt = await clock.nowSeconds()
      const highGauges = await river.village.warn(sirenAt)
      say(`${highGauges.join(' and ')} reached ${WARNING_LEVEL} m; the third has no network`)
      return { sirenAt, highGauges }
    },
  )
  let began = performance.now()
  const anchor = await step('the flood: one gauge does not show it, one has no network for three days', async say => {
    await Promise.all([
      measure(washed, days.siren, days.end),
      measure(lying, days.siren, days.end),
      measure(cutOff, days.cutOff, days.end - 1),
    ])
    await cutOff.reconnect()
    await measure(cutOff, days.end - 1, days.end)
    await clock.moveTo(dayAt(days.end) + 3 * 24 * HOUR)
    began = performance.now()
    const found = await anchorOf(cover, began)
    say(`${indexOf(found, cover)} m, as two of the three gauges say`)
    return found
  })
  await settle([cover], [anchor], began)
  return { highGauges, sirenAt, floodAt: dayAt(days.flood) + HOUR, liedAbout }
}

/** The river rises again, and all gauges show it. */
export async function floodAgain({ gauges }: River): Promise<void> {
  const levels = levelsOf(SECOND_FLOOD, 0, SECOND_FLOOD.levels.length, seconds(SECOND_FLOOD.from))
  await Promise.all(Object.values(gauges).map(gauge => gauge.measure(levels)))
}
