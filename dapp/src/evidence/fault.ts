import type { DisputeReport } from '@nexus/governance/disputes/report'

/** The key of the sentence on the bonds of signers who were found at fault. */
export function faultKey({ slashed, canBeAccused }: DisputeReport) {
  if (slashed.length > 0) return 'ruling.slashed'
  return canBeAccused ? 'ruling.at-fault' : 'ruling.no-bond'
}
