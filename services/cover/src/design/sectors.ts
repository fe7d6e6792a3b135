import type { Template } from './template.ts'

/**
 * Covers on any series of numbers, by sector. The settings say what is made of the values; which column has them, only the user knows. The
 * playbooks in `packs/series` name public sources for each.
 */
const series = (
  title: string,
  side: Template['side'],
  settings: Template['settings'],
  needs = ['value'],
): Template => ({
  title,
  side,
  settings,
  needs,
  index: 'series',
})

/** A mean over a season hardly moves without so many days, and services have single gaps. */
const FEW_GAPS = { maxMissing: 3 }

const bySector: Readonly<Record<string, Template>> = {
  // pastures and fields
  'little-green': series('too little green for herds', 'less', {
    operation: 'mean',
    by: 'value',
    unit: 'ndvi',
    decimals: 3,
  }),
  'dry-soil': series('soil too dry for crops', 'less', { operation: 'mean', by: 'value', decimals: 3 }),
  // energy
  'little-wind': series('too little wind for a plant', 'less', {
    operation: 'mean',
    unit: 'm/s',
    decimals: 2,
    ...FEW_GAPS,
  }),
  'little-sun': series('too little sun for a plant', 'less', {
    operation: 'mean',
    unit: 'kWh/m²',
    decimals: 2,
    ...FEW_GAPS,
  }),
  'cold-winter': series('a winter colder than usual', 'more', { operation: 'excess', when: '< 15', unit: '°C' }),
  // cyber
  outage: series(
    'hours that a service was down, seen from several places',
    'more',
    { operation: 'count', by: 'hour', each: 'mean', when: '>= 0.5', places: 'median' },
    ['value', 'place'],
  ),
  'long-outage': series(
    'a service that is down for many hours in a row, seen from several places',
    'more',
    { operation: 'longest', by: 'hour', each: 'mean', when: '>= 0.5', places: 'median' },
    ['value', 'place'],
  ),
  // supply chains
  'low-river': series('a river too low for ships', 'more', { operation: 'count', unit: 'm' }, ['value', 'when']),
  'high-flow': series('a river that carries too much water', 'more', { operation: 'most', unit: 'm³/s' }),
  'low-flow': series('a river that carries too little water', 'less', { operation: 'mean', unit: 'm³/s' }),
  'few-ships': series('fewer ships through a canal', 'less', { operation: 'mean', unit: 'ships' }),
  // health
  outbreak: series('more cases of a disease', 'more', { operation: 'sum', by: 'value', unit: 'cases' }),
  'work-heat': series('days too hot to work', 'more', { operation: 'count', unit: '°C' }, ['value', 'when']),
  // finance
  'food-prices': series('food dearer than a year before', 'more', { operation: 'mean', by: 'month', normal: -1 }),
  'crop-price': series('a crop cheaper than in five years', 'less', {
    operation: 'mean',
    by: 'month',
    normal: '-5..-1',
  }),
}

/** What each needs of a named source. */
const VARIABLES: Readonly<Record<string, string>> = {
  'little-wind': 'wind',
  'little-sun': 'sun',
  'cold-winter': 'tmean',
  'low-river': 'level',
  'high-flow': 'flow',
  'low-flow': 'flow',
  'few-ships': 'ships',
  outbreak: 'cases',
  'work-heat': 'tmax',
  'food-prices': 'price',
  'crop-price': 'price',
}

export const sectorTemplates: Readonly<Record<string, Template>> = Object.fromEntries(
  Object.entries(bySector).map(([name, template]) => {
    const variable = VARIABLES[name]
    return [name, variable === undefined ? template : { ...template, variable }]
  }),
)
