/** The calls of each ruling, for whoever holds the role and for a decision of the seats. */

import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import type { Address, Hex } from 'viem'
import { hearingsOf } from '../grievance/hearing.ts'
import { isHoldOfFinding } from './committee-holds.ts'
import { faultCall, prepareRuling } from './ruling.ts'
import type { DisputeView } from './view.ts'

export const findings = ['uphold', 'void', 'voidAndSlash', 'slash'] as const
export type Finding = (typeof findings)[number]

export function toFinding({ isVoid, isFault }: { isVoid: boolean; isFault?: boolean | undefined }): Finding {
  if (isFault) return isVoid ? 'voidAndSlash' : 'slash'
  return isVoid ? 'void' : 'uphold'
}

export interface RulingCall {
  contract: 'EvidenceHearings' | 'EvidenceRegistry' | 'OperatorBonds'
  function: string
  args: readonly unknown[]
}

/**
 * @returns no `dispute` for `slash`, which needs no open one
 * @throws NexusError `no-such-evidence`, `not-disputed`, `for-a-panel`
 */
export async function prepareFinding(
  chain: ChainReader,
  { aepId, finding, reasonHash }: { aepId: Hex; finding: Finding; reasonHash: Hex },
): Promise<{ calls: RulingCall[]; dispute?: DisputeView }> {
  if (finding === 'slash') return { calls: [faultCall(aepId, reasonHash)] }
  const { call, dispute } = await prepareRuling(chain, { aepId, isVoid: finding !== 'uphold', reasonHash })
  return { calls: finding === 'voidAndSlash' ? [call, faultCall(aepId, reasonHash)] : [call], dispute }
}

export async function prepareExtension(chain: ChainReader, aepId: Hex, reasonHash: Hex): Promise<RulingCall> {
  const contract = (await hearingsOf(chain)) ? 'EvidenceHearings' : 'EvidenceRegistry'
  return { contract, function: 'extendDispute', args: [aepId, reasonHash] }
}

export interface HoldDismissal {
  configVersion: number
  operator: Address
  /** The hold had no grounds, and costs the operator its bond. */
  isFault: boolean
}

/** @throws NexusError `usage` */
export function prepareHoldDismissal(
  { manifest }: Pick<ChainReader, 'manifest'>,
  { configVersion, operator, isFault }: HoldDismissal,
  reasonHash: Hex,
): RulingCall {
  if (isHoldOfFinding(manifest, operator))
    throw refusal('usage', `${operator} is no operator: a panel’s finding placed this hold.`, {}, [
      byInput('end it with', 'overrule'),
    ])
  return { contract: 'OperatorBonds', function: 'dismissHold', args: [configVersion, operator, isFault, reasonHash] }
}
