import type { Change } from '@nexus/funding/chain/changes'
import { planPayment, type RoundPermit } from '@nexus/funding/chain/payment'
import type { RoundTokens } from '@nexus/funding/chain/tokens'
import type { Account } from 'viem'
import { toNamedCall } from '../../../../cli/src/round/chain.ts'
import type { NamedCall } from '../../../../cli/src/shared/named-calls.ts'
import type { Network } from '../../../../cli/src/shared/network.ts'

export type { RoundPermit }

export async function payment(
  network: Network,
  tokens: RoundTokens,
  account: Account,
  { changes, deadline }: { changes: readonly Change[]; deadline: number },
): Promise<{ permits: RoundPermit[]; approvals: NamedCall[] }> {
  const { permits, approvals } = await planPayment(network, tokens, account, changes, deadline)
  return { permits, approvals: approvals.map(toNamedCall) }
}
