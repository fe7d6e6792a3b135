import { collectOwed } from '@nexus/governance/grievance/actions/orders'
import { usePlanner } from '../actions/calls.ts'
import { Sending } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import type { Complaint } from './read.ts'
import { useComplaintWords } from './words.ts'

/** The money that a closed complaint gave or returned, and whether it has arrived. Nothing is said to be sent before it was. */
export function Money({ complaint, changed }: { complaint: Complaint; changed: () => void }) {
  const { say, locale } = useComplaintWords()
  const plan = usePlanner()
  const { payments, awardedAssets, asset, view } = complaint
  if (!payments) return null
  const { bondAssets, commonsAssets, missingAssets } = payments
  const ready = bondAssets + commonsAssets
  if (awardedAssets + ready === 0n) return null
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  const order = view.orders.find(({ kind }) => kind === 'compensation')
  const isSent = ready + missingAssets === 0n

  return (
    <section>
      {isSent && <p>{say(!order || order.state === 'done' ? 'money.sent' : 'money.expired')}</p>}
      {missingAssets > 0n && <p>{say('money.missing', { amount: amount(missingAssets) })}</p>}
      {ready > 0n && (
        <>
          <p>{say('money.waits', { amount: amount(ready) })}</p>
          <Sending
            name={`complaint.${view.caseId}.money`}
            plan={async account => (await plan(account, collectOwed, { owner: view.complainant })).calls}
            changed={changed}
            without={<p>{say('yours.waits')}</p>}
          />
        </>
      )}
    </section>
  )
}
