import type { CocmChoice } from '@nexus/funding/actions/powers'
import { useState } from 'react'
import { useSay } from '../../actions/say.ts'
import { useSuite } from '../../chain/suite.tsx'
import type { Typed } from '../../ui/form.tsx'
import { Impossible, Sending } from '../../wallet/sending.tsx'
import { useRoundWords } from '../words.ts'
import { planMatch } from './results.ts'

/** The match of a round that is proposed. If its teller's contract is not there yet, `remedy` creates it: voters must be able to read it. */
export function useMatch() {
  const { say } = useRoundWords()
  const word = useSay()
  const suite = useSuite()
  const [missing, setMissing] = useState<Awaited<ReturnType<typeof planMatch>> | null>(null)

  /** @throws Impossible */
  async function matchOf(typed: Typed, choice: CocmChoice) {
    setMissing(null)
    const planned = await planMatch(suite, typed, choice, word)
    if (planned.calls.length === 0) return planned.terms
    setMissing(planned)
    throw new Impossible(say('new.results-first'))
  }
  const remedy = missing && (
    <Sending
      name={`results.${missing.terms.results}`}
      plan={async () => missing.calls}
      result={say('new.results-made')}
    />
  )
  return { matchOf, remedy }
}
