/** The folder of an applied file, with a lock file for what the chain does not tell. */
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'
import { readConfig } from '@nexus/runtime/service/config'
import { z } from 'zod'

/** By file: the settings that apply wrote. */
export const ownedSchema = z.record(z.string(), z.array(z.array(z.string()))).default({})

export interface LockedFolder<Lock = { owned: z.infer<typeof ownedSchema> }> {
  /** The absolute path of a file. */
  at(...parts: string[]): string
  has(...parts: string[]): boolean
  /** Undefined if the file is missing. */
  read(name: string): string | undefined
  write(name: string, text: string, mode?: number): Promise<void>
  lock: Lock
  saveLock(): Promise<void>
}

export const toJson = (document: unknown): string =>
  `${JSON.stringify(document, (_, value) => (typeof value === 'bigint' ? `${value}` : value), 2)}\n`

export function openLockedFolder<Lock>(
  root: string,
  lockName: string,
  lockSchema: z.ZodType<Lock>,
): LockedFolder<Lock> {
  const at = (...parts: string[]) => path.resolve(root, ...parts)
  const has = (...parts: string[]) => existsSync(at(...parts))
  const write: LockedFolder['write'] = (name, text, mode) => writeFileDurably(at(name), [text], mode)
  const lock = has(lockName) ? readConfig(at(lockName), lockSchema) : lockSchema.parse({ version: 1 })
  return {
    at,
    has,
    read: name => (has(name) ? readFileSync(at(name), 'utf8') : undefined),
    write,
    lock,
    saveLock: () => write(lockName, toJson(lock)),
  }
}
