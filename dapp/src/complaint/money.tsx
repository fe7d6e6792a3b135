import { commonsFundAbi } from '@nexus/chain/abi/CommonsFund'
import { grievanceContracts } from '@nexus/governance/grievance/contracts'
import type { PaymentCall } from '@nexus/governance/grievance/payments'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import type { Call } from '../wallet/send.ts'
import { Sending } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import type { Complaint } from './read.ts'
import { useComplaintWords } from './words.ts'

function callOf(suite: Suite, { contract, function: functionName, args }: PaymentCall): Call {
  const { ledger, orders } = grievanceContracts(suite)
  const at = {
    GrievanceLedger: ledger,
    GrievanceOrders: orders,
    CommonsFund: { address: suite.manifest.commons ?? '0x', abi: commonsFundAbi },
  }[contract]
  return { ...at, functionName, args }
}

/** The money that a closed complaint gave, and whether it has arrived. Nothing is said to be sent before it was. */
export function Money({ complaint, changed }: { complaint: Complaint; changed: () => void }) {
  const { say, locale } = useComplaintWords()
  const suite = useSuite()
  const { payments, awardedAssets, asset, view } = complaint
  if (!payments || awardedAssets === 0n) return null
  const { bondAssets, commonsAssets, missingAssets, calls } = payments
  const ready = bondAssets + commonsAssets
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
            plan={async () => calls.map(call => callOf(suite, call))}
            changed={changed}
            without={<p>{say('yours.waits')}</p>}
          />
        </>
      )}
    </section>
  )
}
