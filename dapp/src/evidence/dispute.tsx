import { holdCommittee, open } from '@nexus/governance/disputes/actions'
import { isAddressEqual } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import * as formats from '../words/formats.ts'
import type { ReportProps } from './report.ts'
import { useEvidenceWords } from './words.ts'

/** Disputes a measurement for a bond, while it is not final. An operator can also hold its whole committee. */
export function Dispute({ report: { view, pack }, changed }: ReportProps) {
  const { say, locale } = useEvidenceWords()
  const account = useOwnAccount()
  const { aepId, cost, canBeDisputed, state } = view
  const isOperator = account !== null && pack.committee.some(operator => isAddressEqual(operator, account))
  return (
    <>
      <ActionButton action={open} given={{ aepId }} changed={changed} isOffered={canBeDisputed && cost !== null}>
        {cost && <p>{say('object.cost', { amount: formats.amount(locale, cost.bondAssets, cost.asset) })}</p>}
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
