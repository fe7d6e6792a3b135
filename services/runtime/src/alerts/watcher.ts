/** What all watchers for people share: each item is read alone, what cannot be read is reported, and a heartbeat makes silence visible. */
import { NexusError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { z } from 'zod'
import { explainFailure } from '../rpc/failures.ts'
import type { Channel } from './channels.ts'
import type { Finding } from './journal.ts'
import { openTelling } from './telling.ts'

/** Hours between two heartbeats, 24 if left out; 0 for none. */
export const heartbeatHoursSchema = z.int().min(0).max(744)

/**
 * Reads one item. If that fails, the watcher reports it and goes on.
 * @param item names it in the message, such as "decision 0x…"
 */
export type ReadItem = <T>(item: string, read: () => Promise<T>) => Promise<T | undefined>

/** For callers that want the error. */
export const readOrThrow: ReadItem = (_, read) => read()

export interface WatcherOptions {
  databaseFile: string
  channels: readonly Channel[]
  /** Begins the IDs of messages. */
  sender: string
  heartbeatHours?: number | undefined
}

/** Only the code: an error's text can hold an endpoint's key, or a stranger's words. */
export function failureCodeOf(error: unknown): string {
  const known = explainFailure(error)
  return known instanceof NexusError ? known.code : 'unexpected error'
}

export function unreadableNotice(item: string, code: string): Finding {
  return {
    kind: 'unreadable',
    subject: item,
    message: `Warning: the watcher cannot read ${item} (${code}), so it may miss something that needs you. Check it yourself.`,
  }
}

export function heartbeatNotice(hours: number, unreadable: number): Finding {
  const seconds = hours * 3_600
  const period = Math.floor(Date.now() / 1_000 / seconds)
  const state = unreadable === 0 ? 'has read everything' : `cannot read ${unreadable} of its items`
  return {
    kind: 'heartbeat',
    subject: `${period}`,
    message: `The watcher is running, and ${state}. Its next heartbeat is due soon after ${formatUtcSeconds((period + 1) * seconds)}. If none comes, it has stopped.`,
  }
}

/** @param find returns all that there is to tell now. Each notice is sent once, by its kind and subject. */
export function openWatcher(options: WatcherOptions, find: (readItem: ReadItem) => Promise<Finding[]>) {
  const { databaseFile, channels, sender, heartbeatHours = 24 } = options
  const telling = openTelling(databaseFile, channels, sender)
  return {
    /** Sends what it can. @throws the first error of reading, or NexusError `not-told`, so that the caller tries again */
    async look(): Promise<void> {
      const failures: { item: string; error: unknown }[] = []
      const readItem: ReadItem = async (item, read) => {
        try {
          return await read()
        } catch (error) {
          failures.push({ item, error })
          return undefined
        }
      }
      const findings = (await readItem('the chain', () => find(readItem))) ?? []
      await telling.tell([
        ...findings,
        ...failures.map(({ item, error }) => unreadableNotice(item, failureCodeOf(error))),
        ...(heartbeatHours > 0 ? [heartbeatNotice(heartbeatHours, failures.length)] : []),
      ])
      if (failures[0]) throw failures[0].error
    },
    close: telling.close,
  }
}
