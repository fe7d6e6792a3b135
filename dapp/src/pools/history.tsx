import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { lazy, Suspense } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { Card } from '../ui/layout.tsx'
import { ppmToWad, roundPercent } from './percent.ts'
import { usePoolsWords } from './words.ts'
import { YearBars } from './year-bars.tsx'

const PastCheck = lazy(async () => ({ default: (await import('../studio/past-check.tsx')).PastCheck }))

/** What an offer would have paid in past years, by its seller's back-test. */
export function History({ offer }: { offer: OfferDescription }) {
  const { say, locale } = usePoolsWords()
  const { studioNodes } = useSuite().config
  const backtest = offer.untrustedDocument?.backtest
  if (!backtest)
    return (
      <Card title={say('past.title')}>
        <p>{say('past.none')}</p>
      </Card>
    )
  const years = backtest.payoutsPpm?.flatMap((ppm, n) =>
    ppm === null ? [] : { year: backtest.firstYear + n, wad: ppmToWad(ppm) },
  )
  return (
    <Card title={say('past.title')}>
      <p>
        {say('document.past', {
          first: `${backtest.firstYear}`,
          last: `${backtest.lastYear}`,
          paid: backtest.paidYears,
          years: backtest.years,
          loss: roundPercent(locale, ppmToWad(backtest.expectedLossPpm)),
        })}
      </p>
      {years && <YearBars label={say('past.payout')} years={years} tone="warm" />}
      <p className="source">
        {say('past.claim')} {backtest.isAdjusted && say('document.adjusted')}
      </p>
      <Suspense>{studioNodes.length > 0 && <PastCheck offer={offer} />}</Suspense>
    </Card>
  )
}
