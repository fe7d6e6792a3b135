/** Several calls that a wallet sends as one transaction, all or none (EIP-5792). */
import { type Address, numberToHex, withTimeout } from 'viem'
import type { Suite } from '../chain/open.ts'
import { simulateAhead } from './refusals/find.ts'
import type { Call, Wallet } from './send.ts'

/** Some wallets never answer a method that they do not know. */
const TIMEOUT_MS = 3_000
/** With a wallet's own work and margin, this stays below the 16.7 million of EIP-7825. */
const MAX_BATCH_GAS = 10_000_000

/** Whether the wallet takes these calls as one batch. One that would first have to convert the account is not asked to. */
export async function takesBatch(suite: Suite, { provider }: Wallet, account: Address, calls: readonly Call[]) {
  const chainId = numberToHex(suite.manifest.chainId)
  const ask = () => provider.request({ method: 'wallet_getCapabilities', params: [account, [chainId]] })
  const chains = await withTimeout(ask, { timeout: TIMEOUT_MS }).catch(() => null)
  if ((chains?.[chainId] ?? chains?.['0x0'])?.['atomic']?.status !== 'supported') return false
  const results = await simulateAhead(suite, account, calls)
  return results.reduce((sum, { gasUsed }) => sum + Number(gasUsed), 0) <= MAX_BATCH_GAS
}
