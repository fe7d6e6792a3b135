/** What belongs to a node's backup. */
import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { parseGenerationFolder } from '@nexus/chain/generations'
import { names } from '@nexus/deploy/apply/folder'
import { listNamedFiles } from '@nexus/deploy/apply/named-files'
import { NexusError } from '@nexus/kit/errors'
import { isInside, readSettings } from '@nexus/runtime/backup/named-files'
import type { Node, Service } from '@nexus/runtime/backup/plan'
import { NAMES_FILE } from '@nexus/runtime/files/own-names'
import { readNodeConfig } from '@nexus/runtime/node/config'
import { nodeRoles, servicesOf } from './roles.ts'
import { findVariablesFile } from './variables.ts'

export const knownServices = (folder: string): Service[] =>
  servicesOf(folder, readNodeConfig(folder)).flatMap(({ name, role, configFile }) =>
    role ? [{ name, role, configFile }] : [],
  )

/** The node of a network file also has a site, whoever serves it, and the folders of the services that apply has retired. */
export function findBackupScope(dir: string): Node {
  const folder = path.resolve(dir)
  const services = knownServices(folder)
  const beside = (name: string) => path.join(folder, '..', name)
  const variables = [findVariablesFile(folder)].filter(file => file !== undefined)
  if (!existsSync(beside(names.lock))) return { folder, services, secrets: variables }
  const { secrets = [], applied = [] } = listAppliedFiles(beside('network.json'), folder)
  const retired = readdirSync(folder)
    .flatMap(name =>
      parseGenerationFolder(name) ? readdirSync(path.join(folder, name)).map(inner => path.join(name, inner)) : name,
    )
    .filter(
      name => !services.some(one => one.name === name || path.dirname(one.configFile) === path.join(folder, name)),
    )
    .flatMap(name => {
      const role = nodeRoles.find(({ file }) => existsSync(path.join(folder, name, file)))
      return role ? { name, role, configFile: path.join(folder, name, role.file) } : []
    })
  return {
    folder,
    services,
    retired,
    published: [beside(names.site)],
    secrets: [...variables, ...secrets],
    applied,
  }
}

/** Apply needs these files again after a restore. The key that applies is a person's, and stays out. */
function listAppliedFiles(networkFile: string, node: string): Pick<Node, 'secrets' | 'applied'> {
  try {
    // The files in `settings` follow the rules of their services.
    const fields = { ...readSettings(networkFile), signer: undefined, settings: undefined }
    const named = listNamedFiles(fields, path.dirname(networkFile))
    const copied = named.filter(({ setting }) => /^contacts$|(^heartbeat|\.webhook)\.\w+File$/.test(setting))
    // The offers can name their pools.
    const notes = [path.join(path.dirname(networkFile), NAMES_FILE)].filter(existsSync)
    return {
      secrets: copied.map(({ file }) => file),
      applied: [...named.map(({ file }) => file), ...notes].filter(file => !isInside(node, file)),
    }
  } catch (error) {
    // A half-edited file must not stop the backup, which has their contents in the node's settings.
    if (error instanceof NexusError) return {}
    throw error
  }
}
