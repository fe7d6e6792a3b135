import { type Address, encodeAbiParameters, type Hex, keccak256 } from 'viem'

/** As in AwardKind. */
export const awardKinds = ['grant', 'stream', 'milestone', 'compensation'] as const
export type AwardKind = (typeof awardKinds)[number]

const [ADDRESS, HASH] = [{ type: 'address' }, { type: 'bytes32' }] as const

export const compensationIdOf = (awarder: Address, origin: Hex, asset: Address, to: Address): Hex =>
  keccak256(encodeAbiParameters([ADDRESS, HASH, ADDRESS, ADDRESS], [awarder, origin, asset, to]))

/** The shortest time between the end of a milestone's period and the deadline for its evidence. */
export const MIN_EVIDENCE_SECONDS = 180 * 86_400
