import { Ban } from 'lucide'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { feedOf } from '../cover/read.ts'
import { readingValue } from '../evidence/reading-text.ts'
import { indexName } from '../index/phrases.ts'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Row, Rows } from '../ui/row.tsx'
import * as formats from '../words/formats.ts'
import { useOperatorWords } from './words.ts'

const MAX_SHOWN = 10

/** As relayers list what they did not sign. */
interface Refused {
  feedId: Hex
  /** Unix seconds. */
  from: number
  to: number
  value: string
  /** What each failed check was about. */
  differences: readonly { check: string }[]
}

const keyOf = ({ feedId, from, to, value }: Refused) => [feedId, from, to, value].join(' ')

/** A relayer also refuses packs whose value it shares, such as one with a used sequence number. Those are left out. */
async function refusalsOf(relayer: string): Promise<readonly Refused[]> {
  const response = await fetch(`${relayer.replace(/\/+$/, '')}/refusals`, { signal: AbortSignal.timeout(10_000) })
  const { refusals } = (await response.json()) as { refusals: readonly Refused[] }
  const ofValues = refusals.filter(
    ({ value, differences }) => /^-?\d+$/.test(value) && differences.some(({ check }) => check === 'value'),
  )
  return [...new Map(ofValues.map(refused => [keyOf(refused), refused])).values()]
}

/** The newest values that operators did not sign, with how many refused each. An operator that does not answer says nothing. */
async function readRefusals(suite: Suite) {
  const { config } = suite
  const answers = await Promise.all(config.relayers.map(relayer => refusalsOf(relayer).catch(() => [])))
  const same = Object.values(Object.groupBy(answers.flat(), keyOf))
  const read = same.map(async (refused = []) => {
    const [first] = refused
    if (!first) return []
    return feedOf(suite, first.feedId).then(
      feed => [{ ...first, feed, operators: refused.length }],
      () => [], // anybody can send a relayer anything
    )
  })
  return (await Promise.all(read)).flat().sort((a, b) => b.to - a.to)
}

/** Reports that operators refused to sign, as they say themselves: the chain has only what enough of them signed. */
export function Refusals() {
  const words = useOperatorWords()
  const { say, locale } = words
  const suite = useSuite()
  const { data } = useLive('refusals', readRefusals)
  if (!data || suite.config.relayers.length === 0) return null
  return (
    <Card title={say('refusals.title')}>
      <p>{say(data.length === 0 ? 'refusals.none' : 'refusals.text')}</p>
      <Rows>
        {data.slice(0, MAX_SHOWN).map(({ feed, feedId, from, to, value, operators }) => (
          <Row
            key={`${feedId}${from}${to}${value}`}
            icon={Ban}
            tone="neutral"
            title={
              <>
                {readingValue(words, feed, BigInt(value))} · {indexName(words, feed)}
              </>
            }
            detail={say('refusals.by', { period: formats.period(locale, from, to), operators })}
          />
        ))}
      </Rows>
    </Card>
  )
}
