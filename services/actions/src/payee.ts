/** People paste a token's address in place of a person's, and no token gives back what is paid to its own contract. */

import { refusal } from '@nexus/kit/refusal'
import type { Address } from 'viem'
import { say } from './messages.ts'

/**
 * Refuses a token's contract among accounts that money goes to.
 * @param tokens those that the network knows, and the one that is paid
 * @throws Refusal `pays-token`
 */
export function requireNoToken(payees: Iterable<Address>, tokens: readonly Address[]): void {
  const known = new Set(tokens.map(token => token.toLowerCase()))
  for (const account of payees)
    if (known.has(account.toLowerCase()))
      throw refusal('pays-token', say('paysToken', { account: { account } }), { account })
}
