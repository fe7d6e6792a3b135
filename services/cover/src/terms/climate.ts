/** Decides which covers insure against a climate risk, for a report that discloses such risks. */
import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import { unitNamed } from '../../../../oracles/shared/guards/units.ts'
import { isKnownPeril, listMeasured, type Measured, type Peril, perilOf } from './peril.ts'

const IS_CLIMATE: Readonly<Record<Peril, boolean>> = {
  drought: true,
  'dry spell': true,
  'excess rain': true,
  flood: true,
  'low water': true,
  heat: true,
  cold: true,
  frost: true,
  storm: true,
  'little wind': true,
  hail: true,
  'low yield': true,
  earthquake: false,
  disease: false,
}

/** These quantities measure the weather, or what it does to plants. */
const WEATHER: ReadonlySet<string> = new Set([
  'rain',
  'temperature',
  'humidity',
  'wind',
  'sun',
  'evaporation',
  'ndvi',
  'yield',
])

/** Prices have a level too, and ships a flow, so these quantities are a river's only in a unit of this dimension. */
const RIVERS: ReadonlyMap<string, string> = new Map([
  ['level', 'length'],
  ['flow', 'flow'],
])

const isWeather = ({ quantity, unit }: Measured): boolean =>
  RIVERS.has(quantity) ? RIVERS.get(quantity) === unitNamed(unit)?.dimension : WEATHER.has(quantity)

/**
 * Names the climate risk that a feed and its formula insure against. A known peril decides; without one, all that is measured must be
 * weather.
 * @returns undefined for any other risk, and if the feed does not say what it measures
 */
export function findClimateRisk(
  { model, params }: Pick<FeedSpec, 'model' | 'params'>,
  formula: Pick<Formula, 'knots'>,
): string | undefined {
  const peril = perilOf(model, formula, params)
  // Anybody can give a model the name of a peril.
  if (peril === model && model !== 'expression') return undefined
  if (Object.hasOwn(IS_CLIMATE, peril)) return IS_CLIMATE[peril as Peril] ? peril : undefined
  const measured = listMeasured(params)
  if (measured.length === 0 || !measured.every(isWeather)) return undefined
  return isKnownPeril(peril) ? peril : 'other weather'
}
