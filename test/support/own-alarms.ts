/** Alarms belong to the process, which many test files share. Each top-level suite leaves none behind. */
import { clearAlarm, listAlarms } from '../../services/runtime/src/alarms/alarms.ts'

function clearAlarms(): void {
  for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
}

export const mochaHooks = {
  beforeAll(this: Mocha.Context): void {
    for (const suite of this.test?.parent?.suites ?? []) suite.afterAll(clearAlarms)
  },
}
