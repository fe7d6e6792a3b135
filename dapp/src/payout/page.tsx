import { unscaleDecimal } from '@nexus/kit/decimal'
import { lazy, Suspense } from 'react'
import type { Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { datasetTitle } from '../index/catalogue.ts'
import { indexName, indexValue, triggerText } from '../index/phrases.ts'
import { Scale } from '../index/scale.tsx'
import { triggerOf } from '../index/trigger.ts'
import { Flow } from '../pictures/flow.tsx'
import { Picture } from '../pictures/picture.tsx'
import { SummaryCheck } from '../summary/shown.tsx'
import { headlineOf, summaryOf } from '../summary/summary.ts'
import { Headline } from '../ui/headline.tsx'
import { Facts } from '../ui/lists.tsx'
import { Loading } from '../ui/loading.tsx'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'
import { type Measured, type Payout, poolCoversIn, readPayouts } from './read.ts'

const PoolCoverPage = lazy(() =>
  import('../pools/cover-page.tsx').then(({ PoolCoverPage }) => ({ default: PoolCoverPage })),
)
const Checks = lazy(() => import('./checks.tsx').then(({ Checks }) => ({ default: Checks })))

const ProofChecks = lazy(() => import('./proof-checks.tsx').then(({ ProofChecks }) => ({ default: ProofChecks })))

export function PayoutPage({ tx }: { tx: string }) {
  const suite = useSuite()
  const { data, error, again } = useRead(`payout ${tx}`, () => readPayouts(suite, tx))
  if (!data) return <Pending error={error} retry={again} />
  return (
    <>
      <SummaryCheck tx={tx} />
      {data.length === 0 && <OfPools tx={tx as Hex} /* it was found by its hash */ />}
      {data.map(payout => (
        <PayoutView key={`${payout.policyId}`} payout={payout} />
      ))}
      <Suspense>
        <ProofChecks key={tx} tx={tx.toLowerCase() as Hex} isOfPools={data.length === 0} />
      </Suspense>
    </>
  )
}

/** The page of a cover says what all its holders are paid. */
function OfPools({ tx }: { tx: Hex }) {
  const suite = useSuite()
  const { data, error, again } = useRead(`covers paid in ${tx}`, () => poolCoversIn(suite, tx))
  if (!data) return <Pending error={error} retry={again} />
  return (
    <Suspense fallback={<Loading />}>
      {data.map(id => (
        <PoolCoverPage key={id} id={id} query="" />
      ))}
    </Suspense>
  )
}

/** Where somebody complains who did not get this payout, or none. */
function complaintAbout({ policyId, paidAssets, asset, isShared, source }: Payout): string {
  const isPaid = paidAssets > 0n
  const amount = isPaid && !isShared ? `&amount=${unscaleDecimal(paidAssets, asset.decimals)}` : ''
  const why = isPaid ? 'not-arrived' : 'nothing'
  return `#/complaint/new?cover=${policyId}&why=${why}${amount}&payout=${source.transaction.hash}`
}

function PayoutView({ payout }: { payout: Payout }) {
  const words = useWords()
  const { say } = words
  const [title, lead] = headlineOf(say, words.locale, summaryOf(payout))
  return (
    <article className="payout">
      <Headline title={title} lead={lead} />
      {payout.isShared && (
        <p>
          <a href="#/claim">{say('payout.shared')}</a>
        </p>
      )}
      {payout.measured.map(measured => (
        <MeasuredView key={measured.anchor.tx} measured={measured} />
      ))}
      <FromPool payout={payout} />
      <div className="actions">
        <a className="button" href={complaintAbout(payout)}>
          {say(payout.paidAssets > 0n ? 'complaint.not-received' : 'complaint.wrong')}
        </a>
        <Share title={`${title} ${lead}`} />
      </div>
      <Suspense fallback={<Loading />}>
        <Checks payout={payout} />
      </Suspense>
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

function MeasuredView({ measured }: { measured: Measured }) {
  const words = useWords()
  const { say, locale } = words
  const { feed, formula, anchor, terms, signed, operators } = measured
  return (
    <section className="measured">
      <h2>
        {indexName(words, feed)} <strong>{indexValue(words, feed, anchor.value)}</strong>
      </h2>
      <p>{triggerText(words, feed, triggerOf(formula))}</p>
      <Picture feed={feed} season={terms} formula={formula} aepId={measured.facts.aepId} />
      <Scale feed={feed} formula={formula} value={anchor.value} />
      <Facts
        rows={[
          [say('measured.when'), formats.period(locale, terms.from, terms.to)],
          [say('measured.where'), datasetTitle(feed.source.dataset)],
          [say('measured.who'), say('measured.operators', { signed, operators })],
        ]}
      />
      <a href={`#/evidence/${measured.facts.aepId}`}>{say('measured.more')}</a>
    </section>
  )
}
