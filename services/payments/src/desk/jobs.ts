/** Work that can take longer than a browser waits, such as checking a long list. It is kept in memory, so it must be safe to start again. */

export interface Job<T> {
  /** Of its input. */
  version: string
  /** How many items it has finished. */
  done: number
  /** Undefined while it runs. */
  result?: PromiseSettledResult<T>
  /** Whether a page has got its result. */
  isRead?: boolean
  ended: Promise<void>
}

/** Waits for the end of some work, but no longer than `ms`. */
export async function waitAtMost(ms: number, work: Promise<unknown>): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  const timer = setTimeout(resolve, ms)
  await Promise.race([work, promise]).finally(() => clearTimeout(timer))
}

/** @param keepMs how long a result stays after its job has ended */
export function createJobs<T>(keepMs: number) {
  const jobs = new Map<string | number, Job<T>>()
  return {
    find: (key: string | number): Job<T> | undefined => jobs.get(key),
    forget: (key: string | number): void => void jobs.delete(key),

    /** Starts the work, unless a job has this key and version. */
    start(key: string | number, version: string, work: (advance: (items: number) => void) => Promise<T>): Job<T> {
      const known = jobs.get(key)
      if (known?.version === version) return known
      const job: Job<T> = { version, done: 0, ended: Promise.resolve() }
      const working = work(items => {
        job.done += items
      })
      job.ended = Promise.allSettled([working]).then(([result]) => {
        job.result = result
        setTimeout(() => jobs.get(key) === job && jobs.delete(key), keepMs).unref()
      })
      jobs.set(key, job)
      return job
    },

    /** @returns undefined if it still runs after `ms` @throws its failure, after which it can start again */
    async wait(job: Job<T>, ms: number): Promise<T | undefined> {
      await waitAtMost(ms, job.ended)
      job.isRead = job.result !== undefined
      if (job.result?.status !== 'rejected') return job.result?.value
      for (const [key, one] of jobs) if (one === job) jobs.delete(key)
      throw job.result.reason
    },
  }
}
