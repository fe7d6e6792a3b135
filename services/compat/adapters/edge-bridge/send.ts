import { listAlarms } from '@nexus/runtime/alarms'
import type { Log } from '@nexus/runtime/log'
import * as today from '../../../edge-bridge/src/send.ts'

export * from '../../../edge-bridge/src/send.ts'

type About = Parameters<typeof today.reportNotTaken>[0]

/** The fourth release took a log first, and wrote a new alarm to it. */
export function reportNotTaken(...args: [about: About] | [log: Log, about: About]): void {
  const [log, about] = args.length === 1 ? [undefined, ...args] : args
  const find = () => listAlarms().find(({ code, subject }) => code === 'not-taken' && subject === about.subject)
  const isNew = !find()
  today.reportNotTaken(about)
  if (isNew) log?.error({ device: about.device }, find()?.message ?? about.why)
}
