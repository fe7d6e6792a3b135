/** A plan without a forecast pays on the signal itself. Each stage is then a term sheet that pays all or nothing. */

import { WRITE_VERSION } from '@nexus/actions/rail-features'
import { inputError } from '@nexus/kit/errors'
import { listVariables } from '../../../../oracles/models/expression/syntax.ts'
import { parseExpression } from '../../../../oracles/models/expression/v2/syntax.ts'
import { PRESSURE_MODEL, QUAKE_MODEL } from '../design/regions.ts'
import type { WrittenDesign } from '../design/schema.ts'
import { lookUp } from '../sheet/language.ts'
import { readSheetIndex } from '../sheet/read.ts'
import { compile, sealed } from '../sheet/rule.ts'
import { compileDesign, type DesignContext, findPlaybook } from './compile.ts'
import { firstSignal, listSignalNames, type PlaybookOf, type Playbooks, playbookSchema } from './schema.ts'
import { findSignal, readSignal, readSignals, type SignalDescription } from './signal.ts'

type Plan = PlaybookOf<'plan'>
type Stage = Omit<Plan['stages'][number], 'budget'>

const refuse = (problem: string) => inputError('bad-playbook', problem)

export const hasForecast = (book: Playbooks, plan: string): boolean =>
  findSignal(book, firstSignal(findPlaybook(book, plan, 'plan'))).forecast !== undefined

/** They have no price, because nobody pays for them. @throws NexusError `bad-playbook`, `no-stations` */
export function compileStages(
  book: Playbooks,
  name: string,
  context: DesignContext,
): { stage: string; written: WrittenDesign }[] {
  const plan = findPlaybook(book, name, 'plan')
  for (const signal of listSignalNames(plan)) requireOneVariable(book, signal)
  const { season, stages, versions } = plan
  return stages.map(({ budget, ...own }) => {
    const stage = own.name
    const { pays, ...measured } =
      own.when === undefined ? compileThreshold(book, plan, own) : compileCondition(book, plan, own)
    const decimals = book.features.hasExactStages && own.is ? chooseDecimals(own.is) : USUAL_DECIMALS
    const cover = {
      kind: 'cover',
      ...measured,
      ...(decimals > USUAL_DECIMALS ? { phases: [{ season, pays, decimals }] } : { season, pays }),
      limit: budget,
      detrend: false,
      versions,
    }
    const title = `${name}: ${stage}`
    const alone = { ...book, playbooks: { [title]: playbookSchema.parse(cover) } }
    const { pricing: _, operatorsPercent: __, ...written } = compileDesign(alone, title, { ...context, feePercent: 0 })
    return { stage, written }
  })
}

const EVENT_ADVICE: Readonly<Record<string, string>> = {
  [PRESSURE_MODEL]:
    'a plan reads the wind of storms, not their pressure. Add to the signal "variable": "wind", "unit": "kn", "calendar": "event", "format": "storms", "min": 0, "max": 250, and its box as "settings". Then write each stage in knots, such as ">= 96"',
  [QUAKE_MODEL]:
    'a plan cannot read a catalogue of earthquakes. Give it a signal of its own: a table with the magnitude or the shaking of each event, and "calendar": "event"',
}

/** The table of a storm or earthquake cover is no series of one variable, as a stage needs it. */
function requireOneVariable(book: Playbooks, signal: string): void {
  if (findSignal(book, signal).calendar === 'event') return
  for (const [name, playbook] of Object.entries(book.playbooks)) {
    const advice =
      playbook.kind === 'cover' && firstSignal(playbook) === signal && lookUp(EVENT_ADVICE, `${playbook.index}`)
    if (advice) throw refuse(`the signal "${signal}" is the table of events of the cover ${name}, and ${advice}`)
  }
}

function compileThreshold(book: Playbooks, plan: Plan, { name, is = '', members, days }: Stage) {
  const signal = firstSignal(plan)
  const orForecast = (problem: string) => refuse(`${problem}, or add a "forecast" to "${signal}"`)
  if (listSignalNames(plan).length > 1)
    throw refuse(`the stage ${name} has several signals: write "when", such as "sum(rain) < 110 and mean(price) > 50"`)
  const { metric, variable: stated = metric } = findSignal(book, signal)
  const variable = book.features.describesSignals ? readSignal(book, signal).variable : stated
  if (variable === undefined)
    throw orForecast(`${WRITE_VERSION}, or give its signal a "variable", such as level, rain or tmax`)
  if (members !== undefined || !/^[1-9]\d{0,2}$/.test(days ?? '1'))
    throw orForecast(
      `the stage ${name} pays on measured days: it takes no "members", and "days" is a number of days in a row`,
    )
  if (!/^[<>]/.test(is)) throw orForecast(`the stage ${name} needs a threshold: write "is", such as ">= 4.5"`)
  const [extreme, weakest] = is.startsWith('>') ? ['max', 'min'] : ['min', 'max']
  const count = days === undefined ? 1 : countValues(name, Number(days), readSignal(book, signal))
  const values = count === 1 ? variable : `rolling(${variable}, ${count}, ${weakest})`
  return { signal, index: `${extreme}(${values})`, pays: `${is}: 100 %` }
}

const [USUAL_DECIMALS, MAX_DECIMALS, SIGNIFICANT_DIGITS] = [2, 9, 5]

/** The model rounds an index before it compares it. With its usual two decimals, 0.246 would not be below 0.25. */
function chooseDecimals(threshold: string): number {
  const [number = '', fraction = ''] = /\d+(?:\.(\d+))?/.exec(threshold) ?? []
  const wholeDigits = Number(number) > 0 ? Math.floor(Math.log10(Number(number))) + 1 : 0
  return Math.min(MAX_DECIMALS, Math.max(SIGNIFICANT_DIGITS - wholeDigits, fraction.length))
}

const DAYS: Readonly<Record<string, number>> = { day: 1, workday: 1, pentad: 5, week: 7, dekad: 10, month: 30 }

function countValues(stage: string, days: number, { name, calendar }: SignalDescription): number {
  const length = lookUp(DAYS, calendar)
  if (length !== undefined && days % length === 0) return days / length
  const advice = length === undefined ? 'write "when" in place of "is" and "days"' : `write a multiple of ${length}`
  throw refuse(`the stage ${stage} asks for ${days} days, and "${name}" has one value for each ${calendar}: ${advice}`)
}

/** A stage reads only the signals that its condition names. */
function compileCondition(book: Playbooks, plan: Plan, { name, when: index = '', is, days, members }: Stage) {
  if ((is ?? days ?? members) !== undefined)
    throw refuse(`the stage ${name} has "when": remove its "is", "days" and "members"`)
  const signals = readSignals(book, plan)
  const known = signals.map(({ variable }) => variable)
  const names = sealed(() => listVariables(parseExpression(index)))
  const unknown = names.find(one => !known.includes(one))
  if (unknown) throw refuse(`the stage ${name} names "${unknown}", and its signals are called: ${known.join(', ')}`)
  const variables = Object.fromEntries(signals.map(({ variable, definition }) => [variable, definition]))
  const { types, root } = compile(readSheetIndex({ index, variables, settings: {} }, {}).params)
  if (!types.get(root)?.isCondition)
    throw refuse(`"when" of the stage ${name} is a number: compare it, as in "${index} > 100"`)
  return {
    signal: signals.filter(({ variable }) => names.includes(variable)).map(one => one.name),
    index,
    pays: '>= 1: 100 %',
  }
}
