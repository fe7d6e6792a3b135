import { FOR_EVER } from '@nexus/cover/onchain/brake'
import { readEmergencies } from '@nexus/governance/emergencies'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'

export interface DecidedStop {
  /** Unix seconds. Null if it never ends. */
  until: number | null
  isInForce: boolean
}

/** The stops that a decision has made. */
export const readStopsOf = async (suite: Suite, decisionId: Hex): Promise<DecidedStop[]> =>
  (await readEmergencies(suite))
    .filter(stop => stop.decisionId === decisionId)
    .map(({ pausedUntil, state }) => ({
      until: pausedUntil === FOR_EVER ? null : pausedUntil,
      isInForce: state === 'paused',
    }))
