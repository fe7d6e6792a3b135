/** What the component registry says of a pack now. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { componentStatuses } from '@nexus/chain/states'
import { inputError } from '@nexus/kit/errors'
import { type Address, type Hex, parseAbi } from 'viem'

/** Every page of a cover loads this file, and needs nothing else of the registry's large ABI. */
const abi = parseAbi([
  'function standingOf(bytes32) view returns (uint8, uint8, uint40)',
  'function componentOf(bytes32) view returns (address publisher, uint8 kind, uint8, uint8, uint8 eql)',
])

/** As in ComponentKind. */
export const PACK_KIND = 0

export interface PackStanding {
  /** It gets the author's share. */
  publisher: Address
  status: Exclude<(typeof componentStatuses)[number], 'none'>
  /** 1 to 4; 0 if it was never certified. */
  conformanceLevel: number
  /** The highest evidence level that its covers may ask for. */
  eql: number
  /** Unix seconds; 0 if it was never certified. */
  expiresAt: number
}

/** Null if the registry has no such pack. */
export async function readStanding({ client, manifest }: Readable, componentId: Hex): Promise<PackStanding | null> {
  const address = manifest.registries?.component
  if (!address) return null
  const call = { address, abi, args: [componentId] } as const
  return withChainErrors(async () => {
    const [conformanceLevel, number, expiresAt] = await client.readContract({ ...call, functionName: 'standingOf' })
    const status = componentStatuses[number] ?? 'none'
    if (status === 'none') return null
    const [publisher, kind, , , eql] = await client.readContract({ ...call, functionName: 'componentOf' })
    return kind === PACK_KIND ? { publisher, status, conformanceLevel, eql, expiresAt } : null
  })
}

/** @throws NexusError `pack-not-certified` */
export function requireCertified(subject: string, { status }: Pick<PackStanding, 'status'>): void {
  if (status === 'certified') return
  throw inputError(
    'pack-not-certified',
    `the pack ${subject} is ${status}, and only a certified one can be used: \`nexus pack find\` lists them`,
    { status },
  )
}
