/** What the commands of complaints add to their declared actions. */

import { caseStanding } from '@nexus/governance/grievance/case'
import type { Refusal } from '@nexus/kit/refusal'
import type { Shown } from '../shared/declared.ts'
import type { ConsentOptions, Deps } from '../shared/write.ts'
import { caseArgument, planOnCase } from './options.ts'

/** A dry run shows the price also to an account that cannot pay it yet. */
export const paying = { context: ({ dryRun }: ConsentOptions) => ({ ignoresBalance: dryRun }) }

/** Shows the parties and the state of a case, and then what the command adds. */
export async function showCase({ network }: Deps, caseId: bigint, more: Shown = {}): Promise<Shown> {
  const { effects, rows, after } = await planOnCase(network, caseId, '')
  return {
    ...(after && { after }),
    ...more,
    effects: { ...effects, ...more.effects },
    rows: [...rows, ...(more.rows ?? [])],
  }
}

interface OnCase {
  input: { caseId: bigint }
}

/** The settings of a command whose first argument is the number of a case. */
export const onCase = {
  example: '17',
  args: ['caseId'],
  inputs: caseArgument,
  /** The contracts refuse an unknown case as one in the wrong state. */
  onRefusal: (_: Refusal, { input }: OnCase, { network }: Deps) =>
    caseStanding(network, input.caseId).then(() => undefined),
  show: ({ input }: OnCase, deps: Deps) => showCase(deps, input.caseId),
}
