import type { Alarm } from '../alarms/alarms.ts'
import { sharedSubjectOf } from '../alerts/causes.ts'
import type { ServiceState } from './service.ts'

const subjectOf = (name: string, alarm: Alarm): string => sharedSubjectOf(alarm) ?? `${name} ${alarm.subject}`

/** Whether a merged alarm comes from this service. */
export const isAlarmOf = (
  { name, alarms }: Pick<ServiceState, 'name' | 'alarms'>,
  code: string,
  subject: string,
): boolean =>
  code === 'service-down' ? subject === name : alarms.some(one => one.code === code && subjectOf(name, one) === subject)

/** The alarms of a node's services, with their names. What several of them see of one cause is one alarm. */
export function mergeAlarms(
  states: readonly Pick<ServiceState, 'name' | 'alarms' | 'isReady' | 'restarts' | 'endCause'>[],
): Alarm[] {
  const merged = new Map<string, { alarm: Alarm; names: Set<string> }>()
  for (const { name, alarms } of states)
    for (const alarm of alarms) {
      const subject = subjectOf(name, alarm)
      const key = `${alarm.code} ${subject}`
      const entry = merged.get(key) ?? { alarm: { ...alarm, subject, isBlocking: false }, names: new Set<string>() }
      entry.names.add(name)
      merged.set(key, entry)
    }
  const down = states.filter(({ restarts, isReady }) => restarts > 0 && isReady !== true)
  return [
    ...merged.values().map(({ alarm, names }) => ({ ...alarm, message: `${[...names].join(', ')}: ${alarm.message}` })),
    ...down.map(({ name, restarts, endCause }) => ({
      code: 'service-down',
      subject: name,
      message: `${name} has ended ${restarts === 1 ? 'once' : `${restarts} times in a row`} by itself${endCause ? `: ${endCause}` : ''}`,
    })),
  ]
}
