/** Plans the match of a new round, and the deployment of its teller's contract. */

import { say } from '@nexus/funding/actions/messages'
import { type CocmChoice, chooseMatch } from '@nexus/funding/actions/powers'
import { Refusal } from '@nexus/kit/refusal'
import type { useSay } from '../../actions/say.ts'
import type { Suite } from '../../chain/open.ts'
import type { Typed } from '../../ui/form.tsx'
import { Impossible } from '../../wallet/sending.tsx'
import type { WordedCall } from '../../wallet/worded-call.ts'
import { timesIn } from '../terms.tsx'

/** @returns the terms of the match, and the call that deploys their contract if it is not there yet. @throws Impossible */
export async function planMatch(suite: Suite, typed: Typed, choice: CocmChoice, word: ReturnType<typeof useSay>) {
  const terms = await chooseMatch(suite, timesIn(typed), choice).catch(error => {
    throw error instanceof Refusal ? new Impossible(word(error.reason)) : error
  })
  const calls: WordedCall[] = []
  if (terms.posting && !(await suite.client.getCode({ address: terms.results }))) {
    const { placeTellerResults } = await import('@nexus/chain/teller-results')
    const { to, data } = placeTellerResults(terms.posting).transaction
    const { teller, guard } = terms.posting
    const sentence = say('resultsCall', { teller: { account: teller }, guard: { account: guard } })
    calls.push({ address: to, abi: [], functionName: '', args: [], data, sentence })
  }
  return { terms, calls }
}
