import { readdirSync, statSync } from 'node:fs'
import path from 'node:path'
import { NexusError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { readJsonFile } from '@nexus/kit/read-file'
import type { Alarm } from '@nexus/runtime/alarms/alarms'
import type { SubscriptionsConfig } from './config.ts'
import { parseSubscription, type Subscription } from './subscription.ts'

const MAX_FILE_BYTES = 128 * 1_024

/** Reads the folder of subscriptions. A bad file is an alarm, and stops no other. */
export function readSubscriptions(config: SubscriptionsConfig): { subscriptions: Subscription[]; alarms: Alarm[] } {
  const subscriptions: Subscription[] = []
  const alarms: Alarm[] = []
  const refuse = (subject: string, message: string) =>
    alarms.push({ code: 'subscription-refused', subject, message: printable(message) })
  if (!statSync(config.dir, { throwIfNoEntry: false })?.isDirectory()) {
    refuse('folder', `${config.dir} is not a folder: create it, or correct subscriptions.dir`)
    return { subscriptions, alarms }
  }
  for (const file of readdirSync(config.dir).filter(one => /^[^.].*\.json$/i.test(one))) {
    const { name } = path.parse(file)
    try {
      const stats = statSync(path.join(config.dir, file))
      if (!stats.isFile() || stats.size > MAX_FILE_BYTES)
        refuse(name, `${file} must be a file of at most ${MAX_FILE_BYTES} bytes`)
      else subscriptions.push(parseSubscription(name, readJsonFile(path.join(config.dir, file)), config))
    } catch (error) {
      // The parser's own message quotes the file, which has a secret.
      refuse(
        name,
        error instanceof NexusError
          ? error.message
          : `${file} cannot be read as JSON: check its syntax and permissions`,
      )
    }
  }
  return { subscriptions, alarms }
}
