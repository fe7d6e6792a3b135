import { type Asset, assetAt, baseUnitsText } from '@nexus/actions/asset'
import type { FieldTexts } from '@nexus/actions/fields'
import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { findSold } from '@nexus/cover/legacy/sold'
import { coverIdsOf, isCoverId, poolIdOf, tokenIdText, viewOfferPool } from '@nexus/cover/onchain/pools/read'
import { grievanceAssets } from '@nexus/governance/grievance/accounts'
import { subjectKinds } from '@nexus/governance/grievance/case'
import { grievanceContracts } from '@nexus/governance/grievance/contracts'
import { sellerOf } from '@nexus/governance/grievance/seller'
import { deskTerms } from '@nexus/governance/grievance/terms'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError, NexusError } from '@nexus/kit/errors'
import { isNexusError } from '@nexus/lib/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, maxUint256, toHex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { isList } from '../cover/is-list.ts'
import type { Draft } from './draft.ts'
import { hashOf, type Sealed } from './sealed.ts'

export interface Desk {
  /** The token of deposits and compensation. */
  asset: Asset
  depositAssets: bigint
  appealAssets: bigint
  mostAssets: bigint
}

/** The cost of a complaint, and the highest amount that it can ask for. */
export async function readDesk(suite: Suite): Promise<Desk> {
  const [{ asset }, { terms }] = await Promise.all([grievanceAssets(suite), deskTerms(suite)])
  return {
    asset: await assetAt(suite, asset),
    ...{ depositAssets: terms.bondAssets, appealAssets: terms.appealBondAssets, mostAssets: terms.mostClaimAssets },
  }
}

/** Who is behind a cover. For transactions: pages do not show who holds it. */
export interface Parties {
  /** Null where nobody can be named: many households share the cover, or it was cancelled. */
  holder: Address | null
  isShared: boolean
  /** Null where the chain does not tell. */
  seller: Address | null
}

/** @throws NexusError `no-such-policy` */
export async function readParties(suite: Suite, cover: string): Promise<Parties> {
  const { client } = suite
  const policyId = BigInt(cover)
  const noCover = inputError('no-such-policy', `there is no cover ${cover}`)
  if (policyId > maxUint256) throw noCover
  const sold = await findSold(suite, policyId)
  if (!sold && suite.manifest.contracts?.['CoverPools'] && isCoverId(policyId)) {
    // many people hold such a cover; its pool answers for it
    const coverId = tokenIdText(policyId)
    const pool = await viewOfferPool(suite, poolIdOf(coverId)).catch(error => {
      throw isNexusError(error, 'no-such-pool') ? noCover : error
    })
    if (coverIdsOf(pool).includes(coverId)) return { holder: null, isShared: false, seller: pool.manager }
  }
  if (!sold) throw noCover
  const book = { address: sold.book, abi: coverBookAbi } as const
  const [holder, seller] = await Promise.all([
    client.readContract({ ...book, functionName: 'ownerOf', args: [policyId] }).catch(() => null),
    sellerOf(suite, policyId).catch(error => {
      if (error instanceof NexusError) return null
      throw error
    }),
  ])
  const isShared = holder !== null && (await isList(client, holder))
  return { holder: isShared ? null : holder, isShared, seller }
}

export interface Found {
  caseId: bigint
  claimHash: Hex
  /** The number of the cover it is about; null where it is about something else. */
  cover: string | null
}

/** All complaints, newest first. */
export async function findComplaints(suite: Suite): Promise<Found[]> {
  const { client, chain } = suite
  const range = { ...grievanceContracts(suite).rail, fromBlock: chain.firstBlock, strict: true } as const
  const [opened, claims] = await Promise.all([
    readEvents(client, { ...range, eventName: 'CaseOpened' }),
    readEvents(client, { ...range, eventName: 'CaseClaim' }),
  ])
  return claims
    .map(({ args: { caseId, claimHash } }) => {
      const subject = opened.find(({ args }) => args.caseId === caseId)?.args
      const isCover = subject && subjectKinds[subject.subjectKind] === 'policy'
      return { caseId, claimHash, cover: isCover ? `${BigInt(subject.subjectId)}` : null }
    })
    .toReversed()
}

/** The complaint that was filed with these words; null while there is none. */
export const filedWith = async (suite: Suite, claim: Sealed): Promise<bigint | null> =>
  (await findComplaints(suite)).find(({ claimHash }) => claimHash === hashOf(claim))?.caseId ?? null

/** The fields of the action that files a draft. */
export function filingTexts(
  { cover, amount, claim }: Draft & { claim: Sealed },
  { decimals }: Pick<Asset, 'decimals'>,
  parties: { complainant: Address; respondent: Address },
): FieldTexts {
  const assets = scaleDecimal(amount, decimals)
  return {
    ...parties,
    claimHash: hashOf(claim),
    compensation: assets > 0n ? baseUnitsText(assets) : '',
    subjectKind: 'policy',
    subjectId: toHex(BigInt(cover), { size: 32 }),
  }
}
