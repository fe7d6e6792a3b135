import { indexUnit as sheetUnit } from '@nexus/cover/sheet/feed-words'
import type { FeedSpec } from '@nexus/kit/feed'
import { createVoice } from '@nexus/payments/formats/sms/phrases'
import { countRecords, type LineStatement, readLineStatement } from '@nexus/payments/payouts/line-statement'
import { statementRows } from '@nexus/payments/policies/statement/words'
import { useState } from 'react'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { indexUnit } from '../index/phrases.ts'
import { requirePack } from '../statement/pack.ts'
import { Card } from '../ui/layout.tsx'
import { Pending } from '../ui/pending.tsx'
import { type Read, useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { openLine } from './line.ts'
import type { Receipt } from './read.ts'
import type { Reason } from './reason.ts'
import { Why } from './why.tsx'
import { useReceiptWords } from './words.ts'

/** The page downloads so many members and lines without asking, which is at most 1.3 MB. */
const MAX_UNASKED_RECORDS = 8_192

const unitOf = (feed: FeedSpec) => (feed.model === 'expression' ? sheetUnit(feed.params) : indexUnit(feed))

async function readPolicy(suite: Suite, code: string, isAsked: boolean): Promise<LineStatement | { kind: 'large' }> {
  const found = await openLine(suite, code)
  if (!found) return { kind: 'none' }
  if (!isAsked && countRecords(found.view, found.one) > MAX_UNASKED_RECORDS) return { kind: 'large' }
  const stores = suite.config.relayers
  const findPack = (aepId: Hex) => requirePack(stores, aepId)
  return readLineStatement({ network: suite, stores, findPack, unitOf }, found.view, found.one)
}

/** Shows her policy's statement. Without one, it shows the readings that paid her group. */
export function Policy({ receipt: { code, state }, reason }: { receipt: Receipt; reason: Read<Reason | null> }) {
  const { say } = useReceiptWords()
  const suite = useSuite()
  const [isAsked, setAsked] = useState(false)
  const { data, error, again } = useRead(`policy of ${code} ${state} ${isAsked}`, () =>
    readPolicy(suite, code, isAsked),
  )
  if (data?.kind === 'none') return <Why reason={reason} />
  if (data && 'statement' in data) return <Statement found={data} payout={reason.data?.tx} />
  return (
    <>
      <Card title={say('receipt.policy')}>
        {!data && <Pending error={error} retry={again} />}
        {data?.kind === 'unknown' && <p role="alert">{say('receipt.policy.unknown')}</p>}
        {data?.kind === 'large' && (
          <>
            <p>{say('receipt.part.cost')}</p>
            <button type="button" onClick={() => setAsked(true)}>
              {say('receipt.policy.show')}
            </button>
          </>
        )}
      </Card>
      {(data || error !== undefined) && <Why reason={reason} />}
    </>
  )
}

interface StatementProps {
  found: Extract<LineStatement, { kind: 'kept' | 'short' }>
  payout: Hex | undefined
}

function Statement({ found: { kind, rate, statement }, payout }: StatementProps) {
  const { say, locale, language } = useReceiptWords()
  const voice = createVoice(language)
  const { symbol, currency } = rate
  const promised = say('receipt.rate.value', { symbol, currency, rate: formats.number(locale, rate.rate) })
  return (
    <Card title={say('receipt.policy')} className="policy">
      {kind === 'short' && (
        <p role="alert">{say('receipt.policy.short', { money: voice.money(statement.restAmount, currency) })}</p>
      )}
      <dl>
        {statementRows(voice, statement).map(({ name, amount, notes }) => (
          <div key={`${name} ${notes}`}>
            <dt>{name}</dt>
            <dd>
              <bdi>{amount}</bdi>
            </dd>
            {notes.length > 0 && <dd className="source">{notes.join(' ')}</dd>}
          </div>
        ))}
      </dl>
      <p>
        {say('receipt.policy.rate')} <bdi>{promised}</bdi>
      </p>
      <p>{say('receipt.policy.compare')}</p>
      {payout && (
        <p>
          <a href={`#/payout/${payout}`}>{say('receipt.why.more')}</a>
        </p>
      )}
    </Card>
  )
}
