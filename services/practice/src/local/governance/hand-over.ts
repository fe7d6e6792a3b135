import { type Manifest, writeManifest } from '@nexus/chain/manifest'
import type { ConditionView } from '@nexus/governance/conditions'
import { type Established, establishNvm } from '@nexus/governance/establish'
import { handOverTo } from '@nexus/governance/hand-over'
import type { Powers } from '@nexus/governance/powers/powers'
import { DAY } from '@nexus/kit/time'
import type { Wiring } from '@nexus/runtime/chain/create2'
import type { Hex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { accounts } from '../accounts.ts'
import { USD } from '../scenario.ts'
import type { GovernanceDeps } from './deps.ts'

const YEAR = 365 * DAY
export const BOND = 500n * USD

const formerHolders = [
  { name: 'whoever deployed it', address: accounts.deployer.address, abi: [] },
  { name: 'whoever governed before', address: accounts.governor.address, abi: [] },
]

/** Six seats in a Safe, every power with it, and nothing left to whoever deployed the suite. */
export async function handOver({
  rpc,
  manifest,
  layout,
  clock,
}: Pick<GovernanceDeps, 'rpc' | 'manifest' | 'layout' | 'clock'>): Promise<{
  established: Established
  /** With whom the powers are now. */
  manifest: Manifest
  disputeBond: Hex
  powers: Powers
  conditions: ConditionView[]
}> {
  const wiring: Wiring = { client: rpc.client, wallet: rpc.walletOf(accounts.deployer) }
  const [asset] = Object.values(manifest.assets)
  if (!asset) throw new Error('the manifest lacks an asset')
  const now = await clock.nowSeconds()
  const handed = await handOverTo({
    ...{ wiring, manifest, formerHolders, bond: { asset, assets: BOND } },
    establish: calls =>
      establishNvm({
        ...wiring,
        seats: accounts.seats.map(({ privateKey }) => ({ owner: privateKeyToAccount(privateKey) })),
        // one term ends after the other, so that there are always seats to renew them
        termEndsAt: accounts.seats.map((_, seat) => now + 2 * YEAR + seat * 60 * DAY),
        calls,
      }),
  })
  writeManifest(layout.manifest, handed.manifest)
  const { disputeBond } = handed
  if (!disputeBond) throw new Error('the manifest has no bond for disputes')
  return { ...handed, disputeBond }
}
