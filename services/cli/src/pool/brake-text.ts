import { type Brake, type BrakeScope, brakeText, readBrake } from '@nexus/cover/onchain/brake'
import { type BrakeReason, readBrakeReason } from '@nexus/governance/brake-notice'
import type { CommandNetwork } from '../shared/network.ts'
import { listed, rows } from '../shared/output.ts'

/** A brake that is on, with its reason, in both forms. Null if none is. */
export async function showBrake(
  network: CommandNetwork,
  scope: BrakeScope,
): Promise<{ brake: Brake & BrakeReason; text: string } | null> {
  const brake = await readBrake(network, scope)
  if (!brake) return null
  const reason = await readBrakeReason(network, brake)
  const { decisionId, untrustedReason } = reason
  const text = rows(brakeText(brake), [
    ['reason', untrustedReason === null ? 'not on chain' : JSON.stringify(untrustedReason)],
    ...listed('decision', decisionId ? [decisionId] : []),
    ['still possible', 'to cancel, settle and collect; no deadline moves'],
  ])
  return { brake: { ...brake, ...reason }, text }
}
