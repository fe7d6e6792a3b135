import { withClaimedValue } from '@nexus/evidence/relayer/disputes/reason'
import { holdCommittee, open } from '@nexus/governance/disputes/actions'
import { scaleDecimal, trimDecimal } from '@nexus/kit/decimal'
import type { FeedSpec } from '@nexus/kit/feed'
import { useState } from 'react'
import { isAddressEqual } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import { useActionWords } from '../actions/form/words.ts'
import { useSay } from '../actions/say.ts'
import { indexUnit } from '../index/phrases.ts'
import { Field } from '../ui/form.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import * as formats from '../words/formats.ts'
import { readDecimal } from '../words/read-decimal.ts'
import type { ReportProps } from './report.ts'
import { useEvidenceWords } from './words.ts'

/** @returns null for what is no number, or has more decimals than the feed */
function valueIn(locale: string, text: string, { decimals }: FeedSpec): bigint | null {
  const digits = text.trim().replace(/^[-−]/, '')
  const decimal = readDecimal(locale, digits)
  if (decimal === null || (trimDecimal(decimal).split('.')[1]?.length ?? 0) > decimals) return null
  return scaleDecimal(decimal, decimals) * (digits === text.trim() ? 1n : -1n)
}

/** The objector's words, and the value that she holds true. Both are published as one reason. */
function ObjectionFields({ feed, signed }: { feed: FeedSpec; signed: bigint }) {
  const { say, locale } = useEvidenceWords()
  const words = useActionWords()
  const render = useSay()
  const [text, setText] = useState('')
  const [typed, setTyped] = useState('')
  const value = valueIn(locale, typed, feed)
  const reason = value === null ? text : withClaimedValue(text, value, { value: signed, decimals: feed.decimals })
  return (
    <>
      <Field
        label={render(open.fields.reason.label)}
        hint={words.say('reason.public')}
        rows={4}
        required
        changed={setText}
      />
      <Field
        label={words.say('optional', { label: say('object.value') })}
        hint={say('object.value-hint')}
        isCode
        inputMode="decimal"
        problem={typed.trim() !== '' && value === null ? say('object.bad-value', { decimals: feed.decimals }) : ''}
        changed={setTyped}
      >
        {indexUnit(feed)}
      </Field>
      <input type="hidden" name="reason" value={reason} />
    </>
  )
}

/** Disputes a measurement for a bond, while it is not final. An operator can also hold its whole committee. */
export function Dispute({ evidence: { feed, anchor }, report: { view, pack, objection }, changed }: ReportProps) {
  const { say, locale } = useEvidenceWords()
  const account = useOwnAccount()
  const { aepId, cost, canBeDisputed, state } = view
  const isOperator = account !== null && pack.committee.some(operator => isAddressEqual(operator, account))
  const isOwn = !!account && !!objection?.account && isAddressEqual(objection.account, account)
  return (
    <>
      <ActionButton
        action={open}
        given={{ aepId }}
        controls={feed ? { reason: <ObjectionFields feed={feed} signed={anchor.value} /> } : {}}
        changed={changed}
        isOffered={canBeDisputed && cost !== null}
      >
        {state === 'disputed' && !isOwn && (
          <p role="status">
            {/* The dispute is on this page, behind the dialog. */}
            <a href={`#/evidence/${aepId}`} onClick={event => event.currentTarget.closest('dialog')?.close()}>
              {say('object.already')}
            </a>
          </p>
        )}
        {cost && canBeDisputed && (
          <p>{say('object.cost', { amount: formats.amount(locale, cost.bondAssets, cost.asset) })}</p>
        )}
      </ActionButton>
      {isOperator && (
        <ActionButton
          action={holdCommittee}
          given={{ aepId }}
          changed={changed}
          isOffered={state === 'anchored' || state === 'disputed'}
        />
      )}
    </>
  )
}
