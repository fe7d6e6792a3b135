import type { Brake } from '@nexus/cover/onchain/brake'
import type { PoolSummary } from '@nexus/lib/directory/types'
import { Badge } from '../ui/badge.tsx'
import { usePoolsWords } from './words.ts'

const TONES = { funding: 'good', selling: 'accent', ended: 'neutral' } as const

export function PoolBadge({ pool: { state }, brake }: { pool: PoolSummary; brake?: Brake | null | undefined }) {
  const { say } = usePoolsWords()
  if (brake) return <Badge tone="neutral">{say(brake.until === null ? 'badge.closed' : 'badge.suspended')}</Badge>
  return <Badge tone={TONES[state]}>{say(`badge.${state === 'ended' ? 'closed' : state}`)}</Badge>
}
