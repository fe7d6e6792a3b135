import { inputError, tryAgainError } from '@nexus/kit/errors'
import { isDevelopmentChain } from '@nexus/runtime/chain/chain'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import { localRpc } from '../local/rpc.ts'

const POLL_MS = 500
const WAY_OUT = "for the machine's clock, unset NEXUS_PRACTICE"

/**
 * A clock that jumps with the world's chain. Between blocks, and while the world is stopped, it runs on by itself.
 * @throws NexusError `chain-unavailable`, `usage`
 */
export async function followWorldClock(rpcUrl: string): Promise<Clock> {
  const { request } = localRpc(rpcUrl)
  const chainId = await request('eth_chainId').catch(() => {
    throw tryAgainError('chain-unavailable', `the practice world does not answer: run \`nexus up --world\`; ${WAY_OUT}`)
  })
  if (!isDevelopmentChain(Number(chainId)))
    throw inputError('usage', `NEXUS_RPC leads to chain ${Number(chainId)}, which is no practice world: ${WAY_OUT}`)
  let aheadMs = Number.NEGATIVE_INFINITY
  async function look(): Promise<void> {
    const chainMs = 1_000 * (await chainClock(request).nowSeconds())
    aheadMs = Math.max(aheadMs, chainMs - performance.now())
  }
  const lookLater = (): void => void setTimeout(() => look().then(lookLater, lookLater), POLL_MS).unref()
  await look()
  lookLater()
  return { sleep: systemClock.sleep, nowMs: () => Math.round(performance.now() + aheadMs) }
}
