import pLimit from 'p-limit'

const AT_ONCE = 16

/** Does something for many, some at a time. After a failure, no further work begins. */
export async function inTurns<T>(all: readonly T[], work: (one: T) => Promise<void>): Promise<void> {
  const limit = pLimit(AT_ONCE)
  await limit.map(all, one => work(one)).finally(limit.clearQueue)
}
