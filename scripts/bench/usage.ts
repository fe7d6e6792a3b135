/** The time and memory of a command. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'

export interface Usage {
  /** Of all threads. */
  cpuMs: number
  wallMs: number
  memoryMiB: number
}

/** A process knows best what it has used. */
export function usageOf(args: readonly string[], folder: string, settings: NodeJS.ProcessEnv = {}): Usage {
  const file = path.join(folder, 'usage.json')
  const hook = `import { writeFileSync } from 'node:fs'
    process.on('exit', () => writeFileSync(${JSON.stringify(file)}, JSON.stringify(process.resourceUsage())))`
  const options = [
    '--disable-warning=ExperimentalWarning',
    '--import',
    `data:text/javascript,${encodeURIComponent(hook)}`,
  ]
  const began = performance.now()
  // Through a shell, because a child's peak memory would begin at that of this process.
  execFileSync('sh', ['-c', '"$@"; exit $?', 'sh', process.execPath, ...options, ...args], {
    stdio: ['ignore', 'ignore', 'pipe'],
    maxBuffer: 1 << 26,
    env: { ...process.env, ...settings },
  })
  const wallMs = performance.now() - began
  const used = JSON.parse(readFileSync(file, 'utf8')) as NodeJS.ResourceUsage
  return { wallMs, cpuMs: (used.userCPUTime + used.systemCPUTime) / 1000, memoryMiB: used.maxRSS / 1024 }
}

/** Of commands that ran one after another. */
export const sumUsage = (runs: readonly Usage[]): Usage => ({
  wallMs: runs.reduce((sum, { wallMs }) => sum + wallMs, 0),
  cpuMs: runs.reduce((sum, { cpuMs }) => sum + cpuMs, 0),
  memoryMiB: Math.max(...runs.map(({ memoryMiB }) => memoryMiB)),
})

export const describeUsage = ({ wallMs, cpuMs, memoryMiB }: Usage) =>
  `${(wallMs / 1000).toFixed(1)} s, ${(cpuMs / 1000).toFixed(1)} s of CPU, ${Math.round(memoryMiB)} MB`

export async function inTemporaryFolder<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-bench-'))
  try {
    return await work(folder)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
