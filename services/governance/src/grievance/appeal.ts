import { unlessRefused } from '@nexus/actions/unless-refused'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { grievanceContracts } from './contracts.ts'

/** What an appeal that no panel hears does to the case. */
export type UnheardAppeal = 'keeps-unanimous' | 'lapses' | 'confirms'

/** Contracts of the first three releases confirm the first ruling. In the fourth, all of it lapses. Their functions tell them apart. */
export async function readUnheardAppeal(chain: SmallChainReader): Promise<UnheardAppeal> {
  const { rail, panels } = grievanceContracts(chain)
  const award = await unlessRefused(() =>
    chain.client.readContract({ ...panels, functionName: 'unanimousAwardOf', args: [0n] }),
  )
  if ('value' in award) return 'keeps-unanimous'
  const answer = await unlessRefused(() =>
    chain.client.readContract({ ...rail, functionName: 'RESERVE_PERIOD_SECONDS' }),
  )
  return 'value' in answer ? 'lapses' : 'confirms'
}

/** Follows words such as "if the appeal is not heard,". */
export const unheardAppealText: Record<UnheardAppeal, string> = {
  'keeps-unanimous':
    "the case ends without a ruling, and the bonds are returned, except that the respondent's own bond pays what all arbiters of the first panel awarded",
  lapses: 'the case ends without a ruling, and the bonds are returned',
  confirms: 'the first ruling becomes final',
}
