import { MAX_PROJECT_TEXT, publishProjectText } from '@nexus/funding/chain/dossier'
import type { RoundOnChain } from '@nexus/funding/chain/round'
import type { Address } from 'viem'
import type { Typed } from '../ui/form.tsx'
import { Field } from '../ui/form.tsx'
import { Action } from '../wallet/action.tsx'
import { Impossible } from '../wallet/sending.tsx'
import { onRound } from './review.tsx'
import { useRoundWords } from './words.ts'

/** A project applies with a few sentences, which are public on the chain. */
export function Apply({ round, changed }: { round: RoundOnChain; changed: () => void }) {
  const { say } = useRoundWords()

  async function plan(_: Address, typed: Typed) {
    const text = typed('words')
    if (!text) throw new Impossible(say('apply.nothing'))
    const { hash, uri } = publishProjectText(text)
    return [onRound(round, 'applyAsProject', [hash, uri])]
  }
  return (
    <Action
      changed={changed}
      plan={plan}
      name={`apply.${round.address}`}
      button={say('apply.title')}
      text={say('apply.text')}
      result={say('apply.done')}
    >
      <Field label={say('apply.words')} name="words" rows={8} maxLength={MAX_PROJECT_TEXT} />
    </Action>
  )
}
