import path from 'node:path'
import { createBackup } from '@nexus/runtime/backup/create'
import type { Service } from '@nexus/runtime/backup/plan'
import { restoreBackup } from '@nexus/runtime/backup/restore'
import { missingText } from '@nexus/runtime/backup/restored'
import { readNodeConfig } from '@nexus/runtime/node/config'
import { emit } from '../shared/output.ts'
import { nodeRoles, roleOf, servicesOf, wordsFor } from './roles.ts'

interface Options {
  dir: string
  json?: true
}

const knownServices = (folder: string): Service[] =>
  servicesOf(folder, readNodeConfig(folder)).flatMap(({ name, role, configFile }) =>
    role ? [{ name, role, configFile }] : [],
  )

const section = (title: string, lines: readonly string[]) =>
  lines.length > 0 ? [title, ...lines.map(line => `  ${line}`)] : []

/** With `config`, it backs up that service alone. */
export async function backUpNode({
  dir,
  config,
  out,
  json,
}: Options & { config?: string; out: string }): Promise<void> {
  const result = await createBackup(
    config === undefined
      ? { folder: path.resolve(dir), services: knownServices(dir) }
      : { role: roleOf(config), configFile: path.resolve(config) },
    out,
  )
  emit(json === true, result, () =>
    [
      `The backup is in ${result.folder}. It has keys, so keep it private.`,
      ...section('It has no secrets of these files. Keep them elsewhere:', result.secrets),
      ...section('It has these only for reference. A restored service needs the current ones:', result.references),
      ...section('It does not have these, which no setting names:', result.unnamed),
      ...section('It does not have these services, whose files the node does not know:', result.left),
    ].join('\n'),
  )
}

export async function restoreNode(
  backup: string,
  { dir, json, passphrase }: Options & { passphrase?: string },
): Promise<void> {
  const { folder, service, missing, left } = await restoreBackup(backup, dir, {
    roles: nodeRoles,
    ...(passphrase === undefined ? { servicesOf: knownServices } : { passphraseFile: passphrase }),
  })
  const passphrases = missing.filter(({ setting }) => setting.endsWith('passphraseFile')).map(({ file }) => file)
  const start = service ? wordsFor(service.role, service.configFile) : ['node', 'run', '--dir', dir]
  emit(json === true, { folder, passphrases, missing, left }, () =>
    [
      `Restored into ${folder}.`,
      ...section('Supply these, or change their settings. A service does not start without its own:', [
        ...missing.flatMap(one => [missingText(one), ...(one.copy ? [`  as it was at the backup: ${one.copy}`] : [])]),
        ...left.map(name => `the service "${name}", which is not in the backup: add it to "roles" in node.json`),
      ]),
      `Make sure that the original does not run any more. Then start: nexus ${start.join(' ')}`,
    ].join('\n'),
  )
}
