import { type Alarm, clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'

/** Keeps a set of alarms: each call raises those that it is given, and ends the others. */
export function createAlarmSet(): (alarms: readonly Alarm[]) => void {
  let raised: readonly Alarm[] = []
  return alarms => {
    for (const { code, subject } of raised)
      if (!alarms.some(one => one.code === code && one.subject === subject)) clearAlarm(code, subject)
    for (const alarm of alarms) raiseAlarm(alarm)
    raised = alarms
  }
}
