import { NexusError } from '@nexus/kit/errors'
import { isHash } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { indexName } from '../index/phrases.ts'
import { CoverItem } from '../pools/cover-item.tsx'
import { coversOnSale } from '../pools/read.ts'
import { fromLink, inLink } from '../ui/link.ts'
import { Loading } from '../ui/loading.tsx'
import { OpenFile } from '../ui/open-file.tsx'
import { Problem } from '../ui/problem.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { listOffers, type Published, publishedOffers } from './list.ts'
import { type Offer, readOffer, readQuoted } from './read.ts'
import { OfferView } from './view.tsx'
import '../money.css'

const READ_EVERY_MS = 60_000

/** Each opened offer has its own address, which can be sent on. */
const openOffer = (text: string) => {
  window.location.hash = `/offers/${inLink(text.trim())}`
}

/** One offer, or all that are on sale. */
export const OffersPage = ({ code }: { code: string }) => (code ? <OfferPage code={code} /> : <AllOffers />)

/** Those of pools first, then those with a price. */
async function readAll(suite: Suite) {
  const [ofPools, { offers, missing }, others] = await Promise.all([
    coversOnSale(suite),
    publishedOffers(suite),
    listOffers(suite),
  ])
  const priced = new Set(offers.map(({ hash }) => hash))
  return { ofPools, missing, offers: [...offers, ...others.filter(({ hash }) => !priced.has(hash))] }
}

function AllOffers() {
  const { say } = useMoneyWords()
  const suite = useSuite()
  const { data, error, again } = useRead('offers', () => readAll(suite), READ_EVERY_MS)
  const title = say('offers.title')
  return (
    <>
      <h1>{title}</h1>
      {error !== undefined && <Problem error={error} retry={again} />}
      {!data && error === undefined && <Loading />}
      {data && data.ofPools.length + data.offers.length + data.missing === 0 && <p>{say('offers.none')}</p>}
      <ul className="list">
        {data?.ofPools.map(cover => (
          <CoverItem key={cover.coverId} cover={cover} />
        ))}
        {data?.offers.map(offer => (
          <Item key={isQuoted(offer) ? offer.code : offer.hash} offer={offer} />
        ))}
      </ul>
      {data && data.missing > 0 && <p>{say('offers.missing', { missing: data.missing })}</p>}
      <h2>{say('offers.file')}</h2>
      <p>{say('offers.intro')}</p>
      <OpenFile label={say('offers.file')} opened={openOffer} />
    </>
  )
}

type Listed = Offer | Published['offers'][number]
const isQuoted = (offer: Listed): offer is Published['offers'][number] => 'code' in offer

function Item({ offer }: { offer: Listed }) {
  const words = useMoneyWords()
  const { say, locale } = words
  const { hash, parts, mostAssets, asset, buyBy } = offer
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  const day = formats.day(locale, buyBy)
  return (
    <li>
      <a href={`#/offers/${isQuoted(offer) ? offer.code : hash}`}>
        <strong>{[...new Set(parts.map(({ feed }) => indexName(words, feed)))].join(', ')}</strong>{' '}
        <span>{say('home.up-to', { amount: amount(mostAssets) })}</span>
        <span className="about">
          {isQuoted(offer) ? say('offers.price', { price: amount(offer.premium), day }) : say('offers.buy-by', { day })}
        </span>
      </a>
    </li>
  )
}

/** Terms by their hash, or a whole signed offer. */
async function read(suite: Suite, code: string) {
  if (!isHash(code)) return readQuoted(suite, fromLink(code))
  return (await readOffer(suite, 'cover', code)) ?? (await readOffer(suite, 'policy', code))
}

const problems = {
  'bad-quote': 'offer.bad',
  'another-book': 'offer.elsewhere',
  'unknown-pool': 'offer.unknown-pool',
} as const

const isForeseen = (code: string): code is keyof typeof problems => Object.hasOwn(problems, code)

function OfferPage({ code }: { code: string }) {
  const { say } = useMoneyWords()
  const suite = useSuite()
  const { data, error, again } = useRead(`offer ${code}`, () => read(suite, code), READ_EVERY_MS)
  const foreseen = error instanceof NexusError && isForeseen(error.code) ? problems[error.code] : null
  if (error !== undefined && !foreseen) return <Problem error={error} retry={again} />
  if (data === undefined && !foreseen) return <Loading />
  if (data) return <OfferView offer={data} />
  return (
    <section className="problem" role="alert">
      <h1>{say('offer.not-for-sale')}</h1>
      <p>{say(foreseen ?? 'offer.withdrawn')}</p>
      <a href="#/offers">{say('offers.title')}</a>
    </section>
  )
}
