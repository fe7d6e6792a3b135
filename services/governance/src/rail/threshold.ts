/** The proposal threshold of a governor from before 0.5.0, which the quorum does not bound. */
import type { Rail } from '../contracts.ts'
import { hasVoteToken, MEMBER_DECIMALS } from './roster.ts'

/**
 * Returns the highest threshold that cannot lock the treasury. Members can leave until one is left, so that is one member's votes.
 * The holders of a vote token can fall silent, and a recovery then leaves the quorum to any holder. So there it is one base unit.
 */
export const maxSafeThresholdOf = (rail: Pick<Rail, 'votes' | 'membership'>): bigint =>
  hasVoteToken(rail) ? 1n : 10n ** BigInt(MEMBER_DECIMALS)
