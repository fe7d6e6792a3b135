/** What holders get if a disputed reading stands, or on another value. Duties, commands and pages all say it in these words. */
import type { Asset } from '@nexus/actions/asset'
import { payoutIf, readWhatIf, type WhatIf } from '@nexus/cover/onchain/pools/what-if'
import { amountValue, type Message } from '@nexus/kit/message'
import type { ReadItem } from '@nexus/runtime/alerts/watcher'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { type Hex, isAddressEqual } from 'viem'
import { readAssetOrUnits } from '../commons/asset.ts'
import { type CoverAtStake, listCoversAtStake, readPack } from './covers.ts'
import { say } from './messages.ts'

export interface PayoutAtStake extends CoverAtStake {
  unit: Asset
  /** Null if the cover's payout cannot be computed. */
  whatIf: WhatIf | null
}

/** Anyone can open pools on a feed, in a token of their own. So only so many covers are computed, and tokens named. */
const MAX_COVERS = 50
const MAX_TOKENS = 3

/** A failed read only leaves one cover's payout unknown, which `describePayout` says. */
const orUnknown: ReadItem = (_, read) => read().catch(() => undefined)

/** The covers in the network's own tokens come first, and of those the largest. */
export async function listPayoutsAtStake(
  chain: ChainReader,
  aepId: Hex,
  readItem = orUnknown,
): Promise<PayoutAtStake[]> {
  const isListed = ({ asset }: CoverAtStake) =>
    Object.values(chain.manifest.assets).some(at => isAddressEqual(at, asset))
  const covers = (await listCoversAtStake(chain, aepId)).sort(
    (a, b) => Number(isListed(b)) - Number(isListed(a)) || Number(b.soldAssets - a.soldAssets),
  )
  return Promise.all(
    covers.map(async (cover, rank) => {
      const [unit, whatIf] = await Promise.all([
        readAssetOrUnits(chain, cover.asset),
        rank < MAX_COVERS
          ? readItem(`the payout of cover ${cover.coverId}`, () => readWhatIf(chain, cover, aepId))
          : null,
      ])
      return { ...cover, unit, whatIf: whatIf ?? null }
    }),
  )
}

/** @param value of the reading, scaled by its feed's decimals */
export function describePayout(covers: readonly PayoutAtStake[], value: bigint): Message {
  const computed = covers.flatMap(({ unit, whatIf }) => (whatIf ? { unit, whatIf } : []))
  const tokens = [...Map.groupBy(computed, ({ unit }) => unit.address).values()].slice(0, MAX_TOKENS)
  const sentences = tokens.flatMap(same => {
    const sum = (assetsOf: (cover: WhatIf) => bigint) => same.reduce((all, { whatIf }) => all + assetsOf(whatIf), 0n)
    const unit = same[0]?.unit
    if (!unit) return []
    const paid = sum(cover => payoutIf(cover, value))
    const insured = amountValue(
      sum(cover => cover.soldAssets),
      unit,
    )
    return paid === 0n ? say('paysNothing', { insured }) : say('pays', { amount: amountValue(paid, unit), insured })
  })
  const stated = tokens.flat()
  if (stated.some(({ whatIf }) => whatIf.hasOtherReadings)) sentences.push(say('paysSoFar'))
  if (stated.length < covers.length) sentences.push(say('paysUnknown', { count: covers.length - stated.length }))
  const [first, ...others] = sentences
  return first ? others.reduce((all, second) => say('both', { first: all, second }), first) : say('paysNoCover')
}

/** What holders get on the reading as it was signed. */
export async function readSignedPayout(chain: ChainReader, aepId: Hex, readItem?: ReadItem): Promise<Message> {
  const [covers, [, { value }]] = await Promise.all([
    listPayoutsAtStake(chain, aepId, readItem),
    readPack(chain, aepId),
  ])
  return describePayout(covers, value)
}
