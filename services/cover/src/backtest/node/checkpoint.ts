import { hash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, rmdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { inputError } from '@nexus/kit/errors'
import { version } from '@nexus/runtime/version'

/** The finished steps of a long run, on disk. A key must hold all that its value depends on. */
export interface Checkpoint {
  folder: string
  /** Undefined also for an entry that is damaged, or that another release wrote. */
  read<T>(key: unknown): T | undefined
  /** @throws NexusError `not-written` */
  write(key: unknown, value: unknown): void
  remove(): void
}

const HASH_BYTES = 32
/** Entries, and what `writeFileDurably` leaves when it is killed. Other files are not ours to remove. */
const OWN_FILE = /^\.?[0-9a-f]{64}(\.[0-9a-f]+\.tmp)?$/

function toJson(_: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value]
  return typeof value === 'bigint' ? `${value}` : value
}

export const hashKey = (key: unknown): string => hash('sha256', JSON.stringify([version, key], toJson))

/** Its folder is `FILE.partial`, from the first entry on. An entry begins with its hash, so a torn write only costs that step. */
export function openCheckpoint(file: string): Checkpoint {
  const folder = `${file}.partial`
  return {
    folder,
    read(key) {
      try {
        const entry = readFileSync(join(folder, hashKey(key)))
        const bytes = entry.subarray(HASH_BYTES)
        return hash('sha256', bytes, 'buffer').equals(entry.subarray(0, HASH_BYTES)) ? deserialize(bytes) : undefined
      } catch {
        return undefined
      }
    },
    write(key, value) {
      const bytes = serialize(value)
      try {
        mkdirSync(folder, { recursive: true })
        writeFileSync(join(folder, hashKey(key)), Buffer.concat([hash('sha256', bytes, 'buffer'), bytes]))
      } catch (cause) {
        throw inputError('not-written', `${folder} cannot be written: ${(cause as Error).message}`, { folder }, cause)
      }
    },
    remove() {
      try {
        for (const name of readdirSync(folder)) if (OWN_FILE.test(name)) rmSync(join(folder, name), { force: true })
        rmdirSync(folder)
      } catch {} // it was never made, or holds other files
    },
  }
}
