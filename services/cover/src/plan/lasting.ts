/** How long the level at a gauge must last before a plan pays on it. */
import type { Versions } from '@nexus/evidence/packs/versions'
import { findSide } from '../../../../oracles/models/plan/v3/index.ts'
import type { Plan, PlanCondition } from './schema.ts'

const DEFAULT_MINUTES = 60
/** The first code that knows `lastsMinutes`. */
const FIRST = '3.0.0'

export const canLast = ({ sources }: Plan, condition: PlanCondition): boolean =>
  sources[condition.source]?.kind === 'gauge' &&
  findSide({ when: condition['when'] ?? null, operation: condition['operation'] ?? 'most' }) !== null

const isRecent = (versions: Versions | undefined): boolean => Number.parseInt(versions?.models?.['plan'] ?? '', 10) >= 3

/** A plan of earlier code keeps that code, and so the feeds that it sold, until it states a duration. */
export function planVersions({ versions, conditions }: Plan): Versions | undefined {
  const isStated = Object.values(conditions).some(condition => condition['lastsMinutes'] !== undefined)
  return isStated && !isRecent(versions) ? { models: { plan: FIRST }, sources: { plan: FIRST } } : versions
}

/** Null if the condition is not about a level, or its plan is of earlier code. */
export const findLastingMinutes = (plan: Plan, condition: PlanCondition): number | null =>
  canLast(plan, condition) && isRecent(planVersions(plan)) ? Number(condition['lastsMinutes'] ?? DEFAULT_MINUTES) : null

/** One for each condition that a single faulty reading can make hold. */
export const spikeWarnings = (plan: Plan): { source: string; text: string }[] =>
  Object.entries(plan.conditions)
    .filter(([, condition]) => canLast(plan, condition) && findLastingMinutes(plan, condition) === null)
    .map(([name, { source }]) => ({
      source,
      text: `One faulty reading makes ${name} hold. Before the next season is funded, add "lastsMinutes": ${DEFAULT_MINUTES} to that condition`,
    }))
