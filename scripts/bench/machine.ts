/** Names the machine, and notices when other programs use it. */
import { cpus, totalmem } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { readChildSeconds } from '../processor-time.ts'

/** In cores. While a benchmark runs, the kernel writes its files, which counts as the work of others. */
const MAX_LOAD = { atRest: 0.25, meanwhile: 0.5 }
const SAMPLE_MS = 2_000
const MAX_SAMPLES = 8

export const describeMachine = () =>
  `${cpus().length} cores of ${cpus()[0]?.model.trim()}, ${Math.round(totalmem() / 2 ** 30)} GB, Node ${process.versions.node}`

/** Processor milliseconds of the machine, less those of this process and its ended children. */
function readOthersMs(): number {
  const all = cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0)
  const { user, system } = process.cpuUsage()
  return all - (user + system) / 1_000 - 1_000 * (readChildSeconds() ?? 0)
}

async function withLoad<T>(work: () => T | Promise<T>): Promise<{ result: T; cores: number }> {
  const [began, before] = [performance.now(), readOthersMs()]
  const result = await work()
  return { result, cores: (readOthersMs() - before) / (performance.now() - began) }
}

function refuse(cores: number): never {
  console.error(
    `bench: other programs use ${cores.toFixed(1)} cores, so nothing is recorded. Stop them, or add --print.`,
  )
  process.exit(75)
}

/** Ends the process unless the machine comes to rest within seconds. */
export async function requireQuiet(): Promise<void> {
  for (let sample = 1; ; sample++) {
    const { cores } = await withLoad(() => sleep(SAMPLE_MS))
    if (cores <= MAX_LOAD.atRest) return
    if (sample === MAX_SAMPLES) refuse(cores)
  }
}

/** Ends the process if others work before `work` or, on Linux, during it. `work` must wait for each process that it starts. */
export async function measureAlone<T>(work: () => T | Promise<T>): Promise<T> {
  await requireQuiet()
  const { result, cores } = await withLoad(work)
  if (readChildSeconds() !== null && cores > MAX_LOAD.meanwhile) refuse(cores)
  return result
}
