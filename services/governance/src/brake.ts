/** The calls that put a brake on deposits and sales, and the reason of one that is on. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { actionClassesAbi } from '@nexus/chain/abi/ActionClasses'
import { missingSystem } from '@nexus/chain/system-choice'
import { leavesOut } from '@nexus/chain/systems'
import { type BrakeScope, brakeAbi, FOR_EVER, findBrakeContract, readPausedUntil } from '@nexus/cover/onchain/brake'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { type Address, encodeFunctionData, type Hex, parseAbi, toHex } from 'viem'
import { toFunctionSelector } from 'viem/utils'
import { type Call, classNames, classTableCalls, listedClass } from './class-table.ts'
import type { GovernedNetwork } from './contracts.ts'
import { rationaleHashOf } from './decision.ts'
import { readEmergencies } from './emergencies.ts'
import { type Role, roles } from './powers/roles.ts'

/** The names of the contracts that have the brakes. */
export const brakeContracts = { pools: 'CoverProducts', facilities: 'Facilities' } as const

export type BrakeAction =
  | { kind: 'pause'; seconds: number }
  | { kind: 'extend'; seconds: number }
  | { kind: 'end' }
  /** Gives roles and classes to the brake of a contract that was added to a network. */
  | { kind: 'enable' }

export const MAX_PAUSE_SECONDS = 72 * 3_600

const documentAbi = parseAbi(['function publishDocument(bytes document)'])

/** The contract of a brake, and its `pausedUntil`. Null if the network has no such contract, or one of an earlier release. */
export async function findBrake(network: GovernedNetwork, scope: BrakeScope) {
  const address = await findBrakeContract(network, scope)
  const pausedUntil = address && (await readPausedUntil(network, address))
  return address && pausedUntil !== null ? { address, pausedUntil } : null
}

const functionsOf = (scope: BrakeScope) =>
  (roles as readonly Role[]).flatMap(({ id, functions }) =>
    (functions[brakeContracts[scope]] ?? []).map(signature => ({
      role: id,
      signature,
      selector: toFunctionSelector(`function ${signature}`),
    })),
  )

/** Whether each function of a brake has its role, and after the hand-over its class. */
export async function isBrakeEnabled({ client, manifest }: GovernedNetwork, scope: BrakeScope, address: Address) {
  const manager = { address: manifest.accessManager, abi: accessManagerAbi } as const
  const table = manifest.governance && ({ address: manifest.governance.actionClasses, abi: actionClassesAbi } as const)
  const checks = functionsOf(scope).map(async ({ role, signature, selector }) => {
    const args = [address, selector] as const
    if ((await client.readContract({ ...manager, functionName: 'getTargetFunctionRole', args })) !== role) return false
    const entry = table && classNames[await client.readContract({ ...table, functionName: 'entryOf', args })]
    return !table || entry === listedClass(brakeContracts[scope], signature)
  })
  return (await Promise.all(checks)).every(Boolean)
}

/**
 * The calls of a decision, or of the admin before the hand-over.
 * @throws NexusError `no-cover-pools`, `no-brake`, `sales-ended`, `bad-duration`, `not-paused`
 */
export async function planBrake(network: GovernedNetwork, scope: BrakeScope, action: BrakeAction, reason: string) {
  const brake = await findBrake(network, scope)
  if (!brake && leavesOut(network.manifest, 'covers')) throw missingSystem('covers')
  if (!brake)
    throw inputError(
      'no-brake',
      `the ${scope} of this network have no brake: they are missing, or of an earlier release. Each seller can end its own pool with \`nexus pool end\``,
    )
  if (brake.pausedUntil === FOR_EVER)
    throw inputError('sales-ended', `the sales of the ${scope} have ended permanently: there is nothing left to stop`)
  if ('seconds' in action && (action.seconds < 1 || action.seconds > MAX_PAUSE_SECONDS))
    throw inputError('bad-duration', 'a pause, and its extension, each last from one second to 72 hours')
  const call = (data: Hex): Call[] => [{ to: brake.address, value: 0n, data }]
  switch (action.kind) {
    case 'pause':
      return call(encodeFunctionData({ abi: brakeAbi, functionName: 'pause', args: [action.seconds] }))
    case 'extend': {
      const args = [action.seconds, await findPauseCause(network, brake, reason)] as const
      return call(encodeFunctionData({ abi: brakeAbi, functionName: 'extendPause', args }))
    }
    case 'end':
      return call(encodeFunctionData({ abi: brakeAbi, functionName: 'endSales' }))
    case 'enable':
      return enablingCalls(network, scope, brake.address)
  }
}

/** The NVM extends a pause only if the call names the decision that began it. */
export async function findPauseCause(
  network: GovernedNetwork,
  brake: { address: Address; pausedUntil: number },
  reason: string,
) {
  const { timestamp } = await network.client.getBlock()
  const remedies = [byInput('begin one with', 'pause')]
  if (brake.pausedUntil <= timestamp) throw refusal('not-paused', 'no pause is on', {}, remedies)
  if (!network.manifest.governance) return rationaleHashOf(reason)
  const last = (await readEmergencies(network)).findLast(({ target }) => target === brake.address)
  if (last) return last.decisionId
  throw refusal('not-paused', 'the seats can extend only a pause that they began', {}, remedies)
}

function enablingCalls({ manifest }: GovernedNetwork, scope: BrakeScope, address: Address): Call[] {
  const { accessManager, governance } = manifest
  const assignments = functionsOf(scope).map(({ role, selector }) => {
    const args = [address, [selector], role] as const
    const data = encodeFunctionData({ abi: accessManagerAbi, functionName: 'setTargetFunctionRole', args })
    return { to: accessManager, value: 0n, data }
  })
  const classes = governance ? classTableCalls(governance.actionClasses, { [brakeContracts[scope]]: address }) : []
  return [...assignments, ...classes]
}

/** The admin has no decision that could hold a reason, so its one transaction publishes the reason first. */
export async function toAdminCall(
  network: GovernedNetwork,
  calls: readonly Call[],
  reason: string,
): Promise<PlannedCall> {
  const { accessManager } = network.manifest
  const execute = (to: Address, data: Hex) =>
    to === accessManager
      ? data
      : encodeFunctionData({ abi: accessManagerAbi, functionName: 'execute', args: [to, data] })
  const products = await findBrakeContract(network, 'pools')
  const document = encodeFunctionData({ abi: documentAbi, args: [toHex(reason)] })
  const steps = [...(products ? [execute(products, document)] : []), ...calls.map(({ to, data }) => execute(to, data))]
  return { label: 'brake', address: accessManager, abi: accessManagerAbi, functionName: 'multicall', args: [steps] }
}
