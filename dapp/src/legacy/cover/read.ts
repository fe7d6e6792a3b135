import { type Asset, assetAt } from '@nexus/actions/asset'
import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import type { PolicyStatus } from '@nexus/chain/states'
import { findSold, type Published, type Sold, settlementsIn } from '@nexus/cover/legacy/sold'
import { combinedAssets } from '@nexus/cover/terms/covers/formula'
import type { Terms } from '@nexus/cover/terms/terms'
import { inputError } from '@nexus/kit/errors'
import { paidAssetsOf, payoutAt } from '@nexus/kit/formula'
import type { Address, Hex } from 'viem'
import type { Suite } from '../../chain/open.ts'
import { type CoverPart, feedOf, readSoFar } from '../../cover/read.ts'

export interface Cover {
  policyId: bigint
  status: PolicyStatus
  asset: Asset
  assetAddress: Address
  paidAssets: bigint
  /** Paid to the holder who cancels the cover now; 0 where that is not possible. */
  refundAssets: bigint
  /** Unix seconds, of the block that all of this was read at. */
  now: number
  parts: readonly CoverPart[]
  /** The payout on the results so far; null without any. A reading of a part of the time is no result. */
  todayAssets: bigint | null
  /** The most it can pay. */
  coverAssets: bigint
  /** Transactions that settled it. */
  payouts: readonly Hex[]
}

/** @throws NexusError `no-such-policy` */
export async function readCover(suite: Suite, id: string): Promise<Cover> {
  const { client } = suite
  const policyId = /^[1-9]\d{0,77}$/.test(id) ? BigInt(id) : 0n
  const sold = policyId > 0n && policyId < 2n ** 256n ? await findSold(suite, policyId) : null
  if (!sold) throw inputError('no-such-policy', `there is no cover ${id}`)
  const { timestamp } = await client.getBlock()
  const parts = await Promise.all(
    sold.parts.map(async (part): Promise<CoverPart> => {
      const [feed, reading] = await Promise.all([feedOf(suite, part.terms.feedId), readSoFar(suite, part.terms)])
      return { ...part, feed, reading }
    }),
  )
  const [first] = parts
  if (!first) throw inputError('no-such-policy', `cover ${id} has no parts`)
  const pays = (all: readonly { terms: Terms; assets: bigint }[]) => paysTogether(sold, all)
  const today = parts.map(({ terms, formula, reading }) => ({
    terms,
    assets: reading?.isWhole
      ? paidAssetsOf(terms.coverAssets, payoutAt(formula, reading.value).payoutWad, formula.rounding)
      : 0n,
  }))
  return {
    policyId,
    status: sold.status,
    paidAssets: sold.paidAssets,
    now: Number(timestamp),
    parts,
    asset: await assetAt(suite, first.terms.asset),
    assetAddress: first.terms.asset,
    refundAssets: await refundOf(suite, policyId, sold),
    todayAssets: parts.some(({ reading }) => reading?.isWhole) ? pays(today) : null,
    coverAssets: pays(parts.map(({ terms }) => ({ terms, assets: terms.coverAssets }))),
    payouts: [...new Set((await settlementsIn(suite, { policyId })).map(({ transactionHash }) => transactionHash))],
  }
}

/** Only covers of several parts can be cancelled. */
const refundOf = async ({ client }: Suite, policyId: bigint, { limits, status, book }: Sold): Promise<bigint> =>
  limits && status === 'active'
    ? client.readContract({ address: book, abi: coverBookAbi, functionName: 'refundOf', args: [policyId] })
    : 0n

/** The payout of all parts together, when each of them makes so much due. */
const paysTogether = ({ limits }: Published, all: readonly { terms: Terms; assets: bigint }[]): bigint =>
  limits
    ? combinedAssets(
        limits,
        all.map(({ terms, assets }) => ({ from: terms.from, assets })),
      )
    : (all[0]?.assets ?? 0n)
