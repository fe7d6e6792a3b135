import { findExecution } from '@nexus/governance/done-steps'
import { executeAction } from '@nexus/governance/nvm/ballot-actions'
import { readDecisionDescription } from '@nexus/governance/nvm/describe'
import { parseDecisionId } from '@nexus/governance/nvm/module'
import { declaredCommand } from '../shared/declared.ts'
import { planIfDone } from '../shared/done-by-another.ts'
import { orName, required } from '../shared/fields.ts'
import { rows } from '../shared/output.ts'
import { executeAgainOption } from '../shared/payees.ts'
import { DECISION } from './options.ts'
import { citedRows, decisionRows } from './rows.ts'
import { byAnyone } from './settings.ts'

export const execute = declaredCommand(executeAction, {
  description: 'Execute a decision that has its votes and whose delay has passed. Anyone can do this.',
  example: `--decision ${DECISION}`,
  inputs: {
    decision: orName(required('id', 'ID of the decision', parseDecisionId), 'decision'),
    ...executeAgainOption,
  },
  ...byAnyone,
  async show({ values: { decision: decisionId } }, { network }) {
    const decision = await readDecisionDescription(network, decisionId)
    const { state, cited, tally } = decision
    return {
      effects: { decisionId, class: decision.class, state, calls: decision.calls, cited, tally },
      text: rows(`Execute a decision of the ${decision.class} class`, [...decisionRows(decision), ...citedRows(cited)]),
      // A dry run without a key must show a revert too.
      skipsSimulation: false,
      after: async () => '',
    }
  },
  ifDone: ({ decision }, deps) =>
    planIfDone(deps, () => findExecution(deps.network, decision), { decisionId: decision }),
})
