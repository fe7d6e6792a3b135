/** The calls that open a dispute, or extend one. */

import { amountText, readBalance } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { withChainErrors } from '@nexus/actions/reading'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { generationOf } from '@nexus/chain/generations'
import { approveCall } from '@nexus/chain/token'
import { inputError } from '@nexus/kit/errors'
import { type Hex, isAddressEqual, zeroAddress } from 'viem'
import { toAccount } from 'viem/accounts'
import { roleId } from '../powers/roles.ts'
import { prepareAddOperatorBonds } from './outcome.ts'
import { type DisputeCost, type DisputeView, viewDispute } from './view.ts'

/** @throws NexusError `no-such-evidence`, `not-disputable`, `not-held`, `would-revert` */
export async function prepareDispute(
  sender: Sender,
  aepId: Hex,
  reasonHash: Hex,
): Promise<{ calls: PlannedCall[]; dispute: DisputeView }> {
  const { network } = sender
  const view = await withChainErrors(() => viewDispute(network, aepId))
  const dispute = (await hasDisputerRole(sender)) ? { ...view, cost: null } : view
  const { cost, canBeDisputed } = dispute
  if (!canBeDisputed) throw notDisputableError(dispute)
  const onRegistry: PlannedCall = {
    label: 'dispute',
    address: network.manifest.registry,
    abi: evidenceRegistryAbi,
    functionName: 'dispute',
    args: [aepId, reasonHash],
  }
  // The registry sees the contract that takes the bond as the disputer.
  await simulateCall(cost ? { ...sender, account: toAccount(cost.contract) } : sender, onRegistry)
  const calls = cost ? await prepareBondedCalls(sender, cost, 'dispute', [aepId, reasonHash]) : [onRegistry]
  return { calls, dispute }
}

/** Until the hand-over, whoever deployed the network disputes without a bond. */
async function hasDisputerRole({ network: { client, manifest }, account }: Sender): Promise<boolean> {
  const [hasRole] = await withChainErrors(() =>
    client.readContract({
      address: manifest.accessManager,
      abi: accessManagerAbi,
      functionName: 'hasRole',
      args: [roleId('DISPUTER', generationOf(manifest)), account.address],
    }),
  )
  return hasRole
}

export interface PreparedHold {
  calls: PlannedCall[]
  dispute: DisputeView
  /** The bond that the sender pays. */
  cost: DisputeCost
  /** Operators pay no bond. */
  isOperator: boolean
}

/** Extends a dispute that would end soon. @throws NexusError `no-such-evidence`, `not-brief`, `not-held` */
export async function prepareHold(sender: Sender, aepId: Hex, reasonHash: Hex): Promise<PreparedHold> {
  const dispute = await withChainErrors(() => viewDispute(sender.network, aepId))
  const { holdAssets, state, finalAt, isStillHeld } = dispute
  if (!dispute.cost || holdAssets === null)
    throw inputError(
      'not-brief',
      state === 'disputed' && !isStillHeld
        ? `the dispute about evidence pack ${aepId} cannot be made longer: it lasts until ${finalAt}`
        : `evidence pack ${aepId} has no open dispute: it is ${isStillHeld ? 'upheld' : state}`,
      { aepId, state, finalAt },
    )
  const isOperator = await isInCommittee(sender)
  const cost = { ...dispute.cost, bondAssets: isOperator ? 0n : holdAssets }
  return { calls: await prepareBondedCalls(sender, cost, 'hold', [aepId, reasonHash]), dispute, cost, isOperator }
}

async function isInCommittee({ network: { client, manifest }, account }: Sender): Promise<boolean> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const [operators] = await withChainErrors(async () => {
    const version = await client.readContract({ ...registry, functionName: 'currentConfigVersion' })
    return client.readContract({ ...registry, functionName: 'configuration', args: [version] })
  })
  return operators.some(one => isAddressEqual(one, account.address))
}

async function prepareBondedCalls(
  { network, account }: Sender,
  { contract, asset, bondAssets }: DisputeCost,
  functionName: 'dispute' | 'hold',
  args: readonly [aepId: Hex, reasonHash: Hex],
): Promise<PlannedCall[]> {
  const call = { label: functionName, address: contract, abi: disputeBondAbi, functionName, args }
  if (bondAssets === 0n) return [call]
  const payer = account.address
  const balance = await readBalance(network, asset.address, payer)
  // A dry run without a key has no balance to check.
  if (payer !== zeroAddress && balance < bondAssets)
    throw inputError(
      'not-held',
      `${payer} cannot pay the bond of ${amountText(bondAssets, asset)}: it holds only ${amountText(balance, asset)}`,
      { account: payer, balance, bondAssets },
    )
  const protection = await prepareAddOperatorBonds(network, contract)
  return [
    ...(protection ? [protection] : []),
    {
      label: `approve the bond of ${amountText(bondAssets, asset)}`,
      ...approveCall(asset.address, contract, bondAssets),
    },
    { ...call, afterOthers: true },
  ]
}

function notDisputableError({ aepId, state, finalAt, wasDisputed, isStillHeld }: DisputeView) {
  const why =
    state === 'disputed' && !isStillHeld
      ? `it is disputed already, and decided by ${finalAt}`
      : state === 'final'
        ? `it became final on ${finalAt}`
        : `${wasDisputed ? 'a dispute about it ended: ' : ''}it is ${isStillHeld ? 'upheld' : state}`
  return inputError('not-disputable', `evidence pack ${aepId} cannot be disputed: ${why}`, { aepId, state, finalAt })
}
