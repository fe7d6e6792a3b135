import { NexusError } from '@nexus/kit/errors'
import type { Study } from '../backtest/study.ts'
import { isUnanswered } from '../sheet/doubts.ts'
import { fitToHistory, toTermSheet } from '../sheet/fit-history.ts'
import { canUpgrade } from './reader-faults.ts'
import type { WrittenDesign } from './schema.ts'
import { designVersions } from './versions.ts'

/**
 * The fields that move a design to the newest reader and model. A design of a simple model becomes a term sheet, with the rule for gaps.
 * @returns null for a design whose model has no such reader. @throws NexusError if that reader refuses the history
 */
export async function planUpgrade(
  study: Study,
): Promise<Pick<WrittenDesign, 'versions' | 'gaps' | 'peril' | 'variables'> | null> {
  const { design, catalogue } = study
  if (!canUpgrade(design)) return null
  const changes = { ...(!design.sheet && toTermSheet(design)), versions: designVersions(catalogue, { gaps: {} }) }
  const [file] = design.station === null ? design.places.map(({ station }) => station) : []
  try {
    const history = file === undefined ? {} : await study.host.readHistory(file, design.file ?? study.file)
    const { variables } = (await fitToHistory({ ...design.written, ...changes }, { ...study, ...history })).design
    return { ...changes, ...(!design.sheet && variables && { variables }) }
  } catch (error) {
    if (error instanceof NexusError) {
      const problem = isUnanswered(error) ? withField(error.message) : error.message
      error.message = `${design.file ?? design.name} was not upgraded: ${problem}`
    }
    throw error
  }
}

/** An upgrade takes no answers, so its question shows how the design states the first one that it offers. */
function withField(question: string): string {
  const [answer, name, value] = /\b(weeks|step|missingIf)=(\S.*(?= counts only)|\w+)/.exec(question) ?? []
  if (answer === undefined) return question
  const field = `"settings": { "${name}": ${JSON.stringify(value)} }`
  return `${question.replace(/:$/, '.')} Write the answer into the design, and upgrade again: ${answer} is written as ${field}`
}
