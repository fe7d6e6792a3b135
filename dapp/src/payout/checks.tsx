import { paidAssetsOf, payoutAt } from '@nexus/kit/formula'
import type { NamedStep } from '@nexus/payout/reconstruct/named-step'
import { combineVerdicts, stepVerdict } from '@nexus/payout/reconstruct/verdict'
import type { ReactNode } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { useHistory } from '../history/use-history.ts'
import { datasetTitle } from '../index/catalogue.ts'
import { indexName, indexValue, triggerText } from '../index/phrases.ts'
import { triggerOf } from '../index/trigger.ts'
import { messageOf } from '../ui/message.ts'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'
import { Check, qualify, Source } from './check.tsx'
import { PackCheck } from './pack-check.tsx'
import { ProofChecks } from './proof-checks.tsx'
import type { Measured, Payout } from './read.ts'
import { compareSteps } from './steps.ts'

/** The way from the promise to the money again, each step checked in this browser against its source. */
export function Checks({ payout }: { payout: Payout }) {
  const words = useWords()
  const { say, locale } = words
  const { config } = useSuite()
  const { asset, paidAssets, source, measured } = payout
  const linkTo = (tx: string) => config.explorerUrl?.replace('{tx}', tx)
  const counted = source.kind === 'cover' ? source.facts.settlement.counted : []
  const { hash } = source.transaction
  return (
    <section className="card checks">
      <h2>{say('checks.title')}</h2>
      <p className="source">{say('checks.intro')}</p>
      <ol>
        {measured.map((one, n) => (
          <MeasuredChecks key={one.anchor.tx} payout={payout} measured={one} part={counted[n]?.part} linkTo={linkTo} />
        ))}
        <StepCheck payout={payout} title={say('check.payment')} steps={['amount', 'transfer']}>
          <p>
            {paidAssets > 0n
              ? say('check.payment-text', { amount: formats.amount(locale, paidAssets, asset) })
              : say('check.nothing-text')}
          </p>
          <Source hash={hash} href={linkTo(hash)} />
        </StepCheck>
      </ol>
      <ProofChecks tx={hash} />
    </section>
  )
}

interface MeasuredChecksProps {
  payout: Payout
  measured: Measured
  part: number | undefined
  linkTo: (tx: string) => string | undefined
}

function MeasuredChecks({ payout, measured, part, linkTo }: MeasuredChecksProps) {
  const words = useWords()
  const { say, locale } = words
  const { feed, terms, formula, anchor, signed, operators, facts } = measured
  const { payoutWad } = payoutAt(formula, anchor.value)
  const amount = (assets: bigint) => formats.amount(locale, assets, payout.asset)
  const value = indexValue(words, feed, anchor.value)
  const shared = { payout, part }
  return (
    <>
      <StepCheck {...shared} title={say('check.promise')} steps={['terms']}>
        <p>
          {say('check.promise-text', {
            amount: amount(terms.coverAssets),
            period: formats.period(locale, terms.from, terms.to),
          })}{' '}
          {indexName(words, feed)}: {triggerText(words, feed, triggerOf(formula))}
        </p>
        <Source hash={terms.formulaId} />
      </StepCheck>
      <StepCheck {...shared} title={say('check.recipe')} steps={['feed']}>
        <p>{say('check.recipe-text', { dataset: datasetTitle(feed.source.dataset), model: feed.model })}</p>
        <Source hash={terms.feedId} />
      </StepCheck>
      <PackCheck aepId={facts.aepId} />
      <StepCheck {...shared} title={say('check.signatures')} steps={['signatures', 'committee', 'history']}>
        <p>
          {say('check.signatures-text', { signed, operators, value })}{' '}
          {say('check.final-text', { time: formats.moment(locale, anchor.finalAt) })}
        </p>
        <Source hash={anchor.tx} href={linkTo(anchor.tx)} />
      </StepCheck>
      <StepCheck {...shared} title={say('check.formula')} steps={['formula']}>
        <p>
          {say('check.formula-text', {
            value,
            percent: formats.percent(locale, payoutWad),
            cover: amount(terms.coverAssets),
            amount: amount(paidAssetsOf(terms.coverAssets, payoutWad, formula.rounding)),
          })}
        </p>
        <Source hash={terms.formulaId} />
      </StepCheck>
    </>
  )
}

interface StepCheckProps {
  payout: Payout
  part?: number | undefined
  title: string
  steps: readonly NamedStep['step'][]
  children: ReactNode
}

function StepCheck({ payout, part, title, steps, children }: StepCheckProps) {
  const key = ['steps', payout.source.transaction.hash, payout.policyId, part, ...steps].join(' ')
  const { data, error } = useRead(key, () => compareSteps(payout, steps, part))
  const { trusted } = useHistory(useSuite().history)
  const failed = data?.find(({ ok }) => !ok)
  const verdict = error ? 'not-checked' : !data ? 'checking' : combineVerdicts(data.map(stepVerdict))
  return (
    <Check title={title} verdict={qualify(verdict, trusted)} why={error ? messageOf(error) : failed?.note}>
      {children}
    </Check>
  )
}
