import { isDevelopmentChain } from '@nexus/runtime/chain/chain'
import type { Clock } from '@nexus/runtime/service/clock'

interface FollowedChain {
  chainId: number
  head(): { timestamp: number } | undefined
}

/**
 * The clock that dates what an operator fetches, and so ends the wait for a missing value. It is the machine's, except in the practice
 * world, whose publishers follow its chain.
 */
export function chooseSourceClock(machine: Clock, { chainId, head }: FollowedChain, env = process.env): Clock {
  if (env['NEXUS_PRACTICE'] !== 'on' || !isDevelopmentChain(chainId)) return machine
  return {
    sleep: machine.sleep,
    nowMs() {
      const block = head()
      return block ? block.timestamp * 1_000 : machine.nowMs()
    },
  }
}
