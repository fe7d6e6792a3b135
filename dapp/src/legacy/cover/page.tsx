import { tokenIdText } from '@nexus/cover/onchain/pools/read'
import { NexusError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { lazy, Suspense } from 'react'
import { useSuite } from '../../chain/suite.tsx'
import { nextOf } from '../../cover/next.ts'
import { PartPicture, PartView, progressText } from '../../cover/part.tsx'
import { indexValue } from '../../index/phrases.ts'
import { usePoolsWords } from '../../pools/words.ts'
import { Answer } from '../../ui/headline.tsx'
import { Card, Grid } from '../../ui/layout.tsx'
import { useLive } from '../../ui/live.tsx'
import { Loading } from '../../ui/loading.tsx'
import { Share } from '../../ui/share.tsx'
import * as formats from '../../words/formats.ts'
import { Cancel } from './cancel.tsx'
import { type Cover, readCover } from './read.ts'

const PoolCoverPage = lazy(() =>
  import('../../pools/cover-page.tsx').then(({ PoolCoverPage }) => ({ default: PoolCoverPage })),
)

export function CoverPage({ id }: { id: string }) {
  const suite = useSuite()
  const { data, error, again, pending } = useLive(`cover ${id}`, suite => readCover(suite, id))
  // complaints and commands call covers of pools by their number too
  const isUnknown = error instanceof NexusError && error.code === 'no-such-policy'
  const isNumber = /^[1-9]\d{0,77}$/.test(id) && BigInt(id) < 2n ** 256n
  if (isUnknown && isNumber && suite.manifest.contracts?.['CoverPools'])
    return (
      <Suspense fallback={<Loading />}>
        <PoolCoverPage id={tokenIdText(BigInt(id))} query="" />
      </Suspense>
    )
  return data ? <CoverView cover={data} changed={again} /> : pending
}

/** The result, or how far the measuring is. */
function headline(
  words: ReturnType<typeof usePoolsWords>,
  { status, asset, paidAssets, todayAssets, coverAssets, parts }: Cover,
): [string, string] {
  const { say, locale } = words
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  if (status !== 'active')
    return paidAssets > 0n ? [amount(paidAssets), say('cover.has-paid')] : [say('payout.nothing'), say('cover.over')]
  if (todayAssets !== null) return [amount(todayAssets), say('cover.today', { amount: amount(coverAssets) })]
  const [part] = parts
  if (parts.length === 1 && part?.reading)
    return [indexValue(words, part.feed, part.reading.value), progressText(words, part.terms, part.reading)]
  const isMeasured = parts.some(({ reading }) => reading)
  return [say(isMeasured ? 'cover.no-result' : 'cover.no-reading'), say('cover.up-to', { amount: amount(coverAssets) })]
}

function CoverView({ cover, changed }: { cover: Cover; changed: () => void }) {
  const words = usePoolsWords()
  const { say, locale } = words
  const { parts, now, payouts } = cover
  const [title, lead] = headline(words, cover)
  const next = nextOf(cover)
  const actions = (
    <>
      {payouts.map((tx, n) => (
        <a key={tx} className={n === payouts.length - 1 ? 'button main' : 'button'} href={`#/payout/${tx}`}>
          {say('cover.see-payout')}
        </a>
      ))}
      <Cancel cover={cover} changed={changed} />
      <a className="button" href={`#/complaint/new?cover=${cover.policyId}`}>
        {say('complaint.wrong')}
      </a>
      <Share title={`${title} ${lead}`} />
    </>
  )
  return (
    <article className="page payout">
      <Answer title={title} lead={lead} actions={actions} />
      {next && (
        <p className="notice tone-accent">
          {say(`next.${next.kind}`, { day: next.at === null ? '' : formats.day(locale, next.at) })}{' '}
          {next.kind === 'ends' && say('cover.days-left', { days: Math.ceil((next.at - now) / DAY) })}
        </p>
      )}
      {parts.map(part => (
        <Grid key={`${part.terms.feedId}${part.terms.from}`} columns={2}>
          <Card>
            <PartView part={part} hasPicture={false} />
          </Card>
          {/* It arrives late, so it comes last. */}
          <Card>
            <PartPicture part={part} />
          </Card>
        </Grid>
      ))}
    </article>
  )
}
