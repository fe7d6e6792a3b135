import type { Manifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { toHex } from 'viem'
import { z } from 'zod'
import { address } from '../service/config.ts'

/** The fields of `chain` that name the contracts of covers. Their evidence is that of `chain.registry`. */
export const coverContractsSchema = z.strictObject({
  policyBook: address.optional(),
  /** Covers whose payout time decides. */
  covers: z.strictObject({ store: address, book: address }).optional(),
  /** The CoverPools contract. */
  coverPools: address.optional(),
  /** The CoverPools contract that `coverPools` has replaced, while it has open covers. */
  earlierCoverPools: address.optional(),
  /** Tokens whose balance shows whether a pool of `coverPools` was missed. Left out, those of all known pools. */
  assets: z.array(address).optional(),
})
export type CoverContracts = z.infer<typeof coverContractsSchema>

export type CoversManifest = Partial<Pick<Manifest, 'policyBook' | 'covers' | 'contracts' | 'assets'>>

export function coverContractsOf({ policyBook, covers, contracts, assets }: CoversManifest) {
  const coverPools = contracts?.['CoverPools']
  const earlierCoverPools = contracts?.['EarlierCoverPools']
  return {
    policyBook,
    covers,
    coverPools,
    ...(earlierCoverPools ? { earlierCoverPools } : {}),
    assets: coverPools && assets && Object.values(assets),
  }
}

/** The CoverPools contracts of a configuration, the older one first. */
export const poolContractsOf = ({ coverPools, earlierCoverPools }: CoverContracts): Hex[] => [
  ...new Set([earlierCoverPools, coverPools].filter(one => one !== undefined)),
]

/** As commands show it: the cover of a pool in hex, a policy of an earlier contract in decimal. */
export const coverIdText = (contracts: CoverContracts, contract: Hex, id: bigint): string =>
  poolContractsOf(contracts).includes(contract) ? toHex(id, { size: 32 }) : `${id}`
