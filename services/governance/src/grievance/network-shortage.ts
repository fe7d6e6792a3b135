/** Tells a buyer whether any complaint could be heard. Unlike `shortageNow`, it reads no events, so every page of a cover can afford it. */
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { grievanceContracts } from './contracts.ts'
import type { Shortage } from './shortage.ts'
import { deskTerms } from './terms.ts'

/** @returns null if the register lists enough arbiters for a first panel */
export async function shortageOfNetwork(chain: SmallChainReader): Promise<Shortage | null> {
  const { register } = grievanceContracts(chain)
  const [{ terms }, head] = await Promise.all([deskTerms(chain), chain.client.getBlock()])
  const count = await chain.client.readContract({ ...register, functionName: 'countAt', args: [head.timestamp - 1n] })
  return count < terms.panelSize ? { free: Number(count), needed: terms.panelSize } : null
}
