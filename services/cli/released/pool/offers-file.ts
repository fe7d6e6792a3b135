import { type ParsedPool, parsePool } from '@nexus/cover/onchain/pools/pool-file'
import { feedCatalogue } from '@nexus/cover/terms/feed-catalogue'
import { withPoolHints } from '../../src/pool/hints.ts'
import { readPoolFile } from '../../src/pool/pool-file.ts'
import type { Network } from '../../src/shared/network.ts'

export type { PlannedOffer } from '@nexus/cover/onchain/pools/pool-file'

export interface OffersFile {
  terms: Omit<ParsedPool['terms'], 'offers'> & { offers: readonly object[] }
  offers: ParsedPool['offers']
  complaintBond: string | undefined
  maxBondPercent: number | undefined
}

export async function readOffersFile(network: Network, file: string): Promise<OffersFile> {
  const pool = await readPoolFile(file)
  const { asset: _, ...parsed } = await withPoolHints(
    () => parsePool(network, pool, { catalogue: feedCatalogue() }),
    file,
  )
  return parsed
}
