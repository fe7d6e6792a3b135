import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { Card } from '../ui/layout.tsx'
import { ppmToWad, roundPercent } from './percent.ts'
import { usePoolsWords } from './words.ts'
import { YearBars } from './year-bars.tsx'

/** What an offer would have paid in past years, by its seller's back-test. */
export function History({ offer }: { offer: OfferDescription }) {
  const { say, locale } = usePoolsWords()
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
    </Card>
  )
}
