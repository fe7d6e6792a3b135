/**
 * Shows that a token is of the provider's account. pawaPay answers "not found" for the payouts of every other account, so that answer
 * means nothing until then.
 */
import { plainName } from '@nexus/kit/tables/dialect'
import type { Ask, Notes } from '@nexus/payments/provider'
import { findPayout } from './payouts.ts'
import { readActiveConf } from './phone-companies.ts'

const NOTE = 'found-payment'

export function createAccountCheck(ask: Ask, notes: Notes, pinnedName: string | undefined) {
  let isNoted = false
  return {
    /** As `findPayout`. It remembers the first payment that it finds. */
    async findPayout(payment: string) {
      const payout = await findPayout(ask, payment)
      if (payout && !isNoted) {
        isNoted = true
        await notes.set(NOTE, payment)
      }
      return payout
    },
    /** The remembered payment is asked for again, because the token may have been replaced since. @throws NexusError */
    async findAccountDoubt(): Promise<string | null> {
      const found = notes.get(NOTE)
      if (found !== undefined && (await findPayout(ask, found))) return null
      const { companyName } = await readActiveConf(ask, 'PAYOUT')
      const account = `the token is of the account ${JSON.stringify(companyName ?? '')}`
      if (pinnedName === undefined)
        return `${account}, in which it finds no payment. If that is the provider's account, set "pawapay": { "companyName": ${JSON.stringify(companyName ?? '')} } in the connection file`
      return companyName && plainName(companyName) === plainName(pinnedName)
        ? null
        : `${account}, and the connection file pins ${JSON.stringify(pinnedName)}: ask the provider for a token of its own account`
    },
  }
}
