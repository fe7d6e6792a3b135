/**
 * Runs `work` for callers who each need a run that began after their call. Runs never overlap, and all who call during one share
 * the next.
 */
export function oneAtATime<T>(work: () => Promise<T>): () => Promise<T> {
  let running: Promise<unknown> | undefined
  let next: Promise<T> | undefined
  function begin(): Promise<T> {
    next = undefined
    const run = work()
    const end = () => {
      running = undefined
    }
    running = run.then(end, end)
    return run
  }
  return () => {
    if (running) next ??= running.then(begin)
    return next ?? begin()
  }
}
