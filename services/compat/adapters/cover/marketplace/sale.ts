import type { Hex } from 'viem'
import type { Readable } from '../../../../actions/src/reading.ts'
import { checkPacks } from '../../../../cover/src/sale/check-sale.ts'
import { RULES, requireNoRefusal } from '../../../../cover/src/sale/findings.ts'

export * from '../../../../cover/src/marketplace/sale.ts'

export const PACK_SUSPENSIONS = {
  'pack-suspended': RULES['pack-suspended'].summary,
  'author-unpaid': RULES['author-unpaid'].summary,
}

/** @throws NexusError `pack-suspended`, `author-unpaid` */
export async function requirePackOnSale(network: Readable, coverId: Hex): Promise<void> {
  requireNoRefusal(await checkPacks(network, coverId))
}
