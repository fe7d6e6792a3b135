import type { SmallChainReader } from '@nexus/runtime/chain-reader'
import { type Address, isAddressEqual, pad } from 'viem'
import { caseTerms, listArbiters } from './case.ts'
import { grievanceContracts } from './contracts.ts'
import { MOST_DEALT } from './draw.ts'
import { type DeskTerms, deskTerms } from './terms.ts'

/** Fewer arbiters than a panel needs. Conflicts of interest over the rail or the subject can lower `free` further. */
export interface Shortage {
  free: number
  needed: number
}

export const shortageText = ({ free, needed }: Shortage): string =>
  `a panel needs ${needed} arbiters, and ${free} can be drawn`

/** For a case between these parties that is opened now. */
export async function shortageNow(chain: SmallChainReader, parties: readonly Address[]): Promise<Shortage | null> {
  const [{ terms }, arbiters, head] = await Promise.all([
    deskTerms(chain),
    listArbiters(chain),
    chain.client.getBlock(),
  ])
  const listed = arbiters.filter(one => one.listed).map(one => one.arbiter)
  return shortageAmong(chain, listed, { parties, terms, asOf: head.timestamp - 1n })
}

/** For the first panel of a case. It draws only from those who were listed when the case was opened. */
export async function shortageOf(chain: SmallChainReader, caseId: bigint): Promise<Shortage | null> {
  const { client } = chain
  const { rail, register } = grievanceContracts(chain)
  const [{ complainant, filer, respondent, filedAt }, terms] = await Promise.all([
    client.readContract({ ...rail, functionName: 'grievanceOf', args: [caseId] }),
    caseTerms(chain, caseId),
  ])
  const asOf = BigInt(filedAt - 1)
  const count = await client.readContract({ ...register, functionName: 'countAt', args: [asOf] })
  // the draw sees a random part of a longer list, so its result is not known yet
  if (count > MOST_DEALT) return null
  const listed = await Promise.all(
    Array.from({ length: Number(count) }, (_, index) =>
      client.readContract({ ...register, functionName: 'arbiterAt', args: [BigInt(index), asOf] }),
    ),
  )
  return shortageAmong(chain, listed, { parties: [complainant, filer, respondent], terms, asOf })
}

interface Draw {
  parties: readonly Address[]
  terms: DeskTerms
  asOf: bigint
}

async function shortageAmong(
  chain: SmallChainReader,
  listed: readonly Address[],
  { parties, terms, asOf }: Draw,
): Promise<Shortage | null> {
  const { register } = grievanceContracts(chain)
  const topics = parties.map(party => pad(party))
  let free = 0
  for (const arbiter of listed) {
    if (parties.some(party => isAddressEqual(party, arbiter))) continue
    const args = [arbiter, terms.leastLevel, topics, asOf] as const
    if (await chain.client.readContract({ ...register, functionName: 'isFreeAt', args })) free++
    if (free === terms.panelSize) return null
  }
  return { free, needed: terms.panelSize }
}
