/** What an applied network lacks of the protections that a new one must have. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { whyNoMember } from '@nexus/payments/transfers/connections/capabilities'
import { readConnection } from '@nexus/payments/transfers/connections/connection'
import { type Finding, warning } from '@nexus/runtime/doctor/finding'
import { names } from '../apply/folder.ts'
import { readNetworkFile } from '../apply/network-file.ts'
import { listLacks } from '../apply/protections.ts'

/**
 * Lists what the network file of an applied folder lacks. Elsewhere, a file of that name can hold the parameters of `nexus deploy`.
 * @throws NexusError if the network file cannot be read
 */
export function checkProtections(folder: string): Finding[] {
  const fileName = path.join(folder, 'network.json')
  if (!existsSync(fileName) || !existsSync(path.join(folder, names.lock))) return []
  const file = readNetworkFile(fileName)
  const findings = listLacks(file).map(({ check, found, remedy }) => warning(check, found, remedy))
  // Only the node's machine has the connection's token.
  if (!file.payments || !existsSync(path.join(folder, names.node))) return findings
  const { connection } = file.payments
  const remedy = whyNoMember(readConnection(path.resolve(folder, connection)))
  const found = `${connection} does not name the provider's account, so a member may leave a false "paid" undisputed`
  return remedy ? [...findings, warning('members', found, remedy)] : findings
}
