/** The files that a configuration names. Backup and restore touch no others. */

import { existsSync } from 'node:fs'
import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { readJsonFile } from '@nexus/kit/read-file'

/** docs/how-to/backup.md has these kinds as a table. */
export type FileKind =
  /** A key, a certificate or another file that does not change. It is copied. */
  | 'fixed'
  /** Another configuration. It is copied, with the files that it names. */
  | 'settings'
  /** Copied as it was at one moment, with its siblings such as `observatory.db.10`. */
  | 'database'
  /** A folder that the service fills. It is copied. */
  | 'store'
  /** People keep it up to date. In the folder of the service or the node, it is copied; elsewhere, it is a `source`. */
  | 'input'
  /** Data that grow. The service goes on reading the original; the backup has a copy for reference. */
  | 'source'
  /** A database whose old state could pay or sign twice. As a `source`, but a service accepts the copy only from `--lost-disk`. */
  | 'ledger'
  /** A database that several processes use. As a `source`: only its owner can tell whether the copy is the newest. */
  | 'shared'
  /** It belongs to another program. It is not copied. */
  | 'external'
  /** Copied only into an encrypted backup. */
  | 'secret'

export interface FileRule {
  kind: FileKind
  /** What the service takes if the setting is left out. */
  default?: string
  /** The rule counts only if this holds. Of several rules, the first that counts is used. */
  when?(value: string, parent: Settings): boolean
  /** Of a `store`: only this subfolder is copied. */
  only?: string
  /** Of a `database`: a backup fails without it. */
  isRequired?: true
  /** Finds the `shared` database to which this file or folder links. */
  linked?(file: string): string | undefined
  /** Of `settings`: their own rules. */
  files?: FileRules
}

/** By the path of the setting. `*` stands for any key or index: `sources.*.path`. */
export type FileRules = Readonly<Record<string, FileKind | FileRule | readonly FileRule[]>>

export type Settings = Record<string, unknown>

export interface NamedFile {
  /** Such as `sources.rain.path`. */
  setting: string
  /** Absolute. */
  file: string
  rule: FileRule
  /** The object that has the setting. */
  parent: Settings
  /** Changes the setting in the object that it came from. */
  set(value: string): void
}

export const tlsFiles: FileRules = { 'tls.certFile': 'fixed', 'tls.keyFile': 'fixed', 'tls.caFile': 'fixed' }

/** Of `payingServiceSchema`. */
export const payingServiceFiles: FileRules = { ...tlsFiles, 'account.keystoreFile': 'fixed', databaseFile: 'database' }

/** A setting that names a file and has no rule is a secret. So no new setting can leak into a backup. */
const NAMES_FILE = /(^file|File)$/

const isObject = (value: unknown): value is Settings => typeof value === 'object' && value !== null

/** A configuration as its owner wrote it. @throws NexusError `bad-config` */
export function readSettings(file: string): Settings {
  let json: unknown
  try {
    json = readJsonFile(file)
  } catch (cause) {
    throw inputError('bad-config', `${file} cannot be read as JSON: ${(cause as Error).message}`, { file }, cause)
  }
  if (!isObject(json)) throw inputError('bad-config', `${file}: expected a JSON object`, { file })
  return json
}

function matches(pattern: string, keys: readonly string[]): boolean {
  const wanted = pattern.split('.')
  return wanted.length === keys.length && wanted.every((key, index) => key === '*' || key === keys[index])
}

const listOf = (given: FileRules[string]): readonly FileRule[] =>
  typeof given === 'string' ? [{ kind: given }] : 'kind' in given ? [given] : given

/** @param folder relative paths start here */
export function namedFiles(settings: Settings, rules: FileRules, folder: string): NamedFile[] {
  const found: NamedFile[] = []
  const add = (parent: Settings, keys: readonly string[], value: string) => {
    const key = keys.at(-1) ?? ''
    const [, given = NAMES_FILE.test(key) ? 'secret' : []] =
      Object.entries(rules).find(([at]) => matches(at, keys)) ?? []
    const rule = listOf(given).find(({ when }) => when?.(value, parent) ?? true)
    if (!rule) return
    const set = (next: string) => {
      if (next !== value) parent[key] = next
    }
    const named = { setting: keys.join('.'), file: path.resolve(folder, value), rule, parent, set }
    found.push(named)
    const linked = rule.linked?.(named.file)
    if (linked) found.push({ ...named, file: linked, rule: { kind: 'shared' }, set() {} })
  }
  const visit = (parent: Settings, keys: readonly string[]) => {
    for (const [key, value] of Object.entries(parent)) {
      if (isObject(value)) visit(value, [...keys, key])
      else if (typeof value === 'string' && value !== '') add(parent, [...keys, key], value)
    }
  }
  visit(settings, [])
  for (const [key, given] of Object.entries(rules)) {
    const value = listOf(given)[0]?.default
    if (value !== undefined && settings[key] === undefined) add(settings, [key], value)
  }
  return found
}

/** The files that a configuration names, and those that other configurations among them name. */
export function allNamedFiles(configFile: string, rules: FileRules): (NamedFile & { configFile: string })[] {
  return namedFiles(readSettings(configFile), rules, path.dirname(configFile)).flatMap(named => [
    { ...named, configFile },
    ...(named.rule.kind === 'settings' && existsSync(named.file)
      ? allNamedFiles(named.file, named.rule.files ?? {})
      : []),
  ])
}

export function isInside(folder: string, file: string): boolean {
  const relative = path.relative(folder, file)
  return relative.split(path.sep)[0] !== '..' && !path.isAbsolute(relative)
}
