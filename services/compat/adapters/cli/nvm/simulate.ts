import { parseDecisionId } from '@nexus/governance/nvm/module'
import { showSimulation } from '../../../../cli/src/nvm/simulate.ts'
import { type LookOptions, look } from '../../../../cli/src/shared/look.ts'
import { emit } from '../../../../cli/src/shared/output.ts'

export async function simulateDecision(options: LookOptions & { decision?: string; calls?: string }): Promise<void> {
  const id = options.decision === undefined ? undefined : parseDecisionId(options.decision)
  const { document, text } = await look(options, network => showSimulation(network, id, options.calls))
  emit(options.json === true, document, () => text)
}
