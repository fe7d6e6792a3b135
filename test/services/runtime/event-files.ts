import { createHash } from 'node:crypto'
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { temporaryName } from '@nexus/kit/durable'
import type { EventStore } from '@nexus/runtime/events/cache'

/** Keeps each entry of the event cache in a file, as a browser keeps them in its storage. */
export function eventFiles(folder: string): EventStore {
  const fileOf = (key: string) => path.join(folder, createHash('sha256').update(key).digest('hex'))
  return {
    get: async key => JSON.parse(await readFile(fileOf(key), 'utf8')),
    async set(key, entry) {
      const temporary = temporaryName(fileOf(key))
      await mkdir(folder, { recursive: true })
      await writeFile(temporary, JSON.stringify(entry))
      await rename(temporary, fileOf(key))
    },
  }
}
