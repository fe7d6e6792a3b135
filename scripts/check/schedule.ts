import type { Step } from './steps.ts'

type Job = Pick<Step, 'name' | 'minutes' | 'after' | 'locks'>

/** Runs at most `lanes` steps at once. The longest start first, so that no processor is idle at the end. */
export async function runSteps<T extends Job>(steps: readonly T[], lanes: number, run: (step: T) => Promise<void>) {
  const waiting = new Set(steps.toSorted((a, b) => b.minutes - a.minutes))
  const running = new Map<T, Promise<unknown>>()
  const isBlocked = ({ after, locks = [] }: T) =>
    [...waiting, ...running.keys()].some(({ name }) => name === after) ||
    [...running.keys()].some(other => other.locks?.some(lock => locks.includes(lock)))
  while (waiting.size + running.size > 0) {
    for (const step of waiting) {
      if (running.size >= lanes || isBlocked(step)) continue
      waiting.delete(step)
      const ended = run(step).then(() => running.delete(step))
      running.set(step, ended)
    }
    await Promise.race(running.values())
  }
}
