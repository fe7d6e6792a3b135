import { readdirSync, readFileSync } from 'node:fs'

/** Reads something of a process. Undefined if that process or its file is gone, or where there is no /proc. */
export function unlessGone<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    // The files of a process that has ended, and was not yet waited for, belong to root.
    if (error instanceof Error && 'code' in error && /^(ENOENT|ESRCH|EACCES)$/.test(`${error.code}`)) return undefined
    throw error
  }
}

const readProc = (file: string): string => unlessGone(() => readFileSync(`/proc/${file}`, 'utf8')) ?? ''
const listThreads = (pid: number): string[] =>
  (unlessGone(() => readdirSync(`/proc/${pid}/task`)) ?? []).map(thread => `${pid}/task/${thread}`)

/** A process and all its running descendants. Where there is no /proc, only the process. */
export function listTree(pid: number): number[] {
  const children = listThreads(pid).flatMap(thread => readProc(`${thread}/children`).match(/\d+/g) ?? [])
  return [pid, ...children.flatMap(child => listTree(Number(child)))]
}

/** Ends these processes at once. */
export function killAll(pids: readonly number[]): void {
  for (const pid of pids) unlessGone(() => process.kill(pid, 'SIGKILL'))
}

/** How long the threads of a process have run, or waited for a processor. Zero where there is no /proc. */
export function readRunnableSeconds(pid: number): number {
  const times = listThreads(pid).flatMap(thread => readProc(`${thread}/schedstat`).split(' ').slice(0, 2))
  return times.reduce((sum, nanoseconds) => sum + Number(nanoseconds), 0) / 1e9
}

/** How long all processors together have had nothing to do. Null where there is no /proc. */
export function readIdleSeconds(): number | null {
  const [, idle] = readProc('uptime').split(' ')
  return idle === undefined ? null : Number(idle)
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
export const readTreeSeconds = (pid: number): number =>
  listTree(pid)
    .map(readSeconds)
    .reduce((sum, seconds) => sum + (seconds ? seconds.own + seconds.children : 0), 0)
