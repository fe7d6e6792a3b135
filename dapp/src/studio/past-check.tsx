import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import type { PastCheck as Result } from '@nexus/cover/studio/check-past'
import { useState } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { useTask } from './parts/task.tsx'
import { useStudioWords } from './words.ts'

/** Compares the seller's back-test with an operator's history. It asks only on a press: all readers share a node's budget. */
export function PastCheck({ offer }: { offer: OfferDescription }) {
  const { say } = useStudioWords()
  const { studioNodes } = useSuite().config
  const [result, setResult] = useState<Result & { coverId: string }>()
  const { run, status } = useTask()
  const claim = offer.untrustedDocument?.backtest
  if (!claim || studioNodes.length === 0) return null
  const check = async () => {
    const { checkPast } = await import('@nexus/cover/studio/check-past')
    return { ...(await checkPast(studioNodes, offer, claim)), coverId: offer.coverId }
  }
  return (
    <div aria-live="polite">
      {result?.coverId === offer.coverId ? (
        <p className={result.verdict === 'differs' ? 'warning' : ''}>
          <strong>
            {say(`history.${result.verdict}`)} {result.differingYears.join(', ')}
          </strong>{' '}
          {result.years > 0 && say('history.measured', { paid: result.paidYears, years: result.years })}
        </p>
      ) : (
        <button type="button" onClick={() => run(check, setResult)}>
          {say('history.check')}
        </button>
      )}
      {status}
    </div>
  )
}
