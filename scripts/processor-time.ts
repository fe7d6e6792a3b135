import { globSync, readFileSync } from 'node:fs'

/** Empty if the process has ended, or where there is no /proc. */
function readProc(file: string): string {
  try {
    return readFileSync(`/proc/${file}`, 'utf8')
  } catch (error) {
    if (error instanceof Error && 'code' in error && /^(ENOENT|ESRCH)$/.test(`${error.code}`)) return ''
    throw error
  }
}

function readSeconds(pid: number): { own: number; children: number } | null {
  const stat = readProc(`${pid}/stat`)
  if (stat === '') return null
  const [user, system, childUser, childSystem] = stat
    .replace(/^.*\) /, '')
    .split(' ')
    .slice(11)
  return { own: (Number(user) + Number(system)) / 100, children: (Number(childUser) + Number(childSystem)) / 100 }
}

/** Processor seconds of all processes that this one started and that ended, with theirs. Null where there is no /proc. */
export const readChildSeconds = (): number | null => readSeconds(process.pid)?.children ?? null

/** Processor seconds of a process and all its descendants, running or ended. Zero where there is no /proc. */
export function readTreeSeconds(pid: number): number {
  const { own = 0, children = 0 } = readSeconds(pid) ?? {}
  const threads = globSync(`${pid}/task/*`, { cwd: '/proc' })
  const running = threads.flatMap(thread => readProc(`${thread}/children`).match(/\d+/g) ?? [])
  return running.reduce((sum, child) => sum + readTreeSeconds(Number(child)), own + children)
}
