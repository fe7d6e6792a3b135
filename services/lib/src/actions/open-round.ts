import { planChecked } from '@nexus/actions/check-again'
import type { SentCall } from '@nexus/actions/send-calls'
import { prepareOpening, requireOpenable } from '@nexus/funding/actions/powers'
import { type RoundTermsDocument, resolveRoundTerms } from '@nexus/funding/chain/terms-document'
import { deployResults, findMissingResults, requireResults } from '@nexus/funding/cocm/deploy'
import type { Address, Client } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { findEventArgs } from '../sent-event.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'

export interface OpenRoundParameters extends WriteParameters {
  /** The content of a file for `nexus round open`. */
  terms: RoundTermsDocument
}

export interface OpenRoundReturnType {
  round: Address
  transactions: SentCall[]
}

export type OpenRoundErrorCode =
  | SendErrorCode
  | 'no-funding'
  | 'bad-terms'
  | 'no-power'
  | 'no-such-asset'
  | 'no-posted-results'
  | 'no-teller-contract'
  | 'no-singleton-factory'

/**
 * Checks the terms of a round, and returns the call that opens it. The call is not simulated, because a Safe may be the one to make it.
 * The contract of a COCM round's teller must be there: `nexus round teller` deploys it.
 * @throws NexusError with an `OpenRoundErrorCode`
 * @example
 * const { calls } = await prepareOpenRound(client, { manifest, terms })
 */
export async function prepareOpenRound(client: Client, parameters: OpenRoundParameters): Promise<Prepared> {
  const { network, account } = await connectSender(client, parameters)
  return planChecked(async () => {
    const terms = await resolveRoundTerms(network, 'terms', parameters.terms)
    await requireResults(network, terms)
    return prepareOpening({ chain: network, account: account.address }, terms)
  })
}

/**
 * Opens a quadratic funding round. The account needs the role for that, which the admin holds until there are seats.
 * For a COCM round, it first deploys the contract of the teller and the guard, if that is missing.
 * @throws NexusError with an `OpenRoundErrorCode`
 * @example
 * const { round } = await openRound(client, { manifest, terms: JSON.parse(readFileSync('round.json', 'utf8')) })
 */
export async function openRound(client: Client, parameters: OpenRoundParameters): Promise<OpenRoundReturnType> {
  const { transactions } = await sendAction(client, parameters, 'openRound', async () => {
    const sender = await connectSender(client, parameters)
    const terms = await resolveRoundTerms(sender.network, 'terms', parameters.terms)
    const missing = await findMissingResults(sender.network, terms)
    const context = { chain: sender.network, account: sender.account.address }
    if (missing) {
      await requireOpenable(context, terms)
      await deployResults(sender, missing)
    }
    return prepareOpening(context, terms)
  })
  return { round: findEventArgs<{ round: Address }>(transactions, 'RoundOpened').round, transactions }
}
