/** Joins funding and governance: where a rail or the NVM reviews a round, its members or seats have the reviewer's duties. */

import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { listRailFactories } from '@nexus/chain/generations'
import { createRoundArea } from '@nexus/funding/duties/area'
import { seatsOf } from '@nexus/governance/nvm/own-seat'
import { readSeats } from '@nexus/governance/seats'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, isAddressEqual } from 'viem'

/** Endpoints limit the topics of one request. */
const MAX_TOPICS = 100

async function findOwnTimelocks({ client, manifest }: ChainReader, account: Address, reviewers: readonly Address[]) {
  if (!manifest.rails) return []
  const opened = await readEvents(client, {
    address: listRailFactories(manifest.rails),
    abi: railFactoryAbi,
    eventName: 'RailOpened',
    args: reviewers.length > MAX_TOPICS ? {} : { timelock: [...reviewers] },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const own = opened
    .filter(({ args }) => reviewers.includes(args.timelock))
    .map(async ({ args: { membership: address, timelock } }) =>
      (await client.readContract({ address, abi: railMembershipAbi, functionName: 'isMember', args: [account] }))
        ? [timelock]
        : [],
    )
  return (await Promise.all(own)).flat()
}

async function findOwnSafe(chain: ChainReader, account: Address, reviewers: readonly Address[]) {
  const safe = chain.manifest.governance?.safe
  if (!safe || !reviewers.some(reviewer => isAddressEqual(reviewer, safe))) return []
  return seatsOf(await readSeats(chain), account).some(({ lapsed }) => !lapsed) ? [safe] : []
}

/** The reviewers in whose decisions an account takes part. */
export const findOwnBodies = async (
  chain: ChainReader,
  account: Address,
  reviewers: readonly Address[],
): Promise<Address[]> =>
  (await Promise.all([findOwnTimelocks(chain, account, reviewers), findOwnSafe(chain, account, reviewers)])).flat()

export const roundArea = createRoundArea(({ chain, account }, reviewers) => findOwnBodies(chain, account, reviewers))
