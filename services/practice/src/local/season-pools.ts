import { DAY } from '@nexus/kit/time'
import type { ChainClock } from '@nexus/runtime/localchain/clock'
import { toHex } from 'viem'
import { type Account, accounts } from './accounts.ts'
import type { NetworkDeps } from './network.ts'
import type { Pool } from './pools.ts'
import { offerCovers } from './sales.ts'
import { type Cover, seconds } from './scenario.ts'
import { openShell } from './shell.ts'
import { sellCover } from './teller.ts'

const FUNDING_SECONDS = 14 * DAY

/**
 * One pool for each season of the story. The investors collect from each before they fund the next.
 * @param seasons the covers of each pool, in the order of their sales
 * @param deposits of each investor, in every pool
 */
export function seasonPools(
  deps: NetworkDeps & { clock: ChainClock },
  seasons: readonly (readonly Cover[])[],
  deposits: readonly bigint[],
) {
  const opened: Pool[] = []
  function current(): Pool {
    const pool = opened.at(-1)
    if (!pool) throw new Error('no pool is open yet')
    return pool
  }
  async function withdraw(): Promise<void> {
    for (const investor of accounts.depositors)
      await openShell(deps).send(investor, `pool collect ${toHex(current().poolId, { size: 32 })}`)
  }
  /** Always the newest. */
  const pool: Pool = {
    get poolId() {
      return current().poolId
    },
    deposit: (...args) => current().deposit(...args),
    buy: (...args) => current().buy(...args),
  }
  /** Opens and funds the pool of this cover, unless it is open. */
  async function offer(cover: Cover): Promise<void> {
    const covers = seasons[opened.length]
    if (!covers?.includes(cover)) return
    if (opened.length > 0) await withdraw()
    await deps.clock.moveTo(seconds(cover.boundAt) - FUNDING_SECONDS)
    opened.push(await offerCovers(deps, covers, seconds(cover.boundAt)))
    for (const [index, investor] of accounts.depositors.entries())
      await pool.deposit('junior', investor, deposits[index] ?? 0n)
  }
  const sell = (cover: Cover, holder: Account) => sellCover({ pool, offer, clock: deps.clock }, cover, holder)
  return { pool, opened, withdraw, offer, sell }
}
