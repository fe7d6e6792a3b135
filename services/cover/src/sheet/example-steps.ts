/** What new designs from the example term sheets state besides. Sentences have no numbers, so they stay true when an author changes one. */
import type { WrittenStep } from './schema.ts'

/** A step without a unit follows that of its variables, which a user can change. */
const step = (name: string, formula: string, unit: string, says: string): WrittenStep => ({
  name,
  formula,
  ...(unit && { unit }),
  says,
})

const DEKADS = step('dekad rain', 'resample(rain, dekad, sum)', '', 'We add up the rain of each third of a month.')

const afterSowing = (start: string, dekads: number) => ({
  peril: 'drought',
  index: [
    DEKADS,
    step('sowing', 'first(dekad_rain >= 25, 7)', 'dekads', 'The crop is sown with the first good rain.'),
    step('useful rain', 'min(dekad_rain, 60)', '', 'The crop can use only so much rain at a time.'),
    step(
      'phase rain',
      `where(sowing > 0, sum(slice(useful_rain, ${start}, ${dekads})), 0)`,
      '',
      'We add up the useful rain of this stage of growth. Without sowing, none counts.',
    ),
  ],
})

const DRY_SPELLS = [
  step('dry spell', 'runs(rain < 2.5)', 'days', 'Dry days in a row make a dry spell.'),
  step('score', 'sum(1000 * (dry_spell >= 10) + 1500 * (dry_spell >= 15))', 'points', 'Each long dry spell scores.'),
]

const WATER_BALANCE = [
  DEKADS,
  step(
    'sowing',
    'first(slice(dekad_rain, 1, 8) >= 25 and slice(rolling(dekad_rain, 2, sum), 2, 8) >= 20)',
    'dekads',
    'The crop is sown with the first good rain that more rain follows.',
  ),
  step(
    'need',
    'slice(resample(pet, dekad, sum), sowing, 12) * [0.3, 0.3, 0.45, 0.7, 1, 1.2, 1.2, 1.2, 1.2, 1.1, 0.8, 0.5]',
    '',
    'The need for water depends on evaporation and on the age of the crop.',
  ),
  step(
    'deficit',
    'sum(shortfall(slice(dekad_rain, sowing, 12) - need, 60))',
    '',
    'The soil stores spare rain. The deficit is what neither rain nor soil can give.',
  ),
  step(
    'need met',
    'where(sowing > 0, 100 * (1 - deficit / sum(need)), 0)',
    '%',
    'The index is the share of the need that was met. Without sowing, none was.',
  ),
]

const THRESHOLD_YIELD = [
  step('usual yield', 'mean(nlargest(years(sum(yield), -7, -1), 5))', '', 'The best recent years set the usual yield.'),
  step('share', '100 * sum(yield) / usual_yield', '%', "We compare this year's yield with it."),
]

/** The estimate of the Australian Bureau of Meteorology, for moderate sun and light wind. */
export const HUMID_HEAT = [
  step('air', 'tmax / 1 °C', '', 'We take the highest temperature of the day.'),
  step(
    'vapour',
    'humidity / 100 % * 6.105 * exp(17.27 * air / (237.7 + air))',
    '',
    'Temperature and humidity give the pressure of the water vapour in the air.',
  ),
  step(
    'wbgt',
    '0.567 * air + 0.393 * vapour + 3.94',
    '°C',
    'Both give an estimate of the wet-bulb globe temperature, which measures heat stress.',
  ),
  step('hot days', 'count(wbgt >= 35)', 'days', 'We count the days on which work is dangerous.'),
]

const perils = (...names: string[]) => names.map(peril => ({ peril }))

/** For each phase. A short index keeps its one line, whose generated words are translated. */
export const exampleSteps: Readonly<Record<string, readonly { peril: string; index?: WrittenStep[] }[]>> = {
  'crop-weather': [...perils('heat', 'heat', 'drought'), { peril: 'dry spell', index: DRY_SPELLS }, { peril: 'cold' }],
  'sowing-phases': [afterSowing('sowing', 3), afterSowing('sowing + 3', 5), afterSowing('sowing + 8', 6)],
  'water-balance': [{ peril: 'drought', index: WATER_BALANCE }],
  pasture: perils('drought', 'drought'),
  'threshold-yield': [{ peril: 'low yield', index: THRESHOLD_YIELD }],
  'storm-wind': perils('storm'),
  shaking: perils('earthquake'),
  'heat-spell': perils('heat'),
  'humid-heat': [{ peril: 'humid heat', index: HUMID_HEAT }],
  'degree-days': perils('cold'),
  'dry-fortnight': perils('dry spell'),
}
