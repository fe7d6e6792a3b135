import { type CoverDescription, describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import type { PoolHolding } from '@nexus/cover/onchain/pools/read'
import type { Address, Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { progressText } from '../cover/part.tsx'
import { indexName, indexValue, triggerText } from '../index/phrases.ts'
import { triggerOf } from '../index/trigger.ts'
import { Headline } from '../ui/headline.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { Buy } from './buy.tsx'
import { Cancel } from './cancel.tsx'
import { DocumentProblem, OfferDocument } from './document.tsx'
import { Mine } from './mine.tsx'
import { Parts, toPart } from './parts.tsx'
import { PremiumShares } from './premium-shares.tsx'
import { cachedFeeds, keepingTerms } from './read.ts'
import { UnknownToken } from './unknown-token.tsx'
import { usePoolsWords } from './words.ts'

type Words = ReturnType<typeof usePoolsWords>

const readCover = (suite: Suite, coverId: Hex) =>
  describeCover(keepingTerms(suite), coverId, { readFeed: cachedFeeds(suite) })

const STEP_TEXTS = {
  'sale-starts': 'cover.sale',
  'window-starts': 'next.begins',
  'window-ends': 'next.ends',
  'reporting-ends': 'next.waits',
  'becomes-final': 'next.final',
} as const

function nextText({ say, locale }: Words, { next, partReadings }: CoverDescription): string | null {
  if (!next || next.kind === 'collect') return null // the headline says it
  const hasResult = partReadings.some(reading => reading !== null && reading.payoutWad !== null)
  if (next.kind === 'settle') return say(hasResult ? 'next.settles' : 'cover.refunded')
  if (next.kind === 'becomes-final' && !hasResult) return null
  return say(STEP_TEXTS[next.kind], { day: formats.day(locale, next.at) })
}

/** The result, how far the measuring is, or what is insured. */
function headline(words: Words, cover: CoverDescription): [string, string] {
  const { say, locale } = words
  const { status, payoutWad } = cover
  const { terms, formula, reading } = toPart(cover)
  const feed = cover.untrusted?.feed
  if (status === 'refunded') return [say('payout.nothing'), say('cover.refunded')]
  if (payoutWad !== null && payoutWad > 0n)
    return [formats.percent(locale, payoutWad), say(status === 'paid' ? 'cover.paid' : 'cover.paid-so-far')]
  if (status === 'paid') return [say('payout.nothing'), say('cover.nothing')]
  if (cover.basket) return [say('basket.title'), formats.period(locale, terms.from, terms.to)]
  if (!feed) return [say('index.other', { model: '?' }), formats.period(locale, terms.from, terms.to)]
  if (reading && !reading.isWhole) return [indexValue(words, feed, reading.value), progressText(words, terms, reading)]
  const trigger = triggerText(words, feed, triggerOf(formula))
  return [indexName(words, feed), say('cover.time', { period: formats.period(locale, terms.from, terms.to), trigger })]
}

/** A cover of a pool: people buy it here, follow it, and collect what it pays. */
export function PoolCoverPage({ id, query }: { id: Hex; query: string }) {
  const words = usePoolsWords()
  const { say, locale } = words
  const { data: cover, again: changed, pending } = useLive(`pool cover ${id}`, suite => readCover(suite, id))
  if (!cover) return pending
  const given = new URLSearchParams(query)
  const proposed = { amount: given.get('amount') ?? '', holder: given.get('for') ?? '' }
  const { coverId, pool, sale, suspension, basket } = cover
  const [title, lead] = headline(words, cover)
  return (
    <article className="payout">
      <Headline title={title} lead={lead} />
      <p className="next">{nextText(words, cover)}</p>
      {cover.status === 'paid' && cover.refundAssets > 0n && <p>{say('basket.refund')}</p>}
      <UnknownToken pool={pool} />
      {suspension && <p>{say(`sale.${suspension}`)}</p>}
      {basket && <p>{say(`basket.${basket.combine}`, { most: formats.percent(locale, cover.maxPayoutWad) })}</p>}
      <DocumentProblem offer={cover} />
      {(sale === 'on-sale' || sale === 'sold-out') && <Buy cover={cover} proposed={proposed} changed={changed} />}
      <Parts cover={cover} />
      <OfferDocument offer={cover} />
      <PremiumShares pool={pool} />
      <h2>{say('mine.title')}</h2>
      <Mine pool={pool} coverId={coverId} changed={changed}>
        {(holding, account, moved) => <Held cover={cover} holding={holding} account={account} changed={moved} />}
      </Mine>
      <p className="actions">
        <a href={`#/pool/${pool.poolId}`}>{say('cover.pool')}</a>
        <a href={`#/complaint/new?cover=${BigInt(coverId)}`}>{say('complaint.wrong')}</a>
        <Share title={`${title} ${lead}`} />
      </p>
    </article>
  )
}

interface HeldProps {
  cover: CoverDescription
  holding: PoolHolding
  account: Address
  changed: () => void
}

function Held({ cover, holding, account, changed }: HeldProps) {
  const { say, locale } = usePoolsWords()
  const canCancel = cover.cancellationEndsAt !== null && cover.pool.readAt < cover.cancellationEndsAt
  return (
    <>
      {holding.units > 0n && (
        <p>{say('mine.insured', { amount: formats.amount(locale, holding.units, cover.pool.asset) })}</p>
      )}
      {canCancel && <Cancel cover={cover} holding={holding} account={account} changed={changed} />}
    </>
  )
}
