/** How members become a committee that the registry accepts. Commands, deployments and browsers share it. */
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { leastQuorum } from '@nexus/kit/report'

export const MIN_OPERATORS = 4
export const MAX_OPERATORS = 31

export interface CommitteeMember {
  operator: Hex
  /** SHA-256 of the post-quantum key with which it signs receipts. */
  pqPublicKeyHash: Hex
}

/**
 * As `committeeIdOf` and `announce` take a committee: in the order of addresses, with the least quorum.
 * @param number tells it from other committees of the same members: its version, or its start in unix seconds
 * @throws NexusError `committee-size`
 */
export function committeeOf(members: readonly CommitteeMember[], number: number): [Hex[], Hex[], number, bigint] {
  const { length } = members
  if (length < MIN_OPERATORS || length > MAX_OPERATORS)
    throw inputError(
      'committee-size',
      `a committee has ${MIN_OPERATORS} to ${MAX_OPERATORS} operators, not ${length}: give the operator.json of each member`,
      { operators: length },
    )
  const sorted = members.toSorted((a, b) => (BigInt(a.operator) < BigInt(b.operator) ? -1 : 1))
  return [
    sorted.map(({ operator }) => operator),
    sorted.map(({ pqPublicKeyHash }) => pqPublicKeyHash),
    leastQuorum(length),
    BigInt(number),
  ]
}
