import { handOverWords } from '@nexus/governance/grievance/actions/parties'
import { handOverId } from '@nexus/governance/grievance/duties/kinds'
import { useReducer } from 'react'
import type { Address } from 'viem'
import { useSay } from '../actions/say.ts'
import { useSuite } from '../chain/suite.tsx'
import * as formats from '../words/formats.ts'
import { complaintLink, urlOf } from './draft.ts'
import { findHandedOver, keepHandedOver } from './handed-over.ts'
import type { ComplaintInFull } from './read.ts'
import { packSealed, type Sealed } from './sealed.ts'
import { SendOutside } from './send-outside.tsx'
import { useComplaintWords } from './words.ts'

interface HandOverProps {
  complaint: ComplaintInFull
  account: Address
  part: 'claim' | 'answer'
  /** Null if this device lacks them. */
  sealed: Sealed | null
}

/** A side hands its words to each panel, and before that to the other side. */
export function HandOver({ complaint: { view, phase }, account, part, sealed }: HandOverProps) {
  const words = useComplaintWords()
  const say = useSay()
  const { manifest } = useSuite()
  const [, changed] = useReducer((count: number) => count + 1, 0)
  const { caseId, instance, state } = view
  const id = `${caseId}`
  const subject = words.say('case.title', { id })
  const message =
    sealed && `${words.say('hand.message', { id })}\n\n${urlOf(complaintLink(caseId, { [part]: packSealed(sealed) }))}`
  if (state === 'answering' || state === 'mediating')
    return (
      message && (
        <section>
          <h2>{words.say('hand.other-title')}</h2>
          <p>{words.say('hand.other-text')}</p>
          <SendOutside label={words.say('hand.other')} subject={subject} message={message} />
        </section>
      )
    )
  if (phase?.kind !== 'commit') return null
  const dutyId = handOverId(caseId, instance)
  const handedAt = findHandedOver(manifest, account, dutyId)
  function remember(): void {
    keepHandedOver(manifest, account, dutyId, Math.floor(Date.now() / 1_000))
    changed()
  }
  return (
    <section>
      <h2>{words.say('hand.title')}</h2>
      <p>
        {say(handOverWords.about)} {words.say('hand.text', { time: formats.moment(words.locale, phase.commitBy) })}
      </p>
      {message ? (
        <SendOutside
          label={say(handOverWords.title)}
          subject={subject}
          message={message}
          isMain={!handedAt}
          sent={remember}
        />
      ) : (
        <p className="notice tone-warm">{words.say('hand.missing')}</p>
      )}
      {handedAt && (
        <p className="notice tone-good">{words.say('hand.done', { time: formats.moment(words.locale, handedAt) })}</p>
      )}
    </section>
  )
}
