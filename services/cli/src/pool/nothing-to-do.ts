import { NexusError } from '@nexus/kit/errors'
import type { NamedPlan } from '../shared/named-calls.ts'
import type { Plan } from '../shared/write.ts'

/** A form refuses an action that has nothing to do. A command succeeds, so that a script can repeat it. */
export const orNothingToDo = (
  planning: Promise<Plan | NamedPlan>,
  code: string,
  describe: (details: Record<string, unknown>) => Promise<Omit<Plan, 'calls'>>,
): Promise<Plan | NamedPlan> =>
  planning.catch(async error => {
    if (!(error instanceof NexusError) || error.code !== code) throw error
    return { calls: [], ...(await describe(error.details)) }
  })
