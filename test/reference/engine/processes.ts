/** Asks Linux whether processes have work. The answer does not depend on how busy the machine is. */
import { readdirSync, readFileSync } from 'node:fs'

/** A process or thread can end at any time. */
function unlessEnded<T>(read: () => T, otherwise: T): T {
  try {
    return read()
  } catch (error) {
    if (/ENOENT|ESRCH/.test(`${error}`)) return otherwise
    throw error
  }
}

const readTask = (pid: number, task: number | string, name: string) =>
  unlessEnded(() => readFileSync(`/proc/${pid}/task/${task}/${name}`, 'latin1'), '')

export const listFamily = (pid: number): number[] => [
  pid,
  ...(readTask(pid, pid, 'children').match(/\d+/g) ?? []).map(Number).flatMap(listFamily),
]

/** It runs, waits for a processor, or waits for the disk. */
const isWorking = (pid: number, task: number | string) => /\) [RD] /.test(readTask(pid, task, 'stat'))

export const isAnyMainThreadWorking = (pids: readonly number[]): boolean => pids.some(pid => isWorking(pid, pid))

export const isAnyThreadWorking = (pids: readonly number[]): boolean =>
  pids.some(pid => unlessEnded(() => readdirSync(`/proc/${pid}/task`), []).some(task => isWorking(pid, task)))

export function kill(pids: readonly number[]): void {
  for (const pid of pids) unlessEnded(() => process.kill(pid, 'SIGKILL'), true)
}
