import type { PoolSummary } from '@nexus/lib/directory/types'
import { Badge } from '../ui/badge.tsx'
import { usePoolsWords } from './words.ts'

const TONES = { funding: 'good', selling: 'accent', ended: 'neutral' } as const

export function PoolBadge({ pool: { state } }: { pool: PoolSummary }) {
  const { say } = usePoolsWords()
  return <Badge tone={TONES[state]}>{say(`badge.${state === 'ended' ? 'closed' : state}`)}</Badge>
}
