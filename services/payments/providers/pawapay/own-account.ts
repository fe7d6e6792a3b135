/**
 * Shows that a token is of the provider's account. pawaPay answers "not found" for the payouts of every other account, so that answer
 * means nothing until then.
 */
import { plainName } from '@nexus/kit/tables/dialect'
import type { Ask, Notes } from '@nexus/payments/provider'
import { findPayout } from './payouts.ts'
import { readActiveConf } from './phone-companies.ts'

const NOTE = 'found-payment'

/** No message names the token's own account. Copied into the file, that name would check nothing. */
export const PIN_THE_NAME =
  'take the name of the provider\'s account at pawaPay from the provider itself, and write it into the connection file as "pawapay": { "companyName": "…" }'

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
      if (pinnedName === undefined) return `its token finds no payment, and may be of another account: ${PIN_THE_NAME}`
      const { companyName } = await readActiveConf(ask, 'PAYOUT')
      return companyName && plainName(companyName) === plainName(pinnedName)
        ? null
        : `the token is of another account than ${JSON.stringify(pinnedName)}, which the connection file pins: check that name with the provider, and ask for a token of its own account`
    },
  }
}
