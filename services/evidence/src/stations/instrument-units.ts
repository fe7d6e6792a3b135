import { inputError } from '@nexus/kit/errors'
import type { InstrumentTable } from './instrument.ts'
import type { Metric } from './signed/reading.ts'
import { type Unit, unitNames, unitOf } from './units.ts'

/** What a file says about the unit of a column. */
export type StatedUnit =
  | { kind: 'known'; unit: Unit }
  /** Tips or pulses: a scale says how much one is. */
  | { kind: 'counts' }
  /** A unit, and none of the metric. */
  | { kind: 'foreign'; text: string }
  /** It stands where units stand, and may be a remark. */
  | { kind: 'unclear'; text: string }
  | { kind: 'none' }

const COUNTS = /^(?:tips?|counts?|units|events?|pulses?|clicks?|imp)$/i
/** Units of other things, and those that mean several. */
const FOREIGN =
  /^(?:psi[ag]?|[hk]?pa|m?bar|m[av]|%|gal(?:lons?)?|gpm|dm|tenths?|hundredths?|points|k?va[hr]*|(?:0[.,]\d+|1\/10+) ?\p{L}+|\p{L}{1,3}\d?\/\p{L}{1,4}\d?)$/iu
const REMARK = /^(?:total|tot|sum|avg|average|mean|min|max|smp|lgr s\/n.*|\d+ ?(?:h|hrs?|hours?|min)?)$/i
/** A number and what follows it. Thousands may be grouped. */
export const NUMBER_AND_UNIT =
  /^([-+\u2212]?[\d.,]*\d(?:[ '’]\d{3})*(?:[.,]\d+)?\.?(?:e[-+]?\d+)?)\s*([\p{L}°%"″][^\s]*(?: \p{L}+)?)?$/iu

/** Looks in the cells, the row of units, the lines above the table, brackets, and the words of the name, in this order. */
export function statedUnit(table: InstrumentTable, place: number, metric: Metric): StatedUnit {
  const { columns, units, unitsAbove, rows } = table
  if (metric === 'running') return { kind: 'none' }
  const judge = (text: string, otherwise: 'foreign' | 'unclear'): StatedUnit => {
    const unit = unitIn(metric, text)
    if (unit) return { kind: 'known', unit }
    if (COUNTS.test(text)) return { kind: 'counts' }
    return { kind: FOREIGN.test(text) ? 'foreign' : otherwise, text }
  }
  const numbers = rows.slice(0, 100).flatMap(({ cells }) => {
    const match = NUMBER_AND_UNIT.exec((cells[place] ?? '').normalize('NFKC'))
    return match ? [match[2] ?? ''] : []
  })
  const inCells = numbers.filter(text => text !== '')
  if (2 * inCells.length > numbers.length) return judge(inCells[0] ?? '', 'foreign')
  if (units?.[place]) return judge(units[place], 'foreign')
  if (unitsAbove?.[place]) return judge(unitsAbove[place], 'foreign')
  const name = (columns[place] ?? '').normalize('NFKC').replace(/\(LGR S\/N.*/i, '')
  const bracketed = [...name.matchAll(/[([]([^()[\]]+)[)\]]/g)]
    .map(([, text = '']) => text.trim())
    .filter(text => !REMARK.test(text))
    .map(text => judge(text, 'unclear'))
  const found = [...bracketed, ...wordsOf(name).map(word => judge(word, 'unclear'))]
  const first = (kind: StatedUnit['kind']) => found.find(one => one.kind === kind)
  return first('foreign') ?? first('known') ?? first('counts') ?? bracketed[0] ?? { kind: 'none' }
}

/** A factor in the name of a column, such as `0.1 mm` or `x10`. It can mean a resolution, a product or a quotient. */
export function statedFactor(column: string, metric: Metric): string | undefined {
  const name = column.normalize('NFKC').replaceAll('_', ' ')
  const [times] = /(?:(?<!\p{L})x|[×*]) ?(?:10+|0[.,]0*1)\b|\b(?:tenths|hundredths)\b/iu.exec(name) ?? []
  const beforeUnits = [...name.matchAll(/\b(?:0[.,]\d+|1\/10+|10+) ?([\p{L}°][^\s)\],]*)/gu)]
  return times ?? beforeUnits.find(([, unit = '']) => unitIn(metric, unit))?.[0]
}

/** As files spell units: `in.`, `"`, `Deg C`, and `mm/day` for the rain of a day. */
export function unitIn(metric: Metric, text: string): Unit | undefined {
  const plain = text
    .replace(/\.$/, '')
    .replace(/^deg(?:rees?)? ?/i, 'deg')
    .replace(/^(?:"|′′)$/, 'in')
  return unitOf(metric, metric === 'rain' ? plain.replace(/\/(?:d|day)$/i, '') : plain)
}

/** The words of a name that can be units, the last first. */
function wordsOf(name: string): string[] {
  const words = name
    .replace(/[([][^()[\]]*[)\]]/g, ' ')
    .replace(/(Temp(?:erature)?)([CFK])(?![a-z])/, '$1 $2')
    .replace(/(?<=[a-z])(?=Inch|MM\b|Feet)|(?<=rain|precip|level|stage)(?=(?:in|mm|cm|ft)\b)/gi, ' ')
    .replace(/\b(US|UK|imp) (?=g)/i, '$1')
    .replace(/[ _]per[ _]/i, '/')
    .split(/[\s_,:-]+/)
    .filter(word => word !== '')
  const joined = words.flatMap((word, i) => (/^(?:0[.,]\d+|1\/10+)$/.test(word) ? [`${word} ${words[i + 1]}`] : []))
  // "in" is a unit only at the end: Rain_in_Tot, but not "Rainfall in mm" or "Rain in the last hour"
  const isUnit = (word: string, i: number) =>
    !/^in$/i.test(word) || words.slice(i + 1).every(next => REMARK.test(next) || /^(?:today|accum\w*)$/i.test(next))
  return [...joined, ...words.filter((word, i) => (i > 0 || word.length > 1) && isUnit(word, i)).reverse()]
}

/** @param problem such as `has no unit` */
export const whichUnit = (metric: Metric, column: string, problem: string) =>
  inputError(
    'which-unit',
    `"${column}" ${problem}. Add --unit ${metric}=UNIT, with one of: ${unitNames(metric).join(', ')}`,
    {
      metric,
      column,
    },
  )
