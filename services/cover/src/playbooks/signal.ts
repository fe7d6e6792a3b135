/** A signal is one variable of the expression language. Every command and service reads its description here. */

import { inputError, NexusError } from '@nexus/kit/errors'
import { unitNamed } from '../../../../oracles/shared/guards/units.ts'
import { datasetOfFile } from '../design/slug.ts'
import { usualBounds } from '../sheet/bounds.ts'
import { roundDelayUp } from '../sheet/calendar.ts'
import { lookUp } from '../sheet/language.ts'
import { compile } from '../sheet/rule.ts'
import type { Variable } from '../sheet/schema.ts'
import { findVariable, variableParams } from '../sheet/variables.ts'
import { merge } from './merge.ts'
import { listSignalNames, type Playbook, type Playbooks, type Signal } from './schema.ts'

export interface SignalDescription {
  name: string
  /** Its name in an index. */
  variable: string
  /** As the file states it, or else the named source, or the host of its address. */
  publisher: string | null
  /** Null for gauges and named sources, and if the file states none. */
  address: string | null
  /** Empty for a plain number. */
  unit: string
  calendar: string
  /** A value is final once the table reaches so many days further. It is rounded up to whole periods. */
  delayDays: number
  min: string | null
  max: string | null
  /** The variable as a term sheet declares it, with the settings that read its table. */
  definition: Variable
}

const refuse = (problem: string) => inputError('bad-playbook', problem)

/** @throws NexusError `bad-playbook` */
export function findSignal(book: Pick<Playbooks, 'signals'>, name: string): Signal {
  const found = lookUp(book.signals, name)
  if (found) return found
  throw refuse(`the file has no signal "${name}": add it to "signals"`)
}

/** The name under which operators allow a signal's gauges or table. */
export const datasetOf = ({ history }: Pick<Signal, 'history'>): string => datasetOfFile(history)

export const variableName = (name: string, { variable, metric }: Partial<Signal>): string =>
  variable ?? (metric === 'temperature' ? 'tmax' : metric) ?? name.replace(/\W/g, '_')

const OF_VALUES = ['column', 'unit', 'calendar', 'delayDays', 'min', 'max'] as const

/** The fields by which a file describes the signal's values. */
export const listStatedFields = (signal: Partial<Signal>): string[] =>
  OF_VALUES.filter(field => signal[field] !== undefined)

function defineVariable(name: string, signal: Partial<Signal>, ofPlaybook: Variable = {}): Variable {
  const { column, unit, calendar, min, max, format, delayDays } = signal
  const layers = [{ column, unit, calendar, min, max, format }, lookUp(signal.variables ?? {}, name) ?? {}]
  const stated = layers.reduce<Variable>(merge, ofPlaybook)
  const variable = findVariable(name, { [name]: stated }) ?? stated
  // Tables of rain, highs and levels count as metric unless their reader is told otherwise.
  const usualUnit = findVariable(name)?.unit
  const isUnusual = usualUnit !== undefined && unitNamed(unit ?? usualUnit)?.name !== unitNamed(usualUnit)?.name
  const settings = {
    ...(unit && isUnusual && { unit }),
    ...signal.settings,
    ...(delayDays && { finalAfterDays: roundDelayUp(delayDays, variable.calendar) }),
    ...stated.settings,
  }
  return merge<Variable>({ ...variable, ...usualBounds(variable) }, { min: stated.min, max: stated.max, settings })
}

/**
 * Checks a description with the code that operators run. It needs no rail and no history.
 * @param declared the variables of a playbook, which give what the signal leaves open
 * @throws NexusError `bad-playbook`
 */
export function describeSignal(
  name: string,
  signal: Partial<Signal>,
  declared: Signal['variables'] = {},
): SignalDescription {
  const { feed } = signal
  const variable = variableName(name, signal)
  const definition = defineVariable(variable, signal, lookUp(declared, variable))
  requireValid(name, variable, definition)
  const address = feed ? undefined : (definition.settings?.['address']?.toString() ?? signal.url)
  return {
    name,
    variable,
    publisher:
      signal.publisher ??
      signal.source ??
      feed?.source ??
      (address && URL.canParse(address) ? new URL(address).host : null),
    address: address ?? null,
    unit: definition.unit ?? '',
    calendar: definition.calendar ?? 'day',
    delayDays: Number(definition.settings?.['finalAfterDays'] ?? 0),
    min: definition.min ?? null,
    max: definition.max ?? null,
    definition,
  }
}

function requireValid(name: string, variable: string, definition: Variable): void {
  try {
    compile({ expression: `max(${variable})`, ...Object.fromEntries(variableParams(variable, definition)) })
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    throw refuse(
      error.code === 'bad-param'
        ? `signals.${name}.${error.message.replace(`${variable}.`, '')}`
        : `signals.${name}: an index cannot call it "${variable}". Give it a "variable" of letters, such as "cases"`,
    )
  }
}

/** @throws NexusError `bad-playbook` */
export const readSignal = (book: Pick<Playbooks, 'signals'>, name: string): SignalDescription =>
  describeSignal(name, findSignal(book, name))

/** The signals of a playbook, in its order. A notice has none. @throws NexusError `bad-playbook` */
export const readSignals = (book: Pick<Playbooks, 'signals'>, playbook: Playbook): SignalDescription[] =>
  listSignalNames(playbook).map(name => readSignal(book, name))
