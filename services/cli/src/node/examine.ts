import { checkNamedFiles } from '@nexus/runtime/doctor/files'
import type { Finding } from '@nexus/runtime/doctor/finding'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import type { Role } from '@nexus/runtime/node/role'

/** The problems of the files that a configuration names, without those that `known` has already. */
export const checkFilesOf = (
  { files }: Pick<Role, 'files'>,
  configFile: string,
  known: readonly Finding[],
): Finding[] =>
  checkNamedFiles(configFile, files)
    .filter(({ file }) => !known.some(({ state, found }) => state === 'bad' && found.includes(file)))
    .map(({ file: _, ...finding }) => finding)

/** @throws NexusError `bad-config` */
export async function findingsOf(role: Role, configFile: string, shared?: SharedChecks): Promise<Finding[]> {
  const findings = (await role.doctor?.(configFile, shared)) ?? []
  return [...checkFilesOf(role, configFile, findings), ...findings]
}
