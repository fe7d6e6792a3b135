import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { type Hex, keccak256, stringToHex } from 'viem'
import type { Account } from '../accounts.ts'
import type { NvmCall, Seats } from '../nvm.ts'
import { encoded, type GovernanceDeps, must } from './deps.ts'
import { BOND } from './hand-over.ts'

export interface Dispute {
  aepId: Hex
  /** Who disputes, and pays the bond. */
  by: Account
  /** The contract that takes the bond. */
  disputeBond: Hex
  reason: string
}

const assetOf = ({ manifest }: Pick<GovernanceDeps, 'manifest'>): Hex => {
  const [asset] = Object.values(manifest.assets)
  if (!asset) throw new Error('the manifest has no asset')
  return asset
}

/** Somebody disputes evidence and pays a bond. */
export async function dispute(deps: GovernanceDeps, { aepId, by, disputeBond, reason }: Dispute): Promise<void> {
  const { send } = deps.rpc
  const token = { address: assetOf(deps), abi: testStablecoinAbi } as const
  await send(by, { ...token, functionName: 'mint', args: [by.address, BOND] })
  await send(by, { ...token, functionName: 'approve', args: [disputeBond, BOND] })
  const args = [aepId, keccak256(stringToHex(reason))]
  await send(by, { address: disputeBond, abi: disputeBondAbi, functionName: 'dispute', args })
}

/** Four of the six institutions decide. @param aepIds evidence that it cites */
export async function decide(
  { clock }: GovernanceDeps,
  nvm: Seats,
  { why, calls, aepIds }: { why: string; calls: readonly NvmCall[]; aepIds: readonly Hex[] },
): Promise<void> {
  const decision = await nvm.open(0, why, calls, aepIds)
  const yes: ['yes', string] = ['yes', why]
  await nvm.relay(decision, { 0: yes, 1: yes, 2: yes, 3: yes })
  await clock.moveTo((await nvm.decisionOf(decision.id)).readyAt)
  await nvm.execute(decision)
}

/** The institutions rule disputed evidence void, and whoever disputed it gets the bond back. */
export async function ruleVoid(
  deps: GovernanceDeps,
  nvm: Seats,
  { aepId, by, disputeBond, reason }: Dispute,
): Promise<void> {
  const { rpc, manifest } = deps
  const args = [aepId, false, keccak256(stringToHex(reason))] as const
  // both have the same function; run folders of earlier versions have no hearings
  const judge = manifest.contracts?.['EvidenceHearings'] ?? manifest.registry
  const rule = encoded(judge, { abi: evidenceRegistryAbi, functionName: 'rule', args })
  await decide(deps, nvm, { why: reason, calls: [rule], aepIds: [aepId] })
  const balance = () =>
    rpc.client.readContract({
      ...{ address: assetOf(deps), abi: testStablecoinAbi, functionName: 'balanceOf' },
      args: [by.address],
    } as const)
  const before = await balance()
  await rpc.send(by, { address: disputeBond, abi: disputeBondAbi, functionName: 'settle', args: [aepId] })
  must((await balance()) - before >= BOND, 'the bond of a dispute that was right did not come back')
}
