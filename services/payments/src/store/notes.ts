import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'

/** What a connection must remember across a crash, such as an upload that has begun. Keys look like `uploads/ID`. Notes hold no names or numbers. */
export interface Notes {
  get(key: string): string | undefined
  /** Durable when it resolves. */
  set(key: string, value: string): Promise<void>
}

/** Keeps each note in a file, beside `in/` and `out/`. */
export const folderNotes = (folder: string): Notes => ({
  get(key) {
    const file = path.join(folder, key)
    return existsSync(file) ? readFileSync(file, 'utf8') : undefined
  },
  set: (key, value) => writeFileDurably(path.join(folder, key), new TextEncoder().encode(value), 0o600),
})

/** Lasts as long as the process. */
export function memoryNotes(): Notes {
  const notes = new Map<string, string>()
  return { get: key => notes.get(key), set: async (key, value) => void notes.set(key, value) }
}
