import { grievanceContracts } from '@nexus/governance/grievance/contracts'
import { type Address, isAddressEqual } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Dialog } from '../ui/dialog.tsx'
import type { Typed } from '../ui/form.tsx'
import { Field } from '../ui/form.tsx'
import { Action } from '../wallet/action.tsx'
import type { Call } from '../wallet/send.ts'
import { Impossible, Sending } from '../wallet/sending.tsx'
import { useCanSend } from '../wallet/wallets.ts'
import * as formats from '../words/formats.ts'
import { Arbiters } from './arbiters.tsx'
import { complaintLink } from './draft.ts'
import { depositCalls } from './file.ts'
import type { Complaint } from './read.ts'
import { hashOf, packSealed, seal } from './sealed.ts'
import { useComplaintWords } from './words.ts'

interface StepsProps {
  complaint: Complaint
  given: URLSearchParams
  changed: () => void
}

/** The steps that each side can take now. */
export function Steps({ complaint, given, changed }: StepsProps) {
  const { say, locale } = useComplaintWords()
  const canSend = useCanSend()
  const { view, progress, appealAssets, asset } = complaint
  const { state, deadline } = view
  if (state === 'closed' || state === 'none') return null
  const time = formats.moment(locale, deadline)
  const amount = formats.amount(locale, appealAssets, asset)
  if (progress.isLate || progress.isReady)
    return (
      <section>
        <Send complaint={complaint} changed={changed} name="advance" />
      </section>
    )
  const yours = {
    answering: say('yours.answering', { time }),
    mediating: say('yours.mediating'),
    drawing: say('yours.wait'),
    hearing: say('yours.wait'),
    appealable: say('yours.appeal', { time, amount }),
  }[state]
  return (
    <section>
      <h2>{say('yours.title')}</h2>
      <p>{yours}</p>
      {state === 'appealable' && canSend && (
        <Dialog button={say('appeal.open')}>
          <p>{say('appeal.text', { amount })}</p>
          <Send complaint={complaint} changed={changed} name="appeal" />
        </Dialog>
      )}
      {state === 'hearing' && <Arbiters complaint={complaint} changed={changed} />}
      {state === 'answering' && (
        <>
          <h2>{say('answer.title')}</h2>
          <p>{say('answer.text', { time })}</p>
          <Answer complaint={complaint} given={given} changed={changed} />
        </>
      )}
    </section>
  )
}

/** The respondent's words. They go into the address of the page before their hash goes to the chain: so they cannot be lost. */
function Answer({ complaint: { view }, given, changed }: StepsProps) {
  const { say } = useComplaintWords()
  const suite = useSuite()

  async function plan(account: Address, typed: Typed): Promise<Call[]> {
    if (!isAddressEqual(account, view.respondent))
      throw new Impossible(say('answer.other', { account: view.respondent }))
    const sealed = seal(typed('answer'))
    window.location.replace(complaintLink(view.caseId, { ...Object.fromEntries(given), answer: packSealed(sealed) }))
    return [{ ...grievanceContracts(suite).rail, functionName: 'answer', args: [view.caseId, hashOf(sealed)] }]
  }
  return (
    <Action
      button={say('answer.open')}
      name={`complaint.${view.caseId}.answer`}
      plan={plan}
      result={say('event.CaseAnswered')}
      changed={changed}
    >
      <Field label={say('answer.words')} name="answer" required rows={6} maxLength={2_000} />
    </Action>
  )
}

/** A step that needs no words: anybody moves a complaint on, each side can appeal. */
function Send({ complaint, changed, name }: Omit<StepsProps, 'given'> & { name: 'advance' | 'appeal' }) {
  const { say, locale } = useComplaintWords()
  const suite = useSuite()
  const { view, appealAssets, asset } = complaint

  async function plan(account: Address): Promise<Call[]> {
    const deposit = name === 'appeal' ? await depositCalls(suite, account, appealAssets) : []
    const amount = formats.amount(locale, appealAssets, asset)
    if (!deposit) throw new Impossible(say('draft.poor', { symbol: asset.symbol, amount }))
    return [...deposit, { ...grievanceContracts(suite).rail, functionName: name, args: [view.caseId] }]
  }
  const step = `${name}.${view.state}.${view.instance}`
  return (
    <Sending
      key={step}
      name={`complaint.${view.caseId}.${step}`}
      plan={plan}
      changed={changed}
      without={<p>{say('yours.waits')}</p>}
    />
  )
}
