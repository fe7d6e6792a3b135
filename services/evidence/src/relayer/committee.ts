import type { Hex } from '@nexus/kit/canonical'
import { firstToLead } from '@nexus/kit/report'
import type { Configuration } from '@nexus/runtime/evidence-registry/registry'

/**
 * Place of an operator in the order in which they may lead: 0 leads, k takes over after k silences. Undefined for an address that is not
 * in the committee.
 */
export function rankOf({ operators }: Pick<Configuration, 'operators'>, operator: Hex, feedId: Hex, sequence: number) {
  const index = operators.indexOf(operator)
  if (index < 0) return undefined
  const n = operators.length
  return (index - firstToLead(n, feedId, sequence) + n) % n
}

/** The operators in the order in which they may lead. */
export function leadersOf({ operators }: Pick<Configuration, 'operators'>, feedId: Hex, sequence: number): Hex[] {
  const first = operators.length === 0 ? 0 : firstToLead(operators.length, feedId, sequence)
  return [...operators.slice(first), ...operators.slice(0, first)]
}

/** The operators whose bits are set, in order. */
export const signersOf = ({ operators }: Pick<Configuration, 'operators'>, signers: number): Hex[] =>
  operators.filter((_, index) => (signers >>> index) & 1)
