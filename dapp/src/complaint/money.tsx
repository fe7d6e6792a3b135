import { collectOwed } from '@nexus/governance/grievance/actions/orders'
import { usePlanner } from '../actions/calls.ts'
import { Sending } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import type { Complaint } from './read.ts'
import { useComplaintWords } from './words.ts'

/** Sends the money of a closed complaint that is ready. That also sends what other complaints owe the same account. */
export function Money({ complaint, changed }: { complaint: Complaint; changed: () => void }) {
  const { say, locale } = useComplaintWords()
  const plan = usePlanner()
  const { payments, money, asset, view } = complaint
  if (!payments || !money) return null
  const isDepositReady =
    (money.deposit?.state === 'ready' && view.filer === view.complainant) ||
    (money.appeal?.state === 'ready' && money.appeal.appellant === view.complainant)
  if (money.readyAssets === 0n && !isDepositReady) return null
  const amount = formats.amount(locale, payments.bondAssets + payments.commonsAssets, asset)
  return (
    <section>
      <p>{say('money.waits', { amount })}</p>
      <Sending
        name={`complaint.${view.caseId}.money`}
        plan={async account => (await plan(account, collectOwed, { owner: view.complainant })).calls}
        changed={changed}
        without={<p>{say('yours.waits')}</p>}
      />
    </section>
  )
}
