import { decimalsOf, format, isDecimal, rescale, scale } from '../../../shared/decimal.ts'
import {
  convert,
  ratio,
  type Unit,
  unitInName,
  unitNamed,
  unitsLike,
  withoutBrackets,
} from '../../../shared/guards/units.ts'
import { plainName } from '../../../shared/intake/dialect.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Row } from '../rows.ts'
import type { Document } from './document.ts'
import type { Settings } from './settings.ts'

/** How the numbers of a file get into the unit of the index. */
export interface Conversion {
  /** The unit of the file; empty if nobody says it. */
  from: string
  /** The file has a rate, and the index an amount: that is the same only if each value is of this period. */
  per: Unit['per']
  apply(number: string): string
}

const UNIT_FIELDS = ['unit', 'units', 'unit_of_measure', 'uom']
/** Such as `(kg m-2 s-1)`: not known here, but surely a unit, unlike `(station A)`. */
const LIKE_A_UNIT = /[([]([^()[\]]{0,20}(?:[/^²³°]|[a-z]-\d)[^()[\]]{0,20})[)\]]$/

/** Finds the conversion of each value, from what the file states and the options say. The function throws a Refusal. */
export function conversions(document: Document, settings: Settings): (row: Row, field: string) => Conversion {
  const dimension = (unitNamed(settings.unit) ?? unitNamed(settings.sourceUnit))?.dimension ?? null
  const known = new Map<string, Conversion>()
  const fields = new Map<string, { stated: string | null; beside: string | undefined }>()
  const describe = (row: Row, field: string) => {
    const plain = plainName(field)
    const name =
      document.names.find(one => plainName(one) === plain) ??
      document.names.find(one => withoutBrackets(plainName(one)) === plain) ??
      field
    const siblings = UNIT_FIELDS.map(unit => field.replace(/[^.]*$/, unit))
    return {
      stated: document.unitOf(field) ?? unitInName(name, dimension)?.name ?? LIKE_A_UNIT.exec(name)?.[1] ?? null,
      beside: siblings.find(one => plainName(one) !== plainName(settings.place) && row.cell(one) !== null),
    }
  }
  return (row, field) => {
    const { stated, beside } = fields.get(field) ?? describe(row, field)
    if (!fields.has(field)) fields.set(field, { stated, beside })
    const text = stated ?? (beside === undefined ? '' : (row.cell(beside) ?? ''))
    const conversion = known.get(text) ?? conversionOf(text, field, settings)
    known.set(text, conversion)
    return conversion
  }
}

function conversionOf(stated: string, field: string, { unit, sourceUnit, factor }: Settings): Conversion {
  const [ofFile, said, to] = [unitNamed(stated), unitNamed(sourceUnit), unitNamed(unit)]
  const has = (text: string) => `the file has ${excerpt(field)} in ${excerpt(text)}`
  if (ofFile !== null && sourceUnit !== '' && baseName(ofFile) !== (said && baseName(said)))
    throw new Refusal('source-changed', `${has(stated)}, and the description of this source expects ${sourceUnit}`)
  const from = ofFile ?? said
  const text = ofFile === null && sourceUnit !== '' ? sourceUnit : stated
  const asItIs: Conversion = { from: from?.name ?? text, per: null, apply: number => product(number, factor) }
  const refuse = (code: string, advice: string) =>
    new Refusal(code, `${has(text)}, and the index is in ${unit}: ${advice}`, { param: 'unit' })
  // ships, cases and prices have no units to convert between
  if (to === null || text === '') return asItIs
  if (from === null || from.dimension !== to.dimension) {
    if (factor !== '1') return asItIs
    throw from === null
      ? refuse(
          'unknown-unit',
          `say what that is with sourceUnit=, such as sourceUnit=${unit}, or convert it with factor=`,
        )
      : refuse('unit-differs', 'choose another field with value=, or convert it with factor=')
  }
  const per = to.per === null ? from.per : null
  if (factor === '1') return { from: from.name, per, apply: number => convert(number, from, to) }
  const converts = (other: Unit): boolean => {
    const { n, d } = ratio(other, to)
    return other.offset === to.offset && Math.abs((Math.abs(Number(factor)) * Number(d)) / Number(n) - 1) < 0.002
  }
  // any other factor on a value that has the right unit is meant, such as one for the height of a turbine
  const isMeant = baseName(from) === baseName(to) && !unitsLike(to).some(converts)
  if (converts(from) || isMeant) return asItIs
  throw refuse('unit-differs', `factor=${factor} does not convert that. Leave it out, and the unit is converted`)
}

const baseName = ({ name, per }: Unit): string => (per === null ? name : name.slice(0, name.lastIndexOf('/')))

/** The product of two decimal texts: exact, unless it has more decimals than a value can have. */
function product(number: string, factor: string): string {
  if (factor === '1') return number
  const [a, b] = [decimalsOf(number), decimalsOf(factor)]
  const units = scale(number, a) * scale(factor, b)
  const exact = format(units, a + b)
  return isDecimal(exact) ? exact : format(rescale(units, a + b, 9), 9)
}
