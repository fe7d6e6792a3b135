/** Who holds the powers, who has held them, and which of the file's accounts are Safes. */
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { type Address, getAddress } from 'viem'
import { ADMIN, listEverAdmins } from '../network/hand-over.ts'
import type { DeployedNetwork } from '../network/network.ts'
import type { Folder } from './folder.ts'
import { readSafe, type Safe } from './safes/safe.ts'
import type { NetworkFile } from './schema.ts'

export interface Admins {
  /** They have the role ADMIN. Before the deployment: the deployer. */
  admins: Address[]
  /** All others that ever had it, or were the file's admin. */
  otherAdmins: Address[]
  /** The file names an admin that does not have the role yet. */
  awaitsPowers: boolean
  /** Those that apply has yet to create are as the file says. The seats' Safe is not among them. */
  safes: ReadonlyMap<Address, Safe>
}

export { listEverAdmins }

/** The deployer, and each admin that an apply has seen. */
export const listRecordedAdmins = ({ lock }: Folder): Address[] =>
  [lock.fixed?.['admin'] ?? [], lock.admins ?? []].flat().map(one => getAddress(`${one}`))

export async function findSafe(
  client: DeployedNetwork['client'],
  file: NetworkFile,
  address: Address,
): Promise<Safe | undefined> {
  const listed = Object.values(file.safes ?? {}).find(one => one.address === address)
  return (await readSafe(client, address)) ?? (listed && { ...listed, address, nonce: 0 })
}

export async function readAdmins(
  { file, folder }: { file: NetworkFile; folder: Folder },
  network: DeployedNetwork & { deployer: Address; contracts: unknown },
): Promise<Admins> {
  const { client, manifest, deployer, contracts } = network
  const ever = contracts ? [] : await listEverAdmins(network)
  const recorded = listRecordedAdmins(folder)
  const known = new Set([file.admin, deployer, ...ever, ...recorded])
  if (manifest.governance) known.delete(manifest.governance.safe)
  const manager = { address: manifest.accessManager, abi: accessManagerAbi, functionName: 'hasRole' } as const
  const admins: Address[] = []
  for (const one of known)
    if (contracts ? one === deployer : (await client.readContract({ ...manager, args: [ADMIN, one] }))[0])
      admins.push(one)
  const safes = new Map<Address, Safe>()
  const toTakeOver = file.nvm?.safe && !manifest.governance ? [file.nvm.safe] : []
  for (const address of new Set([
    ...known,
    ...toTakeOver,
    ...Object.values(file.safes ?? {}).flatMap(one => one.address ?? []),
  ])) {
    const safe = await findSafe(client, file, address)
    if (safe) safes.set(address, safe)
  }
  return {
    admins,
    // An admin's Safe that the NVM has taken over is recorded, and what it has paid still counts.
    otherAdmins: [...new Set([...known, ...recorded])].filter(one => one !== file.admin),
    awaitsPowers: !contracts && !manifest.governance && !admins.includes(file.admin),
    safes,
  }
}
