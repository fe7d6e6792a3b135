import type { Log } from '../service/log.ts'
import { findAlarmKind } from './catalogue.ts'

/** A problem that keeps a service from its work until somebody helps it. `/ready` shows it, and a metric counts it. */
export interface Alarm {
  /** Stable, in kebab case, and listed in alarm-catalogue.ts. */
  code: string
  /** The account, folder or call that it is about. */
  subject: string
  /** What is wrong in this case. */
  message: string
  /** Left out, that of the catalogue. Roles of other authors give their own. */
  remedy?: string
  details?: Record<string, unknown>
  /** The codes of the alarms from which this one follows. While one of those is open, people are told only of that. */
  causedBy?: readonly string[]
  /** While it lasts, `/ready` says that the service is not ready. */
  isBlocking?: boolean
}

const MAX_ALARMS = 100
/** One list for the process: a service has one to itself, and what lacks ether or disk need not know who serves `/ready`. */
const raised = new Map<string, Alarm>()
const keyOf = (code: string, subject: string) => `${code} ${subject}`
/** The last one writes. There are several only where services share a process. */
let loggers: ((alarm: Alarm) => void)[] = []

export const remedyOf = ({ code, remedy }: Pick<Alarm, 'code' | 'remedy'>): string =>
  remedy ?? findAlarmKind(code)?.remedy ?? 'Read the log of the service, and run `nexus node doctor`.'

/** Logs each alarm with its remedy when it begins, and those from before the service started. @returns what ends it */
export function logAlarms(log: Log): () => void {
  const write = (alarm: Alarm) => {
    const { code, subject, message, details } = alarm
    log[findAlarmKind(code)?.level ?? 'error'](
      { ...details, alarm: code, code, subject, remedy: remedyOf(alarm) },
      message,
    )
  }
  if (loggers.length === 0) for (const alarm of raised.values()) write(alarm)
  loggers.push(write)
  return () => {
    loggers = loggers.filter(one => one !== write)
  }
}

/** @returns whether it is new */
export function raiseAlarm(alarm: Alarm): boolean {
  const isNew = recordAlarm(alarm)
  if (isNew) loggers.at(-1)?.(alarm)
  return isNew
}

/** Raises an alarm that another process has logged already. @returns whether it is new */
export function recordAlarm(alarm: Alarm): boolean {
  const key = keyOf(alarm.code, alarm.subject)
  const isNew = !raised.has(key)
  raised.set(key, alarm)
  const [oldest] = raised.keys()
  if (raised.size > MAX_ALARMS && oldest !== undefined) raised.delete(oldest)
  return isNew
}

/** @returns whether there was one */
export const clearAlarm = (code: string, subject: string): boolean => raised.delete(keyOf(code, subject))

/** Raises an alarm, or clears it if there is no message. */
export function setAlarm(
  { account }: { account: string },
  code: string,
  message: string | null,
  causedBy: readonly string[] = [],
): void {
  if (message === null) clearAlarm(code, account)
  else raiseAlarm({ code, subject: account, message, ...(causedBy.length > 0 && { causedBy }) })
}

const FULL_DISK: readonly unknown[] = ['ENOSPC', 'disk-full']

/** Whether an error or one of its causes is that of a full disk. */
export const isDiskFull = (error: unknown): boolean =>
  error instanceof Error && (FULL_DISK.includes((error as NodeJS.ErrnoException).code) || isDiskFull(error.cause))

export const listAlarms = (): (Alarm & { remedy: string })[] =>
  [...raised.values()].map(alarm => ({ ...alarm, remedy: remedyOf(alarm) }))
