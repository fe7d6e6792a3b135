/** Finds where the first version of the adapter has misread a history, without reading all of it again. */
import { READER_FAULTS } from '@nexus/evidence/packs/reader-faults'
import { NexusError } from '@nexus/kit/errors'
import type { Dataset } from '@nexus/kit/observation'
import { readStart } from '../../../../oracles/shared/table/v2/headers.ts'
import { MAX_SATURATED } from '../../../../oracles/sources/variables/v2/quantities.ts'
import { NOT_STATED } from '../../../../oracles/sources/variables/v2/units.ts'
import { columnsOf, PER_MM } from '../backtest/history/rain-columns.ts'
import type { Study } from '../backtest/study.ts'
import { UPGRADE_ADVICE } from '../design/versions.ts'
import { readVariable } from './history.ts'
import type { Past } from './past.ts'
import type { Sheet, Variable } from './schema.ts'

type Part = Past['parts'][number]

export async function warnOfMisreading(study: Study, { variables }: Sheet, parts: Past['parts']): Promise<string[]> {
  const warnings = new Set<string>()
  for (const part of parts) {
    const fault = await findFault(study, part, variables[part.name] ?? {})
    if (fault) warnings.add(`This design's reader ${fault}, which touches ${part.name} here. ${UPGRADE_ADVICE}`)
  }
  return [...warnings]
}

async function findFault(study: Study, part: Part, variable: Variable): Promise<string | null> {
  const { reader, understood, dataset } = part
  if (reader.adapter === 'temperature-csv' && / in (?:°F|K),/.test(understood)) return READER_FAULTS.rounding
  if (variable.quantity === 'rain')
    return /impossible:.* -0(?:\.0+)?[,)]/.test(understood) ? READER_FAULTS.minusZero : null
  if (variable.quantity === 'humidity') return overshoots(dataset) ? READER_FAULTS.saturation : null
  return (await isUnitAssumed(study, part, variable)) ? READER_FAULTS.unit : null
}

function overshoots(dataset: Dataset): boolean {
  const isOver = (percent: number) => percent > 100 && percent <= MAX_SATURATED
  return (
    columnsOf(dataset)?.amounts.some(amount => isOver(amount / PER_MM)) ??
    dataset.observations.some(({ value }) => isOver(Number(value)))
  )
}

/** The stations of a file share its header, so one of them answers for all. */
const answers = new WeakMap<Variable, { historyHash: string; isAssumed: boolean }>()

/** Asks the exact reader about the start of the table. */
async function isUnitAssumed(study: Study, { name, understood }: Part, variable: Variable): Promise<boolean> {
  const { catalogue, design, file, historyHash } = study
  const known = answers.get(variable)
  if (known?.historyHash === historyHash) return known.isAssumed
  const start = readStart(study.bytes)
  const bytes = new TextEncoder().encode(start.slice(0, start.lastIndexOf('\n') + 1))
  const table = { file, bytes, format: design.adapter, settings: design.settings }
  const isAssumed = await readVariable(catalogue, table, name, variable).then(
    exact => {
      const unit = exact.dataset.observations.find(({ value }) => value !== null)?.unit ?? '1'
      const isOther =
        unit !== '1' && ![` in ${unit}`, ` has ${unit}`, ` of ${unit}`].some(text => understood.includes(text))
      return (
        isOther ||
        exact.understood.includes(NOT_STATED) ||
        exact.understood.includes('tenths') !== understood.includes('tenths')
      )
    },
    error => {
      if (error instanceof NexusError) return error.code.endsWith('-unit')
      throw error
    },
  )
  answers.set(variable, { historyHash, isAssumed })
  return isAssumed
}
