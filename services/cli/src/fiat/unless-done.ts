import { NexusError } from '@nexus/kit/errors'

/** An action refuses work that is done. A command that is repeated, or runs on a schedule, ends well there. */
export const unlessDone = <Plan>(planning: Promise<Plan>): Promise<Plan | undefined> =>
  planning.catch(error => {
    if (error instanceof NexusError && error.code === 'nothing-due') return undefined
    throw error
  })
