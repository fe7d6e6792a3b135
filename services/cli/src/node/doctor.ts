import { existsSync } from 'node:fs'
import path from 'node:path'
import { gateway } from '@nexus/edge-bridge/role'
import { sendTestAlert } from '@nexus/runtime/doctor/alerts'
import { runOnce } from '@nexus/runtime/doctor/check'
import { bad, type Finding, unknown } from '@nexus/runtime/doctor/finding'
import { createSharedChecks } from '@nexus/runtime/doctor/shared'
import { listOwnChecks } from '@nexus/runtime/node/checks'
import { checkAlerts, readNodeConfig } from '@nexus/runtime/node/config'
import { NODE_FILE } from '@nexus/runtime/service/config'
import { errorFields } from '@nexus/runtime/service/log'
import { emitFindings } from '../shared/findings.ts'
import { followPracticeClock } from '../shared/practice.ts'
import { checkBackupBucket } from './backup-bucket.ts'
import { checkFilesOf, findingsOf } from './examine.ts'
import { roleOf, roles, servicesOf } from './roles.ts'

/** Examines a node, or one service by its configuration or its folder. */
export async function examineNode(options: {
  dir: string
  config?: string | undefined
  testAlert?: boolean | undefined
  json?: true
}): Promise<void> {
  const { dir, config = onlyServiceIn(dir), json } = options
  if (config !== undefined) return emitFindings(json === true, await examineService(config))
  const shared = createSharedChecks()
  const services = await Promise.all(
    servicesOf(dir, readNodeConfig(dir)).map(async ({ name, role, configFile }) => ({
      name,
      findings: role
        ? await findingsOf(role, configFile, shared).catch(error => [
            bad('doctor', errorFields(error).error, 'Mend what it names.'),
          ])
        : [unknown('doctor', 'its command is not one of a service: look at the page of the node')],
    })),
  )
  const settings = readNodeConfig(dir)
  const node = {
    name: 'node',
    findings: [
      ...checkFilesOf({}, path.resolve(dir, NODE_FILE), []),
      ...checkAlerts(settings),
      ...(await Promise.all(listOwnChecks(dir, settings).map(runOnce))).flat(),
      ...(settings.backup ? [await checkBackupBucket(settings.backup)] : []),
      ...(settings.trustee ? [await checkBackupBucket(settings.trustee, 'trustee')] : []),
      ...(options.testAlert && settings.alerts ? await sendTestAlert(settings.alerts, 'Nexus node') : []),
    ],
  }
  emitFindings(json === true, withNames([node, ...services]))
}

/** Examines one service. A gateway in a practice world keeps that world's time, so its doctor must too. */
async function examineService(configFile: string): Promise<Finding[]> {
  const role = roleOf(configFile)
  if (role !== gateway) return findingsOf(role, configFile)
  const clock = await followPracticeClock()
  return findingsOf({ ...gateway, doctor: (file, shared) => gateway.doctor(file, shared, clock) }, configFile)
}

function onlyServiceIn(dir: string): string | undefined {
  if (existsSync(path.join(dir, NODE_FILE))) return undefined
  const files = new Set(Object.values(roles).map(({ file }) => path.join(dir, file)))
  const found = [...files].filter(file => existsSync(file))
  return found.length === 1 ? found[0] : undefined
}

/** What services share, and a problem that several have, is listed once, with the names of all. */
export function withNames(services: readonly { name: string; findings: Finding[] }[]): Finding[] {
  const merged = new Map<Finding | string, { finding: Finding; names: Set<string> }>()
  for (const { name, findings } of services)
    for (const finding of findings) {
      const key = finding.state === 'good' ? finding : JSON.stringify(finding)
      merged.set(key, { finding, names: (merged.get(key)?.names ?? new Set<string>()).add(name) })
    }
  return [...merged.values()].map(({ finding, names }) => ({
    ...finding,
    check: `${[...names].join(', ')}: ${finding.check}`,
  }))
}
