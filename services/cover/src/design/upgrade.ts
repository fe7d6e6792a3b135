import { NexusError } from '@nexus/kit/errors'
import type { Study } from '../backtest/study.ts'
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
    if (error instanceof NexusError) error.message = `${design.file ?? design.name} was not upgraded: ${error.message}`
    throw error
  }
}
