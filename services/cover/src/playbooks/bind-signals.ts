/** Gives the design of a cover its signals, as the variables of its index. It serves rail files with `describesSignals`. */

import { TRACKS } from '@nexus/evidence/packs/named-sources'
import { inputError } from '@nexus/kit/errors'
import type { WrittenDesign } from '../design/schema.ts'
import { EVENT_MODELS } from '../pricing/variables.ts'
import { monthlyWaitDays } from '../sheet/calendar.ts'
import { lookUp } from '../sheet/language.ts'
import { readSheetIndex } from '../sheet/read.ts'
import { isSheet, type Variable } from '../sheet/schema.ts'
import { SERIES_INDEX } from '../sheet/series-index.ts'
import { merge } from './merge.ts'
import { firstSignal, listSignalNames, type PlaybookOf, type Playbooks, type Signal } from './schema.ts'
import { describeSignal, findSignal, listStatedFields, type SignalDescription } from './signal.ts'

type Cover = PlaybookOf<'cover'>

const refuse = (problem: string) => inputError('bad-playbook', problem)

/** The fields of the design that follow from its signals' descriptions. @throws NexusError `bad-playbook`, `bad-design`, `bad-expression` */
export function bindSignals(book: Playbooks, cover: Cover): Partial<WrittenDesign> {
  const signal = findSignal(book, firstSignal(cover))
  const describe = (name: string) => describeSignal(name, findSignal(book, name), cover.variables)
  const [first, others] = [describe(firstSignal(cover)), listSignalNames(cover).slice(1).map(describe)]
  const declared = merge(cover.variables, signal.variables)
  if (others.length === 0 && !isSheet({ ...cover, variables: declared })) return bindToModel(cover, signal, first)

  const all = [first, ...others]
  const variables: Record<string, Variable> = {
    ...declared,
    ...Object.fromEntries(all.map(({ variable, definition }) => [variable, definition])),
    [first.variable]: withoutSettings(first.definition, signal),
  }
  const used = listUsedVariables({ ...cover, settings: { ...cover.settings, ...signal.settings }, variables })
  const ofUsed = Object.fromEntries(
    Object.entries(variables).filter(([name]) => used.includes(name) || lookUp(cover.variables ?? {}, name)),
  )
  // A table of weather needs no description: an index finds its usual columns by their names.
  if (others.length === 0 && !used.includes(first.variable) && listStatedFields(signal).length === 0)
    return { variables: ofUsed }
  for (const one of all) requireUsable(one, all, used)
  const waitDays = Math.max(
    ...all.map(one => (one.calendar === 'month' && one.address ? monthlyWaitDays(one.delayDays) : 0)),
  )
  return {
    variables: ofUsed,
    feed: feedOf(signal, first),
    ...(waitDays > 0 && { gaps: { waitDays, ...cover.gaps } }),
    ...(others.length > 0 && { tables: Object.fromEntries(others.map(one => [one.variable, tableOf(book, one)])) }),
  }
}

/** The first signal's settings are those of the whole design, where some of them belong to the index. */
function withoutSettings({ settings = {}, ...variable }: Variable, signal: Signal): Variable {
  const own = Object.entries(settings).filter(([name, value]) => signal.settings[name] !== value)
  return { ...variable, ...(own.length > 0 && { settings: Object.fromEntries(own) }) }
}

const listUsedVariables = (cover: Cover): string[] =>
  (cover.phases ?? [{}]).flatMap(phase => Object.keys(readSheetIndex(cover, phase).variables))

function requireUsable(signal: SignalDescription, all: readonly SignalDescription[], used: readonly string[]): void {
  const { name, variable, min, max } = signal
  const twin = all.find(other => other !== signal && other.variable === variable)
  if (twin)
    throw refuse(`the signals ${name} and ${twin.name} are both called ${variable}: give one another "variable"`)
  if (!used.includes(variable))
    throw refuse(
      `its index does not use the signal "${name}": write ${variable} in the index, or correct the signal's "variable"`,
    )
  if (min === null || max === null)
    throw refuse(
      `the signal "${name}" needs "min" and "max": the lowest and highest value that is possible at all. A value beyond them counts as missing, so leave room for a record`,
    )
}

const feedOf = ({ feed }: Signal, { delayDays }: SignalDescription): WrittenDesign['feed'] =>
  feed && { ...(delayDays > 0 && { finalAfterDays: delayDays }), ...feed }

function tableOf(book: Playbooks, description: SignalDescription): NonNullable<WrittenDesign['tables']>[string] {
  const signal = findSignal(book, description.name)
  const { history, coordinates, gauges, metric, fallback } = signal
  if (fallback || (gauges && metric !== 'temperature'))
    throw refuse(`only its first signal can have gauges or a fallback: name "${description.name}" first`)
  return { history, coordinates, feed: feedOf(signal, description), source: description.publisher ?? undefined }
}

/** Other models take the description as settings of their reader, which refuses those that it does not know. */
function bindToModel(cover: Cover, signal: Signal, description: SignalDescription): Partial<WrittenDesign> {
  const { column, unit, calendar, min, max, variable } = signal
  // As in a term sheet, a table's column has the name of its variable by default.
  const isOfTable = cover.index === SERIES_INDEX && !signal.feed && !signal.gauges
  const value = column ?? (isOfTable ? (cover.settings['value'] ?? variable) : undefined)
  const by = cover.index === SERIES_INDEX && calendar ? chooseParts(cover, calendar) : undefined
  // These models read their own columns. The description of the events is for the rail's plans and term sheets.
  const isForOthers = calendar === 'event' && EVENT_MODELS.includes(`${cover.index}`)
  const ofValues = isForOthers ? {} : { value, unit, min, max }
  const stated = { ...ofValues, finalAfterDays: description.delayDays || undefined }
  const settings = Object.entries({ by, ...merge<object>(cover.settings, stated), ...signal.settings })
  const feed = feedOf(signal, description)
  return {
    settings: Object.fromEntries(settings.flatMap(([key, one]) => (one === undefined ? [] : [[key, one]]))),
    ...(isForOthers && signal.format === TRACKS && { format: undefined }),
    feed: feed && variable ? { variable, ...feed } : feed,
  }
}

/** The setting `by` of the model `series`. A total takes each value that is dated within the season. */
const chooseParts = ({ settings }: Cover, calendar: string): string =>
  settings['operation'] !== 'sum' && ['hour', 'day', 'week', 'month'].includes(calendar) ? calendar : 'value'
