/** Leads from one job to the next. The last one hands the visitor over to the season, in which operators lie. */
import type { MoveDeps } from '../pass-season.ts'
import { type JobName, type JobView, jobNames } from '../protocol.ts'
import { readSeason } from '../season.ts'
import { ruleOnComplaint } from './complaint.ts'
import { type Job, readProgress, updateProgress } from './job.ts'
import { payTable } from './pay.ts'
import { applyAndReview, removeRing } from './round.ts'
import { markEndedTasks } from './season-tasks.ts'

const jobs: Readonly<Record<JobName, Job>> = {
  pay: payTable,
  apply: applyAndReview,
  ring: removeRing,
  complaint: ruleOnComplaint,
  lie: {
    read: async ({ layout }) => ({ step: 'lie', role: 'operator', page: `#/cover/${readSeason(layout).coverId}` }),
  },
}

/** @returns null after the last job */
export async function viewJob(deps: MoveDeps): Promise<JobView | null> {
  const { job: name } = readProgress(deps.layout)
  if (!name) return null
  const { step, role, page, proceed, isDone } = await jobs[name].read(deps)
  if (name === 'lie') return { name, step, role, page, moves: ['proceed'] }
  return { name, step, role, page, moves: isDone ? ['next-job'] : proceed ? ['proceed', 'skip'] : ['skip'] }
}

/** @param lie plays a season in which operators lie */
export async function proceedWithJob(deps: MoveDeps, lie: () => Promise<void>): Promise<void> {
  const { job } = readProgress(deps.layout)
  if (!job) return
  if (job === 'lie') {
    await lie()
    return updateProgress(deps.layout, { job: null })
  }
  await (await jobs[job].read(deps)).proceed?.()
  await markEndedTasks(deps)
}

/** The next job counts as begun only once it is prepared, so a failed preparation can be repeated. */
export async function beginNextJob(deps: MoveDeps): Promise<void> {
  const { job } = readProgress(deps.layout)
  const next = job && jobNames[jobNames.indexOf(job) + 1]
  if (!next) return
  await jobs[next].prepare?.(deps)
  await markEndedTasks(deps)
  await updateProgress(deps.layout, { job: next })
}
