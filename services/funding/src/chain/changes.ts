import { requireNoLockRisk } from '@nexus/actions/lock-risk'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { type Address, isAddressEqual } from 'viem'
import type { GiftWish } from './gift.ts'
import type { RoundsOnChain, RoundTerms } from './terms.ts'

/** The cost and the refund of a change of gifts, by token. */
export interface Change {
  token: number
  /** To be paid, after what comes back of the same money. */
  due: bigint
  back: bigint
}

/** The earlier amount of each gift, as the chain has it. */
export async function giftsBefore(
  { client }: Pick<RoundsOnChain, 'client'>,
  round: Address,
  contributor: Address,
  gifts: readonly GiftWish[],
) {
  return Promise.all(
    gifts.map(async gift => {
      const [assets, payer] = await client.readContract({
        ...{ address: round, abi: quadraticRoundAbi, functionName: 'giftOf' },
        args: [gift.projectId, contributor, gift.token],
      } as const)
      return { ...gift, before: assets, payer }
    }),
  )
}

/** A donation can always be lowered. @throws Refusal `overlong-round`, `unknown-results` */
export function checkRises(terms: RoundTerms, gifts: readonly (GiftWish & { before: bigint })[]): void {
  if (gifts.some(({ assets, before }) => assets > before)) requireNoLockRisk(terms)
}

export function changesOf(
  gifts: readonly (GiftWish & { before: bigint; payer: Address })[],
  { contributor, payer }: { contributor: Address; payer: Address },
): Change[] {
  const changes = new Map<number, Change>()
  for (const { token, assets, before, payer: paidBefore } of gifts) {
    const change = changes.get(token) ?? { token, due: 0n, back: 0n }
    changes.set(token, change)
    if (assets > before) change.due += assets - before
    // what another paid is owed to that one, and does not come back to the contributor
    else if (paidBefore === contributor) change.back += before - assets
  }
  return [...changes.values()].map(change => {
    const { token, due, back } = change
    if (contributor !== payer) return change
    return due > back ? { token, due: due - back, back: 0n } : { token, due: 0n, back: back - due }
  })
}

/** A part of a donation that is taken back, and that another account had paid: a sponsor, or the donor's lost wallet. */
export interface OwedToPayer {
  token: number
  payer: Address
  assets: bigint
}

export const listOwedToPayers = (
  gifts: readonly (GiftWish & { before: bigint; payer: Address })[],
  contributor: Address,
): OwedToPayer[] =>
  gifts.flatMap(({ token, assets, before, payer }) =>
    assets < before && !isAddressEqual(payer, contributor) ? { token, payer, assets: before - assets } : [],
  )
