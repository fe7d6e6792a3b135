import type { PoolHolding } from '@nexus/cover/onchain/pools/read'
import type { Address, Hex } from 'viem'
import { nextOf } from '../cover/next.ts'
import { PartView, progressText } from '../cover/part.tsx'
import { indexName, indexValue, triggerText } from '../index/phrases.ts'
import { triggerOf } from '../index/trigger.ts'
import { Headline } from '../ui/headline.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { Buy } from './buy.tsx'
import { Cancel } from './cancel.tsx'
import { Mine } from './mine.tsx'
import { isOnSale, type MeasuredCover, readMeasuredCover } from './read.ts'
import { UnknownToken } from './unknown-token.tsx'
import { usePoolsWords } from './words.ts'

const ALL_BPS = 10_000

type Words = ReturnType<typeof usePoolsWords>

/** The result, how far the measuring is, or what is insured. */
function headline(words: Words, { status, payoutWad, reading, feed, terms, formula }: MeasuredCover): [string, string] {
  const { say, locale } = words
  if (status === 'refunded') return [say('payout.nothing'), say('cover.refunded')]
  if (payoutWad !== null && payoutWad > 0n)
    return [formats.percent(locale, payoutWad), say(status === 'paid' ? 'cover.paid' : 'cover.paid-so-far')]
  if (status === 'paid') return [say('payout.nothing'), say('cover.nothing')]
  if (!feed) return [say('index.other', { model: '?' }), formats.period(locale, terms.from, terms.to)]
  if (reading && !reading.isWhole) return [indexValue(words, feed, reading.value), progressText(words, terms, reading)]
  const trigger = triggerText(words, feed, triggerOf(formula))
  return [indexName(words, feed), say('cover.time', { period: formats.period(locale, terms.from, terms.to), trigger })]
}

/** A cover of a pool: people buy it here, follow it, and collect what it pays. */
export function PoolCoverPage({ id, query }: { id: Hex; query: string }) {
  const words = usePoolsWords()
  const { say, locale } = words
  const { data: cover, again: changed, pending } = useLive(`pool cover ${id}`, suite => readMeasuredCover(suite, id))
  if (!cover) return pending
  const given = new URLSearchParams(query)
  const proposed = { amount: given.get('amount') ?? '', holder: given.get('for') ?? '' }
  const { coverId, pool, terms, formula, feed, reading, status, reportingDeadline } = cover
  const [title, lead] = headline(words, cover)
  const part = { terms: { ...terms, reportingDeadline }, formula, reading }
  const next = nextOf({ status: status === 'open' ? 'active' : status, now: pool.now, parts: [part] })
  const isSold = isOnSale(cover)
  return (
    <article className="payout">
      <Headline title={title} lead={lead} />
      <p className="next">
        {pool.now < pool.startsAt
          ? say('cover.sale', { day: formats.day(locale, pool.startsAt) })
          : next && say(`next.${next.kind}`, { day: next.at === null ? '' : formats.day(locale, next.at) })}
      </p>
      <UnknownToken pool={pool} />
      {isSold && <Buy cover={cover} proposed={proposed} changed={changed} />}
      {feed && <PartView part={{ ...part, feed }} />}
      <h2>{say('mine.title')}</h2>
      <Mine pool={pool} ids={[coverId]} changed={changed}>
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
  cover: MeasuredCover
  holding: PoolHolding
  account: Address
  changed: () => void
}

function Held({ cover, holding, account, changed }: HeldProps) {
  const { say, locale } = usePoolsWords()
  const canCancel = cover.pool.now < cover.soldUntil && cover.cancelFeeBps < ALL_BPS
  return (
    <>
      {holding.units > 0n && (
        <p>{say('mine.insured', { amount: formats.amount(locale, holding.units, cover.pool.asset) })}</p>
      )}
      {canCancel && <Cancel cover={cover} holding={holding} account={account} changed={changed} />}
    </>
  )
}
