/** The terms of a pool, as the event `PoolOpened` logs them. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import {
  type Address,
  decodeAbiParameters,
  encodeAbiParameters,
  getAbiItem,
  type Hex,
  keccak256,
  slice,
  zeroAddress,
  zeroHash,
} from 'viem'

/** In the order of the contract's `ShareKind`. */
export const shareKinds = ['commission', 'operators', 'rail', 'author'] as const

/** A share of the earned premium that does not go to depositors. */
export interface PremiumShare {
  /** A label. The contract treats all kinds alike. */
  kind: (typeof shareKinds)[number]
  /** Its first holder. Shares are tokens, and can change hands. */
  account: Address
  bps: number
}

/** `Offer` and `OfferDetails` of ICoverPools.sol. */
export interface OfferTerms {
  /** As offered: a fallback may have replaced it since. */
  productId: Hex
  from: number
  to: number
  waitingSeconds: number
  premiumPpm: number
  cancelFeeBps: number
  maxBps: number
  documentHash: Hex | null
  sponsor: Address | null
  subsidyBps: number
}

/** `PoolTerms` and `PoolDetails` of ICoverPools.sol. */
export interface PoolTerms {
  asset: Address
  manager: Address
  isManagerSeller: boolean
  startsAt: number
  seniorPerJunior: number
  juniorPremiumPercent: number
  /** The operators' bonds that limit the pool, if any do. */
  bonds: Address | null
  /** 0: there is no limit. */
  maxBondPercent: number
  paysDuringDispute: boolean
  shares: PremiumShare[]
  offers: OfferTerms[]
}

const openInputs = getAbiItem({ abi: coverPoolsAbi, name: 'open' }).inputs
const openPoolInputs = getAbiItem({ abi: coverPoolsAbi, name: 'openPool' }).inputs
const openWithinInputs = getAbiItem({ abi: coverPoolsAbi, name: 'openWithin' }).inputs

const NO_DETAILS = { bonds: zeroAddress, maxBondPercent: 0, paysDuringDispute: false, shares: [], offers: [] } as const

const unlessZero = <T extends Hex>(value: T): T | null => (BigInt(value) === 0n ? null : value)

/** Decodes `PoolOpened.terms` of either version, whichever function opened the pool. */
export function decodePoolTerms(encoded: Hex): PoolTerms {
  const [terms, details] = decodeArguments(encoded)
  return {
    ...terms,
    bonds: unlessZero(details.bonds),
    maxBondPercent: details.maxBondPercent,
    paysDuringDispute: details.paysDuringDispute,
    shares: details.shares.map(({ kind, account, bps }) => ({ kind: shareKindAt(kind), account, bps })),
    offers: terms.offers.map((offer, index) => {
      const { documentHash = zeroHash, sponsor = zeroAddress, subsidyBps = 0 } = details.offers[index] ?? {}
      return { ...offer, documentHash: unlessZero(documentHash), sponsor: unlessZero(sponsor), subsidyBps }
    }),
  }
}

/** The first word is the offset of the terms, which follows from the number of arguments. */
function decodeArguments(encoded: Hex) {
  const offset = BigInt(slice(encoded, 0, 32))
  if (offset === 32n) return [decodeAbiParameters(openInputs, encoded)[0], NO_DETAILS] as const
  if (offset === 64n) return decodeAbiParameters(openPoolInputs, encoded)
  if (offset !== 96n) throw new Error(`unknown encoding of a pool's terms: its first word is ${offset}`)
  const [terms, bonds, maxBondPercent] = decodeAbiParameters(openWithinInputs, encoded)
  return [terms, { ...NO_DETAILS, bonds, maxBondPercent }] as const
}

function shareKindAt(index: number): PremiumShare['kind'] {
  const kind = shareKinds[index]
  if (!kind) throw new Error(`unknown kind ${index} of a premium share`)
  return kind
}

export interface OpeningCall {
  functionName: 'open' | 'openWithin' | 'openPool'
  args: readonly unknown[]
  /** The hash of the arguments, with room for the index of a token. */
  poolId: bigint
}

/** The call that opens a pool. Terms that the first version knows use its functions, so such a pool has the same ID in both versions. */
export function encodeOpening(pool: PoolTerms): OpeningCall {
  const { bonds, maxBondPercent, paysDuringDispute, shares, offers } = pool
  const call = (functionName: OpeningCall['functionName'], args: readonly unknown[], encoded: Hex) => ({
    functionName,
    args,
    poolId: BigInt(keccak256(encoded)) & ~0xffffn,
  })
  const terms = toTermsStruct(pool)
  if (paysDuringDispute || shares.length > 0 || offers.some(({ documentHash, sponsor }) => documentHash || sponsor)) {
    const details = {
      bonds: bonds ?? zeroAddress,
      maxBondPercent,
      paysDuringDispute,
      shares: shares.map(({ account, bps, kind }) => ({ account, bps, kind: shareKinds.indexOf(kind) })),
      offers: offers.map(({ documentHash, sponsor, subsidyBps }) => ({
        documentHash: documentHash ?? zeroHash,
        sponsor: sponsor ?? zeroAddress,
        subsidyBps,
      })),
    }
    return call('openPool', [terms, details], encodeAbiParameters(openPoolInputs, [terms, details]))
  }
  if (!bonds) return call('open', [terms], encodeAbiParameters(openInputs, [terms]))
  const args = [terms, bonds, maxBondPercent] as const
  return call('openWithin', args, encodeAbiParameters(openWithinInputs, args))
}

/** The struct `PoolTerms` alone, without the details. */
export function toTermsStruct(pool: PoolTerms) {
  const { asset, manager, isManagerSeller, startsAt, seniorPerJunior, juniorPremiumPercent } = pool
  const offers = pool.offers.map(({ documentHash: _hash, sponsor: _sponsor, subsidyBps: _bps, ...offer }) => offer)
  return { asset, manager, isManagerSeller, startsAt, seniorPerJunior, juniorPremiumPercent, offers }
}
