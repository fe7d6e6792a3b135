import { type Asset, assetAt } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import type { Manifest } from '@nexus/chain/manifest'
import { type PolicyStatus, policyStatusOf } from '@nexus/chain/states'
import { inputError } from '@nexus/kit/errors'
import { decodeFormula } from '@nexus/kit/formula'
import type { Address } from 'viem'
import { readClock, readHistory } from '../../onchain/history.ts'
import { type CountedResult, readWindow } from '../../terms/covers/counted.ts'
import { type AnchoredPack, certainFrom } from '../../terms/covers/expected.ts'
import { type CoverPart, type CoverTerms, coverOfStruct } from '../../terms/covers/terms.ts'
import { termsOfStruct } from '../../terms/terms.ts'
import { splitPolicyId } from '../policy/quote.ts'
import { coverOutlook, type Outlook, partOutlook } from './outlook.ts'

/** @throws NexusError `no-covers` */
export function coversOf({ covers }: Manifest): NonNullable<Manifest['covers']> {
  if (covers) return covers
  throw inputError('no-covers', 'this chain has no cover book: the manifest does not list one')
}

/** Cover terms that the store has, with their parts. */
export interface PublishedCover {
  terms: CoverTerms
  parts: readonly CoverPart[]
  /** How long the registry had been paused when the terms were published: deadlines are counted without pauses. */
  pausedSeconds: number
}

/** @param termsIndex the terms' place in the store */
export async function publishedCover({ client, manifest }: Readable, termsIndex: number): Promise<PublishedCover> {
  const store = { address: coversOf(manifest).store, abi: coverStoreAbi } as const
  const { terms, parts, formulas, pausedSeconds } = await withChainErrors(() =>
    client.readContract({ ...store, functionName: 'coverAt', args: [termsIndex] }),
  )
  return {
    terms: coverOfStruct(terms),
    parts: parts.map((struct, i) => ({
      terms: termsOfStruct(struct),
      formula: decodeFormula(formulas[i] ?? { header: 0n, words: [] }),
    })),
    pausedSeconds,
  }
}

/** A part with the evidence of its window. */
export interface PartView extends CoverPart {
  packs: readonly AnchoredPack[]
  reading: CountedResult
  outlook: Outlook
  /** Unix seconds: when its payout is certain, if nothing comes before. */
  certainFrom: number
}

/** A cover as the chain has it. */
export interface CoverView {
  policyId: bigint
  status: PolicyStatus
  /** Null once it was given back. */
  holder: Address | null
  pool: Address
  asset: Asset
  terms: CoverTerms
  parts: readonly PartView[]
  /** Unix seconds, of the last block. */
  now: number
  premiumAssets: bigint
  paidAssets: bigint
  /** Certain, and not paid yet. */
  dueAssets: bigint
  /** The most that can still be paid, with what is due. */
  leftAssets: bigint
  /** The refund for a cancellation now. */
  refundAssets: bigint
}

/** @throws NexusError `no-such-cover` */
export async function viewCover(network: Readable, policyId: bigint): Promise<CoverView> {
  const { client, manifest } = network
  const book = { address: coversOf(manifest).book, abi: coverBookAbi } as const
  const { pool } = splitPolicyId(policyId)
  const policy = await withChainErrors(() =>
    client.readContract({ ...book, functionName: 'policyOf', args: [policyId] }),
  )
  const status = policyStatusOf(policy.status)
  if (policy.termsIndex === 0)
    throw inputError('no-such-cover', `cover ${policyId} does not exist: no one has bought it. Check its ID`, {
      policyId,
      status,
    })
  const isActive = status === 'active'
  const [cover, holder, refundAssets, clock] = await withChainErrors(() =>
    Promise.all([
      publishedCover(network, policy.termsIndex),
      status === 'cancelled' ? null : client.readContract({ ...book, functionName: 'ownerOf', args: [policyId] }),
      isActive ? client.readContract({ ...book, functionName: 'refundOf', args: [policyId] }) : 0n,
      readClock(network),
    ]),
  )
  const { terms } = cover
  const parts = await Promise.all(
    cover.parts.map(async (part): Promise<PartView> => {
      const packs = await readHistory(network, part.terms)
      const window = {
        accepts: part.terms,
        deadline: part.terms.reportingDeadline - cover.pausedSeconds,
        challengeSeconds: clock.challengeSeconds,
      }
      const read = readWindow(window, packs, clock.runningTime)
      return {
        ...part,
        packs,
        reading: read,
        outlook: partOutlook(part, read),
        certainFrom: certainFrom(window, packs, clock),
      }
    }),
  )
  const outlook = coverOutlook(
    terms,
    parts,
    parts.map(part => part.reading),
  )
  const { paidAssets, premiumAssets } = policy
  return {
    policyId,
    status,
    holder,
    pool,
    terms,
    parts,
    now: clock.now,
    asset: await assetAt(network, parts[0]?.terms.asset ?? pool),
    premiumAssets,
    paidAssets,
    refundAssets,
    dueAssets: isActive ? outlook.dueAssets - paidAssets : 0n,
    leftAssets: isActive ? outlook.mostAssets - paidAssets : 0n,
  }
}
