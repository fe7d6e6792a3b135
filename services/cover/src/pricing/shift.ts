/** The `climateChange` of a design with a technical price. It changes variables, and not the index. */
import { inputError } from '@nexus/kit/errors'

export interface Shift {
  /** Null: each variable that the unit suits. */
  variable: string | null
  amount: number
  unit: string
}

interface Variable {
  name: string
  unit: string
}

const DEGREES = /^(?:°|º|deg(?:rees?)? ?)?([CFK])$/i
export const isTemperatureUnit = (unit: string): boolean => DEGREES.test(unit)
const kelvinPerDegree = (unit: string) => (/f$/i.test(unit) ? 5 / 9 : 1)

/** Reads `+1 °C`, `-10 %` or `tmax: +1 °C, rain: -10 %`. @throws NexusError `bad-change` */
export const parseShifts = (text: string): Shift[] =>
  text.split(/[,;]/).map(part => {
    const written = part.trim().replace('−', '-')
    const [, variable = null, amount, unit] = /^(?:(\w+):? )?([+-]\d{1,4}(?:\.\d+)?) ?([^\d\s.].*)$/.exec(written) ?? []
    if (unit !== undefined && (unit !== '%' || Number(amount) > -100)) return { variable, amount: Number(amount), unit }
    throw inputError(
      'bad-change',
      `invalid climate change "${text}": expected one such as "+1 °C", "-10 %" or "tmax: +1 °C, rain: -10 %"`,
    )
  })

function suits({ variable, unit }: Shift, to: Variable): boolean {
  if (variable !== null && to.name !== '' && variable !== to.name) return false
  if (isTemperatureUnit(to.unit)) return isTemperatureUnit(unit)
  // Millimetres on each day would leave no day dry.
  return unit === '%' || (unit === to.unit && unit !== 'mm')
}

/** @throws NexusError `bad-change` if a shift would change nothing */
export function requireEffect(shifts: readonly Shift[], variables: readonly Variable[]): void {
  const idle = shifts.find(shift => !variables.some(variable => suits(shift, variable)))
  if (idle === undefined) return
  const known = [...new Set(variables.map(({ name, unit }) => `${name || 'the history'} is in ${unit}`))].join(', ')
  throw inputError(
    'bad-change',
    known === ''
      ? 'a climate change cannot move events, or an index that compares with other years: weight the years instead'
      : `a climate change of ${idle.amount} ${idle.unit} suits no variable (${known}): change temperatures by degrees, and amounts by per cent`,
  )
}

export function combineShifts(shifts: readonly Shift[], variable: Variable): { factor: number; offset: number } {
  let [factor, offset] = [1, 0]
  for (const { amount, unit } of shifts.filter(shift => suits(shift, variable)))
    if (unit === '%') factor *= 1 + amount / 100
    else offset += (amount * kelvinPerDegree(unit)) / kelvinPerDegree(variable.unit)
  return { factor, offset }
}
