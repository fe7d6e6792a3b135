/** What apply keeps beside the network file. */
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'
import { address, readConfig } from '@nexus/runtime/config'
import { z } from 'zod'

export const names = {
  lock: 'network.lock.json',
  schema: 'network.schema.json',
  manifest: 'manifest.json',
  node: 'node',
  site: 'site',
  /** Below the site: what services follow. The site's own manifest.json describes the pages to Safe. */
  published: 'network',
  keeper: 'keeper',
  payments: 'payments',
  desk: 'desk',
  watcher: 'watcher',
  /** In the watcher's folder: what apply read from the contacts file. */
  contacts: 'contacts.json',
  /** Among what is published: whose payments the operators confirm. */
  provider: 'payments.json',
} as const

/** What the chain does not tell. It has no secret. */
const lockSchema = z.strictObject({
  version: z.literal(1),
  /** The parts of the network file that the contracts were made from. */
  fixed: z.record(z.string(), z.unknown()).optional(),
  /** Every key that apply has made, by the name of its service, oldest first. */
  keys: z.record(z.string(), address).default({}),
  /** The partners that have got their first funds. */
  sponsored: z.array(address).default([]),
  /** By file: the settings that apply wrote. */
  owned: z.record(z.string(), z.array(z.array(z.string()))).default({}),
  /** The version of the site's pages. */
  pages: z.string().optional(),
  /** By topic: what the written calls are for, and until when they can be executed. */
  decisions: z.record(z.string(), z.strictObject({ subject: z.string(), until: z.int().optional() })).default({}),
})
export type Lock = z.infer<typeof lockSchema>

export interface Folder {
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

export function openFolder(root: string): Folder {
  const at = (...parts: string[]) => path.resolve(root, ...parts)
  const has = (...parts: string[]) => existsSync(at(...parts))
  const write: Folder['write'] = (name, text, mode) => writeFileDurably(at(name), [text], mode)
  const lock = has(names.lock) ? readConfig(at(names.lock), lockSchema) : lockSchema.parse({ version: 1 })
  return {
    at,
    has,
    read: name => (has(name) ? readFileSync(at(name), 'utf8') : undefined),
    write,
    lock,
    saveLock: () => write(names.lock, toJson(lock)),
  }
}
