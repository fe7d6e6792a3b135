import type { ReactNode } from 'react'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { indexTitle, indexValue } from '../index/phrases.ts'
import { Pending } from '../ui/pending.tsx'
import { type Read, useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'
import { Doors } from './doors.tsx'
import { recentMeasurements } from './measurements.ts'
import { coverItems, payoutItems } from './recent.ts'
import { Search } from './search.tsx'
import { World } from './world.tsx'

const READ_EVERY_MS = 60_000
const MAX_LISTED = 5

export function HomePage() {
  const words = useWords()
  const { say, locale } = words
  const suite = useSuite()
  const payouts = useRead('recent payouts', () => payoutItems(suite), READ_EVERY_MS)
  const measurements = useRead('recent measurements', () => recentMeasurements(suite), READ_EVERY_MS)
  const last = payouts.data?.[0]
  return (
    <div className="first">
      <div className="hero">
        <div>
          <h1>{say('home.title')}</h1>
          <p className="last">
            {last && (
              <a href={last.href}>
                {say('home.last', {
                  amount: formats.amount(locale, last.assets, last.asset),
                  day: formats.day(locale, last.at),
                })}
              </a>
            )}
          </p>
        </div>
        <World payouts={payouts.data ?? []} measurements={measurements.data ?? []} />
        <Search />
      </div>
      <ol className="how">
        <li>{say('home.buy')}</li>
        <li>{say('home.measure')}</li>
        <li>{say('home.pay')}</li>
      </ol>
      <Doors />
      <div className="columns">
        <section>
          <h2>{say('home.payouts')}</h2>
          <List read={payouts} none={say('home.no-payouts')}>
            {({ href, assets, asset, feed, at }) => (
              <Row key={href} href={href} main={formats.amount(locale, assets, asset)} side={formats.day(locale, at)}>
                {indexTitle(words, feed)}
              </Row>
            )}
          </List>
        </section>
        <section>
          <h2>{say('home.measurements')}</h2>
          <List read={measurements} none={say('home.no-measurements')} max={MAX_LISTED}>
            {({ aepId, feed, value, to }) => (
              <Row
                key={aepId}
                href={`#/evidence/${aepId}`}
                main={indexValue(words, feed, value)}
                side={formats.utcDay(locale, to - 1)}
              >
                {indexTitle(words, feed)}
              </Row>
            )}
          </List>
        </section>
      </div>
    </div>
  )
}

export function AccountPage({ address }: { address: Address }) {
  const words = useWords()
  const { say, locale } = words
  const suite = useSuite()
  const covers = useRead(`covers of ${address}`, () => coverItems(suite, address), READ_EVERY_MS)
  return (
    <>
      <h1>{say('account.title')}</h1>
      <p>
        <code>{address}</code>
      </p>
      <List read={covers} none={say('account.none')}>
        {({ href, assets, asset, feed, at }) => (
          <Row
            key={`${href} ${at}`}
            href={href}
            main={indexTitle(words, feed)}
            side={say('home.up-to', { amount: formats.amount(locale, assets, asset) })}
          >
            {say('home.sold', { day: formats.day(locale, at) })}
          </Row>
        )}
      </List>
    </>
  )
}

const Row = ({ href, main, side, children }: { href: string; main: string; side: string; children: string }) => (
  <li>
    <a href={href}>
      <strong>{main}</strong> <span>{side}</span> <span className="about">{children}</span>
    </a>
  </li>
)

interface ListProps<T> {
  read: Read<T[]>
  none: string
  max?: number
  children: (item: T) => ReactNode
}

function List<T>({ read: { data, error, again }, none, max, children }: ListProps<T>) {
  if (!data) return <Pending error={error} retry={again} />
  return data.length === 0 ? <p>{none}</p> : <ul className="list">{data.slice(0, max).map(children)}</ul>
}
