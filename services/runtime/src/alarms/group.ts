import type { Log } from '../service/log.ts'
import { type Alarm, clearAlarm, raiseAlarm } from './alarms.ts'

/** Strangers can cause any number of these. They must not push other alarms out, nor fill a mailbox. */
const MAX_SUBJECTS = 10
const OTHERS = 'others'

/**
 * Alarms of one code about many subjects, such as covers. Each has its own alarm, so that an old one does not hide a new one.
 * @param log for a caller outside a service, whose alarms nothing else logs
 * @returns a function that replaces the group's alarms; give it the most important ones first
 */
export function createAlarmGroup(code: string, log?: Log): (alarms: readonly Omit<Alarm, 'code'>[]) => void {
  let raised: string[] = []
  return alarms => {
    const distinct = [...Map.groupBy(alarms, ({ subject }) => subject).values()].flatMap(([first]) => first ?? [])
    const shown = distinct.slice(0, MAX_SUBJECTS)
    const more = distinct.length - shown.length
    if (more > 0) shown.push({ subject: OTHERS, message: `${more} more of smaller sums: ${code}` })
    const subjects = shown.map(({ subject }) => subject)
    for (const subject of raised) if (!subjects.includes(subject)) clearAlarm(code, subject)
    for (const alarm of shown) if (raiseAlarm({ ...alarm, code })) log?.error({ code }, alarm.message)
    raised = subjects
  }
}
