/** A restored service starts only when it has all that its configuration names. */
import { existsSync, rmSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import type { Role } from '../node/role.ts'
import { databaseHeader } from './copy-store.ts'
import { allNamedFiles, type FileKind, isInside, type NamedFile, readSettings } from './named-files.ts'

export interface MissingFile {
  /** The configuration that names it. */
  configFile: string
  setting: string
  file: string
  kind: FileKind
  /** What to put there. */
  what: string
}

/** It exists from the backup until the first start. */
export const markerOf = (configFile: string): string => `${configFile}.restored`

/** @param leftOut services of a node that the backup does not have */
export const markRestored = (configFile: string, leftOut: readonly string[] = []): void =>
  writeFileSync(markerOf(configFile), `${JSON.stringify({ leftOut })}\n`, { mode: 0o600 })

/** The services that a restored node had, and has not got back. */
export function missingServices(configFile: string): string[] {
  if (!existsSync(markerOf(configFile))) return []
  const { leftOut = [] } = readSettings(markerOf(configFile)) as { leftOut?: string[] } // markRestored wrote it
  const { roles = {} } = readSettings(configFile) as { roles?: object } // only a node has left anything out
  return leftOut.filter(name => !Object.hasOwn(roles, name))
}

function describe({ rule, setting }: NamedFile): string {
  if (rule.kind === 'secret')
    return `${setting.endsWith('passphraseFile') ? 'the passphrase or PIN' : 'the secret'}, readable by you only`
  if (rule.kind === 'ledger') return 'the database that was in use last. If it is lost, restore again with --lost-disk'
  if (rule.kind === 'shared') return 'the database that was in use last, or else its newest copy'
  if (rule.kind === 'source' || rule.kind === 'input') return 'the current data, and whatever keeps them up to date'
  return rule.kind === 'external' ? 'what the service shares with other programs' : 'the file'
}

/** The files that a service needs and does not have. */
export function missingFiles({ files = {} }: Pick<Role, 'files'>, configFile: string): MissingFile[] {
  const isNeeded = ({ rule: { kind }, file, parent }: NamedFile) => {
    if (kind === 'ledger') return parent['databaseUrl'] === undefined && process.env['DATABASE_URL'] === undefined
    if (kind === 'input') return !isInside(path.dirname(configFile), file) // the original may have run without it
    return kind !== 'database' && kind !== 'store'
  }
  return allNamedFiles(path.resolve(configFile), files)
    .filter(named => isNeeded(named) && isAbsent(named.file))
    .map(named => ({
      configFile: named.configFile,
      setting: named.setting,
      file: named.file,
      kind: named.rule.kind,
      what: describe(named),
    }))
}

/** An empty file stands in for nothing. */
function isAbsent(file: string): boolean {
  const found = statSync(file, { throwIfNoEntry: false })
  return found === undefined || (found.isFile() && found.size === 0)
}

export const missingText = ({ file, setting, configFile, what }: MissingFile): string =>
  `${file} (${setting} in ${path.basename(configFile)}): ${what}`

/** SQLite's `application_id` of the copy of a `ledger`: "NXBK". */
export const REFERENCE_ID = 0x4e58424b
/** The same, once `--lost-disk` has put the copy in the place of its original: "NXOD". */
export const OUTDATED_ID = 0x4e584f44
const APPLICATION_ID_AT = 68

function refuseReferenceCopies({ files = {} }: Pick<Role, 'files'>, configFile: string): void {
  if (!Object.values(files).includes('ledger')) return
  for (const { rule, file } of allNamedFiles(configFile, files))
    if (rule.kind === 'ledger' && existsSync(file))
      if (databaseHeader(file)?.readUInt32BE(APPLICATION_ID_AT) === REFERENCE_ID)
        throw inputError(
          'old-database',
          `${file} comes from a backup, and could pay or sign twice: use the database that was in use last. If it is lost, see docs/how-to/backup.md`,
          { file },
        )
}

/**
 * Call it before a service starts.
 * @param check what else must hold at the first start after a restore
 * @throws NexusError `restore-incomplete`, `old-database`
 */
export async function requireRestored(
  role: Pick<Role, 'files'>,
  configFile: string,
  check?: () => Promise<void>,
): Promise<void> {
  refuseReferenceCopies(role, configFile)
  const marker = markerOf(configFile)
  if (!existsSync(marker)) return
  const [missing, services] = [missingFiles(role, configFile), missingServices(configFile)]
  const lacks = [
    ...missing.map(missingText),
    ...services.map(name => `the service "${name}": add it to "roles", or delete ${marker} to go on without it`),
  ]
  if (lacks.length > 0)
    throw inputError(
      'restore-incomplete',
      [`${configFile} was restored from a backup. Supply these, or change their settings:`, ...lacks].join('\n  '),
      { missing, services },
    )
  await check?.()
  try {
    rmSync(marker)
  } catch {
    // The folder is read-only: the next start checks again.
  }
}
