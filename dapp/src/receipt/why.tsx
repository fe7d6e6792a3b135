import { useSuite } from '../chain/suite.tsx'
import { indexName, indexValue, triggerText } from '../index/phrases.ts'
import { Scale } from '../index/scale.tsx'
import { triggerOf } from '../index/trigger.ts'
import type { PayoutMeasurement } from '../payout/measurement.tsx'
import { readPayoutTransaction } from '../payout/transaction.ts'
import { useMeasured } from '../statement/measured.ts'
import { Card } from '../ui/layout.tsx'
import { Loading } from '../ui/loading.tsx'
import { type Read, useRead } from '../ui/read.ts'
import type { Reason } from './reason.ts'
import { useReceiptWords } from './words.ts'

/** The reason for a payment, such as a drought, and a link to its proof. */
export function Why({ reason }: { reason: Read<Reason | null> }) {
  const { say } = useReceiptWords()
  return (
    <Card title={say('receipt.why')}>
      {reason.data ? (
        <Measured reason={reason.data} />
      ) : reason.data === null || reason.error ? (
        <p>{say('receipt.why.unknown')}</p>
      ) : (
        <Loading />
      )}
    </Card>
  )
}

function Measured({ reason: { tx, policyId } }: { reason: Reason }) {
  const words = useReceiptWords()
  const suite = useSuite()
  const { data, error } = useRead(`payout ${tx}`, () => readPayoutTransaction(suite, tx))
  const readings =
    data?.covers.find(({ coverId }) => BigInt(coverId) === policyId)?.readings ??
    data?.policies.find(one => one.policyId === policyId)?.measured.map(one => ({ ...one, aepId: one.facts.aepId }))
  return (
    <>
      {!data && !error && <Loading />}
      {readings?.map(reading => (
        <OneReading key={`${reading.anchor.feedId} ${reading.anchor.header}`} reading={reading} />
      ))}
      <p>
        <a href={`#/payout/${tx}`}>{words.say('receipt.why.more')}</a>
      </p>
    </>
  )
}

function OneReading({ reading: { aepId, feed, anchor, formula, shareWad } }: { reading: PayoutMeasurement }) {
  const words = useReceiptWords()
  const value = useMeasured(aepId, feed, anchor.value)
  return (
    <div>
      <p className="measured">
        {indexName(words, feed)} <strong>{indexValue(words, feed, value)}</strong>
      </p>
      <p>{triggerText(words, feed, triggerOf(formula))}</p>
      <Scale feed={feed} formula={formula} value={value} shareWad={shareWad} isRecorded={value === anchor.value} />
    </div>
  )
}
