import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { operatorBondsAbi } from '@nexus/chain/abi/OperatorBonds'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address } from 'viem'

/** As in BondState. */
export const bondStates = ['none', 'posted', 'slashed', 'returned'] as const
export type BondState = (typeof bondStates)[number]

export interface CommitteeView {
  configVersion: number
  /** Else it takes over at `activeFrom`. */
  isInForce: boolean
  /** How many must sign. */
  quorum: number
  /** Unix seconds. */
  activeFrom: number
  /** `bond`: null where operators have none, as the chain has no contract for bonds. */
  members: readonly { operator: Address; bond: BondState | null }[]
}

/** The committee in force, and the one that is announced to follow it. */
export async function currentCommittees({ client, manifest }: SmallChainReader): Promise<CommitteeView[]> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const [current, announced, { timestamp }] = await Promise.all([
    client.readContract({ ...registry, functionName: 'currentConfigVersion' }),
    readEvents(client, {
      ...{ ...registry, eventName: 'ConfigurationAnnounced', strict: true },
      fromBlock: BigInt(manifest.deployedAtBlock),
    } as const),
    client.getBlock(),
  ])
  // A new announcement replaces one that has not started, so only the last can still come.
  const last = announced.at(-1)?.args.configVersion ?? 0
  const found = await Promise.all(
    [...new Set([current, last])]
      .filter(version => version !== 0)
      .map(async configVersion => {
        const [operators, quorum, activeFrom, activeUntil] = await client.readContract({
          ...{ ...registry, functionName: 'configuration', args: [configVersion] },
        } as const)
        return { configVersion, operators, quorum, activeFrom, activeUntil }
      }),
  )
  return Promise.all(
    found
      .filter(({ activeUntil }) => timestamp < activeUntil)
      .map(async ({ configVersion, operators, quorum, activeFrom }) => ({
        ...{ configVersion, quorum, activeFrom, isInForce: timestamp >= activeFrom },
        members: await Promise.all(
          operators.map(async operator => ({ operator, bond: await bondOf(configVersion, operator) })),
        ),
      })),
  )

  async function bondOf(configVersion: number, operator: Address): Promise<BondState | null> {
    if (!manifest.operatorBonds) return null
    const bonds = { address: manifest.operatorBonds, abi: operatorBondsAbi } as const
    const committeeId = await client.readContract({ ...bonds, functionName: 'committeeOf', args: [configVersion] })
    const { state } = await client.readContract({ ...bonds, functionName: 'bondOf', args: [committeeId, operator] })
    return bondStates[state] ?? 'none'
  }
}

/** The versions of the committees that are closed, by a proof or after notice. One stays in force until its successor starts, but anchors nothing. */
export async function readClosedVersions({ client, manifest }: SmallChainReader): Promise<ReadonlySet<number>> {
  const events = await readEvents(client, {
    address: manifest.registry,
    abi: evidenceRegistryAbi,
    eventName: 'ConfigurationClosed',
    strict: true,
    fromBlock: BigInt(manifest.deployedAtBlock),
  } as const)
  const closed = new Set<number>()
  for (const { args } of events) {
    if (args.closed) closed.add(args.configVersion)
    else closed.delete(args.configVersion)
  }
  return closed
}

/** The bond of each operator of a committee; null where operators have no bonds. */
export async function bondSize({
  client,
  manifest,
}: SmallChainReader): Promise<{ asset: Address; assets: bigint } | null> {
  if (!manifest.operatorBonds) return null
  const bonds = { address: manifest.operatorBonds, abi: operatorBondsAbi } as const
  const [asset, assets] = await Promise.all([
    client.readContract({ ...bonds, functionName: 'asset' }),
    client.readContract({ ...bonds, functionName: 'bondAssets' }),
  ])
  return { asset, assets }
}
