/** What the component registry says of a pack now. */

import type { Readable } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { readComponentStanding, type Standing } from '../recall/standing.ts'

/** As in ComponentKind. */
export const PACK_KIND = 0

/** The publisher of a pack gets the author's share. */
export type PackStanding = Omit<Standing, 'componentId' | 'kind'>

/** Returns the standing of a pack, or null if the registry has no such pack. */
export async function readStanding(network: Readable, packId: Hex): Promise<PackStanding | null> {
  const found = await readComponentStanding(network, packId)
  if (found?.kind !== PACK_KIND) return null
  const { publisher, status, conformanceLevel, eql, expiresAt } = found
  return { publisher, status, conformanceLevel, eql, expiresAt }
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
