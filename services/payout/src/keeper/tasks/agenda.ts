/** Tells the deadlines of tasks from their routine looks, for which the clock of a practice world need not stop. */
import type { Agenda } from '@nexus/runtime/service/agenda'
import { routineLookAt } from '../covers/routine.ts'

interface Look {
  plannedAt: number
  lookAt: number
}

/** A deadline stays where it is when its task is planned again. A routine look moves along: by whole minutes, or as that of a cover. */
function movesAlong(last: Look, next: Look): boolean {
  const seconds = next.lookAt - next.plannedAt
  if (last.lookAt - last.plannedAt === seconds && seconds % 60 === 0) return true
  return [last, next].every(({ plannedAt, lookAt }) => lookAt === routineLookAt(plannedAt, 0))
}

export function createTaskAgenda() {
  const plans = new Map<string, Look & { isRoutine: boolean }>()
  return {
    notePlan(task: string, plannedAt: number, lookAt: number | undefined): void {
      const last = plans.get(task)
      if (!lookAt) plans.delete(task)
      else if (last?.lookAt !== lookAt) {
        const isRoutine = last !== undefined && movesAlong(last, { plannedAt, lookAt })
        plans.set(task, { plannedAt, lookAt, isRoutine })
      }
    },
    /** @param looks when each task is looked at next. That is before its plan's time if a refused step is tried again */
    describe(looks: readonly { task: string; at: number }[], now: number): Agenda {
      const coming = looks.filter(({ at }) => at > now)
      const deadlines = coming.flatMap(({ task, at }) => {
        const plan = plans.get(task)
        return plan?.isRoutine ? [] : (plan?.lookAt ?? at)
      })
      return {
        pending: looks.filter(({ at }) => at <= now).map(({ task }) => `the task ${task} is due`),
        deadlines,
        isWatching: deadlines.length < coming.length,
      }
    },
  }
}
