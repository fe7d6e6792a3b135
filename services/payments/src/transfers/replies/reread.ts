import type { Store } from '@nexus/runtime/database/sqlite'
import { type Change, DECIDE, type Heard, hear, heardOf } from '../../store/heard.ts'
import type { Said, Word } from '../../store/verdict.ts'

const REREAD = 'this file was read as paid, and then with other status words'
const FINAL: readonly Word[] = ['settled', 'refused', 'returned']

/**
 * As `hear`, for a file that may have been read with wrong status words before. What was paid becomes unknown, never refused: the words are one
 * person's choice, and a refusal makes room for another payment.
 * @param hasNewWords whether the officer gave the words just now. Only then do they replace an earlier reading
 */
export function hearAgain(store: Store, id: string, news: Said & Partial<Heard>, hasNewWords: boolean): Change {
  const { said, source } = news
  const isRefusal = said === 'refused' || said === 'returned'
  if (!hasNewWords && !isRefusal) return hear(store, id, news)
  const corrected = `${source}, corrected`
  const heard = heardOf(store, id)
  const earlier = heard.filter(one => one.source === source).map(one => one.said)
  const isChanged = hasNewWords && earlier.some(word => word !== said && FINAL.includes(word))
  const wasPaid = (isChanged && earlier.includes('settled')) || heard.some(one => one.source === corrected)
  if (isChanged) store.run('DELETE FROM payment_answers WHERE payment = ? AND source IN (?, ?)', id, source, corrected)
  if (!wasPaid || said === 'settled') return hear(store, id, news)
  const change = hear(store, id, { said: 'unknown', source: corrected, reason: REREAD })
  return change.state === 'unknown'
    ? { ...change, problem: `${id}: unknown, because ${REREAD}. Ask the provider. ${DECIDE}` }
    : change
}
