/** A consent itself only sets a flag. Seats need the effects of the proposal that it releases. */
import type { Address, Hex } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import type { DecodedCall } from '../decode.ts'
import type { CallEffects, Consent, Warning } from '../effects/effect.ts'
import { isConsent, withCarried } from '../effects/from-arguments.ts'
import { throwIfRequestFailed } from '../failed-request.ts'
import { readMoney } from '../money.ts'
import { findOperation } from '../rail/consent.ts'
import { readProposalEffects } from '../rail/proposal-effects.ts'

/** Each costs a simulation, and a decision can carry any number. */
const MAX_CONSENTS = 5

/** A consent whose proposal cannot be explained gets a warning. failed-request.ts says what throws. */
export async function withConsents(
  network: GovernedNetwork,
  calls: readonly DecodedCall[],
  effects: CallEffects,
): Promise<CallEffects> {
  const found = calls.flatMap((outer, index) =>
    withCarried(outer)
      .filter(call => isConsent(call) && call.consentsTo)
      .map(call => ({ call, index })),
  )
  if (found.length === 0) return effects
  const consents: Consent[] = []
  const warnings: Warning[] = [...effects.warnings]
  for (const [n, { call, index }] of found.entries()) {
    const consent = n < MAX_CONSENTS ? await readConsent(network, call).catch(throwIfRequestFailed) : null
    if (consent) consents.push(consent)
    else warnings.push({ kind: 'unexplained', call: index + 1, contract: { address: call.to, name: call.contract } })
  }
  return { ...effects, warnings, consents }
}

async function readConsent(
  network: GovernedNetwork,
  { args, consentsTo: calls = [] }: DecodedCall,
): Promise<Consent | null> {
  const [timelock, operationId] = args.map(({ value }) => value) as [Address, Hex] // as `isConsent` has checked
  const found = await findOperation(network, timelock, operationId)
  if (!found) return null
  const { rail, created } = found
  const effects = await readProposalEffects(network, rail, { calls, money: await readMoney(network, calls) }, null)
  return { railId: rail.id, proposalId: created.proposalId, effects }
}
