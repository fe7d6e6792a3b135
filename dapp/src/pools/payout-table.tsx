import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import type { PartDescription } from '@nexus/cover/onchain/pools/describe-parts'
import { type PayoutStep, payoutSteps } from '@nexus/cover/terms/payout-steps'
import { min, WAD } from '@nexus/kit/bigint'
import { isCumulative } from '@nexus/runtime/pools/windows'
import { indexName, indexValue } from '../index/phrases.ts'
import { askSheetWords } from '../index/sheet-words.ts'
import { Bar } from '../ui/bar.tsx'
import { Card } from '../ui/layout.tsx'
import { Table } from '../ui/table.tsx'
import * as formats from '../words/formats.ts'
import { useExample } from './example.ts'
import { usePoolsWords } from './words.ts'

interface PayoutsProps {
  offer: OfferDescription
  /** For a group: the member of each part, and the limit that they share. */
  names?: readonly string[] | undefined
  sharedAssets?: bigint | undefined
}

/** "This much rain pays this much", from the formulas on chain. */
export function Payouts({ offer, names, sharedAssets }: PayoutsProps) {
  const { say, locale } = usePoolsWords()
  const { basket, parts } = offer
  return (
    <Card title={say('pays.title')} className="pays">
      {basket && !names && (
        <p>{say(`basket.${basket.combine}`, { most: formats.percent(locale, offer.maxPayoutWad) })}</p>
      )}
      {basket ? (
        parts.map((part, n) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: parts can repeat, and keep their order
          <details key={n} open={n === 0}>
            <summary>
              {names ? (
                <bdi>{names[n]},</bdi>
              ) : (
                say('basket.part', { number: n + 1, share: formats.percent(locale, (part.limit * WAD) / basket.limit) })
              )}{' '}
              {formats.period(locale, part.windowStartsAt, part.windowEndsAt)}
            </summary>
            <PayoutTable offer={offer} part={part} sharedAssets={sharedAssets} />
          </details>
        ))
      ) : (
        <PayoutTable offer={offer} part={parts[0]} />
      )}
    </Card>
  )
}

function PayoutTable({ offer, part, sharedAssets }: PayoutsProps & { part: PartDescription }) {
  const words = usePoolsWords()
  const { say, locale } = words
  const { insuredAssets: exampleAssets, money } = useExample(offer)
  const insuredAssets = sharedAssets ?? exampleAssets
  const feed = part.untrusted?.feed
  const value = (x: bigint) => (feed ? indexValue(words, feed, x) : formats.scaled(locale, x, part.formula.xDecimals))
  function rangeText({ from, to }: PayoutStep): string {
    if (from === null) return to === null ? say('pays.always') : say('pays.or-less', { value: value(to) })
    if (to === null) return say('pays.or-more', { value: value(from) })
    return from === to ? value(from) : say('pays.range', { from: value(from), to: value(to) })
  }
  const shareOf = ({ payoutWad }: PayoutStep) => min((payoutWad * part.limit) / (offer.basket?.limit ?? 1n), WAD)
  function bar(step: PayoutStep) {
    const label = formats.percent(locale, shareOf(step))
    return (
      <>
        <span className="payout-step">
          <strong>{money((insuredAssets * shareOf(step)) / WAD)}</strong> <small>{label}</small>
        </span>
        <Bar label={label} segments={[{ value: Number(shareOf(step)), tone: 'warm' }]} max={Number(WAD)} />
      </>
    )
  }
  const rules =
    feed?.model === 'expression' && askSheetWords()?.feedWords(feed, isCumulative(part.windows), words.language)
  const method = feed?.model === 'expression' ? askSheetWords()?.methodWords(feed.params, words.language) : []
  return (
    <>
      {method?.map(text => (
        <p key={text}>{text}</p>
      ))}
      <Table
        label={say('pays.title')}
        rows={payoutSteps(part.formula)}
        rowKey={({ from }) => `${from}`}
        columns={[
          { title: feed ? indexName(words, feed) : say('feed.unnamed'), cell: rangeText },
          { title: say('pays.example', { amount: money(insuredAssets) }), cell: bar },
        ]}
      />
      {rules && <p>{rules.join(' ')}</p>}
    </>
  )
}
