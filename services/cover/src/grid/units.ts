/** Units as grids write them. */

export interface RainUnit {
  /** Millimetres in one unit. */
  mm: number
  /** Null for an amount. */
  per: 'second' | 'hour' | 'day' | 'pentad' | 'dekad' | 'month' | null
}

const DEPTHS: readonly (readonly [pattern: string, mm: number])[] = [
  ['mm|millimet(?:re|er)s?|kg ?m-2|kg ?/ ?m2', 1],
  ['cm', 10],
  ['m(?: of water(?: equivalent)?)?|met(?:re|er)s?', 1000],
  ['in(?:ch(?:es)?)?', 25.4],
]
const TIMES: readonly (readonly [pattern: string, per: RainUnit['per']])[] = [
  ['s|sec(?:ond)?', 'second'],
  ['h|hr|hour', 'hour'],
  ['d|day', 'day'],
  ['pentad', 'pentad'],
  ['dekad', 'dekad'],
  ['m|mon|month', 'month'],
]

/** Splits `0.1 mm` into its factor and its unit. */
export function splitFactor(unit: string): { factor: number; name: string } {
  const [, factor = '1', name = ''] = /^(\d*\.?\d+(?:e-?\d+)?(?= |$))? *(.*)$/is.exec(unit.trim()) ?? []
  return { factor: Number(factor), name }
}

/** Null for a unit that is not one of rain. */
export function parseRainUnit(unit: string): RainUnit | null {
  const plain = unit.toLowerCase().replace(/\*\*|\^/g, '')
  for (const [depth, mm] of DEPTHS) {
    if (new RegExp(`^(?:${depth})$`).test(plain)) return { mm, per: null }
    for (const [time, per] of TIMES)
      if (new RegExp(`^(?:${depth})(?:(?: ?/ ?| per )(?:${time})|[ .](?:${time})-1)$`).test(plain)) return { mm, per }
  }
  return null
}

/** The conversion to °C; null for a unit that is not one of temperature. */
export function toCelsius(unit: string): ((value: number) => number) | null {
  const plain = unit.toLowerCase().replace(/^(?:°|deg(?:rees?)?)[ _]?/, '')
  if (/^k(?:elvin)?$/.test(plain)) return value => value - 273.15
  if (/^c(?:elsius)?$/.test(plain)) return value => value
  return /^f(?:ahrenheit)?$/.test(plain) ? value => (value - 32) / 1.8 : null
}
