import { indexWords, methodWords, withPeril } from '@nexus/cover/sheet/feed-words'
import { readWorking } from '@nexus/cover/sheet/pack-working'
import { describeWorking } from '@nexus/cover/sheet/statement'
import { WAD } from '@nexus/kit/bigint'
import { useSuite } from '../chain/suite.tsx'
import { indexName, indexValue } from '../index/phrases.ts'
import type { CoverPayout } from '../payout/transaction.ts'
import { Card } from '../ui/layout.tsx'
import { Loading } from '../ui/loading.tsx'
import { messageOf } from '../ui/message.ts'
import { keepOnce, useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { requirePack } from './pack.ts'
import { useStatementWords } from './words.ts'

type Reading = CoverPayout['readings'][number]

export const findWorking = (
  relayers: readonly string[],
  aepId: Reading['aepId'],
  feed: Reading['feed'],
  recorded: bigint,
) => keepOnce(`traced ${aepId}`, async () => readWorking(await requirePack(relayers, aepId), feed, recorded))

/** These days counted, this was the index, this is your amount. @param own the reader's amount in words, if she has one */
export function Statement({ payout, own }: { payout: CoverPayout; own: string | null }) {
  const words = useStatementWords()
  const { say, locale, language } = words
  const { readings, payoutWad, payoutAssets, asset, combine } = payout
  const percent = (wad: bigint) => ({ percent: formats.percent(locale, wad) })
  return (
    <Card title={say('statement.title')} className="statement">
      {readings.map(reading => {
        const { model, params } = reading.feed
        return (
          <div key={reading.part}>
            <h3>
              {model === 'expression'
                ? withPeril(params, language, indexWords(params, language, 0))
                : indexName(words, reading.feed)}
            </h3>
            {model === 'expression' && <Steps reading={reading} />}
            {combine && <p>{say('statement.part', percent((reading.payoutWad * reading.shareWad) / WAD))}</p>}
          </div>
        )
      })}
      <h3>{say(own ? 'statement.own' : 'statement.amount')}</h3>
      <p>{say('statement.total', { ...percent(payoutWad), amount: formats.about(locale, payoutAssets, asset) })}</p>
      {own && (
        <p>
          <strong>{own}</strong>
        </p>
      )}
    </Card>
  )
}

function Steps({ reading: { aepId, feed, anchor } }: { reading: Reading }) {
  const words = useStatementWords()
  const { say, language } = words
  const { relayers } = useSuite().config
  const { data, error } = useRead(`working ${aepId}`, () => findWorking(relayers, aepId, feed, anchor.value))
  if (data === undefined && !error) return <Loading />
  if (!data)
    return (
      <>
        {methodWords(feed.params, language).map(text => (
          <p key={text}>{text}</p>
        ))}
        <p>{say('statement.unread')}</p>
        {error !== undefined && <pre>{messageOf(error)}</pre>}
      </>
    )
  const { steps, days, index, notes } = describeWorking(feed.params, data, language)
  return (
    <>
      {methodWords(feed.params, language).length > 0 &&
        steps.map(({ label, rule, result }) => (
          <p key={label}>
            {rule} {result && <strong>{say('statement.result', { result })}</strong>}
          </p>
        ))}
      <p>
        {[days, ...notes].join(' ')} <strong>{index}</strong>{' '}
        {data.measured !== anchor.value && say('statement.recorded', { value: indexValue(words, feed, anchor.value) })}
      </p>
    </>
  )
}
