/** When this browser handed words to a panel. The chain cannot know of it. */
import type { Manifest } from '@nexus/chain/manifest'
import type { Address } from 'viem'
import { storage } from '../ui/storage.ts'

const keyOf = ({ genesis }: Manifest, account: Address, dutyId: string) =>
  `nexus.handed.${genesis.slice(2, 10)}.${account.toLowerCase()}.${dutyId}`

/** Unix seconds. Null for a duty that was not done here. */
export const findHandedOver = (manifest: Manifest, account: Address, dutyId: string): number | null =>
  Number(storage.get(keyOf(manifest, account, dutyId))) || null

export const keepHandedOver = (manifest: Manifest, account: Address, dutyId: string, at: number): void =>
  storage.set(keyOf(manifest, account, dutyId), `${at}`)
