import { checkNamedFiles } from '@nexus/runtime/doctor/files'
import type { Finding } from '@nexus/runtime/doctor/finding'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import type { Role } from '@nexus/runtime/node/role'
import { emitFindings } from '../shared/findings.ts'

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

/** `nexus node doctor --config`, and its aliases. */
export const examineService = async (role: Role, configFile: string, json: true | undefined): Promise<void> =>
  emitFindings(json === true, await findingsOf(role, configFile))
