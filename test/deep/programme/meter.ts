/** Processor time and peak memory of processes, from Linux's /proc. */
import { readFileSync } from 'node:fs'

const TICKS_PER_SECOND = 100

interface Usage {
  seconds: number
  peakBytes: number
}

/** Undefined for a process that has ended. */
function usageOf(pid: number): Usage | undefined {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)?.split(' ') ?? []
    const [, peakKb] = /^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? []
    if (peakKb === undefined) return undefined
    return { seconds: (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND, peakBytes: 1_024 * Number(peakKb) }
  } catch (error) {
    if (/^(ENOENT|ESRCH)$/.test(`${(error as NodeJS.ErrnoException).code}`)) return undefined
    throw error
  }
}

export type Meter = ReturnType<typeof createMeter>

export function createMeter() {
  const watched = new Map<string, { pid(): number | undefined; runs: Map<number, Usage> }>()
  return {
    watch: (name: string, pid: () => number | undefined) => void watched.set(name, { pid, runs: new Map() }),
    /** The usage of each name so far, over all its processes. Call it before one of them is ended. */
    read(): Map<string, Usage> {
      const all = new Map<string, Usage>()
      for (const [name, { pid, runs }] of watched) {
        const running = pid()
        const usage = running && usageOf(running)
        if (usage) runs.set(running, usage)
        all.set(name, {
          seconds: [...runs.values()].reduce((sum, { seconds }) => sum + seconds, 0),
          peakBytes: Math.max(0, ...[...runs.values()].map(({ peakBytes }) => peakBytes)),
        })
      }
      return all
    },
  }
}
