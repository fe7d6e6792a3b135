import { lazy, Suspense } from 'react'
import type { Address, Log } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useNaming } from '../ui/address-book.ts'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import type { Fact, Summary } from './summary.ts'
import './wallet.css'

const Said = lazy(async () => ({ default: (await import('../actions/said.tsx')).Said }))

/** An account by its name on this site or in the manifest, or else in full. The reader's own name hides no digit: a file may have brought it. */
export function AccountValue({ address }: { address: Address }) {
  const { config, manifest } = useSuite()
  const key = address.toLowerCase()
  const [contract] = Object.entries(manifest.contracts ?? {}).find(([, at]) => at.toLowerCase() === key) ?? []
  const known = config.names[key] ?? contract
  const name = useNaming()(address, known)
  return (
    <>
      {name && <bdi>{name}</bdi>} <code title={address}>{known ? formats.short(address) : address}</code>
    </>
  )
}

/** A browser may translate the labels, but not the values. */
export function Facts({ facts }: { facts: readonly Fact[] }) {
  const { say, locale } = useMoneyWords()
  return (
    <dl className="call-facts">
      {facts.map(fact => (
        <div key={fact.label}>
          <dt>{say(`fact.${fact.label}`)}</dt>
          <dd translate="no">
            {'account' in fact && <AccountValue address={fact.account} />}
            {'assets' in fact && <bdi>{formats.amount(locale, BigInt(fact.assets), fact.unit)}</bdi>}
            {'at' in fact && <bdi>{formats.moment(locale, fact.at)}</bdi>}
            {'text' in fact && <bdi>{fact.text}</bdi>}
          </dd>
        </div>
      ))}
    </dl>
  )
}

/** The calls that the wallet is asked for. It never changes while it is shown. */
export function Confirmation({ summary: { account, calls } }: { summary: Summary }) {
  const { say } = useMoneyWords()
  const steps = calls.map((call, n) => ({ ...call, step: n + 1 }))
  return (
    <div className="call-summary" ref={reveal}>
      <strong>{say('confirm.title')}</strong>
      <ol>
        {steps.map(({ step, action, sentence, facts, details }) => (
          <li key={step}>
            {sentence ? (
              <Suspense>
                <Said message={sentence} />
              </Suspense>
            ) : (
              say(`confirm.${action}`)
            )}
            {facts.length > 0 && <Facts facts={facts} />}
            {details && (
              <details>
                <summary>{say('confirm.details')}</summary>
                <code translate="no">{details}</code>
              </details>
            )}
          </li>
        ))}
      </ol>
      <Facts facts={[{ label: 'from', account }]} />
    </div>
  )
}

const reveal = (element: HTMLElement | null) => void element?.scrollIntoView({ block: 'nearest' })

/** Names whom a result is for. The account that sent it stands there too, if that is another one. */
export function ResultFacts({ logs, account }: { logs: readonly Log[]; account: Address | undefined }) {
  const suite = useSuite()
  const key = `result ${logs.length} ${logs.at(-1)?.transactionHash} ${logs.at(-1)?.logIndex}`
  const { data: facts } = useRead(key, async () => (await import('./describe.ts')).describeEvents(suite, logs))
  if (!facts) return null
  const isNamed = !account || facts.some(fact => 'account' in fact && fact.account === account)
  return <Facts facts={isNamed ? facts : [...facts, { label: 'from', account }]} />
}
