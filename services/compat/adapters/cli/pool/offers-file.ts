import { type ParsedPool, parsePool } from '@nexus/cover/onchain/pools/pool-file'
import { toTermsStruct } from '@nexus/cover/onchain/pools/pool-terms'
import { feedCatalogue } from '@nexus/cover/terms/feed-catalogue'
import { withPoolHints } from '../../../../cli/src/pool/hints.ts'
import { readPoolFile } from '../../../../cli/src/pool/pool-file.ts'
import type { Network } from '../../../../cli/src/shared/network.ts'

export type PlannedOffer = Pick<ParsedPool['offers'][number], 'document' | 'product' | 'productId'>

export interface OffersFile {
  terms: Omit<ReturnType<typeof toTermsStruct>, 'offers'> & { offers: readonly object[] }
  offers: readonly PlannedOffer[]
  complaintBond: string | undefined
  maxBondPercent: number | undefined
}

/** Its callers use `publish`, `open` and `openWithin`, so it refuses a file that asks for more than those can do. */
export async function readOffersFile(network: Network, file: string): Promise<OffersFile> {
  const pool = await readPoolFile(file)
  const { terms, offers, complaintBond } = await withPoolHints(
    () => parsePool(network, pool, { catalogue: feedCatalogue(), version: 1 }),
    file,
  )
  return {
    terms: toTermsStruct(terms),
    offers: offers.map(({ document, product, productId }) => ({ document, product, productId })),
    complaintBond,
    maxBondPercent: terms.maxBondPercent || undefined,
  }
}
