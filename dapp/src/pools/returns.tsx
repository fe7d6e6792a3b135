import { findUnderpriced } from '@nexus/cover/onchain/pools/losses'
import {
  type LayerReturns,
  type PoolWithOffers,
  replayYears,
  soldOutPortfolio,
} from '@nexus/cover/onchain/pools/returns'
import { findWorstReplay } from '@nexus/cover/sale/check-price'
import { useState } from 'react'
import { Choices } from '../ui/form.tsx'
import { Card } from '../ui/layout.tsx'
import { Stats } from '../ui/stats.tsx'
import { useMoneyWords } from '../words/money/texts.ts'
import { roundPercent } from './percent.ts'
import { PriceTest } from './price-test.tsx'
import { usePoolsWords } from './words.ts'
import { YearBars } from './year-bars.tsx'

/** What each layer would have earned and lost in past years. */
export function Returns({ whole }: { whole: PoolWithOffers }) {
  const { say } = usePoolsWords()
  const money = useMoneyWords()
  const [mix, setMix] = useState<'full' | 'now'>('full')
  const { pool, terms, offers } = whole
  const portfolio = soldOutPortfolio(whole, mix === 'full')
  const layers = replayYears(portfolio)
  if (portfolio.covers.every(cover => cover.sumInsuredAssets === 0n)) return null
  if (layers.length === 0 && pool.state !== 'funding') return null
  const underpriced = findUnderpriced(offers).length
  const warning = (
    <>
      {underpriced > 0 && (
        <p role="note">
          <strong>{say('returns.underpriced', { count: underpriced, all: offers.length })}</strong>
        </p>
      )}
      <PriceTest replay={findWorstReplay(offers)} />
    </>
  )
  if (layers.length === 0)
    return (
      <Card title={say('returns.title')}>
        {warning}
        <p role="note">{say('returns.unknown')}</p>
      </Card>
    )
  return (
    <Card title={say('returns.title')}>
      {warning}
      <p className="source">{say(pool.state === 'ended' ? 'returns.sold' : 'returns.sold-out')}</p>
      {pool.state === 'funding' && terms.seniorPerJunior > 0 && (
        <Choices
          label={say('returns.mix')}
          options={['full', 'now'] as const}
          textOf={one => say(`returns.mix-${one}`, { times: terms.seniorPerJunior })}
          value={mix}
          changed={setMix}
        />
      )}
      {layers.map(layer => (
        // A browser's translation freezes text nodes, so new figures get new elements.
        <section key={`${layer.layer} ${layer.expectedReturnWad}`} className="layer">
          <h3>{money.say(`pool.${layer.layer}`)}</h3>
          <LayerStats layer={layer} />
          <YearBars
            label={say('returns.by-year')}
            tone="accent"
            years={layer.years.map(({ year, returnWad }) => ({ year, wad: returnWad }))}
          />
        </section>
      ))}
      <p className="source">
        {say('past.claim')}{' '}
        {offers.some(({ untrustedDocument: stated }) => stated?.backtest?.isAdjusted || stated?.price?.payoutsPpm) &&
          say('document.adjusted')}
      </p>
    </Card>
  )
}

function LayerStats({
  layer: { expectedReturnWad, expectedLossWad, lossYears, worst, years },
}: {
  layer: LayerReturns
}) {
  const { say, locale } = usePoolsWords()
  const toneOf = (wad: bigint) => (wad < 0n ? 'bad' : undefined)
  return (
    <Stats
      items={[
        {
          label: say('returns.expected'),
          value: roundPercent(locale, expectedReturnWad),
          hint: say('returns.net'),
          tone: toneOf(expectedReturnWad),
        },
        {
          label: say('returns.loss'),
          value: roundPercent(locale, expectedLossWad),
          hint: say('returns.loss-years', { count: lossYears, years: years.length }),
        },
        {
          label: say('returns.worst'),
          value: roundPercent(locale, worst.returnWad),
          hint: worst.year,
          tone: toneOf(worst.returnWad),
        },
      ]}
    />
  )
}
