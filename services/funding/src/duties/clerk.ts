/** What waits for the clerk of a register that is a round's gate. */
import { baseUnitsText } from '@nexus/actions/asset'
import type { Duty } from '@nexus/actions/duty'
import { isAddressEqual } from 'viem'
import { say } from '../actions/messages.ts'
import { isVotingOver, readCredits } from '../residents/credits.ts'
import { readRegister } from '../residents/register.ts'
import { kinds, type RoundContext, roundDuty } from './kinds.ts'

export async function findClerkDuties(context: RoundContext): Promise<Duty[]> {
  const { chain, account, part, terms } = context
  if (!part.wasClerk) return []
  const register = await readRegister(chain, terms.gate)
  if (!isAddressEqual(register.clerk, account)) return []
  const { phase, creditsEach, creditAssets, isFunded, missingAssets, heldAssets } = await readCredits(
    chain,
    register,
    part.address,
  )
  if (isVotingOver(phase)) {
    const facts = { task: say('returnCreditsTask'), ifSilent: say('moneyWaits') }
    return creditsEach > 0 && heldAssets > 0n ? [roundDuty(context, kinds.returnCredits, facts)] : []
  }
  if (isFunded && missingAssets === 0n) return []
  const task = say(creditsEach > 0 ? 'fundCreditsTask' : 'creditsTask')
  const input = creditsEach > 0 ? { each: `${creditsEach}`, worth: baseUnitsText(creditAssets), fund: 'true' } : {}
  return [
    roundDuty(context, kinds.credits, { task, ifSilent: say('creditsSilent'), deadline: terms.contributeUntil, input }),
  ]
}
