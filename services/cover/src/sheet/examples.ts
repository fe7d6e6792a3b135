/** Term sheets of the kinds that are sold around the world. Their numbers are examples, and fit no real place. */
import { type Template, wholeTemplate } from '../design/template.ts'
import { exampleSteps, HUMID_HEAT } from './example-steps.ts'
import { indexText, type TermSheet } from './schema.ts'

const example = (title: string, design: TermSheet): Template => {
  // With one variable, the studio can fetch its past.
  const [variable, second] = new Set(
    design.phases.flatMap(({ index }) => indexText(index).match(/\b(?:rain|tmax|tmin|pet|humidity)\b/g) ?? []),
  )
  return { ...wholeTemplate(`example: ${title}`, design), ...(variable && !second && { variable }) }
}

const DEKADS = 'd = resample(rain, dekad, sum)'

const afterSowing = (name: string, start: string, dekads: number, trigger: number, exit: number) => ({
  name,
  season: '05-11..11-30',
  index: `${DEKADS}; s = first(d >= 25, 7); where(s > 0, sum(slice(min(d, 60), ${start}, ${dekads})), 0)`,
  pays: `${trigger} mm: 0 MWK, ${exit} mm: 6000 MWK`,
})

const RELEASED: Readonly<Record<string, Template>> = {
  'crop-weather': example('heat, little rain, dry spells and cold under one limit', {
    limit: '100000 INR',
    phases: [
      { name: 'April heat', season: '04-01..04-30', index: 'max(runs(tmax >= 42))', pays: 'from 5 days: 35000 INR' },
      { name: 'May heat', season: '05-01..05-31', index: 'max(runs(tmax >= 45))', pays: 'from 5 days: 43500 INR' },
      {
        name: 'little rain',
        season: '07-01..08-15',
        index: 'sum(rain)',
        pays: '50 INR per mm from 200 to 150, then 80 INR per mm to 100',
      },
      {
        name: 'dry spells',
        season: '07-01..09-15',
        index: 'r = runs(rain < 2.5); sum(1000 * (r >= 10) + 1500 * (r >= 15))',
        pays: '1 INR per point from 0 to 11000',
      },
      { name: 'cold', season: '11-01..02-28', index: 'max(runs(tmin <= 8))', pays: 'from 3 days: 26500 INR' },
    ],
  }),
  'sowing-phases': example('too little rain in three phases after the sowing rain', {
    limit: '6000 MWK',
    phases: [
      afterSowing('establishment', 's', 3, 60, 30),
      afterSowing('flowering', 's + 3', 5, 160, 30),
      afterSowing('ripening', 's + 8', 6, 100, 20),
    ],
  }),
  'water-balance': example("a crop's need for water is not met", {
    limit: '200 USD',
    phases: [
      {
        season: '05-11..11-30',
        index: [
          DEKADS,
          's = first(slice(d, 1, 8) >= 25 and slice(rolling(d, 2, sum), 2, 8) >= 20)',
          'need = slice(resample(pet, dekad, sum), s, 12) * [0.3, 0.3, 0.45, 0.7, 1, 1.2, 1.2, 1.2, 1.2, 1.1, 0.8, 0.5]',
          'where(s > 0, 100 * (1 - sum(shortfall(slice(d, s, 12) - need, 60)) / sum(need)), 0)',
        ].join('; '),
        pays: '80: 0 USD, 50: 200 USD',
      },
    ],
  }),
  pasture: example('too little green for herds, in two seasons', {
    limit: '14000 KES',
    variables: { ndvi: { calendar: 'dekad' } },
    phases: [
      {
        name: 'long rains',
        season: '03-01..06-30',
        index: 'mean(ndvi)',
        decimals: 3,
        pays: '0.3: 0 KES, 0.3: 406 KES, 0.295: 406 KES, 0.2: 8120 KES',
      },
      {
        name: 'short rains',
        season: '10-01..12-31',
        index: 'mean(ndvi)',
        decimals: 3,
        pays: '0.28: 0 KES, 0.28: 294 KES, 0.275: 294 KES, 0.18: 5880 KES',
      },
    ],
  }),
  'threshold-yield': example("an area's yield against its best five of seven years", {
    limit: '40000 INR',
    variables: { yield: { unit: 'kg/ha' } },
    phases: [
      {
        season: '01-01..12-31',
        index: '100 * sum(yield) / mean(nlargest(years(sum(yield), -7, -1), 5))',
        decimals: 6,
        pays: '80: 0 INR, 0: 40000 INR',
      },
    ],
  }),
  'storm-wind': example('each storm pays by its wind, up to a yearly limit', {
    limit: '100000 USD',
    variables: { wind: { unit: 'kn', calendar: 'event' } },
    phases: [
      {
        season: '01-01..12-31',
        index: 'sum(40 * (wind >= 110) + 40 * (wind >= 130) + 20 * (wind >= 160))',
        pays: '1000 USD per point from 0 to 100',
      },
    ],
  }),
  shaking: example('a lump sum for each of up to two strong earthquakes', {
    limit: '20000 USD',
    variables: { pgv: { unit: 'cm/s', calendar: 'event' } },
    phases: [{ season: '01-01..12-31', index: 'count(pgv >= 30)', pays: 'from 1: 10000 USD, from 2: 20000 USD' }],
  }),
  'heat-spell': example('many very hot days in a row', {
    limit: '3000 INR',
    phases: [
      {
        season: '04-01..06-30',
        index: 'max(runs(tmax > 43.7))',
        pays: 'from 5 days: 1500 INR, from 10 days: 3000 INR',
      },
    ],
  }),
  'humid-heat': example('days too hot and humid to work', {
    limit: '3000 INR',
    phases: [{ season: '04-01..06-30', index: indexText(HUMID_HEAT), pays: '10 days: 0 INR, 40 days: 3000 INR' }],
  }),
  'degree-days': example('a month with many heating degree days', {
    limit: '4000 USD',
    phases: [
      {
        season: '01-01..01-31',
        index: 'sum(max(18 - (tmax + tmin) / 2, 0))',
        pays: '20 USD per point from 550 to 750',
      },
    ],
  }),
  'dry-fortnight': example('14 days with almost no rain', {
    limit: '100000 USD',
    phases: [{ season: '01-01..02-29', index: 'min(rolling(rain, 14, sum))', pays: 'up to 2 mm: 100000 USD' }],
  }),
}

function withSteps(id: string, template: Template): Template {
  const { design } = template
  if (design === undefined) return template
  const phases = design.phases.map((phase, n) => ({ ...phase, ...exampleSteps[id]?.[n] }))
  return { ...template, namedDesign: { ...design, phases } }
}

export const exampleSheets: Readonly<Record<string, Template>> = Object.fromEntries(
  Object.entries(RELEASED).map(([id, template]) => [id, withSteps(id, template)]),
)
