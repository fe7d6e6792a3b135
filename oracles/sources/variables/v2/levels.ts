/** What is particular to tables of river gauges. */
import type { Verdict } from '../../../shared/intake/flags.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Dataset, Observation } from '../../../types.ts'
import type { Row } from '../../series/rows.ts'

/** How the Environment Agency judges a reading. @throws Refusal */
export function judgeLevel({ cell, line }: Row): Verdict {
  const refuse = (code: string, problem: string) => new Refusal(code, `line ${line}: ${problem}`, { line })
  const [measure, quality] = [cell('measure'), cell('quality')?.toLowerCase() || 'as-given']
  if (measure && !/-level-(?:max-86400|i-900)-m/.test(measure))
    throw refuse(
      'wrong-measure',
      `"${excerpt(measure.replace(/^.*\//, ''))}" is not the highest level of each day: choose the measure level-max-86400-m`,
    )
  if (['as-given', 'good'].includes(quality)) return { quality }
  if (['unchecked', 'estimated'].includes(quality)) return { quality, weak: true }
  if (['suspect', 'missing'].includes(quality)) return { quality, missing: true }
  throw refuse('unknown-flag', `unknown quality "${excerpt(quality)}"`)
}

/** Of several readings of a day, the highest. The last day can still bring a higher one. @throws Refusal */
export function keepHighest(dataset: Dataset): Dataset {
  const days = new Map<string, Observation>()
  for (const one of dataset.observations) {
    const known = days.get(one.time)
    if (known?.value && one.value && known.unit !== one.unit)
      throw new Refusal(
        'wrong-unit',
        `${one.time} has levels in ${known.unit} and in ${one.unit}: give them in one unit`,
      )
    if (known === undefined || Number(one.value ?? -Infinity) > Number(known.value ?? -Infinity))
      days.set(one.time, one)
  }
  if (days.size === dataset.observations.length) return dataset
  const observations = [...days.values()]
  return { observations, coverage: { ...dataset.coverage, to: observations.at(-1)?.time ?? null } }
}
