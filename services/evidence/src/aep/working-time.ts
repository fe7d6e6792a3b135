import { readFileSync } from 'node:fs'

/** A process that gets less than a hundredth of a processor is taken to hang. */
const MAX_SLOWDOWN = 100
/** Linux counts processor time in hundredths of a second. */
const TICK_MS = 10

/** The processor time of a process; undefined where the system does not say. */
function workedMs(pid: number | undefined): number | undefined {
  try {
    const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /s, '')
      .split(' ')
      .slice(11)
    return (Number(user) + Number(system)) * TICK_MS
  } catch {
    return undefined
  }
}

/**
 * Calls back when a process has had so much processor time, so that a busy machine does not make a pack false. Outside Linux, the
 * clock counts.
 * @returns what cancels it
 */
export function afterWorking(pid: number | undefined, ms: number, onOver: () => void): () => void {
  const endsAtMs = performance.now() + ms * MAX_SLOWDOWN
  const look = () => {
    const leftMs = Math.min(ms - (workedMs(pid) ?? ms), endsAtMs - performance.now())
    if (leftMs > 0) timer = setTimeout(look, leftMs)
    else onOver()
  }
  let timer = setTimeout(look, ms)
  return () => clearTimeout(timer)
}
