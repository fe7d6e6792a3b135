import type { FetchedPack } from '@nexus/evidence/aep/open-pack'
import { canonicalJson } from '@nexus/kit/canonical'
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { indexValue } from '../index/phrases.ts'
import { triggerOf } from '../index/trigger.ts'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { useWords, type Words } from '../words/words.tsx'
import { Chart } from './chart.tsx'
import { type Gauge, gaugesOf } from './gauges.ts'
import { Key } from './key.tsx'
import { loadMethodByName } from './method.ts'
import { type Seasons, seasonsOf } from './seasons.ts'

interface ChartsProps {
  aepId: Hex
  pack: FetchedPack
  feed: FeedSpec
  season: Window
  formula: Formula | null
}

/** Null unless the code of these pages gets the signed result from the data: then it reads them as the operators did. */
async function drawn({ pack, feed, season, formula }: ChartsProps) {
  const method = await loadMethodByName(pack, feed)
  if (!method) return null
  const { dataset, model, window } = method
  if (canonicalJson(model.run(dataset, feed.params, window).index) !== canonicalJson(pack.claims.index)) return null
  const isRiver = feed.model === 'river-level' || feed.model === 'plan'
  return {
    gauges: isRiver ? gaugesOf(feed, dataset, window) : [],
    seasons: isRiver ? null : seasonsOf({ feed, dataset, model, season, measured: window, formula }),
  }
}

function limitOf(words: Words, { feed, formula }: ChartsProps) {
  const trigger = formula && triggerOf(formula)
  if (!trigger || trigger.kind === 'other') return null
  return {
    value: Number(unscaleDecimal(trigger.x, feed.decimals)),
    text: indexValue(words, feed, trigger.x),
    side: trigger.kind === 'below' || trigger.kind === 'up-to' ? 'below' : 'above',
  } as const
}

/** The data of a measurement over time: the rain of a season, or a river at each of its gauges. */
export function Charts(props: ChartsProps) {
  const { aepId, season, formula } = props
  const about = JSON.stringify([season.from, season.to, formula], (_, one) =>
    typeof one === 'bigint' ? `${one}` : one,
  )
  const { data } = useRead(`charts of ${aepId} ${about}`, () => drawn(props))
  return (
    <>
      {data?.seasons && <Rain {...props} seasons={data.seasons} />}
      {data?.gauges.map(gauge => (
        <River key={gauge.name} {...props} gauge={gauge} />
      ))}
    </>
  )
}

function Rain({ seasons: { line, others, paid, isAfterStart }, ...props }: ChartsProps & { seasons: Seasons }) {
  const words = useWords()
  const { say, locale } = words
  const { feed, season, pack } = props
  const { index } = pack.claims
  const days = Number(feed.params['days'])
  const limit = limitOf(words, props)
  const year = new Intl.DateTimeFormat(locale, { year: 'numeric', timeZone: 'UTC' }).format(season.from * 1000)
  const text = indexValue(words, feed, BigInt(index.scaled))
  const compared =
    paid === null || others.length === 0
      ? ''
      : say(isAfterStart ? 'rain.after-start' : 'rain.paid', { years: others.length, paid })
  return (
    <Chart
      title={say(feed.model === 'rain-sum' ? 'rain.sum' : days === 1 ? 'rain.day' : 'rain.days', { days })}
      description={`${year}: ${text}. ${compared}`}
      from={season.from}
      to={season.to - DAY}
      line={line}
      others={others}
      limit={limit}
      mark={index.time === null ? null : { at: Date.parse(index.time) / 1000, value: Number(index.value), text }}
    >
      <Key
        signs={[
          ['now', year],
          ...(others.length > 0 ? [['other', say('rain.others')] as const] : []),
          ...(limit ? [['pays', say('chart.pays')] as const] : []),
        ]}
      />
      {compared}
    </Chart>
  )
}

function River({ gauge: { name, unit, levels, limit: own }, ...props }: ChartsProps & { gauge: Gauge }) {
  const words = useWords()
  const { say, locale } = words
  const text = (value: number) => `\u2066${formats.number(locale, `${value}`)}\u00a0${unit}\u2069`
  const known = levels.flatMap(([at, value]) => (value === null ? [] : [{ at, value }]))
  const peak = known.reduce((highest, one) => (one.value > highest.value ? one : highest))
  const limit = name === null ? limitOf(words, props) : own
  const highest = say('river.peak', { value: text(peak.value), day: formats.utcDay(locale, peak.at) })
  return (
    <Chart
      title={name ?? say('river.level')}
      description={limit ? `${highest} ${say('river.limit', { value: text(limit.value) })}` : highest}
      from={levels[0]?.[0] ?? 0}
      to={levels.at(-1)?.[0] ?? 0}
      line={levels}
      limit={limit && { ...limit, text: text(limit.value) }}
      mark={{ ...peak, text: text(peak.value) }}
    />
  )
}
