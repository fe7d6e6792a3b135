import type { Params } from '@nexus/kit/observation'

const EACH: Readonly<Record<string, string>> = { sum: 'total', mean: 'average', least: 'lowest', most: 'highest' }
const SIGNS: Readonly<Record<string, string>> = { '>': 'above', '>=': 'at least', '<': 'below', '<=': 'at most' }

/** The settings of the model `series` that `seriesWords` says. */
export const SAID_SETTINGS = ['operation', 'when', 'by', 'each']

/** What the model `series` measures, such as "longest run of days with maximum temperature above 43.7 °C". */
export function seriesWords(settings: Readonly<Record<string, Params[string] | undefined>>, quantity: string): string {
  const { operation = 'sum', by = 'day', when = '', each, unit = '', normal } = settings
  const value = each ? `${EACH[`${each}`] ?? each} ${quantity} of the ${by}` : quantity
  const condition = `${`${when}`.replace(/^([<>]=?)\s*/, (_, sign: string) => `${SIGNS[sign]} `)} ${unit}`.trim()
  const texts: Readonly<Record<string, string>> = {
    count: `number of ${by}s with ${value} ${condition}`,
    longest: `longest run of ${by}s with ${value} ${condition}`,
    excess: `sum over all ${by}s of how far ${value} is ${condition}`,
  }
  const text = texts[`${operation}`] ?? `${EACH[`${operation}`] ?? operation} ${value}`
  return normal === undefined ? text : `${text}, in per cent of other years,`
}
