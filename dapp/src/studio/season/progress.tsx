import type { CoverReading } from '@nexus/cover/onchain/pools/describe-cover'
import type { PartDescription } from '@nexus/cover/onchain/pools/describe-parts'
import { askNode } from '@nexus/cover/studio/client'
import { scaleDecimal } from '@nexus/kit/decimal'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { useState } from 'react'
import { useSuite } from '../../chain/suite.tsx'
import { indexName, indexValue, triggerText } from '../../index/phrases.ts'
import { triggerOf } from '../../index/trigger.ts'
import { Bar } from '../../ui/bar.tsx'
import { useRead } from '../../ui/read.ts'
import * as formats from '../../words/formats.ts'
import { Failure } from '../parts/task.tsx'
import { useStudioWords } from '../words.ts'

interface ProgressProps {
  part: PartDescription
  /** The name of the group's member whose part it is. */
  member?: string | null | undefined
  reading: CoverReading | null
  /** The chain's time. */
  now: number
  asksNode: boolean
}

/** The anchored reading of a part; until there is one, a node's running figure. */
export function PartProgress({ part, member, reading, now, asksNode }: ProgressProps) {
  const words = useStudioWords()
  const { say, locale } = words
  const { studioNodes } = useSuite().config
  const [isAsked, setAsked] = useState(asksNode)
  const feed = part.untrusted?.feed
  if (feed === undefined) return null
  const to = Math.min(part.windowEndsAt, Math.floor(now / DAY) * DAY)
  const figure = () => {
    if (reading)
      return <Gauge part={part} feed={feed} value={reading.value} to={reading.measuredUntilAt} aepId={reading.aepId} />
    if (to <= part.windowStartsAt || part.paysAnyReading || studioNodes.length === 0)
      return (
        <p>
          {say('season.no-result')}. {feed.model !== 'plan' && triggerText(words, feed, triggerOf(part.formula))}
        </p>
      )
    if (isAsked) return <SoFar part={part} feed={feed} to={to} />
    return (
      <button type="button" onClick={() => setAsked(true)}>
        {say('season.ask')}
      </button>
    )
  }
  return (
    <div className="progress">
      <h3>
        <bdi>{member ?? indexName(words, feed)}</bdi>{' '}
        <small>{formats.period(locale, part.windowStartsAt, part.windowEndsAt)}</small>
      </h3>
      {figure()}
    </div>
  )
}

interface FigureProps {
  part: PartDescription
  feed: FeedSpec
  to: number
}

function SoFar({ part, feed, to }: FigureProps) {
  const { say } = useStudioWords()
  const { studioNodes } = useSuite().config
  const from = part.windowStartsAt
  const { data, error } = useRead(`so far ${part.feedId} ${from} ${to}`, () =>
    askNode(studioNodes, 'progress', { feed, window: { from, to } }),
  )
  if (error) return <Failure error={error} />
  if (!data) return <p>{say(data === null ? 'season.no-data' : 'studio.working')}</p>
  return <Gauge part={part} feed={feed} value={scaleDecimal(data.value, feed.decimals)} to={data.to} />
}

function Gauge({ part, feed, value, to, aepId }: FigureProps & { value: bigint; aepId?: string }) {
  const words = useStudioWords()
  const { say, locale } = words
  const trigger = triggerOf(part.formula)
  const text = indexValue(words, feed, value)
  const day = formats.utcDay(locale, to - 1)
  return (
    <div key={`${text} ${day}`}>
      <p>
        <strong>{text}</strong>{' '}
        {aepId ? (
          <a href={`#/evidence/${aepId}`}>{say('season.signed', { day })}</a>
        ) : (
          <small>{say('season.so-far', { day })}</small>
        )}
      </p>
      {trigger.kind !== 'other' && (
        <Bar
          label={text}
          max={1.25 * Math.max(Number(value), Number(trigger.x))}
          segments={[{ value: Number(value), tone: 'accent' }]}
          mark={{ value: Number(trigger.x), label: triggerText(words, feed, trigger) }}
        />
      )}
    </div>
  )
}
