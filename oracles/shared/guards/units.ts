import { decimalsOf, divideHalfAway, format, scale } from '../decimal.ts'

/** A physical unit: `(value + offset) × n / d` is in the first unit of its dimension. */
export interface Unit {
  name: string
  dimension: string
  n: bigint
  d: bigint
  offset: string
  /** Of an amount that is given as a rate, such as mm/day. */
  per: 'day' | 'hour' | null
}

type Entry = readonly [name: string, n: number, d: number, spellings: string, offset?: string]

/** Spellings are as `compact` makes them. */
const DIMENSIONS: { readonly [dimension: string]: readonly Entry[] } = {
  length: [
    ['mm', 1, 1, 'mm millimeter millimeters millimetre millimetres l/m2 kg/m2'],
    ['cm', 10, 1, 'cm centimeter centimeters centimetre centimetres'],
    ['m', 1_000, 1, 'm meter meters metre metres'],
    ['km', 1_000_000, 1, 'km'],
    ['in', 254, 10, 'in inch inches'],
    ['ft', 3_048, 10, 'ft feet foot'],
  ],
  speed: [
    ['m/s', 1, 1, 'm/s m/sec mps'],
    ['km/h', 10, 36, 'km/h km/hr kmh kph'],
    ['mph', 44_704, 100_000, 'mph mp/h mi/h'],
    ['kn', 1_852, 3_600, 'kn kt kts knot knots'],
  ],
  temperature: [
    ['°C', 1, 1, 'c celsius cel'],
    ['K', 1, 1, 'k kelvin', '-273.15'],
    ['°F', 5, 9, 'f fahrenheit', '-32'],
  ],
  flow: [
    ['m³/s', 1, 1, 'm3/s m3/sec cms cumecs cubicmeterspersecond'],
    ['l/s', 1, 1_000, 'l/s'],
    ['ft³/s', 28_316_846_592, 1_000_000_000_000, 'ft3/s cfs cubicfeetpersecond'],
    ['m³/d', 1, 86_400, 'm3/d m3/day cmd'],
  ],
  'energy by area': [
    ['kWh/m²', 1, 1, 'kwh/m2 kw-hr/m2'],
    ['Wh/m²', 1, 1_000, 'wh/m2'],
    ['MJ/m²', 10, 36, 'mj/m2'],
    ['J/cm²', 1, 360, 'j/cm2'],
    ['J/m²', 1, 3_600_000, 'j/m2'],
  ],
  'power by area': [['W/m²', 1, 1, 'w/m2']],
  pressure: [
    ['hPa', 1, 1, 'hpa mb mbar'],
    ['kPa', 10, 1, 'kpa'],
    ['Pa', 1, 100, 'pa'],
  ],
  'mass by area': [
    ['kg/ha', 1, 1, 'kg/ha'],
    ['t/ha', 1_000, 1, 't/ha tonnes/ha mt/ha'],
    ['dt/ha', 100, 1, 'dt/ha q/ha'],
    ['hg/ha', 1, 10, 'hg/ha 100g/ha'],
  ],
  'wind force': [['Bft', 1, 1, 'bft beaufort']],
  share: [['%', 1, 1, '% percent']],
}

const UNITS: ReadonlyMap<string, Unit> = new Map(
  Object.entries(DIMENSIONS).flatMap(([dimension, entries]) =>
    entries.flatMap(([name, n, d, spellings, offset = '0']) => {
      const unit: Unit = { name, dimension, n: BigInt(n), d: BigInt(d), offset, per: null }
      return spellings.split(' ').map(spelling => [spelling, unit] as const)
    }),
  ),
)

/** `kg m-2`, `kg/m^2` and `kg/m²` are all `kg/m2`. */
const compact = (text: string): string =>
  text
    .toLowerCase()
    .replaceAll('²', '2')
    .replaceAll('³', '3')
    .replace(/\^|\*\*|[°º]|^deg(?:rees?)?[ _]?/g, '')
    .replace(/[ .]([a-z]+)-(\d)/g, (_, base: string, power: string) => `/${base}${power === '1' ? '' : power}`)
    .replaceAll(' ', '')

/** The unit that a text spells; null for any other text. A datum after it does not count: `m+NN`, `ft NAVD88`. */
export function unitNamed(text: string): Unit | null {
  const spelling = compact(text.trim().replace(/^(m|cm|ft)(?:\+| +(?=[A-Zü]|above|a\.?s\.?l)).*$/, '$1'))
  const known = UNITS.get(spelling)
  if (known !== undefined) return known
  const [, amount = '', per = ''] = /^(.+)\/(d|day|h|hr|hour)$/.exec(spelling) ?? []
  const unit = UNITS.get(amount)
  if (unit === undefined) return null
  const period = per.startsWith('d') ? 'day' : 'hour'
  return { ...unit, name: `${unit.name}/${period}`, per: period }
}

/** A column's name without the brackets at its end. */
export const withoutBrackets = (name: string): string => name.replace(/[ _,]*[([][^()[\]]*[)\]]$/, '')

/**
 * The unit in a column's name: `wind (km/h)` or `level_cm`.
 * @param dimension the one that is expected. A mere last word counts only if it has this one: `ships_in` is not in inches
 */
export function unitInName(name: string, dimension: string | null): Unit | null {
  const bracketed = /[([（［]([^()[\]（）［］]+)[)\]）］]$/.exec(name)?.[1]
  if (bracketed !== undefined) return unitNamed(bracketed)
  const unit = unitNamed(/[ _,]([^ _,]+)$/.exec(name)?.[1] ?? '')
  return unit?.dimension === dimension ? unit : null
}

/** What a value is multiplied by. */
export function ratio(from: Unit, to: Unit): { n: bigint; d: bigint } {
  const hours = ({ per }: Unit): bigint => (from.per !== null && to.per !== null && per === 'day' ? 24n : 1n)
  return { n: from.n * to.d * hours(to), d: from.d * to.n * hours(from) }
}

/** Other units of a dimension. */
export const unitsLike = ({ dimension }: Unit): readonly Unit[] =>
  [...new Set(UNITS.values())].filter(unit => unit.dimension === dimension)

const PLACES = 9

/** A decimal text in another unit of its dimension, rounded to nine decimals, half away from zero. */
export function convert(number: string, from: Unit, to: Unit): string {
  if (from.name === to.name) return number
  const { n, d } = ratio(from, to)
  const places = Math.max(decimalsOf(number), PLACES)
  const top = (scale(number, places) + scale(from.offset, places)) * n - scale(to.offset, places) * d
  const units = divideHalfAway(top < 0n ? -top : top, d * scale('1', places - PLACES))
  return format(top < 0n ? -units : units, PLACES).replace(/\.?0+$/, '')
}
