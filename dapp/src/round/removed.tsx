/** The remarks on removed donors whose donations are not refunded yet. */
import { getRemovalState } from '@nexus/funding/chain/removed'
import * as formats from '../words/formats.ts'
import type { RoundView } from './read-page.ts'
import { useRoundWords } from './words.ts'

export function RemovedNote({ view: { state, afterRemovals }, projectId }: { view: RoundView; projectId: number }) {
  const { say, locale } = useRoundWords()
  const { round, asset, description } = state
  const own = round.removed.filter(({ projectIds }) => projectIds.includes(projectId))
  const byState = Map.groupBy(own, donor => getRemovalState(round, donor))
  const after = afterRemovals?.[projectId]
  const isChanged = after !== undefined && after !== description.projects[projectId]?.matchedAssets
  const text = [
    ...[...byState].map(([name, donors]) => say(`removed.${name}`, { count: donors.length })),
    ...(isChanged ? [say('removed.after', { amount: formats.about(locale, after, asset) })] : []),
  ].join(' ')
  if (!text) return null
  return (
    <p key={text} role="note" className="warning">
      {text}
    </p>
  )
}
