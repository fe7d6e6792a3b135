import { bad, type Finding, unknown } from '@nexus/runtime/finding'
import { errorFields } from '@nexus/runtime/log'
import { readNodeConfig } from '@nexus/runtime/node/config'
import { emitFindings } from '../shared/findings.ts'
import { servicesOf } from './roles.ts'

/** Has each service's own doctor look at it. */
export async function examineNode({ dir, json }: { dir: string; json?: true }): Promise<void> {
  const found = await Promise.all(
    servicesOf(dir, readNodeConfig(dir)).map(async ({ name, role, configFile }): Promise<Finding[]> => {
      if (!role?.doctor) return [unknown(name, 'it has no doctor: look at the page of the node')]
      const findings = await role
        .doctor(configFile)
        .catch(error => [bad('doctor', errorFields(error).error, 'Mend what it names.')])
      return findings.map(one => ({ ...one, check: `${name}: ${one.check}` }))
    }),
  )
  emitFindings(json === true, found.flat())
}
