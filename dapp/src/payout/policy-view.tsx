import { lazy, Suspense } from 'react'
import { Flow } from '../pictures/flow.tsx'
import { headlineOf, summaryOf } from '../summary/summary.ts'
import { Answer } from '../ui/headline.tsx'
import { Split } from '../ui/layout.tsx'
import { Loading } from '../ui/loading.tsx'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'
import { ComplaintLink } from './complaint-link.tsx'
import { Measurement } from './measurement.tsx'
import type { Payout } from './read.ts'

const Checks = lazy(async () => ({ default: (await import('./checks.tsx')).Checks }))

/** A payout of a released policy book. */
export function PolicyPayoutView({ payout }: { payout: Payout }) {
  const { say, locale } = useWords()
  const { policyId, paidAssets, asset, isShared, source, measured } = payout
  const [title, lead] = headlineOf(say, locale, summaryOf(payout))
  const actions = (
    <>
      <ComplaintLink
        coverId={policyId}
        tx={source.transaction.hash}
        assets={paidAssets}
        asset={asset}
        isShared={isShared}
      />
      <Share title={`${title} ${lead}`} />
    </>
  )
  const checks = (
    <Suspense fallback={<Loading />}>
      <Checks payout={payout} />
    </Suspense>
  )
  return (
    <article className="page payout">
      <Answer title={title} lead={lead} actions={actions} />
      {isShared && !payout.isFiat && <a href="#/claim">{say('payout.shared')}</a>}
      <Split aside={checks}>
        {measured.map(one => (
          <Measurement key={one.anchor.tx} reading={{ ...one, aepId: one.facts.aepId }} />
        ))}
        <FromPool payout={payout} />
      </Split>
    </article>
  )
}

/** A cover of several parts has limits of its own, and can pay several times: one payout says nothing of the rest. */
function FromPool({ payout: { source, measured, paidAssets, asset } }: { payout: Payout }) {
  const { say, locale } = useWords()
  const coverAssets = measured[0]?.terms.coverAssets
  if (source.kind !== 'policy' || coverAssets === undefined || paidAssets === 0n || paidAssets === coverAssets)
    return null
  return (
    <Flow
      title={say('flow.cover', { amount: formats.amount(locale, coverAssets, asset) })}
      asset={asset}
      streams={[
        { kind: 'paid', name: say('flow.people'), assets: paidAssets },
        { kind: 'free', name: say('flow.stays'), assets: coverAssets - paidAssets },
      ]}
    />
  )
}
