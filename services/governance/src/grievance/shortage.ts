import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { type Address, isAddressEqual, pad } from 'viem'
import { readUnheardAppeal, unheardAppealText } from './appeal.ts'
import { caseTerms, listArbiters } from './case.ts'
import { grievanceContracts } from './contracts.ts'
import { MAX_DEALT } from './draw.ts'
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
  const draw = await drawNow(chain, parties)
  return shortageIn(chain, draw, draw.terms.panelSize)
}

/** For the first panel of a case. It draws only from those who were listed when the case was opened. */
export async function shortageOf(chain: SmallChainReader, caseId: bigint): Promise<Shortage | null> {
  const draw = await drawOf(chain, caseId)
  return draw && shortageIn(chain, draw, draw.terms.panelSize)
}

/** Says that an appeal could not be heard in a case between these parties that is opened now. Null if it could. */
export async function appealWarningNow(chain: SmallChainReader, parties: readonly Address[]): Promise<string | null> {
  return appealWarning(chain, await drawNow(chain, parties))
}

/** Says that an appeal in this case cannot be heard. Null if it can, or if only the draw can tell. */
export async function appealWarningOf(chain: SmallChainReader, caseId: bigint): Promise<string | null> {
  const draw = await drawOf(chain, caseId)
  return draw && appealWarning(chain, draw)
}

/** No arbiter sits on both panels. */
async function appealWarning(chain: SmallChainReader, draw: Draw): Promise<string | null> {
  const { panelSize, appealPanelSize } = draw.terms
  const shortage = await shortageIn(chain, draw, panelSize + appealPanelSize)
  if (!shortage) return null
  const others = Math.max(0, shortage.free - panelSize)
  const result = unheardAppealText[await readUnheardAppeal(chain)]
  return `an appeal needs ${appealPanelSize} other arbiters, and ${others} can be drawn. If somebody appeals, ${result}`
}

async function drawNow(chain: SmallChainReader, parties: readonly Address[]): Promise<Draw> {
  const [{ terms }, arbiters, head] = await Promise.all([
    deskTerms(chain),
    listArbiters(chain),
    chain.client.getBlock(),
  ])
  const listed = arbiters.filter(one => one.listed).map(one => one.arbiter)
  return { listed, parties, terms, asOf: head.timestamp - 1n }
}

/** Null if the draw sees a random part of a longer list: its result is not known yet. */
async function drawOf(chain: SmallChainReader, caseId: bigint): Promise<Draw | null> {
  const { client } = chain
  const { rail, register } = grievanceContracts(chain)
  const [{ complainant, filer, respondent, filedAt }, terms] = await Promise.all([
    client.readContract({ ...rail, functionName: 'grievanceOf', args: [caseId] }),
    caseTerms(chain, caseId),
  ])
  const asOf = BigInt(filedAt - 1)
  const count = await client.readContract({ ...register, functionName: 'countAt', args: [asOf] })
  if (count > MAX_DEALT) return null
  const listed = await Promise.all(
    Array.from({ length: Number(count) }, (_, index) =>
      client.readContract({ ...register, functionName: 'arbiterAt', args: [BigInt(index), asOf] }),
    ),
  )
  return { listed, parties: [complainant, filer, respondent], terms, asOf }
}

interface Draw {
  listed: readonly Address[]
  parties: readonly Address[]
  terms: DeskTerms
  asOf: bigint
}

async function shortageIn(
  chain: SmallChainReader,
  { listed, parties, terms, asOf }: Draw,
  needed: number,
): Promise<Shortage | null> {
  const { register } = grievanceContracts(chain)
  const topics = parties.map(party => pad(party))
  let free = 0
  for (const arbiter of listed) {
    if (parties.some(party => isAddressEqual(party, arbiter))) continue
    const args = [arbiter, terms.leastLevel, topics, asOf] as const
    if (await chain.client.readContract({ ...register, functionName: 'isFreeAt', args })) free++
    if (free === needed) return null
  }
  return { free, needed }
}
