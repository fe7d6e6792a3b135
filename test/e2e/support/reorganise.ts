import { readFileSync, writeFileSync } from 'node:fs'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import type { Supervised } from '@nexus/practice/local/supervisor'

/** Changes the blocks that the local chain has made. The journal has one line for each, from block 1 on. */
async function rewrite(chain: Supervised, journal: string, change: (blocks: string[]) => string[]): Promise<void> {
  await chain.kill9({ stayDown: true })
  const blocks = readFileSync(journal, 'utf8').split('\n').slice(0, -1)
  writeFileSync(
    journal,
    change(blocks)
      .map(block => `${block}\n`)
      .join(''),
  )
  await chain.start()
}

/** Takes back a block of the local chain and all after it, with their transactions. */
export const takeBack = (chain: Supervised, journal: string, block: bigint) =>
  rewrite(chain, journal, blocks => blocks.slice(0, Number(block) - 1))

/** Makes a block now and then, so that transactions get confirmations. */
export function keepMining({ request }: LocalRpc, everyMs: number): { stop(): void } {
  const timer = setInterval(() => request('evm_mine').catch(() => undefined), everyMs) // the chain may be restarting
  return { stop: () => clearInterval(timer) }
}
