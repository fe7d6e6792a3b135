/** An offer to settle. It travels in a link, as the words of a complaint do, until both sides have signed it. */
import type { Settlement } from '@nexus/governance/grievance/settlement'
import { type Hex, isHex } from 'viem'
import { hashOf, packSealed, type Sealed, unpackSealed } from './sealed.ts'

export interface Offer {
  assets: bigint
  apology: boolean
  /** Unix seconds, exclusive. */
  expiresAt: number
  words: Sealed
  byComplainant?: Hex | undefined
  byRespondent?: Hex | undefined
}

export const settlementOf = (caseId: bigint, { assets, apology, expiresAt, words }: Offer): Settlement => ({
  caseId,
  assets,
  apology,
  textHash: hashOf(words),
  expiresAt,
})

export const packOffer = ({
  assets,
  apology,
  expiresAt,
  byComplainant = '0x',
  byRespondent = '0x',
  words,
}: Offer): string => [assets, Number(apology), expiresAt, byComplainant, byRespondent, packSealed(words)].join('.')

/** Null for anything that `packOffer` did not write. */
export function unpackOffer(packed: string | null): Offer | null {
  const [, assets, apology, expiresAt, first, second, text = ''] =
    /^(\d{1,30})\.([01])\.(\d{1,11})\.(0x\w*)\.(0x\w*)\.([\w-]+)$/.exec(packed ?? '') ?? []
  const words = unpackSealed(text)
  if (!assets || !words) return null
  const [byComplainant, byRespondent] = [first, second].map(one => (isHex(one) && one !== '0x' ? one : undefined))
  return {
    assets: BigInt(assets),
    apology: apology === '1',
    expiresAt: Number(expiresAt),
    words,
    byComplainant,
    byRespondent,
  }
}
