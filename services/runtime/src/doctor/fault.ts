import { remedyOf } from '../alarms/alarms.ts'
import { bad, type Cause, type Finding } from './finding.ts'

/** A finding that a running node raises as an alarm. @param remedy left out, that of the alarm */
export const fault = (check: string, cause: Cause, found: string, remedy = remedyOf(cause)): Finding => ({
  ...bad(check, found, remedy),
  cause,
})
