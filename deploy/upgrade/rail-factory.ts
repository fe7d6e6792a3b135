/** The successor of an earlier release's rail factory. Everyone with the same software gets the same address. */

import { hasTodaysGovernor } from '@nexus/actions/earlier-governor'
import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Readable } from '@nexus/actions/reading'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { listRailFactories } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { hasSystem } from '@nexus/chain/systems'
import { railsOf } from '@nexus/governance/contracts'
import { OPEN_RAIL, OPEN_RAIL_WITH_BUDGET } from '@nexus/governance/powers/signatures'
import { canonicalBytes, sha256Hex } from '@nexus/kit/canonical'
import { ownArtifact, placed } from '@nexus/runtime/chain/create2'
import { type Address, toFunctionSelector } from 'viem'
import { codeBook } from '../network/code.ts'
import type { Plan, PlannedContract } from '../network/plan.ts'

const OPENINGS = [OPEN_RAIL, OPEN_RAIL_WITH_BUDGET].map(signature => toFunctionSelector(`function ${signature}`))
/** This is AccessManager's answer for a function that has no role. */
const UNASSIGNED_ROLE = 0n

export interface RailSuccessor {
  /** It holds the governor's implementation and the factory, which anybody can deploy. */
  plan: Plan
  factory: Address
  /** The network's manifest with the new factory. */
  manifest: Manifest
  /** These calls give the new factory the roles of the present one, and close that. They must be one transaction. */
  calls: PlannedCall[]
  /** `blocked`: the present factory is closed, and this one has no role. Another successor may be using the next numbers. */
  state: 'pending' | 'active' | 'blocked'
}

/** A network whose rail factory may have a successor without a role. */
export type WithRailSuccessor = { railSuccessor?: RailSuccessor }

/**
 * Returns the rail factory that new contracts are given, if it is not the manifest's. A pending successor counts all rails, before and
 * after it has its role, and the addresses of those contracts then do not move with the decision on it.
 */
export const findNextRailFactory = ({ railSuccessor }: WithRailSuccessor): Address | undefined =>
  railSuccessor?.state === 'pending' ? railSuccessor.factory : undefined

let recognise: ReturnType<typeof codeBook> | undefined

export async function hasTodaysCode({ client }: Readable, address: Address): Promise<boolean> {
  recognise ??= codeBook()
  const found = recognise((await client.getCode({ address })) ?? '0x')
  return found !== null && found.release === undefined
}

const readRoles = ({ client, manifest }: Readable, factory: Address): Promise<bigint[]> =>
  Promise.all(
    OPENINGS.map(selector =>
      client.readContract({
        address: manifest.accessManager,
        abi: accessManagerAbi,
        functionName: 'getTargetFunctionRole',
        args: [factory, selector],
      }),
    ),
  )

/** All generations that share the book get the new factory. */
function withFactory(manifest: Manifest, factory: Address): Manifest {
  const present = railsOf(manifest)
  const rails = { ...present, factory, earlierFactories: listRailFactories(present) }
  const earlier = manifest.earlier?.map(one => (one.rails?.book === rails.book ? { ...one, rails } : one))
  return { ...manifest, rails, ...(earlier && { earlier }) }
}

/** @returns undefined if the factory is today's, if the network opens no rails, or if its book is too old for today's governor */
export async function planRailSuccessor(network: Readable): Promise<RailSuccessor | undefined> {
  const { client, manifest } = network
  const { accessManager, rails } = manifest
  if (!rails || !hasSystem(manifest, 'rails') || (await hasTodaysGovernor(network, rails.factory))) return
  const manager = { address: accessManager, abi: accessManagerAbi } as const
  const [[, ...parts], roles, isClosed] = await Promise.all([
    client.readContract({ address: rails.factory, abi: railFactoryAbi, functionName: 'implementations' }),
    readRoles(network, rails.factory),
    client.readContract({ ...manager, functionName: 'isTargetClosed', args: [rails.factory] }),
  ])
  const shared = [rails.book, rails.evidenceGuard, rails.effectsGuard]
  const areCurrent = await Promise.all([...shared, ...parts].map(address => hasTodaysCode(network, address)))
  if (areCurrent.includes(false) || !hasAnyRole(roles)) return

  const salt = sha256Hex(canonicalBytes({ accessManager }))
  function place(name: string, args: readonly Address[], needs: readonly Address[]): PlannedContract {
    const artifact = ownArtifact(name)
    return { ...placed(artifact, args, salt), name, artifact: name, abi: artifact.abi, needs }
  }
  const governor = place('RailGovernor', shared, [])
  const factory = place('RailFactory', [accessManager, governor.address, ...parts, rails.factory], [governor.address])
  const assignments = OPENINGS.map((selector, n) => ({
    ...manager,
    label: 'give the new rail factory its role',
    functionName: 'setTargetFunctionRole',
    args: [factory.address, [selector], roles[n]],
  }))
  // The closed factory keeps its role, on which its rails depend to open rounds.
  const closing = {
    ...manager,
    label: 'close the earlier rail factory',
    functionName: 'setTargetClosed',
    args: [rails.factory, true],
  }
  const hasRole = hasAnyRole(await readRoles(network, factory.address))
  return {
    plan: { contracts: [governor, factory], accessManager, calls: [] },
    factory: factory.address,
    manifest: withFactory(manifest, factory.address),
    calls: [...assignments, closing],
    state: !isClosed ? 'pending' : hasRole ? 'active' : 'blocked',
  }
}

const hasAnyRole = (roles: readonly bigint[]): boolean => roles.some(role => role !== UNASSIGNED_ROLE)
