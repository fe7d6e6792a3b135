import { useState } from 'react'
import { useSuite } from '../chain/suite.tsx'
import type { FiatOrder } from '../receipt/orders.ts'
import { moneyOf } from '../receipt/read.ts'
import { OpenFile } from '../ui/open-file.tsx'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { Approve } from './approve.tsx'
import { type NameOf, readNames } from './names.ts'
import { type Aged, type Listed, readPayments } from './read.ts'
import { sumsOf } from './sums.ts'
import { usePaymentWords } from './words.ts'
import '../money.css'
import './payments.css'

const READ_EVERY_MS = 60_000

/** For staff of a programme: where payments are, and which need somebody. */
export function PaymentsPage() {
  const { say } = usePaymentWords()
  const suite = useSuite()
  const { data, error, again } = useRead('payments', () => readPayments(suite), READ_EVERY_MS)
  const [nameOf, setNameOf] = useState<NameOf | null>(null)
  const [isBad, setBad] = useState(false)
  const title = say('payments.title')
  if (data === undefined) return <Pending error={error} retry={again} />

  function open(text: string) {
    try {
      const read = readNames(text)
      setNameOf(() => read)
      setBad(false)
    } catch {
      setBad(true)
    }
  }
  return (
    <>
      <h1>{title}</h1>
      {data === null ? (
        <p>{say('payments.none')}</p>
      ) : (
        <>
          <p>{say('payments.intro')}</p>
          <OpenFile label={say('payments.names')} types=".csv,.json,.txt" opened={open} />
          {isBad && <p role="alert">{say('payments.names.bad')}</p>}
          <Approve nameOf={nameOf} changed={again} />
          {data.every(({ orders }) => orders.length === 0) && <p>{say('payments.empty')}</p>}
          {data.map(listed => listed.orders.length > 0 && <Payments key={listed.group} {...{ listed, nameOf }} />)}
        </>
      )}
    </>
  )
}

function Payments({ listed, nameOf }: { listed: Listed; nameOf: NameOf | null }) {
  const { say, locale } = usePaymentWords()
  const { group, orders, shown } = listed
  return (
    <section>
      <h2>{say(`payments.${group}`)}</h2>
      <p>
        {say('payments.count', {
          count: formats.number(locale, `${orders.length}`),
          money: sumsOf(orders)
            .map(({ decimal, currency }) => formats.money(locale, decimal, currency))
            .join(' + '),
        })}
      </p>
      {(group === 'late' || group === 'returned') && <p>{say(`payments.${group}.next`)}</p>}
      <ul className="list">
        {shown.map(order => (
          <Payment key={order.orderId} order={order} name={nameOf?.(order)} />
        ))}
      </ul>
      {shown.length < orders.length && <p>{say('payments.more', { shown: shown.length })}</p>}
    </section>
  )
}

function Payment({ order, name }: { order: Aged; name: string | undefined }) {
  const { say, locale } = usePaymentWords()
  const { decimal, currency } = moneyOf(order)
  const provider = useNameOfProvider(order)
  const last = order.steps.at(-1)?.kind ?? 'opened'
  return (
    <li>
      <a href={`#/r/${order.code}`}>
        <strong>{formats.money(locale, decimal, currency)}</strong> <bdi>{name ?? order.code}</bdi>
        <span className="about">
          {say(`payments.by.${last}`, { provider })} · {formats.day(locale, order.since)}
        </span>
      </a>
    </li>
  )
}

function useNameOfProvider({ order: { provider } }: FiatOrder): string {
  return useSuite().config.names[provider.toLowerCase()] ?? formats.short(provider)
}
