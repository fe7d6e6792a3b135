/** An index that a design writes as named steps. */
import { NexusError } from '@nexus/kit/errors'
import { NAME } from '../../../../oracles/models/expression/v2/syntax.ts'
import { refuse } from '../design/problems.ts'
import { stepName, stepText, type WrittenStep } from './schema.ts'

type Index = string | readonly WrittenStep[]

const MAX_NAME_LENGTH = 40

/** The units and sentences of the steps, as parameters of the model. @throws NexusError `bad-design` */
export function stepParams(index: Index): Record<string, string> {
  const params: Record<string, string> = {}
  for (const step of typeof index === 'string' ? [] : index) {
    const name = stepName(step)
    if (NAME.exec(name)?.[0] !== name || name.length > MAX_NAME_LENGTH)
      throw refuse(
        `step "${step.name}": a name begins with a letter, and has up to ${MAX_NAME_LENGTH} letters, digits and blanks`,
      )
    if (step.formula.includes(';'))
      throw refuse(`step "${step.name}": a step has one formula: remove ";", and separate arguments with commas`)
    const [unit, says] = [step.unit, step.says].map(text => text?.replace(/\s+/g, ' ').trim())
    if (unit) params[`${name}.stepUnit`] = unit
    if (says) params[`${name}.says`] = says
  }
  return params
}

/** The model names a column of the whole expression. The author knows only the steps, so an error names one of these. */
export function namingSteps<T>(index: Index, read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (typeof index !== 'string' && error instanceof NexusError) error.message = nameStep(index, error.message)
    throw error
  }
}

function nameStep(steps: readonly WrittenStep[], message: string): string {
  const [, column, problem = ''] = /^expression, column (\d+), (?:at ".*?"|at the end): (.*)$/s.exec(message) ?? []
  let at = Number(column) - 1
  for (const step of steps) {
    const text = stepText(step)
    if (at < text.length) {
      const rest = text.slice(at, -'; '.length)
      const place = at === 0 ? '' : rest === '' ? ', at its end' : `, at "${rest.slice(0, 30)}"`
      const spaced = steps.find(({ name }) => name.includes(' ') && step.formula.includes(name))
      const hint = spaced ? `. In a formula, write ${stepName(spaced)}` : ''
      return `step "${step.name}"${place}: ${problem.replace('";" and then the index', 'an operator or the end')}${hint}`
    }
    at -= text.length
  }
  return message
}
