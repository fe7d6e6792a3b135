/** What a resident does: she uses her letter once, and spreads her credits. */

import { requireNoLockRisk } from '@nexus/actions/lock-risk'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { roundCreditsAbi } from '@nexus/chain/abi/RoundCredits'
import { inputError } from '@nexus/kit/errors'
import { type Address, isAddressEqual } from 'viem'
import { letterKeyOf, parseCode, signLetter, wrongCodeError } from './code.ts'
import type { Credits } from './credits.ts'
import { type Register, readResident, registerAt, registerCall } from './register.ts'

export const MAX_CHOICES = 20

export interface CreditChoice {
  projectId: number
  credits: number
}

/** As in `Choice` of IRoundCredits.sol. */
const PROJECT_UNIT = 2 ** 16
export const decodeChoice = (word: number): CreditChoice => ({
  projectId: Math.floor(word / PROJECT_UNIT),
  credits: word % PROJECT_UNIT,
})

export async function readBallot({ client }: Readable, { address }: Credits, id: number) {
  const [words, isCounted] = await withChainErrors(() =>
    client.readContract({ address, abi: roundCreditsAbi, functionName: 'ballotOf', args: [id] }),
  )
  return { choices: words.map(decodeChoice), isCounted }
}

/**
 * Plans no call if the account has used this letter already. The code goes to no endpoint.
 * @throws NexusError `wrong-code`, `not-resident`, `letter-used`, `other-resident`
 */
export async function planLetterUse(
  network: Readable,
  { address, counts }: Register,
  account: Address,
  text: string,
): Promise<PlannedCall[]> {
  const code = parseCode(text)
  if (!code || code.id === 0 || code.id > counts.enrolled) throw wrongCodeError()
  const [resident, own] = await Promise.all([
    withChainErrors(() =>
      network.client.readContract({ ...registerAt(address), functionName: 'residentOf', args: [code.id] }),
    ),
    readResident(network, address, account),
  ])
  if (!isAddressEqual(resident.letterKey, letterKeyOf(address, code.secret))) throw wrongCodeError()
  if (resident.hasLeft) throw inputError('not-resident', 'you are no longer in the register: ask the clerk')
  if (own?.id === code.id) return []
  if (resident.isLetterUsed)
    throw inputError('letter-used', 'this code was used already: ask the clerk for a new letter')
  if (own && !own.hasLeft)
    throw inputError('other-resident', `${account} votes for another resident: use an account of your own`)
  const signature = await signLetter(network.manifest.chainId, address, code, account)
  return [registerCall(address, 'useLetter', [code.id, signature])]
}

/** @throws NexusError `voting-closed`, `credits-not-funded`, `bad-ballot`, `overlong-round`, `unknown-results` */
export function planBallot(offer: Credits, wanted: readonly CreditChoice[]): PlannedCall {
  const { round, phase, isFunded, creditsEach, terms } = offer
  if (phase !== 'contribution')
    throw inputError('voting-closed', `round ${round} takes no ballots in the phase "${phase}"`)
  if (!isFunded) throw inputError('credits-not-funded', 'the city has not funded the credits yet: ask the clerk')
  const isWord = (n: number) => Number.isInteger(n) && n >= 0 && n < PROJECT_UNIT
  if (!wanted.every(({ projectId, credits }) => isWord(projectId) && isWord(credits)))
    throw inputError('bad-ballot', `invalid ballot: projects and credits are whole numbers below ${PROJECT_UNIT}`)
  if (new Set(wanted.map(({ projectId }) => projectId)).size < wanted.length)
    throw inputError('bad-ballot', 'the ballot names a project twice')
  const choices = wanted.filter(({ credits }) => credits > 0)
  if (choices.length > 0) requireNoLockRisk(terms)
  const total = choices.reduce((sum, { credits }) => sum + credits, 0)
  if (total > creditsEach)
    throw inputError('bad-ballot', `the ballot gives ${total} credits, and you have ${creditsEach}`)
  if (choices.length > MAX_CHOICES) throw inputError('bad-ballot', `a ballot can name ${MAX_CHOICES} projects at most`)
  const words = choices.map(({ projectId, credits }) => projectId * PROJECT_UNIT + credits).sort((a, b) => a - b)
  return registerCall(terms.gate, 'vote', [round, words])
}
