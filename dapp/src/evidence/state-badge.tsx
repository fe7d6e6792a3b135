import type { AnchorState } from '@nexus/chain/states'
import { Badge } from '../ui/badge.tsx'
import { useEvidenceWords } from './words.ts'

const tones = { anchored: 'accent', disputed: 'warm', final: 'neutral', upheld: 'neutral', void: 'bad' } as const

export function StateBadge({ state }: { state: AnchorState }) {
  const { say } = useEvidenceWords()
  return state === 'none' ? null : <Badge tone={tones[state]}>{say(`badge.${state}`)}</Badge>
}
