/** Tells a buyer whether any complaint could be heard. Unlike `shortageNow`, it reads no events, so every page of a cover can afford it. */
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { grievanceContracts } from './contracts.ts'
import type { Shortage } from './shortage.ts'
import { deskTerms } from './terms.ts'

/**
 * @param size the term with the panel's size. A hearing about evidence has the panel of an appeal
 * @returns null if the register lists enough arbiters for the panel
 */
export async function shortageOfNetwork(
  chain: SmallChainReader,
  size: 'panelSize' | 'appealPanelSize' = 'panelSize',
): Promise<Shortage | null> {
  const { register } = grievanceContracts(chain)
  const [{ terms }, head] = await Promise.all([deskTerms(chain), chain.client.getBlock()])
  const count = await chain.client.readContract({ ...register, functionName: 'countAt', args: [head.timestamp - 1n] })
  return count < terms[size] ? { free: Number(count), needed: terms[size] } : null
}
