/** The clock by which a provider's refusal waits for its confirmation. On a development chain, whose time can jump, it follows the chain. */
import { isDevelopmentChain } from '@nexus/runtime/chain/chain'

export interface ReportClock {
  /** Takes the time of the chain's newest block. */
  see(chainSeconds: number): void
  nowMs(): number
}

export function createReportClock(chainId: number, machineMs: () => number = Date.now): ReportClock {
  let aheadMs: number | undefined
  return {
    see(chainSeconds) {
      // An idle chain makes no blocks, and the wait must end all the same. So the clock only jumps forward.
      if (isDevelopmentChain(chainId))
        aheadMs = Math.max(aheadMs ?? Number.NEGATIVE_INFINITY, chainSeconds * 1_000 - machineMs())
    },
    nowMs: () => machineMs() + (aheadMs ?? 0),
  }
}
