import { setTimeout as sleep } from 'node:timers/promises'
import type { PlainNode } from './plain-node.ts'

export const FINALITY_BLOCKS = 8
const TICK_MS = 250
const IDLE_TICKS = 16

/** Transactions become final within a second. An idle chain makes few blocks, because each costs every service work. */
export function startMiner(chain: PlainNode) {
  const countPending = async () => Number(((await chain.request('txpool_status')) as { pending: string }).pending)
  const mine = (blocks: number) => chain.request('anvil_mine', blocks, 0)
  let [isRunning, isHeld, busyAtMs, tick] = [true, false, performance.now(), Promise.resolve()]
  let quietTicks = 0
  async function step(): Promise<void> {
    if (isHeld) return
    if ((await countPending()) > 0) [quietTicks, busyAtMs] = [0, performance.now()]
    if (quietTicks < 3) await mine(3)
    else if (quietTicks % IDLE_TICKS === 0) await mine(1)
    quietTicks++
  }
  const running = (async () => {
    await chain.request('evm_setIntervalMining', 0)
    while (isRunning) {
      tick = step()
      await Promise.all([tick, sleep(TICK_MS)])
    }
  })()
  return {
    countPending,
    mine,
    /** Since the last transaction. */
    quietMs: () => performance.now() - busyAtMs,
    async hold(work: () => Promise<unknown>): Promise<void> {
      isHeld = true
      await tick
      await work()
      ;[isHeld, quietTicks] = [false, 0]
    },
    stop(): Promise<void> {
      isRunning = false
      return running
    },
  }
}
