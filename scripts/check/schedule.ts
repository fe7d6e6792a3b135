import type { CheckStep } from './steps.ts'

type Job = Pick<CheckStep, 'name' | 'seconds' | 'after' | 'locks' | 'waitsMuch'>

const SLOW_SECONDS = 200

/**
 * Runs at most `lanes` steps at once. The longest start first, so that no processor is idle at the end.
 * @param cheapSeconds steps that cost less go before those, the cheapest first, so that most failures show early
 */
export async function runSteps<T extends Job>(
  steps: readonly T[],
  lanes: number,
  run: (step: T) => Promise<void>,
  cheapSeconds = 0,
) {
  const withFollowers = ({ name, seconds }: T): number =>
    seconds + Math.max(0, ...steps.filter(({ after }) => after === name).map(withFollowers))
  const cheap = steps.filter(({ seconds }) => seconds < cheapSeconds).sort((a, b) => a.seconds - b.seconds)
  // A long step that waits much would end last, with a processor idle beside it.
  const slow = steps.filter(({ seconds, waitsMuch }) => waitsMuch && seconds >= SLOW_SECONDS).slice(0, lanes / 2)
  const waiting = new Set([...slow, ...cheap, ...steps.toSorted((a, b) => withFollowers(b) - withFollowers(a))])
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

/** Splits the steps into shards of about equal cost: each step goes to the cheapest shard so far, the dearest step first. */
export function splitShards<T extends Job>(steps: readonly T[], count: number): T[][] {
  const shards = Array.from({ length: count }, (): T[] => [])
  for (const step of steps.toSorted((a, b) => b.seconds - a.seconds))
    shards.reduce((min, shard) => (sumSeconds(shard) < sumSeconds(min) ? shard : min)).push(step)
  return shards
}

export const sumSeconds = (steps: readonly Job[]): number => steps.reduce((sum, { seconds }) => sum + seconds, 0)
