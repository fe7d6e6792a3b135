import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { amountText } from '@nexus/cover/onchain/asset'
import { type DisputeCost, type DisputeView, viewDispute } from '@nexus/governance/disputes/view'
import { inputError } from '@nexus/kit/errors'
import { erc20Abi, type Hex, isAddressEqual, zeroAddress } from 'viem'
import { toAccount } from 'viem/accounts'
import { reading } from '../shared/network.ts'
import { rows } from '../shared/output.ts'
import { type Deps, type Plan, type PlannedCall, simulate } from '../shared/write.ts'
import { costText } from './words.ts'

/** @throws NexusError `no-such-evidence`, `not-disputable`, `not-held` */
export async function planOpen(deps: Deps, aepId: Hex, reasonHash: Hex): Promise<Plan> {
  const { network } = deps
  const found = await reading(() => viewDispute(network, aepId))
  const { state, finalAt, value, from, to, cost, canBeDisputed } = found
  if (!canBeDisputed) throw notDisputable(found)
  const onRegistry: PlannedCall = {
    label: 'dispute',
    address: network.manifest.registry,
    abi: evidenceRegistryAbi,
    functionName: 'dispute',
    args: [aepId, reasonHash],
  }
  // the contract that takes the bond is who disputes
  await simulate(cost ? { ...deps, account: toAccount(cost.contract) } : deps, onRegistry)
  const calls = cost ? await bondedCalls(deps, cost, aepId, reasonHash) : [onRegistry]
  const text = rows('Dispute evidence', [
    ['pack', aepId],
    ['value', `${value}, scaled by the decimals of the feed`],
    ['window', `${from} to ${to}`],
    ['bond', costText(found)],
    ['effect', 'payouts wait for a ruling, or until the time for one is over, unless bonds cover them'],
    ['possible', `until ${finalAt}`],
    ['reason', `${reasonHash} (hash): publish the text, so that those who rule can read it`],
  ])
  const effects = { aepId, state, reasonHash, bondAssets: cost?.bondAssets ?? 0n, disputableUntil: finalAt }
  return { calls, effects, text }
}

/** Makes a dispute that would end soon last longer. @throws NexusError `no-such-evidence`, `not-brief`, `not-held` */
export async function planHold(deps: Deps, aepId: Hex, reasonHash: Hex): Promise<Plan> {
  const found = await reading(() => viewDispute(deps.network, aepId))
  const { cost, holdAssets, state, finalAt } = found
  if (!cost || holdAssets === null)
    throw inputError(
      'not-brief',
      state === 'disputed'
        ? `the dispute about evidence pack ${aepId} cannot be made longer: it lasts until ${finalAt}`
        : `evidence pack ${aepId} has no open dispute: it is ${state}`,
      { aepId, state, finalAt },
    )
  const isOperator = await isInCommittee(deps)
  const calls = await bondedCalls(
    deps,
    { ...cost, bondAssets: isOperator ? 0n : holdAssets },
    aepId,
    reasonHash,
    'hold',
  )
  const text = rows('Hold a dispute', [
    ['pack', aepId],
    [
      'bond',
      isOperator
        ? 'nothing, since you are an operator'
        : `${amountText(holdAssets, cost.asset)}, returned if the evidence is ruled void`,
    ],
    ['effect', `without a ruling, the dispute ends 14 days later than ${finalAt}`],
  ])
  return { calls, effects: { aepId, reasonHash, bondAssets: isOperator ? 0n : holdAssets, until: finalAt }, text }
}

async function isInCommittee({ network: { client, manifest }, account }: Deps): Promise<boolean> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const [operators] = await reading(async () => {
    const version = await client.readContract({ ...registry, functionName: 'currentConfigVersion' })
    return client.readContract({ ...registry, functionName: 'configuration', args: [version] })
  })
  return operators.some(one => isAddressEqual(one, account.address))
}

async function bondedCalls(
  { network: { client }, account }: Deps,
  { contract, asset, bondAssets }: DisputeCost,
  aepId: Hex,
  reasonHash: Hex,
  functionName: 'dispute' | 'hold' = 'dispute',
): Promise<PlannedCall[]> {
  const act = { label: functionName, address: contract, abi: disputeBondAbi, functionName, args: [aepId, reasonHash] }
  if (bondAssets === 0n) return [act]
  const who = account.address
  const balance = await reading(() =>
    client.readContract({ address: asset.address, abi: erc20Abi, functionName: 'balanceOf', args: [who] }),
  )
  // a dry run needs no key, and then nobody's money is looked at
  if (who !== zeroAddress && balance < bondAssets)
    throw inputError(
      'not-held',
      `${who} cannot pay the bond of ${amountText(bondAssets, asset)}: it holds only ${amountText(balance, asset)}`,
      { account: who, balance, bondAssets },
    )
  return [
    {
      label: `approve the bond of ${amountText(bondAssets, asset)}`,
      address: asset.address,
      abi: erc20Abi,
      functionName: 'approve',
      args: [contract, bondAssets],
    },
    { ...act, afterOthers: true },
  ]
}

function notDisputable({ aepId, state, finalAt }: DisputeView) {
  const why =
    state === 'disputed'
      ? `it is disputed already, and decided by ${finalAt}`
      : state === 'final'
        ? `it became final on ${finalAt}`
        : `a dispute about it ended: it is ${state}`
  return inputError('not-disputable', `evidence pack ${aepId} cannot be disputed: ${why}`, { aepId, state, finalAt })
}
