import { lookUp } from './language.ts'
import type { Variable } from './schema.ts'

const TEMPERATURE = { quantity: 'temperature', unit: '°C' }

/** A design need not declare these. */
export const USUAL_VARIABLES: Readonly<Record<string, Variable>> = {
  rain: { quantity: 'rain', unit: 'mm' },
  tmax: TEMPERATURE,
  tmin: TEMPERATURE,
  tmean: TEMPERATURE,
  pet: { quantity: 'evaporation', unit: 'mm', min: '0' },
  humidity: { quantity: 'humidity', unit: '%' },
  wind: { quantity: 'wind', unit: 'm/s' },
  level: { quantity: 'level', unit: 'm' },
  flow: { quantity: 'flow', unit: 'm³/s', min: '0' },
  ndvi: { quantity: 'ndvi', calendar: 'dekad', min: '-1', max: '1' },
  yield: { quantity: 'yield', unit: 't/ha', calendar: 'year' },
  pgv: { quantity: 'pgv', unit: 'cm/s', calendar: 'event', min: '0' },
}

/** Null if it is neither declared nor usual. */
export function findVariable(name: string, declared: Readonly<Record<string, Variable>> = {}): Variable | null {
  const [usual, own] = [lookUp(USUAL_VARIABLES, name), lookUp(declared, name)]
  if (usual === undefined && own === undefined) return null
  const variable = { quantity: name, ...usual, ...own }
  return {
    ...variable,
    calendar: (variable.calendar ?? 'day').toLowerCase().replace(/s$/, '').replace('working ', 'work'),
  }
}

const DECLARED = ['quantity', 'unit', 'calendar', 'holidays', 'min', 'max'] as const

/** A variable as parameters of the model. */
export const variableParams = (name: string, variable: Variable): [string, string][] =>
  DECLARED.flatMap((field): [string, string][] =>
    variable[field] === undefined ? [] : [[`${name}.${field}`, variable[field]]],
  )
