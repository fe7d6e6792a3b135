import { type FetchedPack, fetchPack } from '@nexus/evidence/aep/open-pack'
import { verificationError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { keepOnce } from '../ui/read.ts'

/** The statement and the workbook share one download. A missing pack is an error, so that it is asked for again. */
export const requirePack = (relayers: readonly string[], aepId: Hex): Promise<FetchedPack> =>
  keepOnce(`required pack ${aepId}`, async () => {
    const pack = await fetchPack(relayers, aepId)
    if (!pack) throw verificationError('no-pack', `no store has the pack ${aepId}`, { aepId })
    return pack
  })
