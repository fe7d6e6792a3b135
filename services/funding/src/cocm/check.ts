/** Recomputes the match of a COCM round, and compares it with the teller's post. Teller, guard and strangers all do it here. */
import { inputError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Difference, tallyDifferences } from '../chain/forecast.ts'
import type { RoundOnChain } from '../chain/round.ts'
import { inputOfRound } from './input.ts'
import { type ComputeCocm, matchCocm } from './match.ts'

/** @throws NexusError `not-cocm` */
export function requireCocm({ address, terms: { posting, variant }, cocm }: RoundOnChain) {
  if (posting && cocm) return { ...posting, ...cocm }
  throw inputError(
    'not-cocm',
    `round ${address} is ${variant}, and has no teller: \`nexus round show\` checks its match`,
    {
      round: address,
    },
  )
}

/**
 * Computes the amounts that the teller must post. It refuses if gifts can still change, or if the endpoint has lost some.
 * @throws NexusError `not-cocm`, `cancelled`, `too-early`, `differs`
 */
export async function computeFinalMatch(round: RoundOnChain, compute: ComputeCocm = matchCocm): Promise<bigint[]> {
  const { address, status, timestamp, terms } = round
  requireCocm(round)
  if (status === 'cancelled') throw verificationError('cancelled', 'the round was cancelled', { round: address })
  if (timestamp < terms.reviewUntil)
    throw tryAgainError(
      'too-early',
      `the match can change until the review ends at ${formatUtcSeconds(terms.reviewUntil)}: \`nexus round show\` estimates it`,
    )
  const differences = tallyDifferences(round)
  if (differences.length > 0)
    throw verificationError(
      'differs',
      "the endpoint's events do not add up to the round's totals: use another endpoint",
      {
        differences,
      },
    )
  return compute(inputOfRound(round))
}

/** The projects for which a post has another amount than the computed one. */
export const comparePost = (computed: readonly bigint[], posted: readonly bigint[]): Difference[] =>
  computed.flatMap((own, projectId) => {
    const onChain = posted[projectId] ?? 0n
    return own === onChain ? [] : [{ projectId, what: 'matched' as const, computed: own, onChain }]
  })
