/** Who decides in a round, and whether the reader is among them. */

import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { listRailFactories } from '@nexus/chain/generations'
import { hasRoundPower } from '@nexus/funding/actions/powers'
import { connect } from '@nexus/lib/connect'
import { findOwnBodies } from '@nexus/lib/duties/round-area'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, isAddressEqual } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useLive } from '../ui/live.tsx'
import { useOwnAccount } from '../wallet/account.ts'

/** An account that acts by the votes of others. */
export type Body =
  | { kind: 'nvm'; address: Address }
  | { kind: 'rail'; address: Address; railId: bigint; governor: Address; name: string }

/** How the reader can take a step: with her own wallet, by a proposal, or not at all. */
export type Way = 'self' | Body | null

export async function findBody({ client, chain, manifest }: Suite, address: Address): Promise<Body | null> {
  const safe = manifest.governance?.safe
  if (safe && isAddressEqual(address, safe)) return { kind: 'nvm', address }
  if (!manifest.rails) return null
  const [opened] = await readEvents(client, {
    address: listRailFactories(manifest.rails),
    abi: railFactoryAbi,
    eventName: 'RailOpened',
    args: { timelock: address },
    fromBlock: chain.firstBlock,
    strict: true,
  })
  return opened ? { ...opened.args, kind: 'rail', address } : null
}

export async function findWayAs(suite: Suite, account: Address, actor: Address): Promise<Way> {
  if (isAddressEqual(account, actor)) return 'self'
  const [own] = await findOwnBodies(await connect(suite.base, suite.manifest), account, [actor])
  return own ? findBody(suite, own) : null
}

export async function findPower(
  suite: Suite,
  account: Address,
  name: Parameters<typeof hasRoundPower>[2],
): Promise<Way> {
  if (await hasRoundPower(suite, account, name)) return 'self'
  const safe = suite.manifest.governance?.safe
  return safe && (await hasRoundPower(suite, safe, name)) ? findWayAs(suite, account, safe) : null
}

export type Roles = Record<'reviews' | 'holds' | 'cancels', Way>

const NONE: Roles = { reviews: null, holds: null, cancels: null }

/** `problem` says that they could not be read. */
export function useRoles(reviewer: Address) {
  const account = useOwnAccount()
  const { data, error, pending } = useLive(`round roles ${reviewer} ${account}`, async (suite): Promise<Roles> => {
    if (!account) return NONE
    const [reviews, holds, cancels] = await Promise.all([
      findWayAs(suite, account, reviewer),
      findPower(suite, account, 'holdPayouts'),
      findPower(suite, account, 'cancelRound'),
    ])
    return { reviews, holds, cancels }
  })
  return { ...(data ?? NONE), problem: error ? pending : null }
}
