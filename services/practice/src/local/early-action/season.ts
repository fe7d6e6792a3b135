import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { parseUtcSeconds } from '@nexus/kit/time'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { accounts } from '../accounts.ts'
import { amount, testToken } from '../faucet.ts'
import type { NetworkDeps } from '../network.ts'
import { BEFORE_OPERATORS, openShell, type Sent } from '../shell.ts'
import { ASSET } from '../suite.ts'

/** A phase of the plan, with the account that its payees share. */
export interface Phase {
  name: string
  feedId: Hex
  assets: bigint
  holder: Hex
}

/**
 * The donor opens the pool of a season, pays the budgets into it and buys a cover for each phase, as docs/how-to/early-action.md says.
 * @param planFile as commands name it
 * @returns the IDs of the covers
 */
export async function buySeason(
  deps: NetworkDeps,
  planFile: string,
  year: number,
  phases: readonly Phase[],
): Promise<bigint[]> {
  const { sponsor: donor } = accounts
  const shell = openShell(deps)
  const { folder } = await shell.run<{ folder: string }>(`plan pool ${planFile}`, {
    year,
    asset: ASSET,
    manager: donor.address,
  })
  const poolFile = path.join(folder, 'pool.json')
  const { poolId } = (await shell.send<Sent<{ poolId: Hex }>>(donor, `pool create ${poolFile}`, BEFORE_OPERATORS))
    .effects
  const total = phases.reduce((sum, { assets }) => sum + assets, 0n)
  await testToken(deps).mint(donor.address, total)
  await shell.send(donor, `pool deposit ${poolId}`, { amount: amount(total) })

  const { startsAt }: { startsAt: string } = JSON.parse(readFileSync(path.join(deps.layout.root, poolFile), 'utf8'))
  await chainClock(deps.rpc.request).moveTo(parseUtcSeconds(startsAt))
  const covers: bigint[] = []
  for (const [offer, { assets, holder }] of phases.entries()) {
    const { effects } = await shell.send<Sent<{ coverId: Hex }>>(donor, `pool buy ${poolId}`, {
      offer,
      amount: amount(assets),
      holder,
      ...BEFORE_OPERATORS,
    })
    covers.push(BigInt(effects.coverId))
  }
  return covers
}
