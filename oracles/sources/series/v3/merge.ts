import { unitNamed } from '../../../shared/guards/units.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Dataset, Observation } from '../../../types.ts'
import { type Page, requireAllPages } from './pages.ts'
import type { Settings } from './settings.ts'
import { withStep } from './timeline.ts'

/** One input, with what is needed to join it to the others. */
export interface Part extends ReadDataset {
  part: {
    name: string
    settings: Settings
    page: Page
    /** As the file states them. */
    units: readonly string[]
    /** Periods of rates that were taken for amounts. */
    rates: readonly ('day' | 'hour')[]
    /** Lengths of the periods that its times name; empty for a time that names none. */
    steps: readonly string[]
  }
}

export const byTime = (a: Observation, b: Observation): number =>
  a.time < b.time ? -1 : a.time > b.time ? 1 : a.id < b.id ? -1 : 1

const PAGE = /\.page-\d+/
const COLLECTED = /\.at-\d{8}T\d{6}Z/

/**
 * All inputs as one series. Pages must be the whole of their answer. An answer that was collected later (`NAME.at-20270601T000000Z`)
 * replaces earlier ones from its first time on; any other inputs must agree where they overlap.
 * @param datasets as `parse` gave them, in the order of their names
 * @throws Refusal `further-pages`, `conflicting-inputs`, `no-rows`, `unit-differs`
 */
export function merge(datasets: readonly Dataset[]): Dataset {
  const parts = datasets as readonly Part[] // the runner hands back what `parse` gave it
  const settings = parts[0]?.part.settings
  if (settings === undefined) throw new Refusal('no-input', 'there is no input to read')
  const answers = new Map<string, Part[]>()
  for (const one of parts) {
    const { name } = one.part
    const key = PAGE.test(name) || COLLECTED.test(name) ? name.replace(PAGE, '') : ''
    answers.set(key, [...(answers.get(key) ?? []), one])
  }
  let observations: readonly Observation[] = []
  for (const [name, pages] of answers) {
    const own = joined(pages.map(page => page.observations))
    const repeated = pages.reduce((sum, page) => sum + page.observations.length, 0) - own.length
    requireAllPages(
      pages.map(({ part }) => part.page),
      repeated / (settings.members?.length ?? 1),
    )
    const first = own[0]?.time
    if (first === undefined) continue
    observations = COLLECTED.test(name)
      ? [...observations.filter(({ time }) => time < first), ...own]
      : joined([observations, own])
  }
  if (observations.length === 0) {
    const why = settings.where.length === 0 ? 'the data have no rows' : 'no row of the data is one that where= asks for'
    throw new Refusal('no-rows', why)
  }
  const all = <T>(pick: (part: Part['part']) => readonly T[]) => [...new Set(parts.flatMap(({ part }) => pick(part)))]
  requireOneUnit(
    all(part => part.units),
    settings,
  )
  return withStep(observations, settings, { steps: all(part => part.steps), rates: all(part => part.rates) })
}

/** @param lists each in order of time */
function joined(lists: readonly (readonly Observation[])[]): readonly Observation[] {
  const filled = lists.filter(list => list.length > 0)
  if (filled.length < 2) return filled[0] ?? []
  const byId = new Map<string, Observation>()
  for (const observation of filled.flat()) {
    const { id, value, quality } = observation
    const known = byId.get(id) ?? observation
    if (known.quality !== quality || (known.value !== value && !isSameNumber(known.value, value)))
      throw new Refusal('conflicting-inputs', `two inputs disagree about ${excerpt(id)}`, { id })
    byId.set(id, known)
  }
  return [...byId.values()].sort(byTime)
}

const isSameNumber = (a: string | null, b: string | null): boolean =>
  a !== null && b !== null && Number(a) === Number(b)

/** Values in several units are one series only if all were converted. */
function requireOneUnit(units: readonly string[], { unit, factor }: Settings): void {
  const distinct = new Set(units.map(one => one.toLowerCase()))
  if (distinct.size < 2 || (unitNamed(unit) !== null && factor === '1')) return
  const [first = '', second = ''] = distinct
  throw new Refusal(
    'unit-differs',
    `the unit changes from ${excerpt(first)} to ${excerpt(second)}: choose one, such as with where="unit=${excerpt(first)}"`,
  )
}
