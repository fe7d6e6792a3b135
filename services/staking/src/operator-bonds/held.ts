import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { requireBonds } from './terms.ts'

/** As in BondState. */
const POSTED = 1

/** A bond that is neither lost nor returned. */
export interface HeldBond {
  committeeId: Hex
  /** Undefined for a committee that was never announced. */
  version: number | undefined
  operator: Address
  payer: Address
  /** False if no announced committee has the operator under this bond. Its payer can then take it back from `freeAt` on. */
  isSeated: boolean
  /** Unix seconds. A seated bond follows its committee instead. */
  freeAt: number
}

/** The versions of the announced committees, by their ID. */
export async function readCommitteeVersions(network: Readable): Promise<ReadonlyMap<Hex, number>> {
  const range = { ...requireBonds(network), fromBlock: BigInt(network.manifest.deployedAtBlock), strict: true } as const
  const events = await withChainErrors(() => readEvents(network.client, { ...range, eventName: 'CommitteeBonded' }))
  return new Map(events.map(({ args }) => [args.committeeId, args.configVersion]))
}

/** The bonds of an operator, or those that an account has paid, oldest first. */
export async function listHeldBonds(
  network: Readable,
  role: 'operator' | 'payer',
  account: Address,
): Promise<HeldBond[]> {
  const { client, manifest } = network
  const bonds = requireBonds(network)
  const range = { ...bonds, fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [posted, versions] = await Promise.all([
    withChainErrors(() => readEvents(client, { ...range, eventName: 'BondPosted' })),
    readCommitteeVersions(network),
  ])
  const posts = posted.map(({ args }) => args).filter(post => isAddressEqual(post[role], account))
  const distinct = new Map(posts.map(post => [`${post.committeeId} ${post.operator}`, post]))
  const held = [...distinct.values()].map(async ({ committeeId, operator }): Promise<HeldBond[]> => {
    const { state, payer, seat, freeAt } = await withChainErrors(() =>
      client.readContract({ ...bonds, functionName: 'bondOf', args: [committeeId, operator] }),
    )
    const bond = { committeeId, version: versions.get(committeeId), operator, payer, isSeated: seat !== 0, freeAt }
    return state === POSTED && isAddressEqual(bond[role], account) ? [bond] : []
  })
  return (await Promise.all(held)).flat()
}
