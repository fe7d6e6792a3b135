import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { NexusError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { type CoverDescription, describeCover } from './describe-cover.ts'
import { coverPoolsOf, isCoverId, poolHoldings, tokenIdText } from './read.ts'

/** One holder's part of a cover. */
export interface CoverHolding {
  holder: Address
  sumInsuredAssets: bigint
  /** Payouts, refunds and compensation that the holder can collect now. */
  collectableAssets: bigint
}

export async function readCoverHolding(network: Readable, coverId: Hex, holder: Address): Promise<CoverHolding> {
  const [holding] = await poolHoldings(network, holder, [coverId])
  if (!holding) throw new Error(`no holding was read for ${coverId}`)
  return { holder, sumInsuredAssets: holding.units, collectableAssets: holding.collectableAssets }
}

export interface HeldCovers {
  /** The cover that the holder got last comes first. */
  covers: (CoverDescription & { holding: CoverHolding })[]
  /** Covers that could not be described. Anyone can give an account a cover in a broken token; it must not hide the others. */
  unreadable: { coverId: Hex; code: string; message: string }[]
}

/** The covers that an account holds or can collect from, whether it bought them or was given them. */
export async function describeHeldCovers(network: Readable, holder: Address): Promise<HeldCovers> {
  const held: HeldCovers = { covers: [], unreadable: [] }
  for (const coverId of (await readReceivedTokens(network, holder)).filter(id => isCoverId(BigInt(id)))) {
    const holding = await readCoverHolding(network, coverId, holder)
    if (holding.sumInsuredAssets === 0n && holding.collectableAssets === 0n) continue
    try {
      held.covers.push({ ...(await describeCover(network, coverId)), holding })
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      held.unreadable.push({ coverId, code: error.code, message: error.message })
    }
  }
  return held
}

/** Covers, capital and premium shares that an account ever got, the newest first. */
export async function readReceivedTokens({ client, manifest }: Readable, to: Address): Promise<Hex[]> {
  const range = {
    ...coverPoolsOf(manifest),
    args: { to },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const
  const transfers = await withChainErrors(() =>
    Promise.all([
      readEvents(client, { ...range, eventName: 'TransferSingle' }),
      readEvents(client, { ...range, eventName: 'TransferBatch' }),
    ]),
  )
  const ids = transfers
    .flat()
    .sort((a, b) => Number(b.blockNumber - a.blockNumber) || b.logIndex - a.logIndex)
    .flatMap(({ args }) => ('ids' in args ? args.ids : [args.id]))
  return [...new Set(ids)].map(tokenIdText)
}
