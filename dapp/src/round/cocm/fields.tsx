/** The choice of a new round's match. The plain match is the default, and asks for nothing more. */
import { MAX_POSTING_DAYS } from '@nexus/actions/posting-times'
import { openRound } from '@nexus/funding/actions/powers'
import { DEFAULT_POST_DAYS, DEFAULT_WINDOW_DAYS } from '@nexus/funding/cocm/days'
import { useState } from 'react'
import { useSay } from '../../actions/say.ts'
import { AddressField, addressIn } from '../../ui/address.tsx'
import { Choices, Field, type Typed } from '../../ui/form.tsx'
import { useRoundWords } from '../words.ts'

const MATCHES = ['plain', 'cocm'] as const

/** @param guardHint says who guards if the field stays empty. Without it, the field is required */
export function MatchFields({ guardHint }: { guardHint?: string | undefined }) {
  const { say } = useRoundWords()
  const sayField = useSay()
  const [match, setMatch] = useState<(typeof MATCHES)[number]>('plain')
  const named = (name: 'cocmPercent' | 'teller' | 'guard' | 'postDays' | 'windowDays') => ({
    name,
    label: sayField(openRound.fields[name].label),
  })
  const number = { required: true, type: 'number', min: 1 } as const
  return (
    <>
      <Choices
        label={say('rules.match')}
        name="match"
        options={MATCHES}
        value={match}
        textOf={one => say(`match.${one}`)}
        changed={setMatch}
      />
      {match === 'cocm' && (
        <>
          <Field {...named('cocmPercent')} {...number} hint={say('new.mix')} max={100} defaultValue={100} />
          <AddressField {...named('teller')} hint={say('new.teller')} required />
          <AddressField {...named('guard')} {...(guardHint ? { hint: guardHint } : { required: true })} />
          <Field {...named('postDays')} {...number} max={MAX_POSTING_DAYS} defaultValue={DEFAULT_POST_DAYS} />
          <Field {...named('windowDays')} {...number} max={MAX_POSTING_DAYS} defaultValue={DEFAULT_WINDOW_DAYS} />
        </>
      )}
    </>
  )
}

/** The choice in `MatchFields`. It is empty for the plain match. */
export const matchIn = (typed: Typed) =>
  typed('match') === 'cocm'
    ? {
        cocmPercent: Number(typed('cocmPercent')),
        teller: addressIn(typed('teller')) ?? undefined,
        guard: addressIn(typed('guard')) ?? undefined,
        postDays: Number(typed('postDays')),
        windowDays: Number(typed('windowDays')),
      }
    : {}
