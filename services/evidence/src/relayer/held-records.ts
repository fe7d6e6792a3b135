import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { NexusError } from '@nexus/kit/errors'
import { requireRoom } from '@nexus/runtime/files/disk'
import { parseRecords, type RecordsWindow } from '../stations/records/history.ts'
import type { HeldRecords } from '../stations/records/reader.ts'

/** Strangers can name any window, so the oldest make room. An operator looks again at a window that it no longer has. */
const MAX_WINDOWS = 64

export interface HeldRecordsStore extends HeldRecords {
  /** To show other operators. */
  bytes(feedId: Hex, window: RecordsWindow): Uint8Array | undefined
}

/** The signed records that this operator has obtained, one file for each feed and window. */
export function openHeldRecords(folder: string, maxWindows = MAX_WINDOWS): HeldRecordsStore {
  mkdirSync(folder, { recursive: true })
  for (const name of readdirSync(folder)) if (name.endsWith('.tmp')) rmSync(path.join(folder, name)) // cut off while written
  const fileOf = (feedId: Hex, { from, to }: RecordsWindow) => path.join(folder, `${feedId}-${from}-${to}.json`)
  const bytes: HeldRecordsStore['bytes'] = (feedId, window) => {
    const file = fileOf(feedId, window)
    return existsSync(file) ? new Uint8Array(readFileSync(file)) : undefined
  }
  return {
    bytes,
    read(feedId, window) {
      try {
        const found = bytes(feedId, window)
        return found && parseRecords(found)
      } catch (error) {
        if (!(error instanceof NexusError)) throw error
        return undefined // the disk has damaged it
      }
    },
    async keep(feedId, window, records) {
      requireRoom(folder)
      const file = fileOf(feedId, window)
      await writeFileDurably(file, records)
      const others = readdirSync(folder)
        .map(name => path.join(folder, name))
        .filter(other => other !== file)
        .sort((one, other) => statSync(other).mtimeMs - statSync(one).mtimeMs)
      for (const oldest of others.slice(maxWindows - 1)) rmSync(oldest)
    },
  }
}
