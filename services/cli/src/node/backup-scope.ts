/** What belongs to a node's backup. */
import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { parseGenerationFolder } from '@nexus/chain/generations'
import { names } from '@nexus/deploy/apply/folder'
import { NexusError } from '@nexus/kit/errors'
import { namedFiles, readSettings } from '@nexus/runtime/backup/named-files'
import type { Node, Service } from '@nexus/runtime/backup/plan'
import { readNodeConfig } from '@nexus/runtime/node/config'
import { nodeRoles, servicesOf } from './roles.ts'

export const knownServices = (folder: string): Service[] =>
  servicesOf(folder, readNodeConfig(folder)).flatMap(({ name, role, configFile }) =>
    role ? [{ name, role, configFile }] : [],
  )

/** The node of a network file also has a site, whoever serves it, and the folders of the services that apply has retired. */
export function findBackupScope(dir: string): Node {
  const folder = path.resolve(dir)
  const services = knownServices(folder)
  const beside = (name: string) => path.join(folder, '..', name)
  if (!existsSync(beside(names.lock))) return { folder, services }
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
    secrets: listCopiedSecrets(beside('network.json')),
  }
}

/** Apply copies hooks and contacts into the node, and needs their files again after a restore. The admin's key stays out. */
function listCopiedSecrets(networkFile: string): string[] {
  try {
    return namedFiles(readSettings(networkFile), { contacts: 'secret' }, path.dirname(networkFile))
      .filter(({ setting }) => /^contacts$|(^heartbeat|\.webhook)\.\w+File$/.test(setting))
      .map(({ file }) => file)
  } catch (error) {
    // A half-edited file must not stop the backup, which has their contents in the node's settings.
    if (error instanceof NexusError) return []
    throw error
  }
}
