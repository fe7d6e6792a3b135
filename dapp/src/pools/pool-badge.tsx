import type { PoolSummary } from '@nexus/lib/directory/types'
import { Badge } from '../ui/badge.tsx'
import { useBrake } from './brake.tsx'
import { usePoolsWords } from './words.ts'

const TONES = { funding: 'good', selling: 'accent', ended: 'neutral' } as const

export function PoolBadge({ pool: { state } }: { pool: PoolSummary }) {
  const { say } = usePoolsWords()
  const { data: brake } = useBrake('pools')
  if (brake && state !== 'ended')
    return <Badge tone="neutral">{say(brake.until === null ? 'badge.closed' : 'badge.suspended')}</Badge>
  return <Badge tone={TONES[state]}>{say(`badge.${state === 'ended' ? 'closed' : state}`)}</Badge>
}
