/** What a donor takes back goes to the wallet that paid it. After she has replaced a lost wallet, that money would be lost too. */

import type { Readable } from '@nexus/actions/reading'
import { requireRiskAccepted } from '@nexus/actions/risk'
import { amountValue } from '@nexus/kit/message'
import type { OwedToPayer } from '../chain/changes.ts'
import { personAt } from '../chain/person.ts'
import { getToken, type RoundTokens } from '../chain/tokens.ts'
import { say } from './messages.ts'

/** A sponsor gets its money back without a question. @throws RiskRefusal `old-wallet` */
export async function checkPayers(
  network: Readable,
  round: RoundTokens,
  owed: readonly OwedToPayer[],
  toOldWallet: boolean | undefined,
): Promise<void> {
  for (const { token, payer, assets } of owed) {
    const { isRevoked, refundableFrom } = await personAt(network, round, payer)
    if (!isRevoked && refundableFrom === null) continue
    const values = { amount: amountValue(assets, getToken(round, token)), account: { account: payer } }
    requireRiskAccepted({ toOldWallet }, 'old-wallet', say('owedToPayer', values), { payer })
  }
}
